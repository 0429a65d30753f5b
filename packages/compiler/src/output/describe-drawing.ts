import type { Image } from 'mdast'

const RE_WHITESPACE = /\s+/g

/** Returns a drawing's alt text, or else its labels. */
export function describeDrawing({ alt, data }: Image): string {
  const labels = data?.svgDrawing?.labels.map(({ text }) => text) ?? []
  return (alt || labels.join(', ')).replace(RE_WHITESPACE, ' ')
}
