/** Finds the edits that can stay although their section has gained hidden text, such as a TODO comment. */
import type { HiddenText } from './hidden-text.ts'
import type { SlideVersions } from './match-slides.ts'
import type { SplitSlide } from './slide-parts.ts'
import { findExposingSlides, listPublicTexts } from './find-exposing-slides.ts'
import { listTerms } from './hidden-text.ts'
import { getSlideId, isFormerSlide, isSlideUnchanged } from './merge-base.ts'
import { listDifferentParts } from './slide-parts.ts'

type Replacements = Map<SlideVersions, SplitSlide | undefined>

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

/** A long section continues on `alias-2`, so it may also have lost a slide. */
function isSectionUnchanged(aliases: string[], slides: SlideVersions[]): boolean {
  const continuations = aliases.map((_, index) => `${aliases[0]}-${index + 2}`)
  const ids = [...aliases, ...continuations].map(alias => getSlideId({ alias }))

  return slides.every(({ id, generated, base }) => {
    if (generated) return !aliases.includes(generated.alias!) || (base && isSlideUnchanged(generated, base))
    return !base || isFormerSlide(base) || !ids.includes(id)
  })
}

/**
 * A section keeps its edits if the article gives the same slides as before, and if no edit of those slides or their
 * copies has a word or a number that only the new hidden text has.
 * @param slides all slides
 * @param hidden the text that has been hidden since the last merge
 * @param exposing what `findExposingSlides` returns for those
 */
export function findHarmlessEdits(
  slides: SlideVersions[],
  hidden: HiddenText[],
  exposing: Replacements,
): SlideVersions[] {
  const secrets = new Set(hidden.flatMap(({ secrets }) => secrets))
  const listVersions = ({ aliases }: HiddenText) =>
    [...exposing].filter(([, replacement]) => replacement && aliases.includes(replacement.alias!))
  const hasSecret = ([{ edited }, replacement]: [SlideVersions, SplitSlide | undefined]) =>
    edited && listEditedTerms(edited, replacement!).some(term => secrets.has(term))

  const harmless = hidden.filter(
    line => isSectionUnchanged(line.aliases, slides) && !listVersions(line).some(hasSecret),
  )
  if (harmless.length === 0) return []

  // Without its aliases, a line still resets the slides that repeat it.
  const detached = hidden.map(line => (harmless.includes(line) ? { ...line, aliases: [] } : line))
  const stillExposing = findExposingSlides(slides, detached)

  return harmless
    .flatMap(listVersions)
    .map(([slide]) => slide)
    .filter(slide => !stillExposing.has(slide))
}
