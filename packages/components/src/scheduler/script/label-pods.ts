import type { Text } from '#scenes/frames'

/** A Deployment's name, the hash of its template and a random suffix. */
const RE_GENERATED = /^(.+)-(?=[a-z]*\d|[bcdf]+-)[a-z\d]{8,10}-([a-z\d]{5})$/

/** Generated names have at most 63 characters. Other names can have 253, which no caption holds. */
const MAX_CAPTION_NAME_LENGTH = 63

export function getCaptionName(name: string): Text {
  return name.length > MAX_CAPTION_NAME_LENGTH ? { key: 'scene.chart.long-name' } : name
}

/** Cuts the hash out of a generated name. */
export function dropHash(name: string): string {
  return name.replace(RE_GENERATED, '$1…$2')
}
