/** Finds the drawings, overlapping pictures and nearby labels that belong together. */
import type { Box } from '../../../pptx/types.ts'
import type { SourceShape } from '../types.ts'
import type { Role } from './classify-shapes.ts'
import { getArea, inflateBox, intersectBoxes, uniteBoxes } from '../../../pptx/boxes.ts'
import { isFilled } from './classify-shapes.ts'

export interface Cluster {
  role: Role
  box: Box
  shapes: SourceShape[]
}

/** How far a drawing reaches for each kind of neighbour, as a share of the slide's width. */
export const REACH: Record<Role, number> = { drawing: 0.06, label: 0.045, picture: 0.015, body: 0.01 }
/** In points. Pictures that are placed side by side often overlap by less. */
export const MIN_OVERLAP = 2

export const isNear = (a: Box, b: Box, gap: number): boolean => intersectBoxes(inflateBox(a, gap), b) !== undefined

function isOnPicture({ shapes, box }: Cluster, picture: Box): boolean {
  if (shapes.some(isFilled)) return isNear(picture, box, -MIN_OVERLAP)
  const overlap = intersectBoxes(box, picture)
  return overlap !== undefined && getArea(overlap) > getArea(box) / 2
}

function belongTogether(a: Cluster, b: Cluster, slideWidth: number): boolean {
  if (a.role === 'drawing') return isNear(a.box, b.box, REACH[b.role] * slideWidth)
  if (b.role === 'drawing') return belongTogether(b, a, slideWidth)
  return a.role === 'picture' ? isOnPicture(b, a.box) : b.role === 'picture' && isOnPicture(a, b.box)
}

export function mergeClusters(clusters: Cluster[]): Cluster {
  const box = uniteBoxes(clusters.map(({ box }) => box))
  return { role: 'drawing', box, shapes: clusters.flatMap(({ shapes }) => shapes) }
}

export function findClusters(items: Cluster[], slideWidth: number): Cluster[] {
  const clusters = new Set<Cluster>()
  for (let cluster of items) {
    // A grown cluster may reach one that it didn't before.
    for (;;) {
      const current = cluster
      const neighbours = [...clusters].filter(other => belongTogether(current, other, slideWidth))
      if (neighbours.length === 0) break

      neighbours.forEach(other => clusters.delete(other))
      cluster = mergeClusters([...neighbours, cluster])
    }
    clusters.add(cluster)
  }
  return [...clusters]
}
