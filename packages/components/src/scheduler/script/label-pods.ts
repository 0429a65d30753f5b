import type { Text } from '#scenes/frames'

/** Generated names have at most 63 characters. Other names can have 253, which no caption holds. */
const MAX_CAPTION_NAME_LENGTH = 63

export function getCaptionName(name: string): Text {
  return name.length > MAX_CAPTION_NAME_LENGTH ? { key: 'scene.chart.long-name' } : name
}
