import type { Problem } from '../../log/format-problems.ts'
import type { SplitSlide } from './slide-parts.ts'
import { findDamage } from './find-damage.ts'
import { matchSlides } from './match-slides.ts'
import { readMergeBase } from './merge-base.ts'
import { splitDeck } from './slide-parts.ts'
import { splitEditedDeck } from './split-edited-deck.ts'

const KEEPS_REMOVED = 'To remove a section everywhere, write <!-- slide: hide --> below its heading in the article'
const LACKS_ADDED = 'To show a slide everywhere, write it as a section of the article instead'

function isShown(slide: SplitSlide | undefined): slide is SplitSlide {
  return slide !== undefined && !slide.isHidden && slide.parts.size > 0
}

function formatName({ title, alias, parts }: SplitSlide): string {
  const name = title?.replaceAll('\u2060', '')
  if (name) return alias ? `"${name}" (${alias})` : `"${name}"`
  return alias ? `"${alias}"` : (parts.get('src')?.text ?? 'a slide without a title')
}

/**
 * Returns notices for the slides that were removed or added by hand. The reading view and the handout take their
 * sections from the article, so they don't follow.
 * @param saved the edited deck, which has the checksums of its parts
 * @param generated what the article gives now
 * @param file the deck's name in messages
 */
export function compareReadingView(saved: string, generated: string, file: string): Problem[] {
  const slides = matchSlides(splitEditedDeck(saved, file), splitDeck(generated), readMergeBase(saved)!)
  if (findDamage(saved, slides)) return []

  // The reading view has no text of a custom slide.
  const removed = slides.flatMap(({ edited, generated, base }) =>
    base && generated && !generated.parts.has('src') && !isShown(edited) ? generated : [],
  )
  const added = slides.flatMap(({ edited, generated }) => (!generated && isShown(edited) ? edited : []))

  const describe = (differing: SplitSlide[], difference: string, fix: string): Problem[] => {
    const message = `the reading view and the handout ${difference}: ${differing.map(formatName).join(', ')}. ${fix}`
    return differing.length > 0 ? [{ severity: 'notice', code: 'deck-edited', file, message }] : []
  }
  return [
    ...describe(removed, 'keep the slides that you deleted or hid here', KEEPS_REMOVED),
    ...describe(added, 'lack the slides that only this file has', LACKS_ADDED),
  ]
}
