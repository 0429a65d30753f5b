import type { Dialect } from './dialect.ts'
/** Names that Quarto and pandoc-crossref give to what a text refers to: `fig-map`, `sec:intro`. */
const KIND = '(?:fig|tbl|tab|sec|eq|lst|thm|lem|def|exm|exr|prp|cor)[-:]'
const LABEL = `${KIND}[\\w:-]*\\w`
const RE_KIND = new RegExp(`^${KIND}`)

/** What the headings of a text are called that have a name of their own: `## Ponds {#sec-ponds}`. */
export function titlesByName(text: string): Map<string, string> {
  return new Map(
    [...text.matchAll(/^#{1,6}[ \t]([^\n{]+)\{#([\w:-]+)(?:[ \t][^{}\n]*)?\}[ \t]*$/gm)].map(
      ([, title, name]) => [name!, title!.trim()] as const,
    ),
  )
}

/** `sec-ponds` → a link to its heading; where there is none, such as for a figure, the words of its name. */
function named(name: string, titles: Map<string, string>): string {
  const title = titles.get(name)
  return title === undefined
    ? name.replace(RE_KIND, '').replace(/[-_:]+/g, ' ')
    : `[${title.replace(/[[\]]/g, '')}](#${name})`
}

let asked = { text: '', hasCitations: false }

/** Whether a text cites at all: elsewhere a name after an @ is a person's. Each of its citations asks the same. */
function hasCitations(text: string): boolean {
  if (asked.text !== text)
    asked = { text, hasCitations: /\[[^[\]\n]*@\w/.test(text) }
  return asked.hasCitations
}

/**
 * References and citations of Quarto and pandoc-crossref, which only a bibliography or the numbers of a page resolve.
 */
export const quarto: Dialect = {
  marks: [
    {
      find: new RegExp(`\\[-?@(${LABEL})\\](?![([:])|(?<![\\w@./\\\\[-])@(${LABEL})`, 'g'),
      by: ({ match: [, bracketed, bare], titles }) => named(bracketed ?? bare!, titles()),
    },
    {
      find: /\\@ref\(([\w:-]+)\)|\\(?:auto|name|page|eq|[cC])?ref\{([\w:-]+)\}/g,
      by: ({ match: [, markdown, tex], titles }) => named(markdown ?? tex!, titles()),
    },
    { find: /\\label\{[\w:-]+\}/g, by: () => '' },
    {
      find: /~?\\cite[a-z]*\*?(?:\[[^[\]\n]*\])*\{([^{}\n]+)\}/g,
      by: ({ match: [all, keys] }) => `${all.startsWith('~') ? ' ' : ''}(${keys!.split(/\s*,\s*/).join(', ')})`,
    },
    // [see @knuth1997, p. 3]: an address is none.
    {
      find: /\[(?=[^[\]\n]*@)([^[\]\n]+)\](?![([:{])/g,
      by: ({ match: [, words = ''] }) =>
        /(?:^|[\s;-])@\p{L}/u.test(words) ? `(${words.replace(/(?<![^\s;])-?@(?=\p{L})/gu, '')})` : undefined,
    },
    {
      find: /(?<![\w@./\\[;-])@([a-z]\w*(?:18|19|20)\d\d[a-z]?)\b(?![^[\]\n]{0,200}\])/gi,
      by: ({ match: [, key], text }) => (hasCitations(text) ? key : undefined),
    },
    // Names by which references find a formula, those of MyST too.
    {
      find: /(?<=[\uFDD3\uFDD4])[ \t]*\{#[^{}\n]*\}|(?<=^[ \t]*(?:\uFDD2\d+\uFDD3|\uFDD4))[ \t]*\([\w:-]+\)(?=[ \t]*$)/gm,
      by: () => '',
    },
  ],
}
