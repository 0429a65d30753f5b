import type { HiddenText } from './hidden-text.ts'
import type { SlideVersions } from './match-slides.ts'
import type { MergeBase } from './merge-base.ts'
import type { SlideOutcome } from './merge-slide.ts'
import type { SplitSlide } from './slide-parts.ts'
import { ArticleError } from '#compiler'
import { RE_CHECKSUM_LINE } from '../../slidev/checksum-line.ts'
import { addDeckChecksum } from '../deck-checksum.ts'
import { findDamage, findUnresolvedAlias } from './find-damage.ts'
import { findExposingSlides, findRestoredSlides, findRestoredText } from './find-exposing-slides.ts'
import { matchSlides } from './match-slides.ts'
import { addMergeBase, getSlideId, hashParts, readMergeBase, removeMergeBase } from './merge-base.ts'
import { mergeSlide, resetSlide } from './merge-slide.ts'
import { orderSlides } from './order-slides.ts'
import { joinDeck, listDifferentParts, splitDeck } from './slide-parts.ts'

/** A committed deck as the article gives it. */
export interface GeneratedDeck {
  /** Without checksums. */
  text: string
  hidden: HiddenText[]
}

export interface MergedDeck {
  text: string
  /** `file:line: message`, for each slide that both files changed. */
  notices: string[]
  /** The same, for each slide that lost an edit to hiding. */
  warnings: string[]
}

/** The lines of the headmatter that are left out of the merge. */
const CHECKSUM_LINES = 2

const HIDING_REASON = 'because it could show text that the article now hides. Your version is in the backup'
const MALFORMED_SLIDE =
  "the article's changes can't be merged. Fix this slide's front matter, and close its code blocks and comments"

function createMergeBase({ text, hidden }: GeneratedDeck): MergeBase {
  return {
    slides: new Map(splitDeck(text).map(slide => [getSlideId(slide), hashParts(slide)])),
    hidden: new Set(hidden.map(({ checksum }) => checksum)),
  }
}

/** Adds the checksums that a later merge needs. */
export function addPartChecksums(deck: GeneratedDeck): string {
  return addMergeBase(deck.text, createMergeBase(deck))
}

function splitEditedDeck(deck: string, file: string): SplitSlide[] {
  try {
    return splitDeck(removeMergeBase(deck).replace(RE_CHECKSUM_LINE, ''))
  } catch (error) {
    const damage = findUnresolvedAlias(deck)
    throw damage ? new ArticleError(file, damage.line, damage.message, 'deck-edited') : error
  }
}

function getFileLine({ line }: SplitSlide): number {
  return line === 1 ? line : line + CHECKSUM_LINES
}

function nameSlide({ edited, generated }: SlideVersions): string {
  const { alias, title } = (edited ?? generated)!
  return (alias ?? title) ? `slide "${alias ?? title}"` : 'a slide without a title'
}

/** Finds a slide that has invalid YAML, or that Slidev would read differently after the merge. */
function findMalformedSlide(
  ordered: (SlideVersions & SlideOutcome)[],
  reread: SplitSlide[],
): SlideVersions | undefined {
  return ordered.find(
    ({ edited, merged }, index) =>
      edited?.hasInvalidYaml || !reread[index] || listDifferentParts(merged!, reread[index]).length > 0,
  )
}

/**
 * Applies the article's changes to a deck that was edited by hand. Returns the same text if there are none.
 * @param saved the edited deck, which has the checksums of its parts
 * @param generated what the article gives now
 * @param file the deck's name in messages
 * @throws {ArticleError} if the deck is damaged, or if there are changes and a slide is malformed
 */
export function mergeDecks(saved: string, generated: GeneratedDeck, file: string): MergedDeck {
  const base = readMergeBase(saved)!
  const normalized = saved.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n')
  const edited = splitEditedDeck(normalized, file)
  const slides = matchSlides(edited, splitDeck(generated.text), base)

  const damage = findDamage(normalized, slides)
  if (damage) throw new ArticleError(file, damage.line, damage.message, 'deck-edited')

  const newlyHidden = generated.hidden.filter(({ checksum }) => !base.hidden.has(checksum))
  const restored = [...findRestoredSlides(slides, generated.hidden), ...findRestoredText(slides, generated.hidden)]
  const exposing = new Map([
    ...restored.map(slide => [slide, slide.generated] as const),
    ...findExposingSlides(slides, newlyHidden),
  ])
  const outcomes = slides.map(slide => ({
    ...slide,
    ...(exposing.has(slide) ? resetSlide(slide, exposing.get(slide)) : mergeSlide(slide)),
  }))

  const ordered = orderSlides(
    outcomes.filter(({ merged }) => merged),
    [...base.slides.keys()],
  )
  const joined = joinDeck(ordered.map(({ merged }) => merged!))
  const text = addMergeBase(joined, {
    slides: new Map(outcomes.flatMap(({ id, nextBase }) => (nextBase ? [[id, nextBase] as const] : []))),
    hidden: new Set(generated.hidden.map(({ checksum }) => checksum)),
  })

  const reread = splitDeck(joined)
  const describe = (slide: (typeof outcomes)[number], message: string) => {
    const written = reread[ordered.indexOf(slide)]
    return `${file}${written ? `:${getFileLine(written)}` : ''}: ${nameSlide(slide)} ${message}`
  }
  const notices = outcomes
    .filter(({ conflict }) => conflict)
    .map(slide => describe(slide, `${slide.conflict}, or run "npm run deck" to replace all edits`))
  if (text === addMergeBase(joinDeck(edited), base)) return { text: saved, notices, warnings: [] }

  const malformed = findMalformedSlide(ordered, reread)
  if (malformed)
    throw new ArticleError(file, getFileLine(malformed.edited ?? edited[0]!), MALFORMED_SLIDE, 'deck-edited')

  const warnings = outcomes
    .filter(({ hasLostEdits }) => hasLostEdits)
    .map(slide => describe(slide, `${slide.merged ? "now has the article's version" : 'is removed'}, ${HIDING_REASON}`))

  // With the checksum of the article's version, any kept edit makes the deck count as edited.
  const marked = addDeckChecksum(text, addPartChecksums(generated))
  return { text: saved.includes('\r\n') ? marked.replaceAll('\n', '\r\n') : marked, notices, warnings }
}
