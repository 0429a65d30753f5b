import type { Nodes, PhrasingContent, Text } from 'mdast'
import type { Sentence } from '../../model/mdast.ts'
import { isNextMarker } from '../../model/list-markers.ts'
import { createText, mergeTextNodes } from '../../model/nodes.ts'
import { isParent } from '../../model/tree.ts'
import { isNumberLabel } from './sentence-links.ts'

/** English and French abbreviations that don't end a sentence, in lowercase and without the final full stop. */
const ABBREVIATIONS = new Set([
  'm',
  'mm',
  'mme',
  'mmes',
  'mlle',
  'mr',
  'mrs',
  'ms',
  'dr',
  'pr',
  'prof',
  'st',
  'ste',
  'jr',
  'sr',
  'cf',
  'p',
  'pp',
  'vs',
  'fig',
  'art',
  'chap',
  'vol',
  'no',
  'n',
  'env',
  'approx',
  'ca',
  'i.e',
  'e.g',
  'p. ex',
  'p.ex',
  'ex',
  'c.-à-d',
  'n. b',
  'n.b',
  'av',
  'apr',
  'resp',
  'min',
  'max',
  'éd',
  'ed',
  'eds',
  'inc',
  'ltd',
  'al',
])
const RE_LAST_WORD = /([\p{L}\p{N}.-]+)\.\s*$/u
const RE_INITIAL = /(?:^|[\s.(])\p{Lu}\.\s*$/u
const RE_CLOSING = /^[\s»”’")\]]*$/
const RE_CONTINUATION = /^[\s»”’")\]]*[\p{Ll}\p{N}§,;:)»]/u
const RE_OPEN_GUILLEMETS = /«[^»]*$/

/**
 * Splits flat text into sentences. Doesn't split after abbreviations, initials or a number such as "2.", inside « … », or
 * before a lowercase word. Supports the terminators of other scripts.
 */
export function splitSentences(flat: string, language: string): Sentence[] {
  const sentences: Sentence[] = []
  let label = ''

  for (const { index, segment } of getSegmenter(language).segment(flat)) {
    const last = sentences.at(-1)
    const isLabel = isNumberLabel(segment)
    const countsOn = isLabel && label !== '' && isNextMarker(label, segment.trim())

    if (last && continuesSentence(flat.slice(last.start, index), segment, countsOn)) {
      last.end = index + segment.length
    } else {
      sentences.push({ start: index, end: index + segment.length })
      if (isLabel) label = segment.trim()
    }
  }

  return sentences
    .map(({ start, end }) => {
      const raw = flat.slice(start, end)
      return { start: start + raw.length - raw.trimStart().length, end: start + raw.trimEnd().length }
    })
    .filter(({ start, end }) => end > start)
}

const segmenters = new Map<string, Intl.Segmenter>()

function getSegmenter(language: string): Intl.Segmenter {
  const cached = segmenters.get(language)
  if (cached) return cached
  const segmenter = new Intl.Segmenter([language, 'en'], { granularity: 'sentence' })
  segmenters.set(language, segmenter)
  return segmenter
}

/** `countsOn`: whether `next` is the "2." of "1. Roll a die. 2. Count." */
function continuesSentence(before: string, next: string, countsOn: boolean): boolean {
  if (isNumberLabel(before)) return true
  if (before.endsWith('\n')) return false
  if (RE_CLOSING.test(next)) return true
  if (RE_OPEN_GUILLEMETS.test(before.slice(-400))) return true

  const tail = before.slice(-40)
  const startsMidSentence = !countsOn && RE_CONTINUATION.test(next)
  // "Hello world!" can appear in the middle of a sentence.
  if (!/\.\s*$/.test(tail)) return startsMidSentence && /[!?…]\s*$|[.!?…][»”’"')\]]+\s*$/.test(tail)
  if (RE_INITIAL.test(tail)) return true
  const word = RE_LAST_WORD.exec(tail)?.[1]?.toLowerCase() ?? ''
  return ABBREVIATIONS.has(word) || (word === 'etc' && /^[\s)]*[\p{Ll},;)]/u.test(next)) || startsMidSentence
}

/** Returns the text whose offsets `sliceInline` takes. Code is masked with x's, so that it can't end a sentence. */
export function flattenInline(children: PhrasingContent[]): string {
  const texts = children.map(flattenNode)
  // Like a closing quotation mark, a footnote's number belongs to the sentence before it.
  const isMark = (index: number) => children[index]!.type === 'superscript' && /[.!?]$/.test(texts[index - 1] ?? '')
  return texts.map((text, index) => (isMark(index) ? '’'.repeat(text.length) : text)).join('')
}

/** A link often names a work, whose title can have several sentences. */
const RE_INNER_TERMINATOR = /\p{Sentence_Terminal}(?=[^\p{L}\p{N}]{0,4}[\p{L}\p{N}])/gu

/** The dot of ".NET" would end a sentence too. */
function flattenText(node: Text): string {
  return node.value.replace(/[^\S ]/g, ' ').replace(/(?<= )\.(?=\p{Lu})/gu, 'x')
}

function flattenNode(node: Nodes): string {
  if (node.type === 'text') return flattenText(node)
  if (node.type === 'inlineCode') return 'x'.repeat(node.value.length)
  if (node.type === 'inlineMath') return 'x'.repeat(Math.max(1, node.data.words.length))
  if (node.type === 'break') return '\n'
  if (node.type === 'footnoteReference') return ''
  if (node.type === 'link') return flattenInline(node.children).replace(RE_INNER_TERMINATOR, ',')
  return isParent(node) ? node.children.map(flattenNode).join('') : ''
}

/** Returns the inline content between two offsets of its flat text. */
export function sliceInline(children: PhrasingContent[], start: number, end: number): PhrasingContent[] {
  const out: PhrasingContent[] = []
  let at = 0
  for (const child of children) {
    const length = flattenNode(child).length
    const from = Math.max(start - at, 0)
    const to = Math.min(end - at, length)
    at += length
    if (to <= from && !(length === 0 && at > start && at <= end)) continue
    if (child.type === 'text') out.push(createText(child.value.slice(from, to)))
    // A reading belongs to its whole text.
    else if (isParent(child) && child.type !== 'ruby')
      out.push({ ...child, children: sliceInline(child.children as PhrasingContent[], from, to) } as PhrasingContent)
    else out.push(child)
  }
  return out
}

/** A name with its own spelling, such as "iOS", "k8s" or "package.json". */
const RE_LEADING_NAME = /^\p{Ll}+(?:[\p{Lu}\p{N}_]|\.\p{L})/u

/** Capitalizes the first letter, unless it starts a name. */
export function capitalizeInline([first, ...rest]: PhrasingContent[]): PhrasingContent[] {
  if (first?.type === 'emphasis' || first?.type === 'strong')
    return [{ ...first, children: capitalizeInline(first.children) }, ...rest]
  if (first?.type !== 'text') return first ? [first, ...rest] : []

  const text = first.value.trimStart()
  const value = RE_LEADING_NAME.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1)
  return mergeTextNodes([{ ...first, value }, ...rest])
}
