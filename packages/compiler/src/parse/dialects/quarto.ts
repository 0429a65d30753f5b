import type { Dialect } from './dialect.ts'
import {
  FIGURE_ID,
  FIGURE_REFERENCE,
  FORMULA_END,
  FORMULA_LINE,
  FORMULA_START,
  ID_END,
} from '../../model/sentinel-characters.ts'
import { ATTRIBUTES_START, canReadAttributes } from './shared/link-attributes.ts'

/** Cross-reference prefixes of Quarto and pandoc-crossref: `fig-map`, `sec:intro`. */
const KIND = '(?:fig|tbl|tab|sec|eq|lst|thm|lem|def|exm|exr|prp|cor)[-:]'
const LABEL = `${KIND}[\\w:-]*\\w`
export const RE_CROSS_REFERENCE: RegExp = new RegExp(`^${KIND}`)

/** `{#eq-area}` after a formula, and MyST's `(area)` after a display formula. */
const FORMULA_ID = String.raw`(?<=[${FORMULA_END}${FORMULA_LINE}])[ \t]*\{#[^{}\n]*\}`
const FORMULA_LABEL = String.raw`(?<=^[ \t]*(?:${FORMULA_START}\d+${FORMULA_END}|${FORMULA_LINE}))[ \t]*\([\w:-]+\)(?=[ \t]*$)`

/** `fig-queue-length` → `queue length` */
export function humanizeId(id: string): string {
  return id.replace(RE_CROSS_REFERENCE, '').replace(/[-_:]+/g, ' ')
}

/** Maps explicit heading IDs to titles: `## Ponds {#sec-ponds}`. */
export function findTitlesById(text: string): Map<string, string> {
  return new Map(
    [...text.matchAll(/^#{1,6}[ \t]([^\n{]+)\{#([\w:-]+)(?:[ \t][^{}\n]*)?\}[ \t]*$/gm)].map(
      ([, title, name]) => [name!, title!.trim()] as const,
    ),
  )
}

/** Formats `sec-ponds` as a link to its heading. Other references become the words of their ID. */
function formatReference(name: string, titlesById: Map<string, string>): string {
  const title = titlesById.get(name)
  return title === undefined ? humanizeId(name) : `[${title.replace(/[[\]]/g, '')}](#${name})`
}

let lastResult = { text: '', hasCitations: false }

/** Whether the text has citations; otherwise `@name` is a mention. Cached, because it is called for every match. */
function hasCitations(text: string): boolean {
  if (lastResult.text !== text) lastResult = { text, hasCitations: /\[[^[\]\n]*@\w/.test(text) }
  return lastResult.hasCitations
}

/** Cross-references of Quarto and pandoc-crossref, and citations without a bibliography, which show their keys. */
export const quarto: Dialect = {
  inline: [
    {
      pattern: new RegExp(`\\[-?@(${LABEL})\\](?![([:])|(?<![\\w@./\\\\[-])@(${LABEL})`, 'g'),
      replace({ match: [, bracketed, bare], getTitles }) {
        const id = bracketed ?? bare!
        const isFigure = /^(?:fig|tbl)/.test(id) && !getTitles().has(id)
        return isFigure ? `${FIGURE_REFERENCE}${id}${ID_END}` : formatReference(id, getTitles())
      },
    },
    {
      pattern: new RegExp(String.raw`${ATTRIBUTES_START}(?:[^{}#\n]* )?#(fig[-:][\w:-]*\w)`, 'g'),
      replace(found) {
        if (!canReadAttributes(found)) return undefined

        const { 1: destination = '', 2: id, index } = found.match
        const altEnd = index - destination.length
        return { start: altEnd, end: altEnd, replacement: `${FIGURE_ID}${id}${ID_END}` }
      },
    },
    {
      pattern: /\\@ref\(([\w:-]+)\)|\\(?:auto|name|page|eq|[cC])?ref\{([\w:-]+)\}/g,
      replace: ({ match: [, markdown, tex], getTitles }) => formatReference(markdown ?? tex!, getTitles()),
    },
    { pattern: /\\label\{[\w:-]+\}/g, replace: () => '' },
    {
      pattern: /~?\\cite[a-z]*\*?(?:\[[^[\]\n]*\])*\{([^{}\n]+)\}/g,
      replace: ({ match: [all, keys] }) => `${all.startsWith('~') ? ' ' : ''}(${keys!.split(/\s*,\s*/).join(', ')})`,
    },
    // Matches [see @knuth1997, p. 3], but not an email address.
    {
      pattern: /\[(?=[^[\]\n]*@)([^[\]\n]+)\](?![([:{])/g,
      replace: ({ match: [, content = ''] }) =>
        /(?:^|[\s;-])@\p{L}/u.test(content) ? `(${content.replace(/(?<![^\s;])-?@(?=\p{L})/gu, '')})` : undefined,
    },
    {
      pattern: /(?<![\w@./\\[;-])@([a-z]\w*(?:18|19|20)\d\d[a-z]?)\b(?![^[\]\n]{0,200}\])/gi,
      replace: ({ match: [, key], text }) => (hasCitations(text) ? key : undefined),
    },
    { pattern: new RegExp(`${FORMULA_ID}|${FORMULA_LABEL}`, 'gm'), replace: () => '' },
  ],
}
