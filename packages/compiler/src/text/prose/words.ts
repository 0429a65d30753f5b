/** Text comparison for outlines. It uses no dictionary, so it gives the same result in every language and runtime. */
import type { Image, Nodes } from 'mdast'
import { toPlainText } from '../../model/nodes.ts'
import { isParent } from '../../model/tree.ts'

const UNSPACED = String.raw`\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}ー`
const LETTER = String.raw`(?:(?![${UNSPACED}])[\p{L}\p{N}\p{M}])`
const RE_WORD = new RegExp(String.raw`[${UNSPACED}]|${LETTER}+(?:['’.,_-]${LETTER}+)*`, 'gu')
const RE_UNSPACED = new RegExp(`^[${UNSPACED}]`, 'u')

/** Removes case, accents, punctuation and spaces. */
export function foldText(text: string): string {
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '')
}

/** Each Chinese or Japanese character is returned separately. */
export function splitWords(text: string): string[] {
  return text.match(RE_WORD) ?? []
}

/** Two Chinese or Japanese characters count as one word. */
function weighWord(word: string): number {
  return RE_UNSPACED.test(word) ? 0.5 : 1
}

export function countWords(text: string): number {
  return Math.ceil(splitWords(text).reduce((sum, word) => sum + weighWord(word), 0))
}

/** Returns the index after the run of `count` words that starts at `from`, or undefined if too few are left. */
export function findRunEnd(words: readonly string[], from: number, count: number): number | undefined {
  let weight = 0
  for (let at = from; at < words.length; at++) {
    weight += weighWord(words[at] ?? '')
    if (weight >= count) return at + 1
  }
  return undefined
}

/** Joins words, without spaces between Chinese or Japanese characters. */
export function joinWords(words: readonly string[]): string {
  return words
    .map((word, at) => (at > 0 && weighWord(word) + weighWord(words[at - 1] ?? '') > 1 ? ` ${word}` : word))
    .join('')
}

/** Returns the first words of a text, without punctuation. */
export function takeWords(text: string, count: number): string {
  const words = splitWords(text)
  return joinWords(words.slice(0, findRunEnd(words, 0, count)))
}

const CONTAINERS = new Set(['list', 'listItem', 'table', 'blockquote'])

/** Splits a block into its paragraphs, table rows and code blocks. */
export function listLeaves(node: Nodes): Nodes[] {
  return CONTAINERS.has(node.type) && isParent(node) ? node.children.flatMap(listLeaves) : [node]
}

/** Cells are kept apart, so that two numbers never read as one. */
export function getLeafText(leaf: Nodes): string {
  if (leaf.type === 'code') return leaf.value
  return leaf.type === 'tableRow' ? leaf.children.map(cell => toPlainText(cell)).join(' | ') : toPlainText(leaf)
}

/** Identifies a figure, whichever detail of it an image shows. */
export function getFigureUrl({ url, data }: Image): string {
  return data?.wholeUrl ?? url
}

/** A drawing also shows the figures that it contains. */
export function listFigureUrls(image: Image): string[] {
  return [getFigureUrl(image), ...(image.data?.svgDrawing?.wholePhotoUrls ?? [])]
}

/** Comparing only the start of each word ignores most inflections. */
const STEM_LENGTH = 5

export function listStems(text: string): Set<string> {
  return new Set(
    splitWords(text).map(word =>
      foldText(word)
        .replace(/(?<=...)s$/, '')
        .slice(0, STEM_LENGTH),
    ),
  )
}
