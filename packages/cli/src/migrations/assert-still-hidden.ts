/**
 * Git sees a moved section as a deletion and an addition. A marker in it conflicts in the old place, while the copy
 * without the marker merges cleanly, so keeping either side would publish the hidden text. A marker also conflicts with
 * a reworded paragraph or heading, where keeping Podium's side loses it.
 */
import type { Deck } from '#compiler'
import type { DeckSources } from '../deck/load-deck-sources.ts'
import type { HiddenText } from '../deck/merge/hidden-text.ts'
import type { Line, Section } from '../deck/merge/list-sections.ts'
import type { MergeBase } from '../deck/merge/merge-base.ts'
import { ArticleError } from '#compiler'
import migrations from '#extension/migrations'
import { hashHeading, hashSections } from '../deck/merge/hash-sections.ts'
import { hashHiddenWords } from '../deck/merge/hidden-text.ts'
import { listSections } from '../deck/merge/list-sections.ts'
import { getSlideId } from '../deck/merge/merge-base.ts'
import { PICTURE_REVISION } from './follow-redraws.ts'
import { isSplitParagraph } from './hide-split-slide.ts'

interface Leak {
  line: number
  message: string
}

/** Another section can have a shorter line by chance. */
const MIN_WORDS = 5
const COPIED_SHARE = 2 / 3
const SPLIT_PARAGRAPH_COUNT = 2
const HOW_TO_PUBLISH = 'To publish it instead, hide it for one run, then remove the marker'

/** Podium may have reworded its copy. */
function hasMostWords({ words }: Line, hidden: Line): boolean {
  return hidden.words.filter(word => words.includes(word)).length > hidden.words.length * COPIED_SHARE
}

/** The user kept their side. A copy beside its original, or of a section that hasn't moved, was made on purpose. */
function findPublicCopies(sections: Section[]): Leak[] {
  const isUnique = ({ id }: Section) => sections.filter(other => other.id === id).length === 1

  return sections.flatMap((own, index) => {
    if (!migrations.listParagraphChecksums?.(own.id).length) return []

    const copyIndex = sections.findIndex(other => other !== own && other.id === own.id)
    const between = sections.slice(Math.min(index, copyIndex) + 1, Math.max(index, copyIndex))
    if (copyIndex < 0 || !between.some(other => other.depth <= own.depth && isUnique(other))) return []

    const split = sections.filter(
      ({ id }) => id === migrations.splitSlide?.id && own.id === migrations.splitSlide.parentId,
    )
    const copiedLines = [sections[copyIndex]!, ...split].flatMap(({ publicLines }) => publicLines)

    return own.hiddenLines.flatMap(hidden => {
      const copy = copiedLines.find(line => hasMostWords(line, hidden))
      const message = `${own.id} appears twice, and this copy publishes what line ${hidden.line} hides. Repeat your edits here, then delete the other copy`
      return copy ? { line: copy.line, message } : []
    })
  })
}

/** Only a deck from before the split predates the moves. Those of 0.13.0 and earlier don't list their sections. */
function predatesMoves({ sections = [] }: MergeBase, source: string): boolean {
  const splitHeading = `${hashHeading(`{#${migrations.splitSlide?.id}}`)}:`
  const hasSplit = (entries: string[]) => entries.some(entry => entry.startsWith(splitHeading))
  return sections.length === 0 || (hasSplit(hashSections(source)) && !hasSplit(sections))
}

function listSpans(words: string[]): string[][] {
  return words.flatMap((_, start) => words.slice(start).map((_, extra) => words.slice(start, start + extra + 1)))
}

/** The user kept Podium's side, but their deck's checksums still record the hidden words. */
function findLostMarkers(sections: Section[], deck: Deck, hidden: HiddenText[], base: MergeBase): Leak[] {
  const lost = new Map(base.hidden)
  for (const { checksum } of hidden) lost.delete(checksum)

  const formerSlides = deck.slides.filter(slide => base.slides.has(getSlideId(slide)))

  const findAlias = (line: number) => formerSlides.findLast(({ source }) => source.first <= line)?.alias
  const isNewlyHidden = ({ line, words }: Line) => !base.hidden.has(hashHiddenWords(findAlias(line), words))

  function wasHidden({ line, words }: Line): boolean {
    const alias = findAlias(line)
    const spans = [...lost.values()].includes(getSlideId({ alias })) ? listSpans(words) : [words]
    const wasInHiddenSection = words.length >= MIN_WORDS && lost.has(hashHiddenWords(undefined, words))
    return wasInHiddenSection || spans.some(span => lost.has(hashHiddenWords(alias, span)))
  }

  return sections.flatMap(({ id, publicLines, hiddenLines }) => {
    // A paragraph that Podium has reworded matches no line.
    const checksums = [migrations.listParagraphChecksums, migrations.listRewordedChecksums].flatMap(
      list => list?.(id) ?? [],
    )
    const lostCount = checksums.filter(checksum => lost.has(checksum)).length
    const found = lostCount > hiddenLines.filter(isNewlyHidden).length ? publicLines[0] : publicLines.find(wasHidden)

    const message = `${id} publishes text that you hid before the upgrade. Hide it again. ${HOW_TO_PUBLISH}`
    return found ? { line: found.line, message } : []
  })
}

/** A new slide's picture and captions repeat its paragraphs, in which the user may have hidden a name. */
function findNewIllustration(sections: Section[], base: MergeBase): Leak[] {
  const section = sections.find(({ id }) => id === migrations.splitSlide?.id)
  const heading = section?.publicLines[0]
  if (!section?.hiddenLines.length || !heading || base.slides.has(getSlideId({ alias: section.id }))) return []

  // The hidden text is only a remark.
  if (section.publicLines.filter(isSplitParagraph).length === SPLIT_PARAGRAPH_COUNT) return []

  const message = `the new slide ${section.id} illustrates text that you hid. Add slide: hide below its heading. ${HOW_TO_PUBLISH}`
  return [{ line: heading.line, message }]
}

/**
 * @param sources the article
 * @param deck its slides
 * @param hidden its hidden text
 * @param base the checksums in its committed deck
 * @throws {ArticleError} if the article publishes text that was hidden before an upgrade moved or reworded it
 */
export function assertStillHidden(sources: DeckSources, deck: Deck, hidden: HiddenText[], base?: MergeBase): void {
  const sections = listSections(sources.source, sources.path)
  const leaks = findPublicCopies(sections).slice(0, 1)
  if (leaks.length === 0 && base) {
    const isBeforeMoves = predatesMoves(base, sources.source)
    // The text was reworded together with the pictures.
    const isBeforeRewording = base.pictureRevision < PICTURE_REVISION
    if (isBeforeMoves || isBeforeRewording) leaks.push(...findLostMarkers(sections, deck, hidden, base))
    if (isBeforeMoves) leaks.push(...findNewIllustration(sections, base))
  }

  const [first, ...others] = leaks.map(
    ({ line, message }) => new ArticleError(sources.article, line, message, 'not-hidden'),
  )
  if (first) throw Object.assign(first, { others })
}
