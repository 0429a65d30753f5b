/** Shares a slide's lines among the panels, and chooses each panel's rows for a step. */
import type { Phrase, WatchPanel, WatchRow } from '#scenes/frames'
import type { Folded } from './fold-items.ts'
import type { StoryPanel, StoryRow, WatchStory } from './watch-story.ts'
import { sum } from '#compiler/sum'
import { GAP, measureTitle, MIN_ROW_HEIGHT, PANEL_PADDING } from '../panels/sizes.ts'
import { foldItems, groupHidden, measureFolded, PRIORITY } from './fold-items.ts'
import { BEFORE, createNotice, createPanelPhrase, estimateText } from './watch-story.ts'

type PanelSize = Pick<WatchPanel, 'headers' | 'titleLines' | 'rowLines'>
type StepRow = StoryRow & { id: string }

/** Of all panels together, by their number. More rows are a wall of text. */
const MAX_ROW_LINES = [8, 9, 10, 9]
/** With fewer lines, a note stays beside its row, the title counts the folded rows, and changes come before folds. */
const MIN_LINES = { note: 4, fold: 3, separateFolds: 7 }
const MAX_TITLE_LINES = 3
const MAX_PANELS_WITH_HEADERS = 2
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

  return [
    ...others,
    { ...createNotice(BEFORE, '', createPanelPhrase('no-events')), priority: PRIORITY.outcome, id: 'none' },
  ]
}

/** The lines that the rows up to a priority need, with the folds for the others. */
function countRowLines(rows: readonly StoryRow[], maxPriority: number, maxFolds?: number): number {
  const items = rows.map(({ note, priority }) => ({ priority, size: note ? 2 : 1 }))
  const shown = new Set(items.filter(({ priority }) => priority <= maxPriority))

  return measureFolded(groupHidden(items, shown), { foldSize: 1, maxFolds })
}

function countTitleLines({ name, watches }: StoryPanel): number {
  const length = estimateText(watches)
  return name.length + length > LENGTH.title ? Math.min(1 + Math.ceil(length / LENGTH.watches), MAX_TITLE_LINES) : 1
}

/** Gives each panel a line in turn: first for the rows that matter, then for the others. */
export function sizePanels({ panels, steps }: WatchStory, height: number): PanelSize[] {
  const count = panels.length
  const maxLines = MAX_ROW_LINES[count - 1]!
  const frames = count * (measureTitle(1) + 2 * PANEL_PADDING + GAP) - GAP
  let spare = Math.floor((height - frames) / MIN_ROW_HEIGHT) - count
  const sizes = panels.map((): PanelSize => ({ headers: [], titleLines: 1, rowLines: 1 }))

  function addRowLines(maxPriority: number, maxFolds?: number): void {
    const needs = panels.map(panel => {
      const rowsByStep = steps.map((_, step) => listStepRows(panel, step))
      return Math.max(...rowsByStep.map(rows => countRowLines(rows, maxPriority, maxFolds)))
    })

    const neediestFirst = [...sizes.entries()].sort(([a], [b]) => needs[b]! - needs[a]!)

    for (let lines = 1; lines < maxLines; lines++) {
      for (const [index, size] of neediestFirst) {
        const hasRoom = spare > 0 && sum(sizes.map(({ rowLines }) => rowLines)) < maxLines
        if (size.rowLines !== lines || lines >= needs[index]! || !hasRoom) continue

        size.rowLines++
        spare--
      }
    }
  }

  function addHeaders(): void {
    const tables = panels.filter(({ headers }) => headers.length > 0)
    if (spare < tables.length) return

    spare -= tables.length
    for (const [index, size] of sizes.entries()) size.headers = panels[index]!.headers
  }

  for (const [index, size] of sizes.entries()) {
    size.titleLines = Math.min(countTitleLines(panels[index]!), spare + 1)
    spare -= size.titleLines - 1
  }

  if (count <= MAX_PANELS_WITH_HEADERS) addHeaders()
  addRowLines(PRIORITY.essential, 0)
  addRowLines(PRIORITY.change, 1)
  if (count > MAX_PANELS_WITH_HEADERS) addHeaders()
  addRowLines(PRIORITY.context)

  return sizes
}

