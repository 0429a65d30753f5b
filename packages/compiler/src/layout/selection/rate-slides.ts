import type { Slide } from '../../model/slide.ts'
import { isProse } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { getSlideBlocks } from '../../model/slide.ts'
import { hasNode } from '../../model/tree.ts'
import { countWords, getTerms, scoreTerms, weighTerms } from '../../text/prose/terms.ts'
import { isOptionalSection } from './optional-sections.ts'

/**
 * Rates each slide's importance from 0 up: by how much of the article's vocabulary it has, and more for bold text or a
 * figure, less in a subsection. The nth best slide of a section counts one nth, so that a short talk still covers most sections.
 */
export function rateSlides(slides: Slide[]): number[] {
  const getText = (slide: Slide) =>
    getSlideBlocks(slide)
      .filter(({ type }) => type !== 'code')
      .map(block => toPlainText(block))
      .join(' ')
  const titles = slides.map(({ title }) => toPlainText(title))
  const article = slides.map(slide => `${getText(slide)} ${slide.notes.map(block => toPlainText(block)).join(' ')}`)
  const weights = weighTerms(article.join(' '), titles[0] ?? '', titles.join(' '))
  const rated = slides.map((slide, at) => {
    const text = `${titles[at]} ${getText(slide)}`
    const blocks = getSlideBlocks(slide)
    const isOptional = [...slide.section, titles[at] ?? ''].some(isOptionalSection)
    const score =
      (1 + scoreTerms(getTerms(text), countWords(text), weights)) *
      (hasNode(blocks, ({ type }) => type === 'strong') ? 1.6 : 1) *
      (blocks.some(block => block.position && !isProse(block)) ? 1.3 : 1) *
      0.8 ** slide.section.length
    return { slide, score: isOptional ? 0 : score }
  })
  // The rest of a list or code block is of no use without its start.
  rated.forEach((entry, at) => {
    if ((entry.slide.split?.nth ?? 1) > 1) entry.score = Math.min(entry.score, (rated[at - 1]?.score ?? 0) * 0.99)
  })
  const ranks = new Map<string, number>()
  for (const entry of rated.toSorted((a, b) => b.score - a.score)) {
    const rank = ranks.get(entry.slide.id) ?? 0
    ranks.set(entry.slide.id, rank + 1)
    entry.score /= 1 + rank
  }
  return rated.map(({ score }) => score)
}
