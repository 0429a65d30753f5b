/**
 * What a custom kind's schema makes of an object:
 * fields that it doesn't know are left out, absent ones get their defaults, and the rest is checked.
 *
 * Models staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/{schema,validation} and kube-openapi's pkg/validation
 */
import type { FieldError } from '../field-error.ts'
import type { Doc } from '../status.ts'
import { invalidValue, requiredValue, unsupportedValue } from '../field-error.ts'

const isObject = (value: unknown): value is Doc => typeof value === 'object' && value !== null && !Array.isArray(value)

/** The object as it is stored; paths of fields that the schema doesn't know are added to `unknown`. */
export function pruned(value: unknown, schema: Doc, unknown: string[], path = ''): unknown {
  if (Array.isArray(value))
    return value.map((item, at) => pruned(item, schema.items ?? {}, unknown, `${path}[${at}]`))
  if (!isObject(value) || schema['x-kubernetes-preserve-unknown-fields'] || schema['x-kubernetes-int-or-string'])
    return value
  const { properties = {}, additionalProperties } = schema
  const result: Doc = {}
  for (const [key, item] of Object.entries(value)) {
    const own = properties[key]
      ?? (isObject(additionalProperties)
        ? additionalProperties
        : additionalProperties === true
          ? { 'x-kubernetes-preserve-unknown-fields': true }
          : undefined)
    const place = path ? `${path}.${key}` : key
    if (own)
      result[key] = pruned(item, own, unknown, place)
    else
      unknown.push(place)
  }
  for (const [key, { default: value }] of Object.entries(properties as Record<string, Doc>)) {
    if (value !== undefined && result[key] === undefined)
      result[key] = structuredClone(value)
  }
  return result
}

function typeOf(value: unknown): string {
  return Array.isArray(value)
    ? 'array'
    : value === null
      ? 'null'
      : Number.isInteger(value)
        ? 'integer'
        : typeof value === 'number'
          ? 'number'
          : typeof value
}

/** A check of one value: what must hold, and what is said where it doesn't. */
const checks: readonly [
  name: string,
  holds: (value: any, limit: any, schema: Doc) => boolean,
  text: (limit: any) => string,
][] = [
  [
    'minimum',
    (value, limit, schema) => (schema.exclusiveMinimum ? value > limit : value >= limit),
    limit => `should be greater than or equal to ${limit}`,
  ],
  [
    'maximum',
    (value, limit, schema) => (schema.exclusiveMaximum ? value < limit : value <= limit),
    limit => `should be less than or equal to ${limit}`,
  ],
  ['minLength', (value, limit) => [...value].length >= limit, limit => `should be at least ${limit} chars long`],
  ['maxLength', (value, limit) => [...value].length <= limit, limit => `should be at most ${limit} chars long`],
  ['minItems', (value, limit) => value.length >= limit, limit => `should have at least ${limit} items`],
  ['maxItems', (value, limit) => value.length <= limit, limit => `should have at most ${limit} items`],
  ['pattern', (value, limit) => new RegExp(limit).test(value), limit => `should match '${limit}'`],
]

/** What is wrong with a value, by its schema. */
export function schemaErrors(value: unknown, schema: Doc, path = ''): FieldError[] {
  const place = path || '<nil>'
  const { type, enum: values } = schema
  if (value === null && schema.nullable)
    return []
  const own = typeOf(value)
  if (type && type !== own && !(type === 'number' && own === 'integer'))
    return [invalidValue(place, value, `${path} in body must be of type ${type}: ${JSON.stringify(own)}`)]
  if (values && !values.includes(value))
    return [unsupportedValue(place, value, values)]
  const errors = checks.flatMap(([name, holds, text]) =>
    schema[name] !== undefined && !holds(value, schema[name], schema)
      ? [invalidValue(place, value, `${path} in body ${text(schema[name])}`)]
      : [])
  if (Array.isArray(value))
    return [...errors, ...value.flatMap((item, at) => schemaErrors(item, schema.items ?? {}, `${path}[${at}]`))]
  if (!isObject(value))
    return errors
  const inPath = (key: string) => path ? `${path}.${key}` : key
  return [
    ...errors,
    ...(schema.required ?? [])
      .filter((key: string) => value[key] === undefined)
      .map((key: string) => requiredValue(inPath(key))),
    ...Object.entries(value).flatMap(([key, item]) =>
      schemaErrors(
        item,
        schema.properties?.[key] ?? (isObject(schema.additionalProperties) ? schema.additionalProperties : {}),
        inPath(key),
      )),
  ]
}
