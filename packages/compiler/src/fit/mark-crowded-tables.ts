import type { SizeName } from '../measure/heights.ts'
import type { Slide } from '../slide.ts'
import { columns } from '../measure/geometry.ts'
import { hasCrowdedTable } from '../measure/heights.ts'

function isCrowded({ body, slots, props }: Slide): boolean {
  const size = (props.size ?? 'normal') as SizeName
  const sides = slots.flatMap(({ nodes }) => nodes)

  return hasCrowdedTable(body, columns.full, size) || hasCrowdedTable(sides, columns.half, size)
}

/** Lets words break in a table that would otherwise run off its slide. */
export function markCrowdedTables(slides: Slide[]): Slide[] {
  return slides.map(slide => (isCrowded(slide) ? { ...slide, props: { ...slide.props, crowdedTable: true } } : slide))
}
