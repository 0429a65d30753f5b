/** Shares a slide's lines among the panels, and chooses each panel's rows for a step. */
import type { Phrase, WatchPanel, WatchRow } from '#scenes/frames'
import type { StoryPanel, StoryRow, WatchStory } from './watch-story.ts'
import { MASK } from '#cluster/privacy'
import { sum } from '#compiler/sum'
import { measureMinBody, MIN_ROW_HEIGHT } from '../panels/sizes.ts'
import { foldItems, groupHidden, PRIORITY } from './fold-items.ts'
import { BEFORE, createNotice, createPanelPhrase, estimateText, UNNAMED } from './watch-story.ts'

interface PanelSize extends Pick<WatchPanel, 'headers' | 'titleLines' | 'rowLines'> {
  /** Each gap has a row that counts it. Otherwise, the panel's heading counts them all. */
  hasFoldRows?: boolean
}

type StepRow = StoryRow & { id: string }

interface RankedRow {
  row: StepRow
  priority: number
}

/** Of all panels together, by their number. More rows are a wall of text. */
const MAX_ROW_LINES = [8, 8, 8, 7]
const MAX_TITLE_LINES = 3
/** More have no headers, and their notes are beside their rows. */
const MAX_ROOMY_PANELS = 2
const MAX_RUN_ITEMS = { silence: 2, missed: 4 }
/** In characters. */
const LENGTH = { title: 46, watches: 58, run: 26 }

function describeRun({ key, items }: NonNullable<StoryRow['run']>): Phrase {
  const list = items.join(', ')
  const isShort = items.length <= MAX_RUN_ITEMS[key] && list.length <= LENGTH.run && items[0] !== items[1]
  const isListed = String(items.length === 1 || isShort)

  return createPanelPhrase(key, {
    count: items.length,
    list,
    first: items[0] ?? '',
    last: items.at(-1) ?? '',
    isListed,
  })
}

/** A panel that has got nothing so far says so once. */
function listStepRows({ rows, isOffline }: StoryPanel, step: number): StepRow[] {
  const merged: StepRow[] = []

  for (const [index, row] of rows.entries()) {
    if (row.step > step) continue

    const last = merged.at(-1)
    if (!row.run || last?.run?.key !== row.run.key) merged.push({ ...row, id: String(index) })
    else
      merged.splice(-1, 1, { ...row, id: last.id, run: { ...row.run, items: [...last.run.items, ...row.run.items] } })
  }

  const worded = merged.map(row => (row.run ? { ...row, text: describeRun(row.run) } : row))
  const others = worded.filter(({ run }) => run?.key !== 'silence')
  if (isOffline[step] || others.some(row => row.step !== BEFORE || row.kind === 'event')) return worded

  const none = { ...createNotice(BEFORE, '', createPanelPhrase('no-events')), priority: PRIORITY.state, id: 'none' }
  const promote = (row: StepRow) => ({ ...row, priority: Math.min(row.priority, PRIORITY.state) })
  return [...others.slice(0, 1).map(promote), ...others.slice(1), none]
}

/** The row with an object's last state stays longer than its earlier ones, so that no outdated state is left alone. */
function keepLastState({ row, priority }: RankedRow, all: readonly RankedRow[]): number {
  if (row.kind !== 'event' || typeof row.text !== 'string' || row.text === UNNAMED) return priority

  const own = all.filter(other => other.row.kind === 'event' && other.row.text === row.text)
  const last = own.findLast(other => other.row.label !== 'MODIFIED' || other.row.cells.some(cell => cell.isChanged))
  if (last?.row !== row) return priority

  // Only the caption's own row comes first.
  const earlier = own.slice(0, own.indexOf(last)).map(other => Math.max(other.priority, PRIORITY.mentioned))
  return Math.min(priority, ...earlier)
}

/** A step's rows, with the priority that they have in it and the lines that they need. */
function rankRows({ steps, panels }: WatchStory, panel: StoryPanel, step: number) {
  const rows = listStepRows(panel, step)
  const changes = rows.filter(({ kind, priority }) => kind === 'event' && priority <= PRIORITY.change)
  const outcomes = new Set(new Map(changes.map(row => [`${steps[row.step]?.writeIndex} ${row.text}`, row])).values())

  function getPriority(row: StepRow, isHighlighted: boolean): number {
    // A replay or a new list can be long, so only its essential rows stay as long as the answer that it follows.
    const isDetail = row.isResponse && row.kind !== 'notice' && row.priority > PRIORITY.essential
    if (isHighlighted && !isDetail) return PRIORITY.caption
    if (isHighlighted && row.kind === 'list') return PRIORITY.state
    if (steps[step]!.mentioned?.includes(row.revision!)) return PRIORITY.mentioned
    if (row === changes.at(-1)) return Math.min(row.priority, PRIORITY.state)
    return outcomes.has(row) ? Math.min(row.priority, PRIORITY.outcome) : row.priority
  }

  const ranked = rows.map(row => {
    const isAnswer = row.isResponse === true && row.step === step
    const isHighlighted = steps[step]!.focus.includes(row.revision!) || isAnswer
    const size = row.note && panels.length <= MAX_ROOMY_PANELS ? 2 : 1
    return { row, isHighlighted, priority: getPriority(row, isHighlighted), size }
  })
  return ranked.map(item => ({ ...item, priority: keepLastState(item, ranked) }))
}

/** The most lines that a panel's rows up to a priority need in any step. */
function countRowLines(story: WatchStory, panel: StoryPanel, maxPriority: number): number {
  const shown = story.steps.map((_, step) => rankRows(story, panel, step).filter(row => row.priority <= maxPriority))
  return Math.max(...shown.map(rows => sum(rows.map(({ size }) => size))))
}

