/**
 * A small language for the types of the API, one line a struct, its fields in the order in which Go prints them.
 *
 *     name string            left out when empty        []Container@name   a list merged by that key (strategic merge)
 *     name string!           printed even when empty    []string@          a list merged as a set
 *     replicas int32*        a pointer: zero counts     {}string           a map
 *     resources Resources    a struct is always printed Resources*         …unless it is a pointer and absent
 *     strategy Strategy&     takes `$retainKeys`        string/Protocol    a text of a type of its own
 *     ... VolumeSource       all fields of that struct  name#7 string      its number in protobuf, if not the next
 */

/** What a field holds. `go` is a scalar's type as errors call it: `string`, `v1.Protocol`. */
export type FieldType
  = | { is: 'scalar', of: Scalar, go: string }
    | { is: 'struct', of: string }
    | { is: 'list', of: FieldType }
    | { is: 'map', of: FieldType }

const scalars = [
  'string',
  'int32',
  'int64',
  'bool',
  'Time',
  'MicroTime',
  'Quantity',
  'IntOrString',
  'bytes',
  'duration',
  'raw',
] as const
/** `raw` is any JSON. */
export type Scalar = typeof scalars[number]

/** A field of a struct; `mergeKey` is '' for a list that is merged as a set, undefined for one that is replaced. */
export interface Field {
  name: string
  type: FieldType
  pointer: boolean
  always: boolean
  retainKeys: boolean
  mergeKey?: string
}

/**
 * A struct: its fields in order, and by their numbers in protobuf;
 * there the fields taken from another struct are a message.
 */
export interface Struct {
  name: string
  fields: Field[]
  byName: Map<string, Field>
  byNumber: Map<number, Field | Struct>
}

function fieldType(text: string): FieldType {
  if (text.startsWith('[]'))
    return { is: 'list', of: fieldType(text.slice(2)) }
  if (text.startsWith('{}'))
    return { is: 'map', of: fieldType(text.slice(2)) }
  const [scalar, own] = text.split('/') as [string, string | undefined]
  if (!scalars.includes(scalar as Scalar))
    return { is: 'struct', of: text }
  return { is: 'scalar', of: scalar as Scalar, go: own ? own.includes('.') ? own : `v1.${own}` : scalar }
}

function readField(name: string, text: string): Field {
  const [, type = '', mergeKey, flags = ''] = /^([^@*!&]+)(?:@(\w*))?([*!&]*)$/.exec(text)!
  return {
    name,
    type: fieldType(type),
    pointer: flags.includes('*'),
    always: flags.includes('!'),
    retainKeys: flags.includes('&'),
    ...(mergeKey !== undefined && { mergeKey }),
  }
}

/** Reads a struct: its fields, separated by `;`. `structNamed` finds those whose fields it takes over. */
export function readStruct(name: string, text: string, structNamed: (name: string) => Struct): Struct {
  const struct: Struct = { name: name.split('.').at(-1)!, fields: [], byName: new Map(), byNumber: new Map() }
  let number = 0
  for (const line of text.split('; ').filter(Boolean)) {
    const [, key = '', own, type = ''] = /^([^# ]+)(?:#(\d+))? (.+)$/.exec(line)!
    number = own === undefined ? number + 1 : Number(own)
    const taken = key === '...' ? structNamed(type) : readField(key, type)
    struct.byNumber.set(number, taken)
    struct.fields.push(...('fields' in taken ? taken.fields : [taken]))
  }
  for (const field of struct.fields)
    struct.byName.set(field.name, field)
  return struct
}
