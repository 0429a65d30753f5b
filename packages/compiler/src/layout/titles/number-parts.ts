import type { Slide } from '../../model/slide.ts'
import { toPlainText } from '../../model/nodes.ts'
import { appendToTitle, countTitleLines } from '../fit/fit-title.ts'
import { moveTextSlidesToNotes } from '../slides/single-slide-directives.ts'
import { disambiguateTitles } from './disambiguate-titles.ts'

/** Slides with the same section and title are parts of one slide. */
export function getPartKey({ id, title }: Slide): string {
  return `${id}\n${toPlainText(title)}`
}

/** Only the parts of one list, table or code block are numbered: the audience must know that it continues. */
function getCounterKey(slide: Slide): string | undefined {
  const isFigure = slide.body.some(block => block.position && ['list', 'table', 'code'].includes(block.type))
  return isFigure ? `${slide.split?.line}\n${getPartKey(slide)}` : undefined
}

function countParts(slides: Slide[]): Map<string | undefined, number> {
  const totals = new Map<string | undefined, number>()
  for (const name of slides.map(getCounterKey)) totals.set(name, (totals.get(name) ?? 0) + 1)
  return totals
}

/** Gives slides with the same title distinct titles, or part numbers if none can be derived. */
export function numberParts(slides: Slide[]): Slide[] {
  const disambiguated = moveTextSlidesToNotes(
    disambiguateTitles(
      slides,
      (slide, title) => countTitleLines({ ...slide, title, isPart: false }) <= countTitleLines(slide),
      true,
    ),
  )
  const totals = countParts(disambiguated)
  const seen = new Map<string, number>()
  return disambiguated.map(slide => {
    const name = getCounterKey(slide)
    const total = totals.get(name) ?? 1
    if (total === 1 || name === undefined) return slide
    const number = (seen.get(name) ?? 0) + 1
    seen.set(name, number)
    const part = `${number}/${total}`
    return { ...slide, title: appendToTitle(slide.title, ` (${part})`), props: { ...slide.props, part } }
  })
}

/**
 * Numbers the route aliases of a section's parts, whatever their titles. A question or notes that a split
 * copied stay on the first part.
 */
export function numberAliases(slides: Slide[]): Slide[] {
  const seen = new Map<string, number>()
  return slides.map((slide, index) => {
    const name = slide.originalKey ?? getPartKey(slide)
    const number = (seen.get(name) ?? 0) + 1
    seen.set(name, number)
    if (number === 1) return slide

    const { ask, notes, ...config } = slide.config
    const isOwnQuestion = ask && JSON.stringify(ask) !== JSON.stringify(slides[index - 1]?.config.ask)
    return { ...slide, config: isOwnQuestion ? { ...config, ask } : config, alias: `${slide.alias}-${number}` }
  })
}
