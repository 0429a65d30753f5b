/**
 * Bodies in protobuf, as `kubectl create deployment` and typed clients send them:
 * read into the JSON that says the same.
 *
 * Models staging/src/k8s.io/apimachinery/pkg/runtime/serializer/protobuf/protobuf.go and the types' generated.proto
 */
import type { Doc } from '../status.ts'
import type { Field, FieldType, Struct } from './language.ts'
import { base64 } from './base64.ts'
import { structNamed } from './structs.ts'

/** The first bytes of every message: `k8s` and a NUL. */
const magic = [0x6B, 0x38, 0x73, 0]

interface Entry { number: number, value: number | Uint8Array }

/** The fields of a message in their order. @throws Error when the bytes are no message */
function* entries(bytes: Uint8Array): Generator<Entry> {
  let at = 0
  const varint = () => {
    let value = 0n
    for (let shift = 0n; ; shift += 7n) {
      const byte = bytes[at++]
      if (byte === undefined)
        throw new Error('unexpected EOF')
      value |= BigInt(byte & 0x7F) << shift
      if (byte < 0x80)
        return Number(BigInt.asIntN(64, value))
    }
  }
  while (at < bytes.length) {
    const key = varint()
    const kind = key & 7
    const length = kind === 0 ? 0 : kind === 1 ? 8 : kind === 5 ? 4 : kind === 2 ? varint() : Number.NaN
    if (Number.isNaN(length) || at + length > bytes.length)
      throw new Error('unexpected EOF')
    const value = kind === 0 ? varint() : bytes.subarray(at, at += length)
    yield { number: key >> 3, value }
  }
}

const text = (value: Entry['value']) => new TextDecoder().decode(value as Uint8Array)

/** A message with a few fields of its own, by their numbers. */
function parts(value: Entry['value']): Record<number, Entry['value']> {
  return Object.fromEntries([...entries(value as Uint8Array)].map(entry => [entry.number, entry.value]))
}

function time(value: Entry['value'], digits: number): string | null {
  const { 1: seconds = 0, 2: nanos = 0 } = parts(value) as Record<number, number>
  if (!seconds)
    return null
  const fraction = digits ? `.${String(Math.trunc(nanos / 1000)).padStart(6, '0')}` : ''
  return `${new Date(seconds * 1000).toISOString().slice(0, 19)}${fraction}Z`
}

function readScalar(value: Entry['value'], of: string): unknown {
  switch (of) {
    case 'string': return text(value)
    case 'bool': return value !== 0
    case 'int32':
    case 'int64': return value
    case 'bytes': return base64(value as Uint8Array)
    case 'Time': return time(value, 0)
    case 'MicroTime': return time(value, 6)
    case 'Quantity': return text(parts(value)[1] ?? new Uint8Array())
    case 'IntOrString': {
      const { 1: type = 0, 2: number = 0, 3: word } = parts(value)
      return type === 0 ? number : word ? text(word) : ''
    }
    case 'duration': return `${Number(parts(value)[1] ?? 0) / 1e9}s`
    default: return JSON.parse(text(parts(value)[1] ?? new Uint8Array()) || 'null')
  }
}

function readValue(value: Entry['value'], type: FieldType): unknown {
  if (type.is === 'scalar')
    return readScalar(value, type.of)
  return type.is === 'struct'
    ? readStructInto({}, value as Uint8Array, structNamed(type.of))
    : readValue(value, type.of)
}

function readField(object: Doc, { name, type }: Field, value: Entry['value']): void {
  if (type.is === 'list') {
    object[name] = [...object[name] ?? [], readValue(value, type.of)]
  }
  else if (type.is === 'map') {
    const { 1: key, 2: item } = parts(value)
    object[name] = { ...object[name], [key ? text(key) : '']: item === undefined ? '' : readValue(item, type.of) }
  }
  else {
    object[name] = readValue(value, type)
  }
}

function readStructInto(object: Doc, bytes: Uint8Array, struct: Struct): Doc {
  for (const { number, value } of entries(bytes)) {
    const field = struct.byNumber.get(number)
    // What one struct takes over from another is a message of its own here.
    if (field && 'fields' in field)
      readStructInto(object, value as Uint8Array, field)
    else if (field)
      readField(object, field, value)
  }
  return object
}

/** Reads a body. `structOf` names the struct of a kind. @throws Error when it is none */
export function fromProtobuf(bytes: Uint8Array, structOf = (kind: string) => kind): Doc {
  if (!magic.every((byte, index) => bytes[index] === byte))
    throw new Error('provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]')
  const { 1: type, 2: raw = new Uint8Array() } = parts(bytes.subarray(magic.length))
  const { 1: apiVersion, 2: kind } = type ? parts(type) : {}
  const name = kind ? text(kind) : ''
  return {
    kind: name,
    apiVersion: apiVersion ? text(apiVersion) : '',
    ...readStructInto({}, raw as Uint8Array, structNamed(structOf(name))),
  }
}
