/**
 * Reuses the work of the previous compilation for the sections and slides that an edit left unchanged, or only moved.
 * A result is returned only for an equal input, so it can't hold text that the article no longer has.
 */
import type { Point, Position } from 'unist'
import type { Reporter } from '../model/diagnostics.ts'
import { createReporter } from '../model/diagnostics.ts'
import { getAuthorFont } from '../text/measure/author-font.ts'

/** How far an input has moved in the source. A distance is undefined until the first location is compared. */
interface Shift {
  line?: number
  offset?: number
}

const LINE_FIELDS = new Set(['line', 'firstLine', 'lastLine', 'together'])

/** Returns the unit of a numeric field that is a location in the source. */
function getUnit(field: string, parent: string): keyof Shift | undefined {
  return field === 'offset' ? field : LINE_FIELDS.has(field) || parent === 'source' ? 'line' : undefined
}

/** They hold the author's data, whose fields may have any name. */
const isOpaque = (field: string) => field === 'config' || field === 'deckConfig' || field === 'props'

type Fields = Record<string, unknown>

const isContainer = (value: unknown): value is Fields => typeof value === 'object' && value !== null

/** This compilation's shifted copies, keyed by the original, so that later steps don't compare or copy them again. */
const moved = new Map<unknown, { copy: Fields; shift: Shift }>()

/** Whether a distance agrees with `shift`, which receives it if it has none yet. */
function matchShift(shift: Shift, { line = 0, offset = 0 }: Shift): boolean {
  return (shift.line ??= line) === line && (shift.offset ??= offset) === offset
}

function isShifted(before: Point, after: Point, shift: Shift): boolean {
  const distance = { line: after.line - before.line, offset: (after.offset ?? 0) - (before.offset ?? 0) }
  return before.column === after.column && matchShift(shift, distance)
}

/** Compares plain data. With `shift`, all locations may differ by one distance, which it receives. */
function isEqual(before: unknown, after: unknown, shift?: Shift, parent = ''): boolean {
  if (!isContainer(before) || !isContainer(after)) return before === after
  if (!shift && before === after) return true
  if (shift && after.position) {
    if (before === after) return matchShift(shift, { line: 0, offset: 0 })
    const known = moved.get(before)
    if (known?.copy === after) return matchShift(shift, known.shift)
  }
  // Positions are most of the data.
  if (shift && parent === 'position') {
    const [a, b] = [before as unknown as Position, after as unknown as Position]
    return isShifted(a.start, b.start, shift) && isShifted(a.end, b.end, shift)
  }
  if (Array.isArray(before) || Array.isArray(after)) {
    if (!Array.isArray(before) || !Array.isArray(after) || before.length !== after.length) return false
    for (let at = 0; at < before.length; at++) if (!isEqual(before[at], after[at], shift)) return false
    return true
  }
  // The order of fields can reach the output.
  const fields = Object.keys(after)
  let count = 0
  for (const field in before) {
    if (field !== fields[count++]) return false
    const a: unknown = before[field]
    const b = after[field]
    const unit = shift && typeof a === 'number' && getUnit(field, parent)
    const isSame = unit
      ? typeof b === 'number' && (shift[unit] ??= b - a) === b - a
      : isEqual(a, b, isOpaque(field) ? undefined : shift, field)
    if (!isSame) return false
  }
  return count === fields.length
}

function movePoint({ line, column, offset }: Point, shift: Shift): Point {
  return {
    line: line + (shift.line ?? 0),
    column,
    offset: offset === undefined ? offset : offset + (shift.offset ?? 0),
  }
}

/** Copies plain data to another location. Nodes that were shared within it stay shared. */
function move<T>(value: T, shift: Shift, parent = ''): T {
  if (!isContainer(value)) return value
  if (Array.isArray(value)) return value.map(item => move(item, shift)) as T
  if (parent === 'position') {
    const { start, end } = value as unknown as Position
    return { start: movePoint(start, shift), end: movePoint(end, shift) } as T
  }
  const known = moved.get(value)
  if (known && known.shift.line === shift.line && known.shift.offset === shift.offset) return known.copy as T
  const copy: Fields = { ...value }
  for (const field in copy) {
    const item = copy[field]
    const unit = typeof item === 'number' && getUnit(field, parent)
    if (unit) copy[field] = item + (shift[unit] ?? 0)
    else if (isContainer(item) && !isOpaque(field)) copy[field] = move(item, shift, field)
  }
  moved.set(value, { copy, shift })
  return copy as T
}

interface Entry<Output> {
  input: unknown
  output: Output
  diagnostics: Pick<Reporter, 'warnings' | 'notices'>
}

/** Only two compilations are kept, which bounds the memory. */
let previous = new Map<string, Entry<unknown>>()
let current = new Map<string, Entry<unknown>>()
const uses = new Map<string, number>()

/** Call before each compilation. */
export function rotateSectionCache(): void {
  ;[previous, current] = [current, new Map()]
  uses.clear()
  moved.clear()
}

export function clearSectionCache(): void {
  current.clear()
  rotateSectionCache()
}

/**
 * Runs a step, or returns its result for the same input in the previous compilation. Neither may be mutated.
 * @param name identifies the step and the section from one compilation to the next
 * @param input everything that the step reads, as plain data
 * @param run the step
 * @param report receives its diagnostics in either case
 */
export function reuseResult<Output>(
  name: string,
  input: unknown,
  run: (report: Reporter) => Output,
  report?: Reporter,
): Output {
  // Any step may measure text.
  const step = `${getAuthorFont()?.id} ${name}`
  const nth = uses.get(step) ?? 0
  uses.set(step, nth + 1)
  const key = `${nth} ${step}`
  const shift: Shift = {}
  let entry = previous.get(key) as Entry<Output> | undefined
  if (!entry || !isEqual(entry.input, input, shift)) {
    const own = createReporter('')
    entry = { input, output: run(own), diagnostics: { warnings: own.warnings, notices: own.notices } }
  } else if (shift.line || shift.offset) {
    entry = { input, output: move(entry.output, shift), diagnostics: move(entry.diagnostics, shift) }
  }
  current.set(key, entry)
  if (report) replayDiagnostics(entry.diagnostics, report)
  return entry.output
}

export function replayDiagnostics({ warnings, notices }: Entry<unknown>['diagnostics'], report: Reporter): void {
  for (const { line = 1, message, code } of warnings) report.warn(line, message, code)
  for (const { line = 1, message, code } of notices) report.notify(line, message, code)
}
