import type { Reporter } from '../model/diagnostics.ts'
import type { CitableBlock } from './cited-article.ts'
import type { OutlineComment } from './read-outline.ts'
import { findRunEnd, foldText, joinWords, splitWords, takeWords } from '../text/prose/words.ts'

/** A phrase, or a range from one phrase to another. */
interface Citation {
  first: string
  last?: string
}

/** Enough to identify a block, and few enough to survive most edits. */
const CITATION_WORDS = 6
const MAX_LISTED_PLACES = 3

const QUOTE = `["“”«»]`
const RE_SEPARATOR = new RegExp(String.raw`${QUOTE}\s*[,;]\s*${QUOTE}`)
const RE_RANGE = new RegExp(String.raw`${QUOTE}\s*(?:\.{2,3}|…)\s*${QUOTE}| \.\. `)
/** A phrase that was copied from kramdown may contain one, or end inside it. */
const RE_ATTRIBUTE_LIST = /\{:[^{}]*\}?/g
const RE_OUTER_QUOTES = new RegExp(String.raw`^\s*${QUOTE}\s*|\s*${QUOTE}[\s,;]*$`, 'g')

/** Splits at the separators rather than matching quotes, because a phrase may contain quotes itself. */
function parseCitations(value: string): Citation[] {
  return value.split(RE_SEPARATOR).flatMap(part => {
    // A phrase that was copied from Markdown may contain a link's URL.
    const phrases = part
      .split(RE_RANGE)
      .map(phrase => phrase.replace(RE_OUTER_QUOTES, '').replace(/\]\([^\s)]*\)/g, ']'))
    const [first, ...rest] = phrases.filter(foldText)
    return first === undefined ? [] : [{ first, last: rest.at(-1) }]
  })
}

/** In characters. */
const CHUNK_LENGTH = 8
const chunkIndexes = new WeakMap<readonly CitableBlock[], Map<string, CitableBlock[]>>()

function indexChunks(blocks: readonly CitableBlock[]): Map<string, CitableBlock[]> {
  const index = new Map<string, CitableBlock[]>()
  for (const block of blocks) {
    for (let at = 0; at + CHUNK_LENGTH <= block.key.length; at += CHUNK_LENGTH) {
      const chunk = block.key.slice(at, at + CHUNK_LENGTH)
      if (!index.get(chunk)?.push(block)) index.set(chunk, [block])
    }
  }
  return index
}

/** Avoids searching the whole article for every phrase: one that is two chunks long contains a whole chunk of its block. */
function listCandidates(key: string, blocks: readonly CitableBlock[]): readonly CitableBlock[] {
  if (key.length < 2 * CHUNK_LENGTH) return blocks
  const index = chunkIndexes.get(blocks) ?? indexChunks(blocks)
  chunkIndexes.set(blocks, index)
  const found = Array.from({ length: CHUNK_LENGTH }, (_, at) => index.get(key.slice(at, at + CHUNK_LENGTH)) ?? [])
  return [...new Set(found.flat())].sort((a, b) => a.index - b.index)
}

function findInTitles(key: string, blocks: readonly CitableBlock[]): number[] {
  return blocks
    .filter(({ text, fullText }) => fullText !== text && foldText(fullText).includes(key))
    .map(({ index }) => index)
}

/** Returns the indexes of the blocks that a phrase cites: a whole heading, or else text, or else part of a heading or a title. */
export function findPhrase(phrase: string, blocks: readonly CitableBlock[], from = 0): number[] {
  const key = foldText(phrase)
  const [headings, texts, partial]: [number[], number[], number[]] = [[], [], []]
  listCandidates(key, blocks).forEach(block => {
    const at = block.index
    if (at < from || !block.key.includes(key)) return
    // A heading's number is optional.
    const isWhole = block.key === key || block.key.replace(/^\d+/, '') === key
    ;(block.depth === undefined ? texts : isWhole ? headings : partial).push(at)
  })
  const found = [headings, texts, partial].find(({ length }) => length > 0) ?? findInTitles(key, blocks.slice(from))

  const bare = phrase.replace(RE_ATTRIBUTE_LIST, '')
  return found.length === 0 && bare !== phrase && foldText(bare) ? findPhrase(bare, blocks, from) : found
}

/** Where in a block a unique phrase is looked for, in words. */
const MAX_PHRASE_START = 60

/** Finds words that cite this block and no other. */
export function findUniquePhrase(block: CitableBlock, blocks: readonly CitableBlock[]): string | undefined {
  const words = splitWords(block.text)
  const candidates = block.depth === undefined ? words.slice(0, MAX_PHRASE_START).keys() : [0]
  for (const from of candidates) {
    const end = block.depth === undefined ? findRunEnd(words, from, CITATION_WORDS) : undefined
    const phrase = joinWords(words.slice(from, end))
    if (phrase !== '' && findPhrase(phrase, blocks).join() === String(block.index)) return phrase
    if (end === undefined) break
  }
  return undefined
}

