import type { KeyRange, RequestOp } from '#cluster/etcd'
import type { EtcdctlArguments } from './parse-arguments.ts'
import { createKeyRange, encodeBytes } from '../byte-strings.ts'
import { parseInteger, rejectCommand } from './parse-arguments.ts'

/** Turns a hexadecimal lease ID in a command into the store's ID. */
export type LeaseResolver = (text: string) => string

function parseRange({ operands: [key = '', end], flags }: EtcdctlArguments): KeyRange {
  const choices = [end !== undefined, flags.has('prefix'), flags.has('from-key')]
  if (choices.filter(Boolean).length > 1) rejectCommand('use only one of --prefix, --from-key and the end of a range')

  if (end !== undefined) return { key: encodeBytes(key), rangeEnd: encodeBytes(end) }
  if (flags.has('from-key')) return { key: encodeBytes(key) || '\0', rangeEnd: '\0' }
  return createKeyRange(key, flags.has('prefix'))
}

/** Parses `put`, `del` or `get`, on its own or in a transaction. @throws SceneInputError */
export function parseOperation(args: EtcdctlArguments, resolveLease: LeaseResolver, input?: string): RequestOp {
  const { command, operands, flags } = args
  const prevKv = flags.has('prev-kv')
  if (command === 'del') return { deleteRange: { ...parseRange(args), prevKv } }

  if (command === 'get') {
    const revision = parseInteger(flags.get('rev') ?? '0')
    return { range: { ...parseRange(args), revision, limit: parseInteger(flags.get('limit') ?? '0') } }
  }

  const ignoreValue = flags.has('ignore-value')
  const value = operands[1] ?? (ignoreValue ? '' : input) ?? rejectCommand('VALUE is missing. Write put KEY VALUE')
  const key = encodeBytes(operands[0]!)
  const lease = resolveLease(flags.get('lease') ?? '0')
  return { put: { key, value: encodeBytes(value), lease, prevKv, ignoreValue, ignoreLease: flags.has('ignore-lease') } }
}
