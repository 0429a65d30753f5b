/** Texts, numbers, times and quantities, as the decoder takes and prints them. */
import type { FieldType, Scalar } from './language.ts'
import type { Place } from './place.ts'
import { formatQuantity, parseQuantity } from '../../quantity.ts'
import { notModelled } from '../status.ts'
import { DecodeError, fieldsOf, jsonType, pathOf, ValueError } from './place.ts'

type ScalarType = FieldType & { is: 'scalar' }

function wrongType(value: unknown, { of, go }: ScalarType, place: Place): never {
  if (!['string', 'int32', 'int64', 'bool'].includes(of) || (typeof value === 'object' && value !== null))
    notModelled(`${pathOf(place)}: ${jsonType(value)} where ${of} is due`)
  throw new DecodeError(
    'json: '
    + `cannot unmarshal ${jsonType(value)} into Go struct field ${place.holder}.${fieldsOf(place)} of type ${go}`,
  )
}

const canonical = new Map<string, string>()

/** A quantity as it is printed. The texts are few, and each is read once. */
function quantity(value: string | number): string {
  const text = String(value)
  const known = canonical.get(text)
  if (known !== undefined)
    return known
  try {
    const printed = formatQuantity(parseQuantity(text))
    if (canonical.size < 10_000)
      canonical.set(text, printed)
    return printed
  }
  catch (error) {
    throw new ValueError((error as { reason?: string }).reason ?? String(error))
  }
}

const forms: Partial<Record<Scalar, RegExp>> = {
  Time: /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?Z$/,
  MicroTime: /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?Z$/,
  bytes: /^(?:[A-Z0-9+/]{4})*(?:[A-Z0-9+/]{2}==|[A-Z0-9+/]{3}=)?$/i,
  duration: /^(?:\d+(?:\.\d+)?(?:[hms]|ms))+$/,
}

/** JavaScript's clients send milliseconds; one kind of time has whole seconds, the other six digits more. */
function asPrinted(time: string, of: 'Time' | 'MicroTime'): string {
  const [seconds = '', fraction = ''] = time.slice(0, -1).split('.')
  return of === 'Time' ? `${seconds}Z` : `${seconds}.${fraction.padEnd(6, '0').slice(0, 6)}Z`
}

/** Reads one value. @throws {DecodeError} @throws 501 */
export function scalar(value: unknown, type: ScalarType, place: Place): unknown {
  const { of } = type
  switch (of) {
    case 'string':
      return typeof value === 'string' ? value : wrongType(value, type, place)
    case 'bool':
      return typeof value === 'boolean' ? value : wrongType(value, type, place)
    case 'int32':
    case 'int64':
      if (typeof value !== 'number')
        wrongType(value, type, place)
      if (!Number.isSafeInteger(value) || (of === 'int32' && Math.abs(value) > 0x7FFFFFFF))
        notModelled(`${pathOf(place)}: the number ${value}`)
      return value
    case 'IntOrString':
      return typeof value === 'string' || Number.isInteger(value)
        ? value
        : notModelled(`${pathOf(place)}: neither number nor text`)
    case 'Quantity':
      return typeof value === 'string' || typeof value === 'number'
        ? quantity(value)
        : notModelled(`${pathOf(place)}: no quantity`)
    case 'raw':
      return value
    case 'Time':
    case 'MicroTime':
      return typeof value === 'string' && forms[of]!.test(value)
        ? asPrinted(value, of)
        : notModelled(`${pathOf(place)}: ${JSON.stringify(value)} where ${of} is due`)
    default:
      return typeof value === 'string' && forms[of]!.test(value)
        ? value
        : notModelled(`${pathOf(place)}: ${JSON.stringify(value)} where ${of} is due`)
  }
}
