/** `[next ID]` in a script starts a lead-in: words that only make sense if that slide follows. */
import type { Nodes, Parents, RootContent } from 'mdast'
import { isParent, rewriteTree } from '../model/tree.ts'
import { splitAtClicks } from './click-markers.ts'

/** `keep` removes only the marker, and `drop` its words too. `undefined` leaves both. */
export type LeadInAction = 'keep' | 'drop' | undefined

interface Range {
  start: number
  end: number
}

/** It starts at its marker. */
interface LeadIn extends Range {
  ids: string[]
  wordsStart: number
  /** The aside that has nothing else, and so goes with it. */
  aside?: Range
}

/** A stage direction or a caveat, in italics and parentheses: `*(…)*` or `(*…*)`. */
export const RE_ASIDE = /\*[(（][^*]*[)）]\p{P}?\*|[(（]\*[^*]*\*\p{P}?[)）]/gu
const RE_ASIDE_END = /[)）]\p{P}?\*$|\*\p{P}?[)）]$/u
/** `[next slide]` is a common stage direction. */
const RE_MARKER = /\[next\s+(?!slide\])([^\s,[\]]+(?:,\s*[^\s,[\]]+)*)\]\s*/gi
const RE_ID = /[^\s,#]+/g
const RE_WORD_END = /[^\s*(（]/
const RE_CLAUSE_END = /[,;:]/
const RE_SCRIPT_BREAK = /-->|\n/
const OTHER_NODE = '\uFFFC'

function getDelimiter({ type }: Nodes): string {
  return type === 'emphasis' ? '*' : ''
}

/** Returns a node's text with asterisks around italics, and one character for each leaf such as code. */
function flatten(node: Nodes): string {
  if (node.type === 'text') return node.value
  return isParent(node) ? getDelimiter(node) + node.children.map(flatten).join('') + getDelimiter(node) : OTHER_NODE
}

/** The reverse of `flatten`, for its characters. Leaves out the nodes whose characters are all empty. */
function rebuild(node: Nodes, characters: string[], position = { offset: 0 }): Nodes[] {
  if (!isParent(node)) {
    const start = position.offset
    position.offset += flatten(node).length
    const value = characters.slice(start, position.offset).join('')
    if (value === '') return []
    return [node.type === 'text' ? { ...node, value } : node]
  }

  position.offset += getDelimiter(node).length
  const children = node.children.flatMap(child => rebuild(child, characters, position))
  position.offset += getDelimiter(node).length
  return children.length > 0 ? [{ ...node, children } as Parents] : []
}

function skipSpaceBackwards(text: string, offset: number): number {
  return text.slice(0, offset).trimEnd().length
}

/** A lead-in ends at a click or at `limit`. The asides that follow it aren't part of it, and it never leaves its own. */
function findEnd(text: string, wordsStart: number, limit: number, asides: Range[]): number {
  let end = skipSpaceBackwards(text, wordsStart + splitAtClicks(text.slice(wordsStart, limit))[0]!.end)

  for (const aside of asides.toReversed()) {
    if (aside.start > wordsStart && aside.end === end) end = skipSpaceBackwards(text, aside.start)
    else if (aside.start < wordsStart && wordsStart < aside.end)
      end = Math.min(end, text.slice(0, aside.end).search(RE_ASIDE_END))
  }
  return end
}

function findLeadIns(text: string): LeadIn[] {
  const markers = [...text.matchAll(RE_MARKER)]
  const asides = [...text.matchAll(RE_ASIDE)].map(({ 0: aside, index }) => ({
    start: index,
    end: index + aside.length,
  }))

  return markers.map(({ 0: marker, 1: ids, index: start }, index) => {
    const wordsStart = start + marker.length
    const end = findEnd(text, wordsStart, markers[index + 1]?.index ?? text.length, asides)
    const aside = asides.find(range => range.start + '*('.length === start && end + ').*'.length >= range.end)
    return { ids: ids!.match(RE_ID) ?? [], start, wordsStart, end, aside }
  })
}

function rewriteParagraph(paragraph: Nodes, decide: (ids: string[], paragraph: Nodes) => LeadInAction): Nodes[] {
  const text = flatten(paragraph)
  const leadIns = findLeadIns(text).map(leadIn => ({ ...leadIn, action: decide(leadIn.ids, paragraph) }))
  if (!leadIns.some(({ action }) => action)) return [paragraph]

  const characters = text.split('')
  for (const [index, { start, wordsStart, end, aside, action }] of leadIns.entries()) {
    if (action === 'keep') {
      const needsSpace = RE_WORD_END.test(text[start - 1] ?? '')
      characters.fill('', start, needsSpace ? skipSpaceBackwards(text, wordsStart) : wordsStart)
    } else if (action === 'drop') {
      const previousEnd = skipSpaceBackwards(text, aside?.start ?? start)
      characters.fill('', previousEnd, aside?.end ?? end)

      // "It runs, [next ID] so let's try it." becomes "It runs."
      const next = leadIns.slice(index + 1).find(other => other.action !== 'drop')
      if (!next && RE_CLAUSE_END.test(text[previousEnd - 1] ?? '')) {
        characters.fill('', skipSpaceBackwards(text, previousEnd - 1), previousEnd)
        characters[previousEnd - 1] = '.'
      }
    }
  }
  return rebuild(paragraph, characters)
}

/** Applies `decide` to each lead-in of a script's block. A marker in code is text. */
export function rewriteLeadIns(
  block: RootContent,
  decide: (ids: string[], paragraph: Nodes) => LeadInAction,
): RootContent[] {
  const enter = (node: Nodes) =>
    node.type === 'paragraph' || node.type === 'tableCell' ? rewriteParagraph(node, decide) : undefined

  return rewriteTree([block], { enter })
}

/** Lists the lead-ins in an article's source, each with its words as they are written. */
export function listLeadIns(source: string): { ids: string[]; words: string }[] {
  return source
    .split(RE_SCRIPT_BREAK)
    .flatMap(text => findLeadIns(text).map(({ ids, wordsStart, end }) => ({ ids, words: text.slice(wordsStart, end) })))
    .filter(({ words }) => words !== '')
}
