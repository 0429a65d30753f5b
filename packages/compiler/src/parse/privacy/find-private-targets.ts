import type { PublicLinesReader } from './public-lines.ts'

/** `## Ponds {#sec-ponds}`, or MyST's `(ponds)=` above the heading. */
const RE_TARGET = /^#{1,6}[ \t][^{]+\{#([\w:-]+)|^\(([^()]+)\)=/
/** Anything that may be the ID in a cross-reference. */
const RE_REFERENCE = /(?:\\@ref\(|ref\{|@)([\w:-]*\w)|\}`([^`\n]+)`/g

/** Finds the private headings whose titles a cross-reference would copy. Maps each ID to the heading's line, from 0. */
export function findPrivateTargets(markdown: string, readPublicLines: PublicLinesReader): Map<string, number> {
  const referenced = new Set(Array.from(markdown.matchAll(RE_REFERENCE), match => match[1] ?? match[2]))
  const lines = markdown.split('\n')

  const targets = lines.flatMap((line, index) => {
    const id = RE_TARGET.exec(line)?.slice(1).find(Boolean)
    if (id === undefined || !referenced.has(id)) return []

    const distance = lines.slice(index, index + 4).findIndex(next => next.startsWith('#'))
    return distance < 0 ? [] : [[id, index + distance] as const]
  })
  if (targets.length === 0) return new Map()

  const publicLines = readPublicLines(markdown)
  return new Map(targets.filter(([, line]) => !/[\p{L}\p{N}]/u.test(publicLines[line] ?? '')))
}