/** Returns a quoted, unambiguous citation that includes a block. One without words of its own needs a range or a heading. */
function suggestCitation(block: CitableBlock, blocks: readonly CitableBlock[]): string | undefined {
  const last = takeWords(block.text, CITATION_WORDS)
  for (let start = block.index; start >= 0; start--) {
    const first = findUniquePhrase(blocks[start]!, blocks)
    if (!first) continue

    if (start < block.index && last && findPhrase(last, blocks, start)[0] === block.index)
      return `"${first}" .. "${last}"`
    if (extendToEnd(start, blocks) >= block.index) return `"${first}"`
  }
  return undefined
}

/** Says how to cite a block. */
export function describeCitation(block: CitableBlock, blocks: readonly CitableBlock[]): string {
  const citation = suggestCitation(block, blocks)
  return citation ? `add ${citation} to from:` : 'declare it with <!-- adds: … -->'
}

/** Finds the run of words that has most in common with a phrase, if that is at least half of it. */
function findClosestText(
  phrase: string,
  blocks: readonly CitableBlock[],
): { text: string; block: CitableBlock } | undefined {
  const wanted = new Set(splitWords(phrase).map(foldText))
  const total = [...wanted].join('').length
  let best: { text: string; block: CitableBlock } | undefined
  let bestScore = total / 2 - 0.5
  for (const block of blocks) {
    const { text, key } = block
    if ([...wanted].filter(word => key.includes(word)).join('').length <= bestScore) continue
    const words = splitWords(text)
    const keys = words.map(foldText)
    keys.forEach((word, at) => {
      if (!wanted.has(word)) return
      const end = Math.max(at + wanted.size + 1, findRunEnd(words, at, CITATION_WORDS) ?? 0)
      const score = [...new Set(keys.slice(at, end))].filter(other => wanted.has(other)).join('').length
      if (score > bestScore) [bestScore, best] = [score, { text: joinWords(words.slice(at, end)), block }]
    })
  }
  return best
}

function describeMissingPhrase(phrase: string, blocks: readonly CitableBlock[], from: number): string {
  if (from > 0 && findPhrase(phrase, blocks).length > 0)
    return `"${phrase}" comes before the start of its range. Swap the two phrases`
  const closest = findClosestText(phrase, blocks)
  const isUnique = closest && findPhrase(closest.text, blocks).join() === String(closest.block.index)
  const citation = closest && (isUnique ? `"${closest.text}"` : suggestCitation(closest.block, blocks))
  return `"${phrase}" is not in the article's public text. ${
    closest && citation
      ? `The closest text is ${citation}, ${closest.block.place}`
      : 'Copy about six words of one paragraph'
  }`
}

/** A heading includes its section, and a closing colon the next block. */
function extendToEnd(at: number, blocks: readonly CitableBlock[]): number {
  const { depth, text = '' } = blocks[at] ?? {}
  if (depth !== undefined) {
    const next = blocks.findIndex((block, index) => index > at && (block.depth ?? Infinity) <= depth)
    return (next < 0 ? blocks.length : next) - 1
  }
  if (!/[:：]$/.test(text)) return at
  const next = blocks.findIndex(({ node }, index) => index > at && node.data?.footnote === undefined)
  return next >= 0 && blocks[next]?.depth === undefined ? next : at
}

/**
 * Resolves a slide's `from:` comments to indexes of blocks. An ambiguous phrase cites its first match.
 * @returns `isComplete` is false if a phrase wasn't found, so that the slide's facts can't be checked
 */
export function resolveCitations(
  comments: readonly OutlineComment[],
  blocks: readonly CitableBlock[],
  report: Reporter,
): { cited: Set<number>; isComplete: boolean } {
  const cited = new Set<number>()
  let isComplete = true
  const locate = (phrase: string, line: number, start?: number): number | undefined => {
    const matches = findPhrase(phrase, blocks, start)
    if (matches.length === 0) {
      isComplete = false
      report.warn(line, describeMissingPhrase(phrase, blocks, start ?? 0), 'citation-not-found')
    } else if (matches.length > 1 && start === undefined) {
      const places = [...new Set(matches.slice(0, MAX_LISTED_PLACES).map(at => blocks[at]?.place))].join(', ')
      report.warn(
        line,
        `"${phrase}" is in ${matches.length} places (${places}). Add words to pick one`,
        'citation-ambiguous',
      )
    }
    return matches[0]
  }
  for (const { value, line } of comments) {
    for (const { first, last } of parseCitations(value)) {
      const start = locate(first, line)
      if (start === undefined) continue
      const end = extendToEnd((last === undefined ? undefined : locate(last, line, start)) ?? start, blocks)
      for (let at = start; at <= end; at++) cited.add(at)
    }
  }
  return { cited, isComplete }
}
