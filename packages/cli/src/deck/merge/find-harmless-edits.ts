/** Finds the edits that can stay although their section has gained hidden text, such as a TODO comment. */
import type { HiddenText } from './hidden-text.ts'
import type { SlideVersions } from './match-slides.ts'
import type { SplitSlide } from './slide-parts.ts'
import { findExposingSlides, listPublicTexts } from './find-exposing-slides.ts'
import { listTerms } from './hidden-text.ts'
import { isIdentifyingTerm } from './is-identifying-term.ts'
import { getSlideId, isFormerSlide, isSlideUnchanged } from './merge-base.ts'
import { listDifferentParts } from './slide-parts.ts'

type Replacements = Map<SlideVersions, SplitSlide | undefined>

/** A word or a number that an edit shares with new hidden text, and that the article publishes nowhere. */
export interface SharedWord {
  line: HiddenText
  /** It is from a comment that changes no slide, is no name, and has no digit. */
  isOrdinary: boolean
}

/** A term of the generated part counts only where the slide publishes it, because it may have left a private note. */
function listEditedTerms(edited: SplitSlide, generated: SplitSlide): string[] {
  return listDifferentParts(edited, generated).flatMap(name => {
    const known = new Set(listTerms(generated.parts.get(name)?.text ?? ''))
    const added = listTerms(edited.parts.get(name)?.text ?? '').filter(term => !known.has(term))

    const published = new Set(listPublicTexts(generated, [name]).flatMap(listTerms))
    const exposed = listPublicTexts(edited, [name]).flatMap(listTerms)
    return [...added, ...exposed.filter(term => !published.has(term))]
  })
}

function listSharedWords(
  edited: SplitSlide,
  generated: SplitSlide,
  hidden: HiddenText[],
  comments: HiddenText[],
): SharedWord[] {
  const terms = new Set(listEditedTerms(edited, generated))
  const edit = listDifferentParts(edited, generated)
    .map(name => edited.parts.get(name)?.text)
    .join('\n')

  return hidden.flatMap(line =>
    line.secrets
      .filter(term => terms.has(term))
      .map(term => ({
        line,
        isOrdinary: comments.includes(line) && !isIdentifyingTerm(term, line.comment!, edit),
      })),
  )
}

/** A long section continues on `alias-2`, so it may also have lost a slide. */
function isSectionUnchanged(
  { aliases, comment }: HiddenText,
  slides: SlideVersions[],
  unchangedIds: string[],
): boolean {
  const continuations = aliases.map((_, index) => `${aliases[0]}-${index + 2}`)
  const ids = [...aliases, ...continuations].map(alias => getSlideId({ alias }))

  return slides.every(({ id, generated, base }) => {
    // A part that both files changed earlier keeps its old checksum, although the comment didn't change it.
    if (comment && unchangedIds.includes(id)) return true
    if (generated) return !aliases.includes(generated.alias!) || (base && isSlideUnchanged(generated, base))
    return !base || isFormerSlide(base) || !ids.includes(id)
  })
}

/**
 * A section keeps its edits if the article gives the same slides as before, and if no edit of those slides or their
 * copies has a word or a number that only the new hidden text has. The ordinary words of a comment don't count.
 * @param slides all slides
 * @param hidden the text that has been hidden since the last merge
 * @param exposing what `findExposingSlides` returns for those
 * @param unchangedIds the slides whose whole generated text is as at the last merge
 * @returns the ordinary words that each slide shares with a comment
 */
export function findHarmlessEdits(
  slides: SlideVersions[],
  hidden: HiddenText[],
  exposing: Replacements,
  unchangedIds: string[],
): Map<SlideVersions, SharedWord[]> {
  const unchanged = hidden.filter(line => isSectionUnchanged(line, slides, unchangedIds))
  const comments = unchanged.filter(({ comment }) => comment)
  const versions = [...exposing].map(([slide, replacement]) => ({
    slide,
    alias: replacement?.alias,
    words: slide.edited && replacement ? listSharedWords(slide.edited, replacement, hidden, comments) : [],
  }))
  const listVersions = ({ aliases }: HiddenText) => versions.filter(({ alias }) => alias && aliases.includes(alias))

  const harmless = unchanged.filter(line =>
    listVersions(line).every(({ words }) => words.every(word => word.isOrdinary)),
  )
  if (harmless.length === 0) return new Map()

  // Without its aliases, a line still resets the slides that repeat it.
  const detached = hidden.map(line => (harmless.includes(line) ? { ...line, aliases: [] } : line))
  const stillExposing = findExposingSlides(slides, detached)

  const kept = harmless.flatMap(listVersions).filter(({ slide }) => !stillExposing.has(slide))
  return new Map(kept.map(({ slide, words }) => [slide, words]))
}
