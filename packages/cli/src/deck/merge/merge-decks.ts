import type { Damage } from './find-damage.ts'
import type { HiddenText } from './hidden-text.ts'
import type { SlideVersions } from './match-slides.ts'
import type { MergeBase } from './merge-base.ts'
import type { SlideOutcome } from './merge-slide.ts'
import type { SplitSlide } from './slide-parts.ts'
import { ArticleError } from '#compiler'
import { followRedraws, PICTURE_REVISION } from '../../migrations/follow-redraws.ts'
import { hideSplitSlide } from '../../migrations/hide-split-slide.ts'
import { normalizeDeck } from '../../slidev/checksum-block.ts'
import { applyHiding } from './apply-hiding.ts'
import { findDamage } from './find-damage.ts'
import { matchSlides } from './match-slides.ts'
import { addMergeBase, getSlideId, hashParts, hashSlides, readMergeBase } from './merge-base.ts'
import { mergeSlide, resetSlide } from './merge-slide.ts'
import { orderSlides } from './order-slides.ts'
import { joinDeck, listDifferentParts, splitDeck } from './slide-parts.ts'
import { splitEditedDeck } from './split-edited-deck.ts'

/** A committed deck as the article gives it. */
export interface GeneratedDeck {
  /** Without checksums. */
  text: string
  hidden: HiddenText[]
  sections?: MergeBase['sections']
}

export interface MergedDeck {
  text: string
  /** `file:line: message`, for each slide that both files changed, or that keeps its edits despite hiding. */
  notices: string[]
  /** The same, for each slide that lost an edit to hiding, or has a new picture. */
  warnings: string[]
  /** The same, for each slide whose edits have words of a new comment. */
  leaks: string[]
}

const HIDING_REASON = 'because it could show text that the article now hides. Your version is in the backup'
const KEPT_DESPITE_HIDING =
  "keeps your edits, because they share no private word with its section's new hidden text. Check that they don't reveal it"
const REPEATS_COMMENT =
  'has an edit with words that the article has only in a new comment of that section. Reword the edit or the comment'
const NEW_PICTURE = 'has a new picture, and keeps your edits. Check that your captions and notes fit its steps'
const LOST_CLICKS = 'no longer has your "clicks", because its new picture has fewer steps'
const MALFORMED_SLIDE =
  "the article's changes can't be merged. Fix this slide's front matter, and close its code blocks and comments"

function mapHiddenLines(hidden: HiddenText[]): MergeBase['hidden'] {
  return new Map(hidden.map(({ checksum, follows }) => [checksum, getSlideId({ alias: follows })]))
}

export function createMergeBase(
  { text, hidden, sections }: GeneratedDeck,
  slides: SplitSlide[] = splitDeck(text),
): MergeBase {
  const texts = hashSlides(text)
  return {
    slides: new Map(slides.map(slide => [getSlideId(slide), hashParts(slide)])),
    texts: new Map(slides.map((slide, index) => [getSlideId(slide), texts[index]!])),
    hidden: mapHiddenLines(hidden),
    sections,
    pictureRevision: PICTURE_REVISION,
  }
}

/** Adds the checksums that a later merge needs. */
export function addPartChecksums(deck: GeneratedDeck): string {
  return addMergeBase(deck.text, createMergeBase(deck))
}

/** A slide's own `line` doesn't count the checksums above it. */
function findFileLine(deck: string, { raw = '', line }: SplitSlide): number {
  const offset = deck.indexOf(raw.trimEnd())
  return offset < 0 ? line : deck.slice(0, offset).split('\n').length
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

function listWarnings({ hasNewPicture, hasLostClicks, hasLostEdits, merged }: SlideOutcome): string[] {
  const warnings: string[] = []
  if (hasLostEdits) warnings.push(`${merged ? "now has the article's version" : 'is removed'}, ${HIDING_REASON}`)
  if (hasNewPicture) warnings.push(NEW_PICTURE)
  if (hasLostClicks) warnings.push(LOST_CLICKS)
  return warnings
}

export function assertUndamaged(file: string, damage: Damage | undefined): void {
  if (damage) throw new ArticleError(file, damage.line, damage.message, 'deck-edited')
}

export function hasLostEdits({ warnings }: MergedDeck): boolean {
  return warnings.some(warning => warning.endsWith(HIDING_REASON))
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
  const normalized = normalizeDeck(saved)
  const edited = splitEditedDeck(normalized, file)
  const generatedSlides = splitDeck(generated.text)
  const slides = hideSplitSlide(matchSlides(edited, generatedSlides, base))

  assertUndamaged(file, findDamage(normalized, slides))

  const { texts } = createMergeBase(generated, generatedSlides)
  const { exposing, spared, recorded } = applyHiding(slides, generated.hidden, base, texts)
  const outcomes = slides.map(slide => {
    const outcome = exposing.has(slide) ? resetSlide(slide, exposing.get(slide)) : mergeSlide(slide)
    return { ...slide, sharedWords: spared.get(slide), ...followRedraws(outcome, slide.generated, base) }
  })

  const ordered = orderSlides(
    outcomes.filter(({ merged }) => merged),
    [...base.slides.keys()],
  )
  const joined = joinDeck(ordered.map(({ merged }) => merged!))
  // With the checksums of the article's texts, any kept edit makes the deck count as edited.
  const text = addMergeBase(joined, {
    texts,
    hidden: mapHiddenLines(recorded),
    sections: generated.sections,
    pictureRevision: PICTURE_REVISION,
    slides: new Map(outcomes.flatMap(({ id, nextBase }) => (nextBase ? [[id, nextBase] as const] : []))),
  })

  const reread = splitDeck(joined)
  const describe = (slide: (typeof outcomes)[number], message: string) => {
    const written = reread[ordered.indexOf(slide)]
    return `${file}${written ? `:${written.line}` : ''}: ${nameSlide(slide)} ${message}`
  }
  const notices = outcomes.flatMap(slide => [
    ...(slide.conflict ? [describe(slide, `${slide.conflict}, or run "npm run deck" to replace all edits`)] : []),
    ...(slide.sharedWords?.length === 0 ? [describe(slide, KEPT_DESPITE_HIDING)] : []),
  ])
  const leaks = outcomes.flatMap(slide => (slide.sharedWords?.length ? describe(slide, REPEATS_COMMENT) : []))
  if (text === addMergeBase(joinDeck(edited), base)) return { text: saved, notices, warnings: [], leaks }

  const malformed = findMalformedSlide(ordered, reread)
  if (malformed)
    throw new ArticleError(
      file,
      findFileLine(normalized, malformed.edited ?? edited[0]!),
      MALFORMED_SLIDE,
      'deck-edited',
    )

  const warnings = outcomes.flatMap(slide => listWarnings(slide).map(message => describe(slide, message)))

  return {
    text: saved.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text,
    notices,
    warnings,
    leaks,
  }
}
