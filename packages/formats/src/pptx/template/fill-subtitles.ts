/** Distributes the text of a cover or a divider among the placeholders beside its title. */
import type { TextParagraph, TextShape } from '../types.ts'
import type { LayoutPlaceholder } from './types.ts'
import { EMU_PER_PIXEL, EMU_PER_POINT } from '../xml/text-xml.ts'
import { fillPlaceholder, findFittingSize, getText, measureHeight, SEPARATOR } from './fill-placeholder.ts'

const MIN_SIZE = (14 * EMU_PER_POINT) / EMU_PER_PIXEL

/** A paragraph, and the kind of placeholder that it belongs in. */
interface Line extends TextParagraph {
  field?: LayoutPlaceholder['field']
}

/** A byline is one paragraph. A line break or two spaces separate the authors, their affiliations and the date. */
function listLines({ role, paragraphs }: TextShape): Line[] {
  if (role === 'body') return paragraphs.map(paragraph => ({ ...paragraph, field: 'subtitle' }))

  return paragraphs.flatMap(paragraph => {
    const lines: TextParagraph['runs'][] = [[]]
    for (const run of paragraph.runs) {
      if (run.text === '\n' || run.text === '  ') lines.push([])
      else lines.at(-1)?.push(run)
    }
    return lines.map(runs => ({ ...paragraph, runs, field: runs[0]?.field })).filter(getText)
  })
}

function getMinSize({ size }: LayoutPlaceholder): number {
  return Math.min(size, MIN_SIZE)
}

/** Each line takes the placeholder that asks for it, or a vacant one, or else shares the one with the most room. */
function assignLines(lines: Line[], placeholders: LayoutPlaceholder[]): Map<LayoutPlaceholder, Line[]> {
  const findOwn = ({ field }: Line) => field && placeholders.find(placeholder => placeholder.field === field)
  const vacant = placeholders.filter(placeholder => !lines.some(line => findOwn(line) === placeholder))
  const assigned = new Map<LayoutPlaceholder, Line[]>()

  const getRoom = (placeholder: LayoutPlaceholder) =>
    placeholder.box.height - measureHeight(assigned.get(placeholder) ?? [], placeholder, getMinSize(placeholder))
  for (const line of lines) {
    // Authors may share a placeholder with the subtitle, but nothing else should seem to be an author.
    const shared = placeholders.filter(({ field }) => field !== 'author').toSorted((a, b) => getRoom(b) - getRoom(a))
    const placeholder = findOwn(line) ?? vacant.shift() ?? shared[0] ?? placeholders[0]
    if (placeholder) assigned.set(placeholder, [...(assigned.get(placeholder) ?? []), line])
  }
  return assigned
}

function fits(lines: Line[], placeholder: LayoutPlaceholder, size: number): boolean {
  return findFittingSize(lines, placeholder) >= size
}

/** Joins the lines after the subtitle to one. */
function joinDetails(lines: Line[]): Line[] {
  const details = lines.filter(({ field }) => field !== 'subtitle')
  const runs = details.flatMap(({ runs }, index) => (index > 0 ? [{ text: SEPARATOR }, ...runs] : runs))
  return [...lines.filter(line => !details.includes(line)), ...(runs.length > 0 ? [{ ...details[0], runs }] : [])]
}

/** Text that doesn't fit at the smallest readable size extends its placeholder downwards, away from the title. */
function fillReadably(lines: Line[], placeholder: LayoutPlaceholder): TextShape {
  const minSize = getMinSize(placeholder)
  const text = fits(lines, placeholder, minSize) ? lines : joinDetails(lines)
  if (fits(text, placeholder, minSize)) return fillPlaceholder(text, placeholder)

  const box = { ...placeholder.box, height: measureHeight(text, placeholder, minSize) }
  return fillPlaceholder(text, { ...placeholder, box, hasOwnFrame: true }, minSize)
}

/** The agenda follows in the first placeholder, but only if no other text has to shrink for it. */
export function fillSubtitles(
  texts: TextShape[],
  agenda: TextParagraph[],
  placeholders: LayoutPlaceholder[],
): TextShape[] {
  const assigned = assignLines(texts.flatMap(listLines), placeholders)

  return placeholders.flatMap((placeholder, index) => {
    const lines = assigned.get(placeholder) ?? []
    const size = Math.max(getMinSize(placeholder), lines.length > 0 ? findFittingSize(lines, placeholder) : 0)
    const all = index === 0 && fits([...lines, ...agenda], placeholder, size) ? [...lines, ...agenda] : lines
    return all.length > 0 ? fillReadably(all.map(removeColors), placeholder) : []
  })
}

/** The background may be anything, so only the placeholder's colour is known to be readable. */
function removeColors(line: Line): Line {
  return { ...line, runs: line.runs.map(run => ({ ...run, color: undefined, background: undefined })) }
}
