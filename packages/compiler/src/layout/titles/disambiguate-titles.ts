import type { List, PhrasingContent, RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import { isLabel } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { isParagraph } from '../../model/slide.ts'
import { appendToTitle } from '../fit/fit-title.ts'
import { repeatsTitle } from '../selection/remove-repeated-title.ts'

/** Maximum characters of a name in a title. */
const MAX_NAME_LENGTH = 60

/**
 * Gives distinct titles to slides of a section that share one, by appending a label, the names of two sides or the
 * range of a numbered list. The first slide keeps its title, as does any slide without a candidate.
 * @param slides all slides of the deck
 * @param fitsTitle whether a slide still fits with another title
 * @param isFitted whether the slides are split already. Until then, the range of a list can change
 */
export function disambiguateTitles(
  slides: Slide[],
  fitsTitle: (slide: Slide, title: PhrasingContent[]) => boolean,
  isFitted: boolean,
): Slide[] {
  const getKey = (id: string, title: PhrasingContent[]) => `${id}\n${toPlainText(title).toLowerCase()}`
  const originalKeys = new Set(slides.map(({ id, title }) => getKey(id, title)))
  const usedKeys = new Set<string>()
  return slides.map(slide => {
    const getTitleKey = (title: PhrasingContent[]) => getKey(slide.id, title)
    const isFree = (title: PhrasingContent[]) =>
      !usedKeys.has(getTitleKey(title)) && !originalKeys.has(getTitleKey(title))
    const isAlone = !usedKeys.has(getTitleKey(slide.title))
    const found = isAlone
      ? undefined
      : listCandidateTitles(slide, isFitted).find(
          title => isFree(title) && fitsTitle(slide, title) && !isRepeatedInBody(slide, title),
        )
    const title = found ?? slide.title
    usedKeys.add(getTitleKey(title))
    return found ? { ...slide, title } : slide
  })
}

/** Whether a paragraph or item equals the title, or a key sentence chosen by the author contains it. */
function isRepeatedInBody({ body }: Slide, title: PhrasingContent[]): boolean {
  const phrase = toPlainText(title).toLowerCase()
  const isClause = phrase.length > MAX_NAME_LENGTH / 2
  return (
    body.some(
      block =>
        isParagraph(block) &&
        block.data?.keys !== undefined &&
        isClause &&
        toPlainText(block).toLowerCase().includes(phrase),
    ) ||
    body
      .flatMap(block => (block.type === 'list' ? block.children : [block]))
      .some(block => block.type !== 'code' && repeatsTitle(toPlainText(block), title))
  )
}

function listCandidateTitles(slide: Slide, isFitted: boolean): PhrasingContent[][] {
  // A title derived from a quote would only repeat it.
  if (slide.props.gallery || slide.body.some(({ type }) => type === 'blockquote')) return []

  const suffixes = [
    addPrefix(' – ', getLabel(slide.body, slide.title)),
    slide.hasTextAfterFigure && addPrefix(': ', getSideNames(slide)),
    isFitted && addPrefix(' ', getItemRange(slide.body)),
  ]
  return suffixes.flatMap(suffix => (suffix ? [appendToTitle(slide.title, suffix)] : []))
}

/** Returns the item numbers of a list that continues an earlier one. Figures can divide it into several blocks. */
function getItemRange(blocks: RootContent[]): string | undefined {
  const numbers = blocks
    .filter((block): block is List => block.type === 'list' && block.ordered === true)
    .flatMap(({ start, children }) => children.map((_, index) => (start ?? 1) + index))

  const [first = 0] = numbers
  const last = numbers.at(-1) ?? 0
  return first > 1 && last > first ? `${first}–${last}` : undefined
}

/** Returns the headings of both sides, without numbering. */
function getSideNames({ slots }: Slide): string | undefined {
  const names = slots
    .map(({ nodes: [head] }) => (head?.type === 'heading' ? toPlainText(head).replace(/^\d+\. /, '') : ''))
    .filter(Boolean)
  return names.length === 2 && names.join().length <= MAX_NAME_LENGTH ? names.join(', ') : undefined
}

function addPrefix(prefix: string, phrase: string | undefined): string | undefined {
  return phrase && `${prefix}${phrase}`
}

/** Returns a short label above a figure, such as "Python" above a code block. */
function getLabel([first, next]: RootContent[], title: PhrasingContent[]): string | undefined {
  const label =
    first && next && (isLabel(first) || first.type === 'heading') ? toPlainText(first).replace(/[:：]$/, '') : ''
  return /^\p{L}/u.test(label) && label.length <= 24 && label !== toPlainText(title) ? label : undefined
}
