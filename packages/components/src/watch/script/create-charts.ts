/** Turns all that happens in a watch into one chart for each step. A chart has only what its step draws. */
import type { Phrase, Text, WatchCard, WatchPanel, WatchPanelsChart, WatchRow } from '#scenes/frames'
import type { Folded } from './fold-items.ts'
import type { StoryCard, StoryPanel, StoryRow, WatchStory } from './watch-story.ts'
import { sum } from '#compiler/sum'
import {
  GAP,
  measureBody,
  measureCard,
  measureTitle,
  MIN_ROW_HEIGHT,
  PANEL_PADDING,
  TITLE_HEIGHT,
} from '../panels/sizes.ts'
import { foldItems, PRIORITY } from './fold-items.ts'
import { BEFORE, createNotice, createPanelPhrase, estimateText } from './watch-story.ts'

type PanelSize = Pick<WatchPanel, 'headers' | 'titleLines' | 'rowLines'>
type StepRow = StoryRow & { id: string }

/** More rows are a wall of text. */
const MAX_ROW_LINES = 8
/** With fewer lines, a note stays beside its row, and folds take no lines of their own. */
const MIN_LINES = { note: 4, folds: 7 }
const MAX_PANELS_WITH_HEADERS = 2
/** Less than the step from one priority to the next. */
const IN_PANEL_BONUS = 0.5
const MAX_RUN_ITEMS = { silence: 2, missed: 4 }
/** In characters. */
const LENGTH = { title: 46, subject: 23, detail: 29, run: 26 }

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

function countRowLines(rows: readonly StoryRow[]): number {
  return Math.min(sum(rows.map(({ note }) => (note ? 2 : 1))), MAX_ROW_LINES)
}

/** Gives each panel a line in turn: first for the rows that matter, then for the others. */
function sizePanels({ panels, steps }: WatchStory, height: number): PanelSize[] {
  const count = panels.length
  const frames = count * (measureTitle(1) + 2 * PANEL_PADDING + GAP) - GAP
  let spare = Math.floor((height - frames) / MIN_ROW_HEIGHT) - count
  const sizes = panels.map((): PanelSize => ({ headers: [], titleLines: 1, rowLines: 1 }))

  function addRowLines(maxPriority: number, maxLines = Infinity): void {
    const needs = panels.map(panel => {
      const rowsByStep = steps.map((_, step) => listStepRows(panel, step))
      return Math.max(...rowsByStep.map(rows => countRowLines(rows.filter(row => row.priority <= maxPriority))))
    })

    for (let lines = 1; lines < Math.min(MAX_ROW_LINES, maxLines); lines++) {
      for (const [index, size] of sizes.entries())
        if (size.rowLines === lines && lines < needs[index]! && spare-- > 0) size.rowLines++
    }
  }

  function addHeaders(): void {
    const tables = panels.filter(({ headers }) => headers.length > 0)
    if (spare < tables.length) return

    spare -= tables.length
    for (const [index, size] of sizes.entries()) size.headers = panels[index]!.headers
  }

  for (const [index, { name, watches }] of panels.entries())
    if (name.length + estimateText(watches) > LENGTH.title && spare-- > 0) sizes[index]!.titleLines++

  if (count <= MAX_PANELS_WITH_HEADERS) addHeaders()
  addRowLines(PRIORITY.essential, MIN_LINES.note)
  addRowLines(PRIORITY.change)
  addRowLines(PRIORITY.context)
  if (count > MAX_PANELS_WITH_HEADERS) addHeaders()
  addRowLines(PRIORITY.routine)

  return sizes
}

const describeFold = (count: number) => createPanelPhrase('folded', { count })
const countRows = (rows: readonly StoryRow[]) => sum(rows.map(({ count = 1 }) => count))

/** An object's last change by a command is its outcome. */
function listOutcomes(rows: readonly StepRow[], { steps }: WatchStory): Set<StepRow> {
  const changes = rows.filter(({ kind, priority }) => kind === 'event' && priority <= PRIORITY.change)
  return new Set(new Map(changes.map(row => [`${steps[row.step]?.writeIndex} ${row.text}`, row])).values())
}

function foldRows(story: WatchStory, rows: readonly StepRow[], { headers, rowLines }: PanelSize, step: number) {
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

  const isRoomy = rowLines >= Math.min(MIN_LINES.note, countRowLines(rows))
  const items = rows.map(row => ({ row, priority: getPriority(row), size: row.note && isRoomy ? 2 : 1 }))

  const firstFold = headers.length > 0 ? 'first' : undefined
  const freeFolds = rowLines < MIN_LINES.folds ? 'all' : firstFold
  return { isHighlighted, freeFolds, folded: foldItems(items, { room: rowLines, foldSize: 1, freeFolds }) }
}

