import type { SlideSummary } from '#compiler/outline'
import type { CompiledDeck } from './types.ts'
import { parseCached, toPlainText } from '#compiler/source'
import { sum } from '#compiler/sum'
import { formatDuration, formatTimer, listTimings } from '#compiler/timing'
import { formatCount } from '../log/log.ts'
import { parseDeck } from '../slidev/parse-deck.ts'

type ListedSlide = Pick<SlideSummary, 'id' | 'chapter' | 'title' | 'minutes' | 'isEnding'>

type ListedDeck = Pick<CompiledDeck, 'slideList' | 'editedText' | 'entry'>

const HEADER = ['No.', 'ID', 'Chapter', 'Time', 'Title']
const RIGHT_ALIGNED = new Set(['No.', 'Time'])

/** A deck's titles are Markdown, and may be escaped with word joiners. */
function toPlainTitle(title: string): string {
  return toPlainText(parseCached(`# ${title.replaceAll('\u2060', '')}`))
}

/** A deck that was edited by hand decides which slides there are, their order and their titles. */
function applyEdits({ slideList = [], editedText, entry }: ListedDeck): ListedSlide[] {
  if (editedText === undefined) return slideList

  const visible = parseDeck(editedText, entry).filter(({ frontmatter }) => !frontmatter.hide && !frontmatter.disabled)
  return visible.map(({ frontmatter, title }) => {
    const id = String(frontmatter.routeAlias ?? '')
    const generated = slideList.find(slide => slide.id === id)
    const minutes = typeof frontmatter.minutes === 'number' ? frontmatter.minutes : (generated?.minutes ?? 1)
    return { ...generated, id, title: title ? toPlainTitle(title) : (generated?.title ?? ''), minutes }
  })
}

function alignColumns(rows: string[][]): string[] {
  const widths = HEADER.map((_, column) => Math.max(...rows.map(row => row[column]!.length)))
  const pad = (cell: string, column: number) =>
    RIGHT_ALIGNED.has(HEADER[column]!) ? cell.padStart(widths[column]!) : cell.padEnd(widths[column]!)

  return rows.map(row => row.map(pad).join('  ').trimEnd())
}

/** Formats a table of the slides. The talk and its appendix each have a total. */
export function formatSlideList(deck: ListedDeck): string {
  const slides = applyEdits(deck)
  const timings = listTimings(slides.map(({ minutes, isEnding = false }) => ({ minutes, isEnding })))
  const rows = slides.map(({ id, chapter = '', title }, index) => [
    String(index + 1),
    id,
    chapter,
    formatTimer(timings[index]!.duration),
    title,
  ])
  const [header, ...lines] = alignColumns([HEADER, ...rows])

  function formatPart(name: string, start: number, end?: number): string {
    const part = timings.slice(start, end)
    const total = formatDuration(sum(part.map(({ duration }) => duration)))
    return `${lines.slice(start, end).join('\n')}\n\n${name}: ${formatCount(part.length, 'slide')}, ${total}`
  }

  const appendix = timings.findIndex(({ until }) => until === undefined)
  if (appendix < 0) return `${header}\n${formatPart('Total', 0)}`
  return `${header}\n${formatPart('Total', 0, appendix)}\n\n${formatPart('Appendix, not in the total', appendix)}`
}
