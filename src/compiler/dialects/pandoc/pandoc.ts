import type { Dialect } from '../dialect.ts'
import { PAUSED } from '../../marks/signs.ts'
import { isInHeading } from '../dialect.ts'
import { footnoteAt } from '../parts/footnotes.ts'
import { fromDefinitionLists, RE_DEFINITIONS } from './definition-lists.ts'
import { fromGridTables, RE_GRID } from './grid-tables.ts'
import { fromRawFences, RE_RAW_FENCE } from './raw-fences.ts'
import { fromSimpleTables, RE_SIMPLE } from './simple-tables.ts'

/** `(@)` and `#.` number themselves. */
const RE_NUMBER = /^([ \t]*)(?:\(@[\w-]*\)|#\.)[ \t]+(?=\S)/
/** In a block of lines, each stands for itself. */
const RE_LINE = /^\| ([^|]+)$/
const RE_PAUSE = /^[ \t]*\. \. \.[ \t]*$/
/** What opens anything but a paragraph. */
const RE_BLOCK = /^[ \t]*(?:[-*+][ \t]|\d+[.)][ \t]|[#>|<]|[:`~]{3}|!\[|\$\$)/

/** What Pandoc adds to Markdown, and R Markdown and Quarto with it. Its notes for the speaker are in `speaker/`. */
export const pandoc: Dialect = {
  blocks: [
    { sign: RE_RAW_FENCE, rewrite: fromRawFences },
    { sign: RE_GRID, rewrite: fromGridTables },
    { sign: RE_SIMPLE, rewrite: fromSimpleTables },
    { sign: RE_DEFINITIONS, rewrite: fromDefinitionLists },
  ],
  line({ line, lines, at }) {
    const next = lines[at + 1] ?? ''
    const [number, margin = ''] = RE_NUMBER.exec(line) ?? []
    if (number !== undefined)
      return `${margin}1. ${line.slice(number.length)}`
    const [, words] = RE_LINE.exec(line) ?? []
    if (words !== undefined && !/^\|[ :-]+\|/.test(next))
      return `${words}${RE_LINE.test(next) ? '\\' : ''}`
    if (!RE_PAUSE.test(line))
      return undefined
    const below = lines.findIndex((next, i) => i > at && next.trim() !== '')
    if (below > 0 && !RE_BLOCK.test(lines[below]!))
      lines[below] = `${PAUSED}${lines[below]!.trimStart()}`
    return ''
  },
  marks: [
    { find: /\^\[/g, by: ({ match, text, gathered }) => footnoteAt(text, match.index, gathered) },
    {
      find: /(?<=[\p{Script=Latin}\p{Script=Greek})^])~([\p{L}\p{N}+\-=()]{1,12})~(?!~)/gu,
      by: ({ match }) => `<sub>${match[1]}</sub>`,
    },
    {
      find: /(?<=[\p{L}\p{N})~])\^([^\s^]{1,16})\^(?![\p{L}\p{N}([^])/gu,
      by: ({ match }) => (isBalanced(match[1]!) ? `<sup>${match[1]}</sup>` : undefined),
    },
    // Attributes of a span, a link, a picture, a heading and code.
    { find: /(?<![\]!\\])\[([^[\]\n]+)\]\{[.#:][^{}\n]*\}/g, by: ({ match }) => match[1] },
    { find: /(?<=\]\([^()\s]*\))\{[^{}\n]*\}/g, by: () => '' },
    {
      find: /\{(?:-|[. ][^{}\n]*|[^{}#=\n]*=[^{}\n]*)\}(?=[ \t]*$)/gm,
      by: found =>
        isInHeading(found) ? (/#[\w:.-]+/.exec(found.match[0])?.[0].replace(/^.*$/, '{$&}') ?? '') : undefined,
    },
    { find: /(?<=`)\{[.=#][^{}\n]*\}/g, by: () => '' },
  ],
}

function isBalanced(words: string): boolean {
  let depth = 0
  return [...words].every(char => (depth += char === '(' ? 1 : char === ')' ? -1 : 0) >= 0) && depth === 0
}
