/** Fills a jar that has no capacity with a honeycomb of pods. Lengths are in px. */
import type { Box } from '../shapes.ts'
import type { HexagonGrid, JarPlace, JarPod } from './jar-types.ts'
import { createBox, measureLabel } from '../charts/chart-builder.ts'
import { LINE_HEIGHT } from '../charts/fit-text.ts'
import { splitInTwoLines } from '../shapes.ts'
import { mergePods } from './stack-blocks.ts'

export const HEXAGON = { maxHeight: 88, minHeight: 34, twoLineHeight: 66, padding: 5 }
const GAP = 5
/** In characters. */
const MAX_UNBROKEN_LENGTH = 7
const HEIGHT_STEP = 2
/** Of a regular hexagon, as a share of its height. */
const WIDTH_RATIO = 0.87

/** What follows a name, as in `web-1 v2`, gets the second line. */
export function splitName(name: string): string[] {
  const space = name.lastIndexOf(' ')
  if (space >= 0) return [name.slice(0, space), name.slice(space + 1)]

  const suffixStart = name.indexOf('…') + 1
  if (suffixStart > 1) return [name.slice(0, suffixStart), name.slice(suffixStart)]

  return name.length > MAX_UNBROKEN_LENGTH ? splitInTwoLines(name) : [name]
}

/** The narrowest wording. It may take two lines in a tall hexagon. */
function measureName({ texts }: JarPod, height: number): number {
  const widths = texts.map(name => {
    const lines = height >= HEXAGON.twoLineHeight ? splitName(name) : [name]
    return Math.max(...lines.map(line => measureLabel(line, { size: 18, weight: 700 })))
  })

  return Math.min(...widths) + 2 * HEXAGON.padding + 1
}

/** That of a regular hexagon, unless its sides would be lower than its text. */
export function getTipHeight(height: number): number {
  return Math.min(height / 4, (height - LINE_HEIGHT) / 2)
}

function getRowPitch(height: number, columns: number): number {
  return (columns > 1 ? height - getTipHeight(height) : height) + GAP
}

/** Every other row is one shorter, and nests in the one below. */
function getRowLength(row: number, columns: number): number {
  return Math.max(1, columns - (row % 2))
}

/** The largest hexagons of which `count` fit in a jar. They are wider than regular ones if their names need it. */
export function fitHexagons(pods: readonly JarPod[], count: number, jar: Pick<Box, 'w' | 'h'>): HexagonGrid {
  const width = jar.w - 2 * GAP

  for (let h = Math.min(HEXAGON.maxHeight, jar.h - GAP); ; h -= HEIGHT_STEP) {
    const w = Math.min(width, Math.max(h * WIDTH_RATIO, ...pods.map(pod => measureName(pod, h))))
    const columns = Math.floor((width + GAP) / (w + GAP))
    const rowCount = Math.floor((jar.h - GAP - h) / getRowPitch(h, columns)) + 1
    const rows = Array.from({ length: rowCount }, (_, row) => getRowLength(row, columns))
    const size = rows.reduce((total, length) => total + length, 0)

    if (size >= count || h - HEIGHT_STEP < HEXAGON.minHeight) return { w, h, columns, size }
  }
}

/** In a crowded jar, outlines give way first. Then the lowest pods share a hexagon. */
function selectPods(pods: readonly JarPod[], size: number): readonly JarPod[] {
  const outlines = pods.filter(({ state }) => state === 'left').slice(0, Math.max(0, pods.length - size))
  const kept = pods.filter(pod => !outlines.includes(pod))
  if (kept.length <= size) return kept

  const sharedCount = kept.length - size + 1
  return [mergePods(kept.slice(0, sharedCount)), ...kept.slice(sharedCount)]
}

export function packHexagons(
  pods: readonly JarPod[],
  { box, podCount }: JarPlace,
  { w, h, size, ...grid }: HexagonGrid,
): { pod: JarPod; box: Box }[] {
  const columns = Math.min(grid.columns, podCount)
  let row = 0
  let column = 0

  return selectPods(pods, size).map(pod => {
    const length = getRowLength(row, columns)
    const x = box.x + box.w / 2 + (column - length / 2) * (w + GAP) + GAP / 2
    const y = box.y + box.h - GAP - h - row * getRowPitch(h, columns)

    column = (column + 1) % length
    if (column === 0) row++
    return { pod, box: createBox(x, y, w, h) }
  })
}
