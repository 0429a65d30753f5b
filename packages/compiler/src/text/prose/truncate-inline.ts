import type { PhrasingContent } from 'mdast'
import { createText } from '../../model/nodes.ts'
import { clauseStarters } from '../word-lists/clauses.ts'
import { buildWordPattern } from '../word-lists/word-pattern.ts'
import { flattenInline, sliceInline } from './split-sentences.ts'

/** Good truncation points: before a bracket, after a comma, and before a conjunction. */
const RE_PAUSE = new RegExp(`\\s\\(|[,;]\\s|\\s[:–—]\\s|\\s(?=${buildWordPattern(clauseStarters)}\\s)`, 'gi')

/** Truncates at a word boundary (at a character in scripts without spaces) and adds an ellipsis. */
export function truncateInline(children: PhrasingContent[], cap: number): PhrasingContent[] {
  const flat = flattenInline(children)
  if (flat.length <= cap) return children
  let end = findTruncationPoint(flat.slice(0, cap - 1), cap)
  if (/[\uD800-\uDBFF]/.test(flat[end - 1] ?? '')) end--
  return [...sliceInline(children, 0, end), createText('…')]
}

/** Prefers to cut before an unclosed bracket, then at a clause, then at a space, unless that loses too much. */
function findTruncationPoint(prefix: string, cap: number): number {
  const bracket = prefix.lastIndexOf('(') > prefix.lastIndexOf(')') ? prefix.lastIndexOf(' (') : -1
  if (bracket > cap * 0.4) return bracket
  const clause = Math.max(...[...prefix.matchAll(RE_PAUSE)].map(({ index }) => index), -1)
  if (clause > cap * 0.5) return clause
  const space = prefix.lastIndexOf(' ')
  return space > cap * 0.6 ? space : cap - 1
}
