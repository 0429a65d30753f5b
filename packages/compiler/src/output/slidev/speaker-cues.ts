import type { PhrasingContent, RootContent } from 'mdast'
import { toPlainText } from '../../model/nodes.ts'
import { findNodes } from '../../model/tree.ts'
import { flattenInline, sliceInline, splitSentences } from '../../text/prose/split-sentences.ts'
import { continuationWords, leadingSubordinators } from '../../text/word-lists/clauses.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'
import { serializeInline } from './to-markdown.ts'

/** Notes of up to this many characters need no cues. */
const MAX_SHORT_NOTES_LENGTH = 200
/** A sentence of up to this many characters is used verbatim. */
const MAX_CUE_LENGTH = 64
/** A shorter cue is no useful reminder. */
const MIN_CUE_LENGTH = 30

/** Text between two commas that is longer than this is probably a clause. */
const MAX_LIST_ITEM_LENGTH = 24

const RE_CONTINUATION = new RegExp(`^${buildWordPattern(continuationWords)}(?![\\p{L}\\p{N}])`, 'iu')
const RE_LEADING_SUBORDINATE = new RegExp(`^${buildWordPattern(leadingSubordinators)}(?![\\p{L}\\p{N}])`, 'iu')

/**
 * Summarizes long notes as one cue per sentence, for a speaker who only needs to know what comes next. Omits links and
 * bold text that is already on the slide.
 * @param notes all blocks of the speaker notes
 * @param slideText the slide's plain text
 * @param language the deck's language
 * @returns Markdown, or undefined for short notes
 */
export function buildSpeakerCues(notes: RootContent[], slideText: string, language: string): string | undefined {
  const paragraphs = findNodes(notes, 'paragraph')
  if (paragraphs.reduce((length, { children }) => length + flattenInline(children).length, 0) <= MAX_SHORT_NOTES_LENGTH)
    return undefined
  const cues = paragraphs.flatMap(({ children }) => {
    const flat = flattenInline(children)
    return splitSentences(flat, language)
      .map(({ start, end }): PhrasingContent[] =>
        sliceInline(children, start, start + findCueEnd(flat.slice(start, end))),
      )
      .filter(
        cue =>
          !cue.every(node => node.type === 'strong' && slideText.includes(toPlainText(node))) &&
          !cue.some(({ type }) => type === 'link'),
      )
  })
  return cues.length > 1 ? cues.map(cue => `- ${serializeInline(cue, 'notes')}`).join('\n') : undefined
}

/** Returns all of a short note, otherwise its first sentence. */
export function getNoteCue(note: RootContent[], language: string): string {
  const text = note.map(block => toPlainText(block).replace(/[\n ]+/g, ' ')).join(' ')
  return text.length <= MAX_CUE_LENGTH ? text : text.slice(0, splitSentences(text, language)[0]?.end)
}

/**
 * Finds the end of a sentence's first independent clause: a colon, semicolon or dash, or a comma before a conjunction.
 * Falls back to the end of the sentence.
 */
function findCueEnd(sentence: string): number {
  if (sentence.length <= MAX_CUE_LENGTH) return sentence.length
  let isSubordinate = RE_LEADING_SUBORDINATE.test(sentence)
  let listComma = -Infinity
  for (const { 0: pause, index } of sentence.matchAll(/[,;:](?=\s)|\s?[;:–—](?=\s)/g)) {
    // In "a, b, or c", the conjunction continues a list.
    const isInList = index - listComma <= MAX_LIST_ITEM_LENGTH
    const isEnd = pause !== ',' || (!isInList && RE_CONTINUATION.test(sentence.slice(index + 1).trimStart()))
    if (pause === ',' && !isSubordinate) listComma = index
    if (isEnd && !isSubordinate && index >= MIN_CUE_LENGTH && !hasUnclosedBracket(sentence.slice(0, index)))
      return index
    isSubordinate = false
  }
  return sentence.length
}

function hasUnclosedBracket(text: string): boolean {
  return ['()', '[]', '«»', '“”'].some(([open, close]) => text.split(open!).length > text.split(close!).length)
}
