/** Hidden content whose markers don't survive the conversion of other formats to Markdown. */
import type { CodeLineTest } from '../scanner/find-code.ts'
import type { PrivacyContext } from './context.ts'
import { createCodeLineTest } from '../scanner/find-code.ts'
import { visitFences } from '../scanner/visit-fences.ts'

type LineRange = [first: number, end: number]

function findLine(lines: string[], from: number, test: (line: string, index: number) => boolean): number {
  let index = from
  while (index < lines.length && !test(lines[index]!, index)) index++
  return index
}

const RE_HIDDEN_SLIDE = /^(?:(?:hide|disabled|exclude):[ \t]*true[ \t]*$|<!--\s*\.slide:.*data-visibility="hidden")/
const RE_PROPERTY = /^[\w-]+:(?:[ \t]|$)|^[ \t]+\S/

/** Slidev's `hide: true`, remark's `exclude: true` and reveal.js's `data-visibility="hidden"`. */
function findHiddenSlides(lines: string[], isCode: CodeLineTest): LineRange[] {
  const isSeparator = (line = '', index: number) => /^---[ \t]*$/.test(line) && !isCode(index)
  const ranges: LineRange[] = []
  for (let first = findLine(lines, 0, isSeparator); first < lines.length;) {
    const start = findLine(lines, first + 1, line => line.trim() !== '')
    const body = findLine(lines, start, line => !RE_PROPERTY.test(line))
    const hasFrontmatter = start === first + 1 && body > start && isSeparator(lines[body], body)
    const end = findLine(lines, hasFrontmatter ? body + 1 : body, isSeparator)
    if (lines.slice(start, body + 1).some(line => RE_HIDDEN_SLIDE.test(line))) ranges.push([first, end])
    first = end
  }
  return ranges
}

const RE_HIDDEN_DIRECTIVE =
  /\n.*\b(?:remove|hide)[-_](?:cell|input)\b|:class:.*(?<![\w-])hidden\b|^\{solution[\s\S]*\n[ \t]*:hidden:/

/** MyST cells tagged `remove-cell`, `hide-input` and the like, and directives with `:class: hidden` or `:hidden:`. */
function findRemovedCells(lines: string[]): LineRange[] {
  const ranges: LineRange[] = []
  visitFences(lines, ({ at, end, info, marker }) => {
    const isDirective = /^\{[a-z][\w:-]*\}/.test(info)
    const options = lines.slice(
      at + 1,
      findLine(lines, at + 1, line => !/^[ \t]*(?::\w|---|tags:|- )/.test(line)),
    )
    if (isDirective && RE_HIDDEN_DIRECTIVE.test([info, ...options].join('\n'))) ranges.push([at, end + 1])
    return !marker.startsWith(':')
  })
  return ranges
}

/** Comment blocks of Org and AsciiDoc, and Org subtrees marked `COMMENT` or `:noexport:`. */
function findCommentBlocks(lines: string[], isCode: CodeLineTest): LineRange[] {
  const isAsciidoc = /^= \S/.test(lines.find(line => line.trim() !== '') ?? '')
  const ranges: LineRange[] = []
  for (let first = 0; first < lines.length; first++) {
    const line = lines[first]!
    const stars = /^(\*+) (?:COMMENT |.*:noexport:)/.exec(line)?.[1]
    let end = first
    if (stars) end = findLine(lines, first + 1, next => /^\*+ /.test(next) && next.indexOf(' ') <= stars.length)
    else if (/^[ \t]*#\+begin_comment\b/i.test(line))
      end = findLine(lines, first + 1, next => /^[ \t]*#\+end_comment\b/i.test(next)) + 1
    else if (isAsciidoc && /^\/{4,}$/.test(line)) end = findLine(lines, first + 1, next => next === line) + 1
    if (end > first && !isCode(first)) {
      ranges.push([first, end])
      first = end - 1
    }
  }
  return ranges
}

export function removeHiddenLines(text: string, { hidden }: PrivacyContext): string {
  const lines = text.split('\n')
  const isCode = createCodeLineTest(text)
  const isOrg = /^#\+\w/m.test(text)
  const ranges = [
    ...findHiddenSlides(lines, isCode),
    ...findRemovedCells(lines),
    ...(isOrg || text.includes('////') ? findCommentBlocks(lines, isCode) : []),
  ]

  hidden.lines = ranges.map(range => lines.slice(...range).join('\n'))
  for (const range of ranges) lines.fill('', ...range)
  return lines.join('\n')
}
