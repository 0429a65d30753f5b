import type { Nodes, PhrasingContent } from 'mdast'
import { joinTexts, text } from '../tree.ts'

/** A sentence as a range of a paragraph's flat text (`flatten`), end excluded, white space at the ends left off. */
export interface Sentence { start: number, end: number }

/** Abbreviations after which a sentence goes on, in English and French, without their last full stop, in lower case. */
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
const RE_GOES_ON = /^[\s»”’")\]]*[\p{Ll}\p{N}§,;:)»]/u
const RE_OPEN_GUILLEMETS = /«[^»]*$/

/**
 * The sentences of a flat text. Goes on after abbreviations and initials, inside « … », and where the next word is
 * lower case; a full stop that is followed by white space and a capital ends one, as do the marks of other scripts.
 */
export function sentencesOf(flat: string, language: string): Sentence[] {
  const sentences: Sentence[] = []
  for (const { index, segment } of segmenterFor(language).segment(flat)) {
    const last = sentences.at(-1)
    if (last && goesOn(flat.slice(last.start, index), segment))
      last.end = index + segment.length
    else
      sentences.push({ start: index, end: index + segment.length })
  }
  return sentences
    .map(({ start, end }) => {
      const raw = flat.slice(start, end)
      return { start: start + raw.length - raw.trimStart().length, end: start + raw.trimEnd().length }
    })
    .filter(({ start, end }) => end > start)
}

const segmenters = new Map<string, Intl.Segmenter>()

function segmenterFor(language: string): Intl.Segmenter {
  const known = segmenters.get(language)
  if (known)
    return known
  const made = new Intl.Segmenter([language, 'en'], { granularity: 'sentence' })
  segmenters.set(language, made)
  return made
}

function goesOn(before: string, next: string): boolean {
  if (before.endsWith('\n'))
    return false
  if (RE_CLOSING.test(next))
    return true
  if (RE_OPEN_GUILLEMETS.test(before.slice(-400)))
    return true
  const tail = before.slice(-40)
  // "Hello world!" may stand in the middle of a sentence.
  if (!/\.\s*$/.test(tail))
    return RE_GOES_ON.test(next) && /[!?…]\s*$|[.!?…][»”’"')\]]+\s*$/.test(tail)
  if (RE_INITIAL.test(tail))
    return true
  const word = RE_LAST_WORD.exec(tail)?.[1]?.toLowerCase() ?? ''
  return ABBREVIATIONS.has(word) || (word === 'etc' && /^[\s)]*[\p{Ll},;)]/u.test(next)) || RE_GOES_ON.test(next)
}

/**
 * A paragraph's text with the offsets that `slice` takes: code counts as x's, so that nothing in it ends a sentence.
 */
export function flatten(children: PhrasingContent[]): string {
  return children.map(flatOf).join('')
}

function flatOf(node: Nodes): string {
  if (node.type === 'text')
    return node.value.replace(/\s/g, ' ')
  if (node.type === 'inlineCode')
    return 'x'.repeat(node.value.length)
  if (node.type === 'inlineMath')
    return 'x'.repeat(Math.max(1, node.data.words.length))
  if (node.type === 'break')
    return '\n'
  if (node.type === 'footnoteReference')
    return ''
  return 'children' in node ? (node.children as Nodes[]).map(flatOf).join('') : ''
}

/** The part of a paragraph between two offsets of its flat text. */
export function slice(children: PhrasingContent[], start: number, end: number): PhrasingContent[] {
  const out: PhrasingContent[] = []
  let at = 0
  for (const child of children) {
    const length = flatOf(child).length
    const from = Math.max(start - at, 0)
    const to = Math.min(end - at, length)
    at += length
    if (to <= from && !(length === 0 && at > start && at <= end))
      continue
    if (child.type === 'text')
      out.push(text(child.value.slice(from, to)))
    else if ('children' in child)
      out.push({ ...child, children: slice(child.children as PhrasingContent[], from, to) } as PhrasingContent)
    else
      out.push(child)
  }
  return out
}

/** Words with a capital letter at their beginning. */
export function capitalised([first, ...rest]: PhrasingContent[]): PhrasingContent[] {
  if (first?.type === 'emphasis' || first?.type === 'strong')
    return [{ ...first, children: capitalised(first.children) }, ...rest]
  if (first?.type !== 'text')
    return first ? [first, ...rest] : []
  const words = first.value.trimStart()
  return joinTexts([{ ...first, value: words.charAt(0).toUpperCase() + words.slice(1) }, ...rest])
}
