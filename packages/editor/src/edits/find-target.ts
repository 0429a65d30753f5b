/** Finds what the user clicked in a later version of the deck, in which directives have moved lines and offsets. */
import type { SourceRange } from '#compiler/source'
import type { EditorDeck, EditorDiagnostic } from '../worker/types.ts'

const RE_NOT_CONTENT = /<!--[\s\S]*?-->|\s/g

/** Counts the characters other than comments and white space, which no directive changes. */
function countContent(text: string): number {
  return text.replaceAll(RE_NOT_CONTENT, '').length
}

function countContentAbove({ source }: EditorDeck, line: number): number {
  return countContent(source.split('\n', line - 1).join('\n'))
}

/** Returns the new index of a slide, or undefined if it is gone. */
export function findSameSlide(clicked: EditorDeck, index: number, current: EditorDeck): number | undefined {
  if (clicked.source === current.source) return index

  const listStarts = (deck: EditorDeck) => deck.slides.map(({ lines }) => countContentAbove(deck, lines[0]))
  const starts = listStarts(clicked)
  const start = starts[index]!
  // The slides of a long block all start at that block.
  const part = starts.slice(0, index).filter(other => other === start).length
  const found = listStarts(current).flatMap((other, position) => (other === start ? [position] : []))[part]

  // A slide can start elsewhere once it shows another sentence.
  return found ?? (clicked.slides.length === current.slides.length ? index : undefined)
}

/** Finds a passage or a sentence among those of the current deck. */
export function findSameRange<Range extends SourceRange>(
  clicked: EditorDeck,
  range: SourceRange,
  current: EditorDeck,
  candidates: Range[],
): Range | undefined {
  const start = countContent(clicked.source.slice(0, range.start))
  return candidates.find(candidate => countContent(current.source.slice(0, candidate.start)) === start)
}

export function findSameError(
  clicked: EditorDeck,
  { code, line = 1 }: EditorDiagnostic,
  current: EditorDeck,
): EditorDiagnostic | undefined {
  const start = countContentAbove(clicked, line)
  return current.errors.find(
    error => error.code === code && error.line && countContentAbove(current, error.line) === start,
  )
}
