/**
 * CSS interpolates two transforms function by function only if they list the same functions. Otherwise it interpolates
 * their matrices, and a pivot drifts. So each move gets one list, whose numbers alone change from click to click.
 */
import type { Point } from '#base/geometry'
import type { DrawingPart, Matrix, Move, MoveEntry, TransformFunction } from './types.ts'
import { getDistance, IDENTITY, invertMatrix } from './geometry.ts'
import { DrawingError } from './parse-svg.ts'

/** A rotation or a scale about a point. */
interface PivotedFunction extends TransformFunction {
  pivot: Point
}

/** A place in a move's list, with the values of the entries that use it. */
interface Slot {
  name: string
  pivot: Point
  values: Map<MoveEntry | undefined, number[]>
}

const MAX_TABLE_LENGTH = 1_000_000
const PIVOT_TOLERANCE = 1e-6

function formatNumbers(values: readonly number[], unit = ''): string {
  return values.map(value => `${Number(value.toFixed(8))}${unit}`).join(',')
}

function formatTranslation(offset: Point): string {
  return `translate(${formatNumbers(offset, 'px')})`
}

/**
 * Rewrites an entry as one translation, followed by rotations and scales about pivots. That also finds the pivot of
 * `translate(40 20) scale(2) translate(-40 -20)`.
 */
function extractOffset(functions: TransformFunction[]): { offset: Point; pivoted: PivotedFunction[] } {
  let offset: Point = [0, 0]
  const pivoted: PivotedFunction[] = []

  for (const { name, values } of functions.toReversed()) {
    if (name === 'translate') {
      offset = [offset[0] + values[0]!, offset[1] + (values[1] ?? 0)]
      continue
    }

    const [x = 0, y = 0] = name === 'rotate' ? values.slice(1) : []
    pivoted.unshift({ name, values, pivot: [x - offset[0], y - offset[1]] })
  }
  return { offset, pivoted }
}

/** Entries share a slot if they turn or scale about the same pivot, and their order allows it. */
function listSlots(entries: MoveEntry[]): Slot[] {
  const slots: Slot[] = []

  for (const entry of entries) {
    let start = 0
    for (const { name, pivot, values } of extractOffset(entry.functions).pivoted) {
      const isSame = (slot: Slot): boolean => slot.name === name && getDistance(slot.pivot, pivot) < PIVOT_TOLERANCE
      if (!slots.slice(start).some(isSame)) slots.splice(start, 0, { name, pivot, values: new Map() })

      start += slots.slice(start).findIndex(isSame)
      slots[start++]!.values.set(entry, values)
    }
  }
  return slots
}

function formatSlot({ name, pivot, values }: Slot, entry?: MoveEntry): string {
  const [first = name === 'scale' ? 1 : 0, second = first] = values.get(entry) ?? []
  const numbers = name === 'scale' ? formatNumbers([first, second]) : formatNumbers([first], 'deg')
  return `${formatTranslation(pivot)} ${name}(${numbers}) ${formatTranslation([-pivot[0], -pivot[1]])}`
}

/** Parts are in pixels of the slide, but entries are in the units of the element's parent. */
function convertToPixels(transform: string, frame: Matrix): string {
  if (formatNumbers(frame) === formatNumbers(IDENTITY)) return transform
  return `matrix(${formatNumbers(frame)}) ${transform} matrix(${formatNumbers(invertMatrix(frame))})`
}

function formatRow({ entries, frame }: Move): string {
  // Of several entries for one click, the last applies.
  const entriesByClick = Array.from({ length: entries.at(-1)!.click + 1 }, (_, index) =>
    entries.findLast(({ click }) => click <= index),
  )
  const slots = listSlots([...new Set(entriesByClick)].filter(entry => entry !== undefined))

  const transforms = entriesByClick.map(entry => {
    const { offset } = extractOffset(entry?.functions ?? [])
    return [formatTranslation(offset), ...slots.map(slot => formatSlot(slot, entry))].join(' ')
  })
  return transforms.map(transform => convertToPixels(transform, frame)).join(';')
}

/**
 * Gives each move its `id`, and returns the value of `data-moves`: a row for each ID, separated by `|`. A row has the
 * CSS transform of each click up to its last entry, separated by `;`.
 */
export function createMoveTable(parts: DrawingPart[]): string | undefined {
  const ids = new Map<string, number>()
  const rows: string[] = []
  let length = 0

  for (const move of new Set(parts.flatMap(({ style }) => style.moves))) {
    // Each state has a copy of the move.
    const key = JSON.stringify([move.entries, move.frame])
    if (!ids.has(key)) {
      ids.set(key, rows.length)
      rows.push(formatRow(move))
      length += rows.at(-1)!.length
    }
    if (length > MAX_TABLE_LENGTH)
      throw new DrawingError(move.line, 'the drawing has too many moves. Move parts as a group, or use fewer clicks')

    move.id = ids.get(key)
  }
  return rows.join('|') || undefined
}
