import type { Deck } from '#compiler'
import type { SourceRange } from '#compiler/source'
import type { EditorPassage } from './types.ts'
import { splitHiddenText } from '#compiler'
import { findRangeMarkers } from '#compiler/source'
import { toEditorPassages } from './passage-text.ts'

/** Replaces a range with spaces, so that all offsets stay valid. */
function blankRange(text: string, { start, end }: SourceRange): string {
  return text.slice(0, start) + text.slice(start, end).replaceAll(/\S/g, ' ') + text.slice(end)
}

/** Flags the passages, sentences and list items that aren't public, so that the editor can dim them. */
export function markHiddenText(
  { source, file }: { source: string; file: string },
  passages: EditorPassage[],
  { publicBlocks }: Pick<Deck, 'publicBlocks'>,
): EditorPassage[] {
  const outsideRanges = findRangeMarkers(source).ranges.reduce(blankRange, source)
  const isInRange = ({ start, end }: SourceRange) => outsideRanges.slice(start, end).trim() === ''

  function findHiddenParts(passage: EditorPassage): boolean[] {
    const { start, end, sentences, items } = passage
    if (outsideRanges.slice(start, end) === source.slice(start, end)) return []
    if (!items) return sentences.map(isInRange)

    const publicItems = toEditorPassages(outsideRanges, passage)[0]?.items ?? items
    return items.map(item => !publicItems.includes(item))
  }

  // Public markup, such as a scene, is in no block either. Telling it from hidden text takes another parse.
  const unpublished = passages.filter(
    passage => !publicBlocks.some(({ first, last }) => first <= passage.last && last >= passage.first),
  )
  const { hiddenLines = [] } = unpublished.length > 0 ? splitHiddenText(source, file) : {}
  const hasHiddenLine = ({ first, last }: EditorPassage) =>
    hiddenLines.some(({ line, isWhole }) => isWhole && first <= line && line <= last)
  const hidden = new Set([...unpublished.filter(hasHiddenLine), ...passages.filter(isInRange)])

  return passages.map(passage =>
    hidden.has(passage) ? { ...passage, isHidden: true } : { ...passage, hiddenParts: findHiddenParts(passage) },
  )
}
