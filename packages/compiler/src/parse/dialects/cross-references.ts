import type { Dialect, InlineRule } from './dialect.ts'
import { FIGURE_REFERENCE, FORMULA_END, FORMULA_LINE, FORMULA_START, ID_END } from '../../model/sentinel-characters.ts'
import { THEOREM_PREFIXES } from '../../model/theorem-kinds.ts'

/** Cross-reference prefixes of Quarto and pandoc-crossref: `fig-map`, `sec:intro`. */
const KINDS = `fig|tbl|tab|sec|eq|lst|${THEOREM_PREFIXES}`
export const RE_CROSS_REFERENCE: RegExp = new RegExp(`^(?:${KINDS})[-:]`)

/** `{#eq-area}` after a formula, and MyST's `(area)` after a display formula. A number there is the author's text. */
const FORMULA_ID = String.raw`(?<=[${FORMULA_END}${FORMULA_LINE}])[ \t]*\{#[^{}\n]*\}`
const LABEL = String.raw`[ \t]*\([a-zA-Z_][\w:-]{2,}\)(?=[ \t]*$)`
const FORMULA_LABEL = String.raw`(?<=^[ \t]*(?:${FORMULA_START}\d+${FORMULA_END}|${FORMULA_LINE}))${LABEL}`

const RE_TEX_REFERENCE = /\\@ref\(([\w:-]+)\)|\\(?:auto|name|page|eq|[cC])?ref\{([\w:-]+)\}/g
const RE_TEX_CITATION = /~?\\cite[a-z]*\*?(?:\[[^[\]\n]*\])*\{([^{}\n]+)\}/g
/** A key with a year, as opposed to a mention. */
const RE_CITATION = /\[[^[\]\n]{0,80}(?<![^\s;[-])@\p{L}[\w:-]{0,60}(?:18|19|20)\d\d[^[\]\n]{0,200}\](?![([:])/u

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

/**
 * Creates the rule for `@kind-name` and `[@kind-name]`.
 * @param kinds alternatives for a pattern
 * @param format returns undefined for an ordinary reference
 */
function createReferenceRule(
  kinds: string,
  format?: (id: string, titlesById: Map<string, string>) => string | undefined,
): InlineRule {
  const id = String.raw`(?:${kinds})[-:][\w:-]*\w`

  return {
    pattern: new RegExp(String.raw`\[-?@(${id})\](?![([:])|(?<![\w@./\\[-])@(${id})`, 'g'),
    replace({ match: [, bracketed, bare = ''], getTitles, isLinkLabel }) {
      if (bracketed !== undefined && isLinkLabel(`@${bracketed}`)) return undefined
      return format?.(bracketed ?? bare, getTitles()) ?? formatReference(bracketed ?? bare, getTitles())
    },
  }
}

/** `numberFigures` resolves these. */
export const figureReferences: InlineRule = createReferenceRule('fig|tbl', (id, titles) =>
  titles.has(id) ? undefined : `${FIGURE_REFERENCE}${id}${ID_END}`,
)

/** Cross-references of Quarto and pandoc-crossref, and citations without a bibliography, which show their keys. */
export const crossReferences: Dialect = {
  name: 'cross-references',
  selectors: {
    frontmatter: /^bibliography:/m,
    markup: [
      new RegExp(String.raw`\{#(?:${KINDS})[-:]\w`),
      /\$\$[ \t]*(?:\{#|\([a-z_][\w:-]{2,}\)[ \t]*$)/im,
      // A sentence about LaTeX has a plain word between the braces.
      /\\@ref\(|~\\(?:cite|ref)|\\(?:cite[a-z]*|[a-zC]*ref)\*?(?:\[|\{[a-zA-Z]*[\d:_,-])/,
      RE_CITATION,
    ],
  },
  inline: [
    figureReferences,
    createReferenceRule(KINDS),
    {
      pattern: RE_TEX_REFERENCE,
      replace: ({ match: [, markdown, tex], getTitles }) => formatReference(markdown ?? tex!, getTitles()),
    },
    { pattern: /\\label\{[\w:-]+\}/g, replace: () => '' },
    {
      pattern: RE_TEX_CITATION,
      replace: ({ match: [all, keys] }) => `${all.startsWith('~') ? ' ' : ''}(${keys!.split(/\s*,\s*/).join(', ')})`,
    },
    // Matches [see @knuth1997, p. 3], but not an email address.
    {
      pattern: /\[(?=[^[\]\n]*@)([^[\]\n]+)\](?![([:{])/g,
      replace: ({ match: [, content = ''], isLinkLabel }) =>
        /(?:^|[\s;-])@\p{L}/u.test(content) && !isLinkLabel(content)
          ? `(${content.replace(/(?<![^\s;])-?@(?=\p{L})/gu, '')})`
          : undefined,
    },
    {
      pattern: /(?<![\w@./\\[;-])@([a-z]\w*(?:18|19|20)\d\d[a-z]?)\b(?![^[\]\n]{0,200}\])/gi,
      // Without citations in brackets, it is a mention.
      requires: /\[[^[\]\n]*@\w/,
      replace: ({ match: [, key] }) => key,
    },
    { pattern: new RegExp(`${FORMULA_ID}|${FORMULA_LABEL}`, 'gm'), replace: () => '' },
  ],
}
