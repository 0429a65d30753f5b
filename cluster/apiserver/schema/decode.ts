/**
 * JSON → object of a kind: unknown fields are reported, wrong types refused, values brought into the form in which they
 * are stored and printed (empty ones left out, quantities canonical, fields in Go's order).
 *
 * Models sigs.k8s.io/json and the round trip through the storage codec
 */
import type { Doc } from '../status.ts'
import type { Field, FieldType, Struct } from './language.ts'
import type { Place } from './place.ts'
import { notModelled } from '../status.ts'
import { DecodeError, fieldsOf, jsonType, mapKey, pathOf } from './place.ts'
import { scalar } from './scalars.ts'
import { structNamed } from './structs.ts'

/** A type in Go's words. */
function goType(type: FieldType): string {
  if (type.is === 'scalar') {
    return (
      {
        IntOrString: 'intstr.IntOrString',
        Quantity: 'resource.Quantity',
        Time: 'v1.Time',
        MicroTime: 'v1.MicroTime',
        bytes: 'uint8',
      }[type.of as string] ?? type.go
    )
  }
  return type.is === 'struct'
    ? `v1.${type.of}`
    : type.is === 'list'
      ? `[]${goType(type.of)}`
      : `map[string]${goType(type.of)}`
}

function wrongType(value: unknown, type: FieldType, place: Place): never {
  throw new DecodeError(
    `json: cannot unmarshal ${jsonType(value)} into Go struct field `
    + `${place.holder}.${fieldsOf(place)} of type ${goType(type)}`,
  )
}

/** What decoding found besides the object: paths of fields that no such kind has, in the order of the text. */
export interface Decoded {
  object: Doc
  unknown: string[]
}

const isSorted = (keys: readonly string[]) => keys.every((key, index) => index === 0 || keys[index - 1]! < key)

function decodeMap(value: unknown, of: FieldType, place: Place): Doc {
  if (typeof value !== 'object' || Array.isArray(value))
    wrongType(value, { is: 'map', of }, place)
  const given = value as Doc
  const keys = Object.keys(given)
  // Go prints maps in the order of their keys.
  if (!isSorted(keys))
    keys.sort()
  const plain = of.is === 'scalar' && of.of === 'string'
  const map: Doc = {}
  for (const key of keys) {
    const item = given[key]
    if (plain && typeof item === 'string') {
      map[key] = item
      continue
    }
    place.path.push(mapKey(key))
    map[key]
      = item === null ? (plain ? '' : notModelled(`${pathOf(place)}: null in a map`)) : decodeValue(item, of, place)
    place.path.pop()
  }
  return map
}

function decodeValue(value: unknown, type: FieldType, place: Place): unknown {
  if (type.is === 'scalar')
    return scalar(value, type, place)
  if (type.is === 'struct')
    return decodeStruct(value, structNamed(type.of), place)
  if (type.is === 'map')
    return decodeMap(value, type.of, place)
  if (!Array.isArray(value))
    wrongType(value, type, place)
  return value.map((item, index) => {
    place.path.push(index)
    const read = item === null ? notModelled(`${pathOf(place)}: null in a list`) : decodeValue(item, type.of, place)
    place.path.pop()
    return read
  })
}

const zeros = {
  string: '',
  int32: 0,
  int64: 0,
  bool: false,
  IntOrString: 0,
  Time: null,
  MicroTime: null,
  Quantity: '0',
  bytes: null,
  duration: '0s',
  raw: null,
}

/** The zero value of a field that is absent, or undefined where Go prints nothing. */
function zero({ type, pointer, always }: Field): unknown {
  if (type.is === 'struct' && !pointer)
    return blank(structNamed(type.of))
  if (!always)
    return undefined
  return type.is !== 'scalar' || pointer ? null : zeros[type.of]
}

function blank(struct: Struct): Doc {
  const object: Doc = {}
  for (const field of struct.fields) {
    const value = zero(field)
    if (value !== undefined)
      object[field.name] = value
  }
  return object
}

function isEmpty(value: unknown, { type, pointer }: Field): boolean {
  if (type.is === 'scalar')
    return !pointer && (value === '' || value === 0 || value === false)
  if (type.is === 'struct')
    return false
  return (Array.isArray(value) ? value : Object.keys(value as Doc)).length === 0
}

function decodeStruct(value: unknown, struct: Struct, place: Place): Doc {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    wrongType(value, { is: 'struct', of: struct.name }, place)
  const given = value as Doc
  const { holder } = place
  const object: Doc = {}
  let known = 0
  for (const field of struct.fields) {
    const { name } = field
    const item = given[name]
    if (item !== undefined)
      known++
    let read: unknown
    if (item !== undefined && item !== null) {
      place.holder = struct.name
      place.path.push(name)
      read = decodeValue(item, field.type, place)
      place.path.pop()
      if (isEmpty(read, field))
        read = undefined
    }
    read ??= zero(field)
    if (read !== undefined)
      object[name] = read
  }
  place.holder = holder
  if (known < Object.keys(given).length)
    tellUnknown(given, struct, place)
  return object
}

function tellUnknown(given: Doc, struct: Struct, place: Place): void {
  for (const key of Object.keys(given).filter(key => !struct.byName.has(key)))
    place.unknown.push(pathOf({ ...place, path: [...place.path, key] }))
}

/** Where a path stands in a text: the place among its siblings, level by level. */
function inText(body: Doc, path: string): number[] {
  let value: any = body
  return path.replaceAll('[', '.').replaceAll(']', '').split('.').map((key) => {
    const at = Array.isArray(value) ? Number(key) : Object.keys(value ?? {}).indexOf(key)
    value = value?.[key]
    return at
  })
}

function compare(a: readonly number[], b: readonly number[]): number {
  const at = a.findIndex((each, index) => each !== b[index])
  return at < 0 ? 0 : a[at]! - (b[at] ?? -1)
}

/**
 * Reads a body as an object of the kind (of a struct of another name); `kind` and `apiVersion` are put in front.
 * @throws {DecodeError}
 * @throws 501
 */
export function decode(body: Doc, kind: string, apiVersion: string, struct = kind): Decoded {
  const place: Place = { path: [], holder: '', unknown: [] }
  const { kind: _kind, apiVersion: _version, ...rest } = body
  const object = { kind, apiVersion, ...decodeStruct(rest, structNamed(struct), place) }
  const { unknown } = place
  return {
    object,
    unknown: unknown.length > 1 ? unknown.sort((a, b) => compare(inText(rest, a), inText(rest, b))) : unknown,
  }
}

/**
 * Brings an object into its stored form again after defaults or a patch: as decode, for what has been decoded before.
 */
export function normalise(object: Doc): Doc {
  return decode(object, object.kind, object.apiVersion).object
}
