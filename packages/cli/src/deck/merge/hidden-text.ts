import type { Deck, SplitText } from '#compiler'
import type { CommentedLine } from './attach-comments.ts'
import { basename, extname } from 'node:path'
import { splitHiddenText } from '#compiler'
import { hashValue } from '../../slidev/checksum-block.ts'
import { attachComments } from './attach-comments.ts'

/** A line of the article that is hidden, whole or in part. */
export interface HiddenText {
  /** It stays the same if the line moves within its section, or if its public words change. */
  checksum: string
  /** The whole line. */
  text: string
  /** The route aliases of its section's slides. A hidden section has none. */
  aliases: string[]
  /** The route alias of the last slide that starts above it. */
  follows?: string
  /** Its words and numbers that the article publishes nowhere. */
  secrets: string[]
  /** The whole HTML comment, if nothing else hides text on this line of a visible section. */
  comment?: string
}

export const RE_HEADING = /^ {0,3}#{1,6}[ \t]/
/** The talk's comment that says where a scene's captions are. It isn't private. */
export const RE_PODIUM_COMMENT = /^<!-- [\p{L} ]+ scenes\.[\w-]+,? \w+ talk\/locales\/\w+\.yaml\. -->$/u

const RE_WORD = /[\p{L}\p{N}]+/gu
const RE_NUMBER = /\p{N}+(?:[.,:]\p{N}+)*/gu
const RE_NUMBER_SEPARATOR = /[.,:]/g
/** Markdown's escapes, accents and invisible characters. */
const RE_IGNORED = /[\\\p{M}\p{Cf}]/gu

const memoized = new Map<string, { source: string; split: SplitText }>()

/** Memoized, because each deck also reads its translations. */
export function readSplitText(source: string, path: string, file: string = path): SplitText {
  if (memoized.get(path)?.source !== source) memoized.set(path, { source, split: splitHiddenText(source, file) })
  return memoized.get(path)!.split
}

export function listWords(text: string): string[] {
  return text.match(RE_WORD) ?? []
}

/** Lists words and numbers. `1.37` is a term of its own, and `42,000` matches `42000`. */
export function listTerms(text: string): string[] {
  const plain = text.normalize('NFKD').replace(RE_IGNORED, '').toLowerCase()
  const numbers = plain.match(RE_NUMBER) ?? []
  return [...(plain.match(RE_WORD) ?? []), ...numbers, ...numbers.map(text => text.replace(RE_NUMBER_SEPARATOR, ''))]
}

/** `count` tells apart the lines of one slide that hide the same words. */
export function hashHiddenWords(alias: string | undefined, words: string[], count = 1): string {
  return hashValue([alias, ...words.toSorted(), count].join(' '))
}

/** Returns the hidden lines of an included file, as if each were on the line that includes it. */
function listIncludedLines(article: string, path: string, source: string): CommentedLine[] {
  const lines = article.split('\n')
  const findLine = (name: string) => lines.findIndex(text => text.includes(name)) + 1
  const line = findLine(basename(path)) || findLine(basename(path, extname(path)))
  const { hiddenLines } = readSplitText(source, path)
  return attachComments(hiddenLines, source).map(hidden => ({ ...hidden, line, followsPublicText: true }))
}

/**
 * Lists an article's hidden text, with the slides of its sections.
 * @param deck the compiled article
 * @param files the article's path and text, then those of the Markdown files that it includes
 */
export function listHiddenText(deck: Deck, files: [string, string][]): HiddenText[] {
  const { blocks, slides } = deck
  const [article, ...included] = files
  const [path, source] = article!
  const { hiddenLines, publicText } = readSplitText(source, path)
  const published = new Set(listTerms(publicText))
  const lines = [
    ...attachComments(hiddenLines, source),
    ...included.flatMap(file => listIncludedLines(source, ...file)),
  ]
  const headings = blocks.filter(({ depth }) => depth !== undefined).map(({ line }) => line)

  const listAliases = (line: number) => {
    const start = headings.findLast(heading => heading <= line) ?? 0
    const end = headings.find(heading => heading > line) ?? Infinity
    return slides.filter(({ source }) => source.first < end && source.last >= start).map(({ alias }) => alias)
  }

  const counts = new Map<string, number>()
  let isInHiddenSection = false
  return lines.map(({ line, text, words, followsPublicText, comment }) => {
    if (RE_HEADING.test(text)) isInHiddenSection = !headings.includes(line)
    else if (followsPublicText) isInHiddenSection = false

    const aliases = isInHiddenSection || line === 0 ? [] : listAliases(line)
    const key = hashHiddenWords(aliases[0], words)
    counts.set(key, (counts.get(key) ?? 0) + 1)
    return {
      checksum: hashHiddenWords(aliases[0], words, counts.get(key)),
      text,
      aliases,
      follows: slides.findLast(({ source }) => source.first <= line)?.alias,
      secrets: listTerms(text).filter(term => !published.has(term)),
      comment: aliases.length > 0 ? comment : undefined,
    }
  })
}
