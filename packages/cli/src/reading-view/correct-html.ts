/** Applies a slide's edits to a passage, which has the same sentences among others, and keeps its markup. */
import type { HtmlWord } from './html-text.ts'
import { escapeHtml } from '../site/meta-tags.ts'
import { listHtmlWords } from './html-text.ts'

/** Replaces a line's words from `start` up to `end`. */
interface Hunk {
  start: number
  end: number
  text: string
}

/** How many words before and after a change must match too, in order of preference. */
const CONTEXTS = [
  [3, 3],
  [3, 0],
  [0, 3],
  [1, 1],
  [0, 0],
] as const
/** Fewer words could match by chance, unless they are the whole line. */
const MIN_MATCHED_WORDS = 3

const RE_NOT_LETTER = /[^\p{L}\p{N}]/gu
const RE_SENTENCE_END = /[.!?]$/
const RE_TAG = /<(?:"[^"]*"|[^">])*>/g
const RE_EMPTY_ELEMENT =
  /<(p|li|ul|ol|a|strong|em|code|pre|blockquote)\b[^<>]*>\s*<\/\1>|<tr>(?:\s*<td\b[^<>]*>\s*<\/td>)+\s*<\/tr>/g

function splitWords(line: string): string[] {
  return line.match(/\S+/g) ?? []
}

/** A slide may have another case, other quotes, or a full stop where the article's sentence goes on. */
function getKey(word: string): string {
  return word.normalize('NFKC').toLowerCase().replace(RE_NOT_LETTER, '')
}

/** Lists the differences from the longest common subsequence. */
function diffWords(before: string[], after: string[]): Hunk[] {
  const common = Array.from({ length: before.length + 1 }, () => new Uint16Array(after.length + 1))
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--)
      common[i]![j] =
        before[i] === after[j] ? common[i + 1]![j + 1]! + 1 : Math.max(common[i + 1]![j]!, common[i]![j + 1]!)
  }

  const hunks: Hunk[] = []
  for (let i = 0, j = 0; i < before.length || j < after.length; i++, j++) {
    const start = i
    const added: string[] = []
    while (before[i] !== after[j]) {
      if (j === after.length || (i < before.length && common[i + 1]![j]! >= common[i]![j + 1]!)) i++
      else added.push(after[j++]!)
    }
    if (i > start || added.length > 0) hunks.push({ start, end: i, text: added.join(' ') })
  }
  return hunks
}

/** Makes each hunk replace at least one word, and at most one sentence, because the passage may have more between two. */
function anchorHunk({ start, end, text }: Hunk, words: string[]): Hunk[] {
  if (end === 0) return [{ start, end: 1, text: `${text} ${words[0]}` }]
  if (start === end) return [{ start: start - 1, end, text: `${words[start - 1]} ${text}` }]

  const next = words.findIndex((word, index) => index >= start && RE_SENTENCE_END.test(word)) + 1
  if (next === 0 || next >= end) return [{ start, end, text }]
  return [{ start, end: next, text }, ...anchorHunk({ start: next, end, text: '' }, words)]
}

/** Returns the hunk at its position among the passage's words. */
function locateHunk({ start, end, text }: Hunk, line: string[], passage: string[]): Hunk | undefined {
  for (const [left, right] of CONTEXTS) {
    const first = Math.max(0, start - left)
    const wanted = line.slice(first, end + right)
    if (wanted.length < Math.min(MIN_MATCHED_WORDS, line.length)) continue

    const found = passage.findIndex((_, index) => wanted.every((key, offset) => passage[index + offset] === key))
    if (found >= 0) return { start: found + start - first, end: found + end - first, text }
  }
  return undefined
}

function countSharedWords(line: string, other: string): number {
  return new Set(splitWords(line).map(getKey)).intersection(new Set(splitWords(other).map(getKey))).size
}

/** Pairs each changed line with its new version, which is empty if it was deleted. */
function pairLines(before: string[], after: string[]): { pairs: [string, string][]; added: string[] } {
  const changed = before.filter(line => !after.includes(line))
  const added = after.filter(line => !before.includes(line))

  const pairs = changed.map((line, index): [string, string] => {
    const [closest = ''] = added.toSorted((a, b) => countSharedWords(line, b) - countSharedWords(line, a))
    const isSimilar = countSharedWords(line, closest) * 2 >= splitWords(line).length
    if (isSimilar) return [line, added.splice(added.indexOf(closest), 1)[0]!]

    const isRewritten = added.length >= changed.length - index
    return [line, isRewritten ? added.shift()! : '']
  })
  return { pairs, added }
}

function removeEmptyElements(html: string): string {
  const shorter = html.replace(RE_EMPTY_ELEMENT, '')
  return shorter === html ? html : removeEmptyElements(shorter)
}

function applyHunks(html: string, words: HtmlWord[], hunks: Hunk[]): string {
  let result = html
  let limit = words.length

  for (const { start, end, text } of hunks.toSorted((a, b) => b.start - a.start)) {
    // A sentence may have been corrected both on the slide and in its note.
    if (end > limit) continue
    limit = start

    const from = words[start]!.start
    const to = words[end - 1]!.end
    const tags = html.slice(from, to).match(RE_TAG) ?? []
    result = result.slice(0, from) + escapeHtml(text) + tags.join('') + result.slice(to)
  }
  return hunks.length > 0 ? removeEmptyElements(result) : html
}

/**
 * @param html the passage
 * @param before the lines of text that its slide had
 * @param after those that it has now
 * @returns also the new lines that have no place in it
 */
export function correctHtml(html: string, before: string[], after: string[]): { html: string; added: string[] } {
  const { pairs, added } = pairLines([...new Set(before)], [...new Set(after)])
  const words = listHtmlWords(html)
  const passage = words.map(({ text }) => getKey(text))
  const hunks: Hunk[] = []

  for (const [oldLine, newLine] of pairs) {
    const line = splitWords(oldLine)
    const located = diffWords(line, splitWords(newLine))
      .flatMap(hunk => anchorHunk(hunk, line))
      .map(hunk => locateHunk(hunk, line.map(getKey), passage))

    hunks.push(...located.filter(hunk => hunk !== undefined))
    if (newLine && located.includes(undefined)) added.push(newLine)
  }

  const corrected = applyHunks(html, words, hunks)
  const shown = getKey(
    listHtmlWords(corrected)
      .map(({ text }) => text)
      .join(''),
  )
  return { html: corrected, added: added.filter(line => !shown.includes(getKey(line))) }
}
