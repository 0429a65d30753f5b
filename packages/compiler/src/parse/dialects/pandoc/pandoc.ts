import type { Dialect } from '../dialect.ts'
import { PAUSE_SENTINEL } from '../../../model/sentinel-characters.ts'
import { visitFences } from '../../scanner/visit-fences.ts'
import { attributes } from '../attributes.ts'
import { containers } from '../colon-directives.ts'
import { crossReferences } from '../cross-references.ts'
import { latex } from '../latex.ts'
import { looseEmphasis } from '../loose-emphasis.ts'
import { definitionLists } from './definition-lists.ts'
import { convertGridTables, RE_GRID_TABLE } from './grid-tables.ts'
import { inlineFootnotes } from './inline-footnotes.ts'
import { convertSimpleTables, RE_SIMPLE_TABLE } from './simple-tables.ts'
import { superscripts } from './superscripts.ts'

/** Auto-numbered list items: `(@)` and `#.`. */
const RE_NUMBER = /^([ \t]*)(?:\(@[\w-]*\)|#\.)[ \t]+(?=\S)/
/** A line of a line block. */
const RE_LINE = /^\| ([^|]+)$/
const RE_PAUSE = /^[ \t]*\. \. \.[ \t]*$/
/** The start of any block other than a paragraph. */
const RE_BLOCK = /^[ \t]*(?:[-*+][ \t]|\d+[.)][ \t]|[#>|<]|[:`~]{3}|!\[|\$\$)/

const RE_RAW_FENCE = /(?:```|~~~)[ \t]*\{=\w+\}/

/** Unwraps raw HTML, and drops other raw formats. */
function convertRawFences(text: string): string {
  const lines = text.split('\n')
  visitFences(lines, ({ at, marker, info, end }) => {
    if (marker.startsWith(':')) return false

    const format = /^\{=(\w+)\}$/.exec(info)?.[1]
    if (format?.startsWith('html')) lines[at] = lines[end] = ''
    else if (format !== undefined) lines.fill('', at, end + 1)
    return true
  })
  return lines.join('\n')
}

/** Pandoc Markdown. Its speaker notes are handled in `speaker-notes/`. */
export const pandoc: Dialect = {
  name: 'pandoc',
  unwrapsCode: true,
  selectors: {
    // A title block arrives as compact JSON.
    frontmatter:
      /^\{"title":"|^(?:header-includes|documentclass|classoption|geometry|colortheme|aspectratio|mainfont|csl):/m,
    fence: RE_RAW_FENCE,
    markup: [
      RE_GRID_TABLE,
      RE_SIMPLE_TABLE,
      /^[ \t]*(?:\(@\)|#\.)[ \t]+\S/m,
      /\n\n\| [^|\n]+\n\| [^|\n]+$/m,
      /^\. \. \.[ \t]*\n(?=[\s\S]{0,4000}?\n\. \. \.[ \t]*\n)/m,
    ],
  },
  extends: [
    attributes,
    containers,
    crossReferences,
    definitionLists,
    inlineFootnotes,
    latex,
    looseEmphasis,
    superscripts,
  ],
  blocks: [
    { detect: RE_RAW_FENCE, rewrite: convertRawFences },
    { detect: RE_GRID_TABLE, rewrite: convertGridTables },
    { detect: RE_SIMPLE_TABLE, rewrite: convertSimpleTables },
  ],
  line({ line, lines, at, isFormula }) {
    if ((RE_LINE.test(line) || RE_PAUSE.test(line)) && isFormula(at)) return undefined

    const next = lines[at + 1] ?? ''
    const [number, indent = ''] = RE_NUMBER.exec(line) ?? []
    // A line that continues a paragraph can start with a mention.
    const isMention = /\(@\w/.test(number ?? '') && /^\p{L}/u.test(lines[at - 1] ?? '')
    if (number !== undefined && !isMention) return `${indent}1. ${line.slice(number.length)}`
    const [, content] = RE_LINE.exec(line) ?? []
    if (content !== undefined && !/^\|[ :-]+\|/.test(next)) return `${content}${RE_LINE.test(next) ? '\\' : ''}`
    if (!RE_PAUSE.test(line)) return undefined
    const below = lines.findIndex((next, i) => i > at && next.trim() !== '')
    if (below > 0 && !RE_BLOCK.test(lines[below]!)) lines[below] = `${PAUSE_SENTINEL}${lines[below]!.trimStart()}`
    return ''
  },
}
