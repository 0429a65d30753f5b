/** Building blocks for an allowlist of fields. A value of the wrong type keeps its type, but not its content. */
import { sha256 } from '@noble/hashes/sha2.js'

/** Returns what may be published of a value. Applying it twice changes nothing. */
export type FieldFilter = (value: unknown) => unknown

type FieldFilters = Readonly<Record<string, FieldFilter>>

const RE_DIGEST = /^digest:[\da-f]{16}$/

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Keeps only that the field is set. */
export function redact(value: unknown): unknown {
  if (typeof value === 'string') return '…'
  if (Array.isArray(value)) return []
  return isObject(value) ? {} : value
}

export function keepScalar(value: unknown): unknown {
  return typeof value === 'string' ? value : redact(value)
}

/** Keeps only which strings are equal, as the start of their SHA-256. */
export function keepDigest(value: unknown): unknown {
  if (typeof value !== 'string' || RE_DIGEST.test(value)) return keepScalar(value)

  const bytes = sha256(new TextEncoder().encode(value)).slice(0, 8)
  return `digest:${Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join('')}`
}

/** Keeps a map of scalars, such as labels. The API server reads a key without a value as an empty string. */
export function keepMap(value: unknown): unknown {
  if (!isObject(value)) return redact(value)
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, item === null ? '' : keepScalar(item)]))
}

export function keepEach(filter: FieldFilter): FieldFilter {
  return value => (Array.isArray(value) ? value.map(filter) : redact(value))
}

/**
 * Keeps the given fields, unless they are null.
 * @param filters the filter of each field to keep
 * @param isMistake selects other fields whose name stays, so that validation can report it
 */
export function keepFields(filters: FieldFilters, isMistake: (name: string) => boolean = () => false): FieldFilter {
  return value => {
    if (!isObject(value)) return redact(value)

    const entries = Object.entries(value)
    const kept = entries
      .filter(([name, item]) => Object.hasOwn(filters, name) && item !== undefined && item !== null)
      .map(([name, item]) => [name, filters[name]!(item)])
    const mistake = entries.find(([name]) => !Object.hasOwn(filters, name) && isMistake(name))

    return Object.fromEntries(mistake ? [...kept, [mistake[0], null]] : kept)
  }
}

/** Like `keepFields`, for an object in which any other field is a mistake. */
export function keepOnlyFields(filters: FieldFilters): FieldFilter {
  return keepFields(filters, () => true)
}

/** Returns the filters for fields that are scalars. */
export function keepScalars(...names: string[]): FieldFilters {
  return Object.fromEntries(names.map(name => [name, keepScalar]))
}
