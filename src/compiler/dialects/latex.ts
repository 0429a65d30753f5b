import type { Dialect } from './dialect.ts'

/** Commands that only set the page. */
const RE_PAGE
  = /^[ \t]*\\(?:(?:new|clear|clear-?double)page|pagebreak|(?:big|med|small)skip|noindent|maketitle|tableofcontents|pause|centering|(?:[vh]space|pagestyle|thispagestyle)\*?\{[^{}]*\})[ \t]*$/
const RE_ITEM = /^([ \t]*)\\item(?:\[([^\]\n]*)\])?[ \t]+/
/** Those that hold words; others belong to a formula. */
const RE_ENVIRONMENT
  = /^[ \t]*\\(?:begin|end)\{(?:itemize|enumerate|description|theorem|lemma|corollary|proposition|definition|proof|example|exercise|remark|note|abstract|quote|quotation|center|figure|frame|block|alertblock|columns?)\*?\}(?:\[([^\]\n]*)\])?[ \t]*$/

/**
 * A line of LaTeX between those of Markdown, as Pandoc reads it: lists and boxes keep their words;
 * nothing where it is none.
 * @param line as it is written
 */
function latexLine(line: string): string | undefined {
  const [item, margin = '', name] = RE_ITEM.exec(line) ?? []
  if (item !== undefined)
    return `${margin}- ${name === undefined ? '' : `**${name}** `}${line.slice(item.length)}`
  const [, title = ''] = RE_ENVIRONMENT.exec(line) ?? []
  return RE_ENVIRONMENT.test(line) ? (/\p{L}{3}/u.test(title) ? `**${title}**\\` : '') : undefined
}

/** LaTeX between the lines of Markdown, as Pandoc reads it. */
export const latex: Dialect = {
  line: ({ line }) => latexLine(line) ?? (RE_PAGE.test(line) ? '' : undefined),
}
