import type { TextEdit } from '../../../text/apply-edits.ts'
import type { Dialect } from '../dialect.ts'
import type { CollectedContent } from '../shared/collected-content.ts'
import { PAUSE_SENTINEL } from '../../../model/sentinel-characters.ts'
import { visitFences } from '../../scanner/visit-fences.ts'
import { isInHeading } from '../dialect.ts'
import { collectFootnote } from '../shared/collected-content.ts'
import { convertAttributeList } from '../shared/image-options.ts'
import { ATTRIBUTES_START, canReadAttributes } from '../shared/link-attributes.ts'
import { convertDefinitionLists, RE_DEFINITIONS } from './definition-lists.ts'
import { convertGridTables, RE_GRID_TABLE } from './grid-tables.ts'
import { convertSimpleTables, RE_SIMPLE_TABLE } from './simple-tables.ts'

/** Auto-numbered list items: `(@)` and `#.`. */
const RE_NUMBER = /^([ \t]*)(?:\(@[\w-]*\)|#\.)[ \t]+(?=\S)/
/** A line of a line block. */
const RE_LINE = /^\| ([^|]+)$/
const RE_PAUSE = /^[ \t]*\. \. \.[ \t]*$/
/** The start of any block other than a paragraph. */
const RE_BLOCK = /^[ \t]*(?:[-*+][ \t]|\d+[.)][ \t]|[#>|<]|[:`~]{3}|!\[|\$\$)/

/** Detects fences that aren't code: GitHub's `math` and Pandoc's raw blocks. */
const RE_RAW_FENCE = /^[ \t]*(?:`{3,}|~{3,})[ \t]*(?:math[ \t]*$|\{=\w+\})/m

/** Converts math fences to `$$`, unwraps raw HTML, and drops other raw formats. */
function convertRawFences(text: string): string {
  const lines = text.split('\n')
  visitFences(lines, ({ at, indent, marker, info, end }) => {
    const format = /^\{=(\w+)\}$/.exec(info)?.[1]
    if (marker.startsWith(':') || (info !== 'math' && format === undefined)) return !marker.startsWith(':')
    if (info === 'math') lines[at] = lines[end] = `${indent}$$`
    else if (format!.startsWith('html')) lines[at] = lines[end] = ''
    else lines.fill('', at, end + 1)
    return true
  })
  return lines.join('\n')
}

/** Pandoc Markdown, also used by R Markdown and Quarto. Its speaker notes are handled in `speaker-notes/`. */
export const pandoc: Dialect = {
  blocks: [
    { detect: RE_RAW_FENCE, rewrite: convertRawFences },
    { detect: RE_GRID_TABLE, rewrite: convertGridTables },
    { detect: RE_SIMPLE_TABLE, rewrite: convertSimpleTables },
    { detect: RE_DEFINITIONS, rewrite: convertDefinitionLists },
  ],
  line({ line, lines, at, isFormula }) {
    if ((RE_LINE.test(line) || RE_PAUSE.test(line)) && isFormula(at)) return undefined

    const next = lines[at + 1] ?? ''
    const [number, indent = ''] = RE_NUMBER.exec(line) ?? []
    if (number !== undefined) return `${indent}1. ${line.slice(number.length)}`
    const [, content] = RE_LINE.exec(line) ?? []
    if (content !== undefined && !/^\|[ :-]+\|/.test(next)) return `${content}${RE_LINE.test(next) ? '\\' : ''}`
    if (!RE_PAUSE.test(line)) return undefined
    const below = lines.findIndex((next, i) => i > at && next.trim() !== '')
    if (below > 0 && !RE_BLOCK.test(lines[below]!)) lines[below] = `${PAUSE_SENTINEL}${lines[below]!.trimStart()}`
    return ''
  },
  inline: [
    {
      pattern: /\^\[/g,
      replace: ({ match, text, collected }) => parseInlineFootnote(text, match.index, collected),
    },
    {
      pattern: /(?<=[\p{Script=Latin}\p{Script=Greek})^])~([\p{L}\p{N}+\-=()]{1,12})~(?!~)/gu,
      replace: ({ match }) => `<sub>${match[1]}</sub>`,
    },
    {
      pattern: /(?<=[\p{L}\p{N})~])\^([^\s^]{1,16})\^(?![\p{L}\p{N}([^])/gu,
      replace: ({ match }) => (isBalanced(match[1]!) ? `<sup>${match[1]}</sup>` : undefined),
    },
    // Attributes of spans, links, images, headings and inline code.
    { pattern: /(?<![\]!\\])\[([^[\]\n]+)\]\{[.#:][^{}\n]*\}/g, replace: ({ match }) => match[1] },
    {
      pattern: new RegExp(String.raw`${ATTRIBUTES_START}[^{}\n]*\}`, 'g'),
      replace: found => (canReadAttributes(found) ? convertAttributeList(found.match[0]) : undefined),
    },
    {
      pattern: /\{(?:-|[. ][^{}\n]*|[^{}#=\n]*=[^{}\n]*)\}(?=[ \t]*$)/gm,
      replace: found =>
        isInHeading(found) ? (/#[\w:.-]+/.exec(found.match[0])?.[0].replace(/^.*$/, '{$&}') ?? '') : undefined,
    },
    { pattern: /(?<=`)\{[.=#][^{}\n]*\}/g, replace: () => '' },
  ],
}

/** Parses an inline footnote: `^[Text [with](links).]`. Ignores regular expressions such as `^[a-z]+`. */
function parseInlineFootnote(text: string, start: number, collected: CollectedContent): TextEdit | undefined {
  let depth = 0
  for (let at = start + 1; at < Math.min(text.length, start + 3000); at++) {
    depth += text[at] === '[' ? 1 : text[at] === ']' ? -1 : 0
    if (depth === 0) {
      const content = text.slice(start + 2, at)
      const isText = /\S/.test(text[start - 1] ?? ' ') ? /\p{L}{2}/u.test(content) : /\p{L}\s/u.test(content)
      return isText && !/[+*{$]/.test(text[at + 1] ?? '') && !/\n[ \t]*\n/.test(content)
        ? { start, end: at + 1, replacement: collectFootnote(collected, content) }
        : undefined
    }
  }
  return undefined
}

function isBalanced(content: string): boolean {
  let depth = 0
  return [...content].every(char => (depth += char === '(' ? 1 : char === ')' ? -1 : 0) >= 0) && depth === 0
}