/** Whether a single fold stands for all that the last step leaves out, and costs no row that matters. */
function hasOneGap(story: WatchStory, panel: StoryPanel, rowLines: number): boolean {
  const rows = rankRows(story, panel, story.steps.length - 1)
  const gaps = foldItems(rows, rowLines, 1).filter(entry => Array.isArray(entry))
  return gaps.length === 1 && gaps[0]!.every(({ priority }) => priority > PRIORITY.outcome)
}

function countTitleLines({ name, watches }: StoryPanel): number {
  const length = estimateText(watches)
  return name.length + length > LENGTH.title ? Math.min(1 + Math.ceil(length / LENGTH.watches), MAX_TITLE_LINES) : 1
}

/** Gives each panel a line in turn: first for the rows that matter, then for the others. */
export function sizePanels(story: WatchStory, height: number): PanelSize[] {
  const { panels } = story
  const count = panels.length
  let spare = Math.floor((height - measureMinBody(count)) / MIN_ROW_HEIGHT)

  const sizes = panels.map((panel): PanelSize => {
    const titleLines = Math.min(countTitleLines(panel), spare + 1)
    spare -= titleLines - 1
    return { headers: [], titleLines, rowLines: 1 }
  })

  const tables = panels.filter(({ headers }) => headers.length > 0).length
  if (count <= MAX_ROOMY_PANELS && spare >= tables) {
    spare -= tables
    for (const [index, size] of sizes.entries()) size.headers = panels[index]!.headers
  }

  spare = Math.min(spare, MAX_ROW_LINES[count - 1]! - count)
  for (const maxPriority of Object.values(PRIORITY).slice(PRIORITY.essential, PRIORITY.routine)) {
    const needs = panels.map(panel => countRowLines(story, panel, maxPriority))

    for (; spare > 0; spare--) {
      const short = sizes.filter(({ rowLines }, index) => rowLines < needs[index]!)
      const [smallest] = short.sort((a, b) => a.rowLines - b.rowLines)
      if (!smallest) break
      smallest.rowLines++
    }
  }

  const rowLines = sizes[0]!.rowLines + Math.min(spare, 1)
  return count === 1 && hasOneGap(story, panels[0]!, rowLines) ? [{ ...sizes[0]!, rowLines, hasFoldRows: true }] : sizes
}

function describeFold(hidden: readonly { row: StoryRow }[]): Phrase {
  return createPanelPhrase('folded', { count: sum(hidden.map(({ row }) => row.count ?? 1)) })
}

/** The nearest row above it that has the same object. */
function findRowAbove(row: StepRow, rows: readonly StepRow[]): StepRow | undefined {
  return rows.slice(0, rows.indexOf(row)).findLast(({ text }) => text === row.text)
}

/** A change loses its mark if the value that it replaces is folded, and the row above has the new value too. */
function listVisibleCells(row: StepRow, shown: readonly StepRow[], all: readonly StepRow[]): WatchRow['cells'] {
  const above = findRowAbove(row, shown)
  if (row.label !== 'MODIFIED' || above === findRowAbove(row, all)) return row.cells

  return row.cells.map((cell, index) =>
    cell.text !== MASK && cell.text === above?.cells[index]?.text ? { ...cell, isChanged: false } : cell,
  )
}

/** Whether it looks just like its object's row above. */
function isRepeat(row: StepRow, shown: readonly StepRow[], all: readonly StepRow[]): boolean {
  const above = findRowAbove(row, shown)
  if (row.label !== 'MODIFIED' || above?.label !== row.label || row.isResponse) return false

  const cells = listVisibleCells(row, shown, all)
  return (
    cells.length > 0 && cells.every(({ text, isChanged }, index) => !isChanged && text === above.cells[index]?.text)
  )
}

export function createPanel(story: WatchStory, panel: StoryPanel, panelSize: PanelSize, step: number): WatchPanel {
  const { name, program, watches } = panel
  const { hasFoldRows, ...size } = panelSize
  const ranked = rankRows(story, panel, step).map(item => ({ ...item, size: Math.min(item.size, size.rowLines) }))
  const all = ranked.map(({ row }) => row)
  const fitting = foldItems(ranked, size.rowLines, hasFoldRows ? 1 : 0).flatMap(item =>
    Array.isArray(item) ? [] : item,
  )
  const shown = fitting.map(({ row }) => row)
  const kept = fitting.filter(
    ({ row, isHighlighted }) => isHighlighted || row.priority <= PRIORITY.essential || !isRepeat(row, shown, all),
  )
  const folded = groupHidden(ranked, kept)

  const rows = folded.flatMap((entry, index): WatchRow[] => {
    if (Array.isArray(entry)) {
      const id = `fold-${entry[0]!.row.id}`
      return hasFoldRows ? [{ id, kind: 'fold', label: describeFold(entry), text: '', cells: [] }] : []
    }

    const { id, kind, label, text, revision, note } = entry.row
    const cells = listVisibleCells(entry.row, shown, all)
    const gap = folded[index + 1]
    const state = { isNew: entry.row.step === step, isHighlighted: entry.isHighlighted, isNoteBelow: entry.size > 1 }
    const skipsChange = Array.isArray(gap) && gap.some(({ row }) => row.priority < PRIORITY.routine)
    return [{ id, kind, label, text, cells, revision, note, precedesGap: skipsChange && !hasFoldRows, ...state }]
  })

  const hidden = folded.filter(entry => Array.isArray(entry)).flat()
  const fold = hidden.length > 0 && !hasFoldRows ? describeFold(hidden) : undefined
  return { name, program, watches, ...size, rows, fold, isOffline: panel.isOffline[step] }
}
