/**
 * Prunes unknown fields, applies defaults and validates a custom object against its schema.
 * Models staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/{schema,validation} and kube-openapi's pkg/validation
 */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import { isObject } from '../../json.ts'
import { createInvalidValueError, createRequiredError, createUnsupportedError } from '../field-error.ts'

function getAdditionalPropertiesSchema(additionalProperties: unknown): Unstructured | undefined {
  if (additionalProperties === true) return { 'x-kubernetes-preserve-unknown-fields': true }
  return isObject(additionalProperties) ? additionalProperties : undefined
}

/** Returns the value to store, and appends the paths of pruned fields to `unknown`. */
export function pruneAndDefault(value: unknown, schema: Unstructured, unknown: string[], path = ''): unknown {
  if (Array.isArray(value))
    return value.map((item, at) => pruneAndDefault(item, schema.items ?? {}, unknown, `${path}[${at}]`))
  if (!isObject(value) || schema['x-kubernetes-preserve-unknown-fields'] || schema['x-kubernetes-int-or-string'])
    return value
  const { properties = {}, additionalProperties } = schema
  const result: Unstructured = {}
  for (const [key, item] of Object.entries(value)) {
    const fieldSchema = properties[key] ?? getAdditionalPropertiesSchema(additionalProperties)
    const fieldPath = path ? `${path}.${key}` : key
    if (fieldSchema) result[key] = pruneAndDefault(item, fieldSchema, unknown, fieldPath)
    else unknown.push(fieldPath)
  }
  for (const [key, { default: value }] of Object.entries(properties as Record<string, Unstructured>)) {
    if (value !== undefined && result[key] === undefined) result[key] = structuredClone(value)
  }
  return result
}

function getJsonSchemaType(value: unknown): string {
  if (Array.isArray(value)) return 'array'
  if (value === null) return 'null'
  return Number.isInteger(value) ? 'integer' : typeof value
}

/** Schema keywords, each with its predicate and error message. */
const checks: readonly [
  name: string,
  holds: (value: any, limit: any, schema: Unstructured) => boolean,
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

export function validateAgainstSchema(value: unknown, schema: Unstructured, path = ''): FieldError[] {
  const fieldPath = path || '<nil>'
  const { type, enum: values } = schema
  if (value === null && schema.nullable) return []
  const actualType = getJsonSchemaType(value)
  if (type && type !== actualType && !(type === 'number' && actualType === 'integer'))
    return [
      createInvalidValueError(
        fieldPath,
        value,
        `${path} in body must be of type ${type}: ${JSON.stringify(actualType)}`,
      ),
    ]
  if (values && !values.includes(value)) return [createUnsupportedError(fieldPath, value, values)]
  const errors = checks.flatMap(([name, holds, text]) =>
    schema[name] !== undefined && !holds(value, schema[name], schema)
      ? [createInvalidValueError(fieldPath, value, `${path} in body ${text(schema[name])}`)]
      : [],
  )
  if (Array.isArray(value))
    return [
      ...errors,
      ...value.flatMap((item, at) => validateAgainstSchema(item, schema.items ?? {}, `${path}[${at}]`)),
    ]
  if (!isObject(value)) return errors
  const getChildPath = (key: string) => (path ? `${path}.${key}` : key)
  return [
    ...errors,
    ...(schema.required ?? [])
      .filter((key: string) => value[key] === undefined)
      .map((key: string) => createRequiredError(getChildPath(key))),
    ...Object.entries(value).flatMap(([key, item]) =>
      validateAgainstSchema(
        item,
        schema.properties?.[key] ?? (isObject(schema.additionalProperties) ? schema.additionalProperties : {}),
        getChildPath(key),
      ),
    ),
  ]
}
