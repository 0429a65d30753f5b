import type { DoubtfulLines, DoubtfulNote, NoteSpan } from './extract-notes.ts'
import type { LineIndex } from './line-index.ts'
import { backstageWords, speakerInstructions } from '../../text/word-lists/privacy.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'
import { isDeck } from './is-deck.ts'
import { RE_NOTE_LINE, RE_SPEAKER_LINE } from './patterns.ts'

/** Deckset notes. Without a space, `^` may be a regular expression, so that form counts only in a deck. */
const RE_CARET = /^\^[ \t]+(?=\S)/
const RE_TIGHT_CARET = /^\^(?=[\p{L}"“«(*_])(?!\S+\^)/u
const RE_QUOTE = /^[ \t]*>[ \t>]*/
const RE_LIST_MARKER = /^[ \t]*(?:[-*+]|\d{1,9}[.)])[ \t]+/
const RE_REMARK = /^\?{3}[ \t]*$/
const INSTRUCTION = String.raw`(?:^|[.!?,;]\s)\P{L}*${buildWordPattern(speakerInstructions)}`
const RE_SPEAKER_CUE = new RegExp(
  String.raw`(?:${INSTRUCTION}|(?<!\p{L})${buildWordPattern(backstageWords)})(?!\p{L})`,
  'iu',
)

/** Creates a note from a line range. `marker` is the length of the marker on its first line. */
export function createLineNote(
  { text, lines, starts }: LineIndex,
  from: number,
  end: number,
  marker: number,
): NoteSpan {
  return {
    start: starts[from]!,
    end: (starts[end] ?? text.length + 1) - 1,
    words: [lines[from]!.slice(marker), ...lines.slice(from + 1, end)].join('\n'),
  }
}

/** A list item that starts with "Speaker notes:" is a note, together with everything nested in it. */
function findListItemNote(text: LineIndex, at: number): { note: NoteSpan; end: number } | undefined {
  const { lines } = text
  const bullet = RE_LIST_MARKER.exec(lines[at]!)?.[0]
  const marker = bullet && RE_SPEAKER_LINE.exec(lines[at]!.slice(bullet.length))?.[0]
  if (!bullet || !marker) return undefined
  const isInItem = (line: string, previous: string) =>
    line.trim() === '' ||
    line.search(/\S/) > bullet.search(/\S/) ||
    // A paragraph can continue without indentation.
    (previous.trim() !== '' && /^[ \t]*\p{L}/u.test(line))
  let end = at + 1
  while (end < lines.length && isInItem(lines[end]!, lines[end - 1]!)) end++
  return { note: createLineNote(text, at, end, bullet.length + marker.length), end }
}

function isForSpeaker({ lines, separators, findEnd }: LineIndex, at: number): boolean {
  const end = findEnd.part(at + 1)
  const endsSlide = separators.size > 0 && end === findEnd.slide(at + 1)
  if (endsSlide) return true

  const [paragraph = ''] = lines.slice(at, end).join('\n').replace(RE_NOTE_LINE, '').trim().split('\n\n')
  return RE_SPEAKER_CUE.test(paragraph)
}

/**
 * Finds notes that start with a line marker: reveal.js `Note:` and remark `???` (up to the next slide), and Deckset
 * `^`.
 * @returns the notes, and the "Note:" and `^` lines that are ambiguous because the text isn't a deck
 */
export function findLineNotes(text: LineIndex): { notes: NoteSpan[] } & DoubtfulLines {
  const { lines, separators, isCode, findEnd } = text
  const inDeck = isDeck(text)
  const notes: NoteSpan[] = []
  const ambiguous: DoubtfulNote[] = []
  const carets: number[] = []
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at]!
    if (!/[\^?:]/.test(line) || isCode(at)) continue
    const isRemark = RE_REMARK.test(line) && separators.size > 0
    const marker = RE_SPEAKER_LINE.exec(line) ?? (inDeck ? RE_NOTE_LINE.exec(line) : isRemark ? [line] : null)
    const caret = RE_CARET.exec(line) ?? (inDeck ? RE_TIGHT_CARET.exec(line) : null)
    const quoted = RE_QUOTE.test(line) ? RE_SPEAKER_LINE.exec(line.replace(RE_QUOTE, '')) : null
    const item = findListItemNote(text, at)
    if (item) {
      notes.push(item.note)
      at = item.end - 1
    } else if (quoted) {
      let end = at + 1
      while (lines[end]?.trim() && !text.isHeading(end)) end++
      const { words, ...range } = createLineNote(text, at, end, line.length - quoted.input.length + quoted[0].length)
      notes.push({ ...range, words: words.replace(/^[ \t]*>[ \t]?/gm, '') })
      at = end - 1
    } else if (marker || isRemark) {
      const end = findEnd[inDeck || isRemark ? 'slide' : 'part'](at + 1)
      notes.push(createLineNote(text, at, end, marker?.[0].length ?? line.length))
      at = end - 1
    } else if (caret) {
      if (!inDeck) carets.push(at)
      const end = findEnd.paragraph(at)
      const { words, ...range } = createLineNote(text, at, end, caret[0].length)
      notes.push({ ...range, words: words.replace(/^\^[ \t]*/gm, '') })
      at = end - 1
    } else if (RE_NOTE_LINE.test(line)) {
      ambiguous.push({ line: at, isForSpeaker: isForSpeaker(text, at) })
    }
  }

  // Several of them, with several separators, are a deck whose slides are long.
  const isLongDeck = carets.length > 1 && separators.size > 1
  return { notes, doubtful: ambiguous, doubtfulCarets: isLongDeck ? [] : carets }
}