function createPanel(story: WatchStory, panel: StoryPanel, size: PanelSize, step: number): WatchPanel {
  const { name, program, watches } = panel
  const { isHighlighted, freeFolds, folded } = foldRows(story, listStepRows(panel, step), size, step)
  const rows: WatchRow[] = []
  let foldedCount = 0

  for (const [index, entry] of folded.entries()) {
    if (Array.isArray(entry)) {
      const count = countRows(entry.map(({ row }) => row))
      if (freeFolds === 'all' || (freeFolds && index === 0)) foldedCount += count
      else rows.push({ id: `fold-${entry[0]!.row.id}`, kind: 'fold', label: describeFold(count), text: '', cells: [] })
      continue
    }

    const { id, kind, label, text, cells, revision, note, priority } = entry.row
    const state = { isNew: entry.row.step === step, isHighlighted: isHighlighted(entry.row) }
    const isEssential = priority <= PRIORITY.essential && entry.row.step !== BEFORE
    const placement = {
      isNoteBelow: entry.size > 1,
      followsGap: freeFolds === 'all' && Array.isArray(folded[index - 1]),
    }
    rows.push({ id, kind, label, text, cells, revision, note, isEssential, ...placement, ...state })
  }

  const fold = foldedCount > 0 ? describeFold(foldedCount) : undefined
  return { name, program, watches, ...size, rows, fold, isOffline: panel.isOffline[step] }
}

function estimateCardLines({ subject, details, writer }: StoryCard): number {
  const countLines = (text: Text, length: number) => (estimateText(text) > length ? 2 : 1)
  const detailLines = sum(details.map(detail => countLines(detail, LENGTH.detail)))

  return countLines(subject, LENGTH.subject) + detailLines + Number(writer !== undefined)
}

function toCardFold(hidden: readonly { card: StoryCard; id: string }[]): WatchCard {
  const count = sum(hidden.map(({ card }) => Math.max(card.revisions.length, 1)))
  return { id: `fold-${hidden[0]!.id}`, kind: 'fold', revisions: [], subject: describeFold(count), details: [] }
}

/** A revision stays longer while a panel shows its event. */
function createCards(story: WatchStory, step: number, panels: readonly WatchPanel[], height: number): WatchCard[] {
  const { focus } = story.steps[step]!
  const inPanels = new Set(panels.flatMap(({ rows }) => rows.map(({ revision }) => revision)))
  const isHighlighted = ({ revisions, step: start }: StoryCard) =>
    revisions.length > 0 ? revisions.some(revision => focus.includes(revision)) : start === step

  const items = story.cards.flatMap((card, index) => {
    const bonus = card.revisions.some(revision => inPanels.has(revision)) ? IN_PANEL_BONUS : 0
    const rank = card.step === step ? Math.min(card.priority, PRIORITY.outcome) : card.priority
    const priority = isHighlighted(card) ? PRIORITY.caption : rank - bonus
    const size = measureCard(card.kind, estimateCardLines(card))
    return card.step <= step ? [{ card, id: String(index), priority, size }] : []
  })

  function toCard(entry: Folded<(typeof items)[number]>): WatchCard {
    if (Array.isArray(entry)) return toCardFold(entry)

    const { step: start, priority, compactedAt = Infinity, ...content } = entry.card
    const state = { isNew: start === step, isHighlighted: isHighlighted(entry.card), isCompacted: compactedAt <= step }
    return { ...content, ...state, id: entry.id, isEssential: priority <= PRIORITY.essential }
  }

  return foldItems(items, { room: height - TITLE_HEIGHT - GAP, foldSize: measureCard('fold', 1) }).map(toCard)
}

export function createCharts(story: WatchStory): WatchPanelsChart[] {
  const { steps, banner } = story
  const commands = steps.map(({ command }) => command)
  const height = measureBody(commands, banner !== undefined)
  const sizes = sizePanels(story, height)

  return steps.map((storyStep, step) => {
    const { focus, ...fields } = storyStep
    const panels = story.panels.map((panel, index) => createPanel(story, panel, sizes[index]!, step))
    return { type: 'watch-panels', ...fields, banner, panels, cards: createCards(story, step, panels, height) }
  })
}
