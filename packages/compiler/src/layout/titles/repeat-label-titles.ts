import type { Slide } from '../../model/slide.ts'
import { isProse } from '../../model/blocks.ts'
import { continuesParagraph, getSlideBlocks, listPassageIds } from '../../model/slide.ts'
import { countTitleLines } from '../fit/fit-title.ts'

/** Whether a slide has only more text of the passage that `previous` ends with. */
function continuesText(previous: Slide, slide: Slide): boolean {
  const { passage, order } = slide.body[0]?.data ?? {}
  if (passage === undefined || slide.id !== previous.id || !getSlideBlocks(slide).every(isProse)) return false

  return order === passage ? continuesParagraph(previous, slide) : listPassageIds(previous).at(-1) === passage
}

/** Gives the title from a bold label to the later slides of its passage. */
export function repeatLabelTitles(slides: Slide[]): Slide[] {
  const titled: Slide[] = []

  for (const slide of slides) {
    const previous = titled.at(-1)
    const hasOwnTitle = slide.hasLabelTitle || slide.directives?.length
    if (!previous?.hasLabelTitle || previous.isPart || hasOwnTitle || !continuesText(previous, slide)) {
      titled.push(slide)
      continue
    }

    // The text was fitted below the section's heading.
    const repeated = { ...slide, title: previous.title, section: previous.section, hasLabelTitle: true }
    titled.push(countTitleLines(repeated) <= countTitleLines(slide) ? repeated : slide)
  }

  return titled
}
