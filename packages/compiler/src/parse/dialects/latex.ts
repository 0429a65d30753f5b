import type { Dialect } from './dialect.ts'
import { crossReferences } from './cross-references.ts'

/** Commands that only affect page layout. */
const RE_LAYOUT_COMMAND =
  /^[ \t]*\\(?:(?:new|clear|clear-?double)page|pagebreak|(?:big|med|small)skip|noindent|maketitle|tableofcontents|pause|centering|(?:[vh]space|pagestyle|thispagestyle)\*?\{[^{}]*\})[ \t]*$/
const RE_ITEM = /^([ \t]*)\\item(?:\[([^\]\n]*)\])?[ \t]+/
/** Text environments. Any other environment is part of a formula. */
const RE_ENVIRONMENT =
  /^[ \t]*\\(?:begin|end)\{(?:itemize|enumerate|description|theorem|lemma|corollary|proposition|definition|proof|example|exercise|remark|note|abstract|quote|quotation|center|figure|frame|block|alertblock|columns?)\*?\}(?:\[([^\]\n]*)\])?[ \t]*$/

/** Converts a LaTeX list item or environment line, keeping its text. Returns undefined for other lines. */
function convertLatexLine(line: string): string | undefined {
  const [item, indent = '', name] = RE_ITEM.exec(line) ?? []
  if (item !== undefined) return `${indent}- ${name === undefined ? '' : `**${name}** `}${line.slice(item.length)}`

  const [environment, title = ''] = RE_ENVIRONMENT.exec(line) ?? []
  if (environment === undefined) return undefined
  return /\p{L}{3}/u.test(title) ? `**${title}**\\` : ''
}

/** Raw LaTeX lines in Markdown, as Pandoc accepts them. */
export const latex: Dialect = {
  name: 'latex',
  selectors: {
    markup: [RE_LAYOUT_COMMAND, RE_ENVIRONMENT, /^[ \t]*\\item\b.*\n+[ \t]*\\item\b/].map(
      pattern => new RegExp(pattern, 'm'),
    ),
  },
  extends: [crossReferences],
  line: ({ line }) => convertLatexLine(line) ?? (RE_LAYOUT_COMMAND.test(line) ? '' : undefined),
}
