/**
 * Where the decoder stands: names of fields, keys of maps (after a NUL), indexes of lists;
 * and the struct that holds the last field.
 */
export interface Place { path: (string | number)[], holder: string, unknown: string[] }

/** The body could not be read: `message` is what follows "cannot be handled as a Pod: ". */
export class DecodeError extends Error {}

/** A text that its own type refuses, in the same words wherever it stands. */
export class ValueError extends DecodeError {}

export const mapKey = (key: string) => `\0${key}`

/** With indexes and keys of maps, as unknown fields are told: `spec.containers[0].image`. */
export function pathOf({ path }: Pick<Place, 'path'>): string {
  return path
    .map((key, index) => (typeof key === 'number' ? `[${key}]` : `${index ? '.' : ''}${key.replace('\0', '')}`))
    .join('')
}

/** The fields alone, as errors of type are told: `spec.containers.image`. */
export function fieldsOf({ path }: Pick<Place, 'path'>): string {
  return path.filter(key => typeof key === 'string' && key[0] !== '\0').join('.')
}

export function jsonType(value: unknown): string {
  const type = typeof value
  return Array.isArray(value) ? 'array' : value === null ? 'null' : type === 'boolean' ? 'bool' : type
}
