import type { PublicLinesReader } from './public-lines.ts'

/** `## Ponds {#sec-ponds}` */
const RE_HEADING_ID = /^#{1,6}[ \t][^{]+\{#([\w:-]+)/
/** MyST's `(ponds)=`, above its heading. */
const RE_MYST_TARGET = /^\(([^()]+)\)=/
const MAX_LINES_TO_HEADING = 3
/** Anything that may be the ID in a cross-reference: after `\@ref(`, `ref{` or `@`, or in a MyST role. */
const RE_REFERENCE = /(?:\\@ref\(|ref\{|@)([\w:-]*\w)|\}`([^`\n]+)`/g
const RE_TEXT = /[\p{L}\p{N}]/u

/** Finds the private headings whose titles a cross-reference would copy. Maps each ID to the heading's line, from 0. */
export function findPrivateTargets(markdown: string, readPublicLines: PublicLinesReader): Map<string, number> {
  const referenced = new Set(Array.from(markdown.matchAll(RE_REFERENCE), match => match[1] ?? match[2]))
  const lines = markdown.split('\n')
  const targets: [id: string, line: number][] = []

  for (const [index, line] of lines.entries()) {
    const [, id] = RE_HEADING_ID.exec(line) ?? RE_MYST_TARGET.exec(line) ?? []
    if (id === undefined || !referenced.has(id)) continue

    const distance = lines.slice(index, index + 1 + MAX_LINES_TO_HEADING).findIndex(next => next.startsWith('#'))
    if (distance >= 0) targets.push([id, index + distance])
  }
  // Reading the public lines parses the whole file.
  if (targets.length === 0) return new Map()

  const publicLines = readPublicLines(markdown)
  return new Map(targets.filter(([, line]) => !RE_TEXT.test(publicLines[line] ?? '')))
}
