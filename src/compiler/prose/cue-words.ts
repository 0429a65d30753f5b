import type { Nodes, Paragraph, PhrasingContent, RootContent } from 'mdast'
import { phrasingOf } from '../text/markdown.ts'
import { plainText } from '../tree.ts'
import { anyOf } from '../words/any-of.ts'
import { goingOn, waiting } from '../words/of-clauses.ts'
import { flatten, sentencesOf, slice } from './sentences.ts'

/** Notes up to this length, in characters, are read at a glance. */
const GLANCE = 200
/** Up to this length, in characters, a sentence is a cue as it is. */
const SHORT = 64
/** Shorter, it doesn't remind of anything. */
const LEAST = 30

const GOES_ON = new RegExp(`^${anyOf(goingOn)}(?![\\p{L}\\p{N}])`, 'iu')
const WAITS = new RegExp(`^${anyOf(waiting)}(?![\\p{L}\\p{N}])`, 'iu')

/**
 * The thought of each sentence of long notes, a line each, for a speaker who knows what to say and only looks what
 * comes next.
 * What stands on the slide in bold is left out, and so are references.
 * @param notes the speaker's, all blocks
 * @param shown what the slide says
 * @param language the deck's
 * @returns Markdown; undefined for notes that are short
 */
export function cueWords(notes: RootContent[], shown: string, language: string): string | undefined {
  const paragraphs = notes.flatMap(paragraphsOf)
  if (paragraphs.reduce((length, { children }) => length + flatten(children).length, 0) <= GLANCE)
    return undefined
  const cues = paragraphs.flatMap(({ children }) => {
    const flat = flatten(children)
    return sentencesOf(flat, language)
      .map(({ start, end }): PhrasingContent[] => slice(children, start, start + thoughtOf(flat.slice(start, end))))
      .filter(
        cue =>
          !cue.every(node => node.type === 'strong' && shown.includes(plainText(node)))
          && !cue.some(({ type }) => type === 'link'),
      )
  })
  return cues.length > 1 ? cues.map(cue => `- ${phrasingOf(cue, 'notes')}`).join('\n') : undefined
}

function paragraphsOf(node: Nodes): Paragraph[] {
  if (node.type === 'paragraph')
    return [node]
  return node.type !== 'table' && 'children' in node ? (node.children as Nodes[]).flatMap(paragraphsOf) : []
}

/** Words for a click: all of them if they are few, else the thought of their first sentence. */
export function cueOf(words: string): string {
  const first = words.length <= SHORT ? words : words.split(/(?<=[.!?])\s/)[0]!
  return first.slice(0, thoughtOf(first))
}

/**
 * Where the thought of a sentence ends that can be said without the rest: before a colon, a semicolon or a dash, or
 * before a comma behind which it only goes on. A sentence without such a place is a thought as a whole.
 */
function thoughtOf(sentence: string): number {
  if (sentence.length <= SHORT)
    return sentence.length
  let waits = WAITS.test(sentence)
  for (const { 0: pause, index } of sentence.matchAll(/[,;:](?=\s)|\s?[;:–—](?=\s)/g)) {
    const isEnd = pause !== ',' || GOES_ON.test(sentence.slice(index + 1).trimStart())
    if (isEnd && !waits && index >= LEAST && !isOpen(sentence.slice(0, index)))
      return index
    waits = false
  }
  return sentence.length
}

/** Whether a bracket or a quotation goes on behind these words. */
function isOpen(words: string): boolean {
  return ['()', '[]', '«»', '“”'].some(([open, close]) => words.split(open!).length > words.split(close!).length)
}
