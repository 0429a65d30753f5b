import { hashContent } from '#base/cache'

/** The name of a diagram's SVG in the deck's images folder. */
export function getDiagramName(source: string): string {
  return `diagram-${hashContent(source).slice(0, 8)}`
}
