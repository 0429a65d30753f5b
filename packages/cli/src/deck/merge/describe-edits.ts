import type { Deck, OmittedLines } from '#compiler'
import type { SplitSlide } from './slide-parts.ts'
import { ARTICLE_END, ARTICLE_START } from '../../slidev/restore-deck.ts'
import { findRemovedLines } from './find-removed-lines.ts'
import { readMergeBase } from './merge-base.ts'
import { listShownSlides, pairSlides } from './pair-slides.ts'
import { BODY, getPartText, getPartValue, NOTE } from './slide-parts.ts'

/** What a slide publishes, as Markdown. */
export interface SlideText {
  body: string
  /** The article's text in its note. */
  passage: string
  question?: string
  subtitle?: string
}

export interface SlideEdit {
  /** Of its section, or else of the slide. */
  id: string
  /** Undefined if it was added by hand. */
  before?: SlideText
  /** Undefined if it was hidden or deleted. */
  after?: SlideText
}

/** How a committed deck differs from its article, for the outputs that are made from the article. */
export interface DeckEdits {
  /** The whole edited deck, even if only a version of it is shown. */
  text: string
  /** The article's lines whose slides were hidden or deleted. */
  omittedLines: OmittedLines[]
  /** The shown slides in their order, then the removed ones. */
  slides: SlideEdit[]
}

const RE_ARTICLE_TEXT = new RegExp(`(?<=^${ARTICLE_START}\\n)[\\s\\S]*?(?=^(?:${ARTICLE_START}|${ARTICLE_END})$)`, 'gm')

function readText(slide: SplitSlide): SlideText {
  const readKey = (name: string) => getPartValue(slide, name)?.toString()
  return {
    body: getPartText(slide, BODY),
    passage: getPartText(slide, NOTE).match(RE_ARTICLE_TEXT)?.join('\n') ?? '',
    question: readKey('ask'),
    subtitle: readKey('subtitle'),
  }
}

/** The ID of a slide that was added by hand. */
export function getAddedSlideId(alias: string | undefined, line: number): string {
  return alias ?? `slide-${line}`
}

/**
 * @param text the edited deck
 * @param generated what the article gives now, as it is committed
 * @param deck the same, as it was compiled
 * @param file the edited deck's name in messages
 */
export function describeEdits(text: string, generated: string, deck: Deck, file: string): DeckEdits {
  const versions = pairSlides(text, generated, file)
  const shown = listShownSlides(versions)
  const compiled = new Map(deck.slides.map((slide, index) => [versions[index]!, slide]))

  // Without checksums, an edit looks like a change in the article, and a deleted slide like a new section.
  const isMergeable = readMergeBase(text) !== undefined
  const removed = [...compiled.keys()].filter(
    slide => !shown.includes(slide) && (slide.edited || (isMergeable && slide.base)),
  )

  const slides = (isMergeable ? [...shown, ...removed] : []).map((slide): SlideEdit => {
    const { edited, generated } = slide
    return {
      id: compiled.get(slide)?.id.split('/')[0] ?? getAddedSlideId(edited!.alias, edited!.line),
      before: generated && readText(generated),
      after: shown.includes(slide) ? readText(edited!) : undefined,
    }
  })
  return { text, slides, omittedLines: findRemovedLines(deck, new Set(removed.map(slide => compiled.get(slide)!))) }
}
