import type { Slide } from '../../model/slide.ts'
import { toPlainText } from '../../model/nodes.ts'
import { getSlideBlocks } from '../../model/slide.ts'
import { countWords, getTerms, scoreTerms, weighTerms } from '../../text/prose/terms.ts'

/**
 * Rates each slide's importance from 0 up: by how much of the article's vocabulary it has, and less in a
 * subsection. The nth best slide of a section counts one nth, so that a short talk still covers most sections.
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
    const score = (1 + scoreTerms(getTerms(text), countWords(text), weights)) * 0.8 ** slide.section.length
    return { slide, score }
  })

  const ranks = new Map<string, number>()
  for (const entry of rated.toSorted((a, b) => b.score - a.score)) {
    const rank = ranks.get(entry.slide.id) ?? 0
    ranks.set(entry.slide.id, rank + 1)
    entry.score /= 1 + rank
  }
  return rated.map(({ score }) => score)
}