export const describeFold = (count: number): Phrase => createPanelPhrase('folded', { count })
const countRows = (rows: readonly StoryRow[]) => sum(rows.map(({ count = 1 }) => count))

/** An object's last change by a command is its outcome. */
function listOutcomes(rows: readonly StepRow[], { steps }: WatchStory): Set<StepRow> {
  const changes = rows.filter(({ kind, priority }) => kind === 'event' && priority <= PRIORITY.change)
  return new Set(new Map(changes.map(row => [`${steps[row.step]?.writeIndex} ${row.text}`, row])).values())
}

function foldRows(story: WatchStory, rows: readonly StepRow[], { rowLines }: PanelSize, step: number) {
  const { focus } = story.steps[step]!
  const isHighlighted = (row: StoryRow) => focus.includes(row.revision!) || (row.isResponse && row.step === step)
  const outcomes = listOutcomes(rows, story)
  const latest = rows.findLast(row => outcomes.has(row))
  const getPriority = (row: StepRow) => {
    if (row === latest && !isHighlighted(row)) return PRIORITY.essential
    // Of a new list, one row stays as long as the answer that it follows.
    if (isHighlighted(row))
      return row.kind === 'list' && row.priority > PRIORITY.essential ? PRIORITY.outcome : PRIORITY.caption
    return outcomes.has(row) ? Math.min(row.priority, PRIORITY.outcome) : row.priority
  }

  const isRoomy = rowLines >= Math.min(MIN_LINES.note, countRowLines(rows, PRIORITY.context, 0))
  const items = rows.map(row => ({ row, priority: getPriority(row), size: row.note && isRoomy ? 2 : 1 }))

  const fold = (maxFolds: number) => ({ maxFolds, folded: foldItems(items, { room: rowLines, foldSize: 1, maxFolds }) })
  if (rowLines < MIN_LINES.fold) return { isHighlighted, ...fold(0) }

  // Each gap has its own fold, unless that costs a row that matters.
  const separate = fold(Infinity)
  const joined = fold(1)
  const maxPriority = rowLines < MIN_LINES.separateFolds ? PRIORITY.change : PRIORITY.outcome
  const isLost = (entry: Folded<(typeof items)[number]>) =>
    !Array.isArray(entry) && entry.priority <= maxPriority && !separate.folded.includes(entry)

  return { isHighlighted, ...(joined.folded.some(isLost) ? joined : separate) }
}

/** With one fold, the largest gap counts them all. */
export function createPanel(story: WatchStory, panel: StoryPanel, size: PanelSize, step: number): WatchPanel {
  const { name, program, watches } = panel
  const { isHighlighted, maxFolds, folded } = foldRows(story, listStepRows(panel, step), size, step)
  const gaps = folded.filter(entry => Array.isArray(entry))
  const counted = gaps.toSorted((a, b) => b.length - a.length).slice(0, maxFolds)
  const describeGaps = (hidden: typeof gaps) => describeFold(countRows(hidden.flat().map(({ row }) => row)))
  const rows: WatchRow[] = []

  for (const [index, entry] of folded.entries()) {
    if (Array.isArray(entry)) {
      const label = describeGaps(maxFolds === 1 ? gaps : [entry])
      if (counted.includes(entry))
        rows.push({ id: `fold-${entry[0]!.row.id}`, kind: 'fold', label, text: '', cells: [] })
      continue
    }

    const previous = folded[index - 1]
    const { id, kind, label, text, cells, revision, note, priority } = entry.row
    const state = { isNew: entry.row.step === step, isHighlighted: isHighlighted(entry.row) }
    const isEssential = priority <= PRIORITY.essential && entry.row.step !== BEFORE
    const placement = {
      isNoteBelow: entry.size > 1,
      followsGap: rows.length > 0 && Array.isArray(previous) && !counted.includes(previous),
    }
    rows.push({ id, kind, label, text, cells, revision, note, isEssential, ...placement, ...state })
  }

  const fold = maxFolds === 0 && gaps.length > 0 ? describeGaps(gaps) : undefined
  return { name, program, watches, ...size, rows, fold, isOffline: panel.isOffline[step] }
}
