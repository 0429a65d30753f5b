/** Hidden content whose markers don't survive the conversion of other formats to Markdown. */
import type { CodeLineTest } from '../scanner/find-code.ts'
import type { PrivacyContext } from './context.ts'
import { createCodeLineTest } from '../scanner/find-code.ts'
import { visitFences } from '../scanner/visit-fences.ts'

type LineRange = [first: number, end: number]

export function removeHiddenLines(text: string, { hidden }: PrivacyContext): string {
  const lines = text.split('\n')
  const isCode = createCodeLineTest(text)
  const ranges = [
    ...findHiddenSlides(lines, isCode),
    ...findRemovedCells(lines),
    ...findCommentBlocks(text, lines, isCode),
  ]

  hidden.lines = ranges.map(range => lines.slice(...range).join('\n'))
  for (const range of ranges) lines.fill('', ...range)
  return lines.join('\n')
}

/** Returns the number of lines if none passes, so that what is never closed hides the rest of the file. */
function findLine(lines: string[], from: number, test: (line: string, index: number) => boolean): number {
  let index = from
  while (index < lines.length && !test(lines[index]!, index)) index++
  return index
}

const RE_SEPARATOR = /^---[ \t]*$/
/** A YAML key, or a line that continues its value. */
const RE_PROPERTY = /^[\w-]+:(?:[ \t]|$)|^[ \t]+\S/
/** Slidev's `hide: true` and `disabled: true`, and remark's `exclude: true`. */
const RE_HIDING_PROPERTY = /^(?:hide|disabled|exclude):[ \t]*true[ \t]*$/
const RE_HIDING_REVEAL_COMMENT = /^<!--\s*\.slide:.*data-visibility="hidden"/

function findHiddenSlides(lines: string[], isCode: CodeLineTest): LineRange[] {
  const isSeparator = (line = '', index: number) => RE_SEPARATOR.test(line) && !isCode(index)
  const ranges: LineRange[] = []

  let first = findLine(lines, 0, isSeparator)
  while (first < lines.length) {
    const start = findLine(lines, first + 1, line => line.trim() !== '')
    const body = findLine(lines, start, line => !RE_PROPERTY.test(line))

    // The `---` below a slide's frontmatter doesn't end the slide.
    const startsWithProperties = start === first + 1 && body > start
    const hasFrontmatter = startsWithProperties && isSeparator(lines[body], body)
    const end = findLine(lines, hasFrontmatter ? body + 1 : body, isSeparator)

    const header = lines.slice(start, body + 1)
    const isHidden = header.some(line => RE_HIDING_PROPERTY.test(line) || RE_HIDING_REVEAL_COMMENT.test(line))
    if (isHidden) ranges.push([first, end])
    first = end
  }
  return ranges
}

const RE_DIRECTIVE_NAME = /^\{[a-z][\w:-]*\}/
/** `:key: value`, or a line of a YAML block with tags. */
const RE_OPTION_LINE = /^[ \t]*(?::\w|---|tags:|- )/
/** These match a MyST directive's info string, followed by the lines of its options. */
const RE_HIDING_TAG = /\n.*\b(?:remove|hide)[-_](?:cell|input)\b/
const RE_HIDDEN_CLASS = /:class:.*(?<![\w-])hidden\b/
const RE_HIDDEN_SOLUTION = /^\{solution[\s\S]*\n[ \t]*:hidden:/
const HIDDEN_DIRECTIVES = [RE_HIDING_TAG, RE_HIDDEN_CLASS, RE_HIDDEN_SOLUTION]

/** MyST cells tagged `remove-cell`, `hide-input` and the like, and directives with `:class: hidden` or `:hidden:`. */
function findRemovedCells(lines: string[]): LineRange[] {
  const ranges: LineRange[] = []

  visitFences(lines, ({ at: first, end, info, marker }) => {
    const body = findLine(lines, first + 1, line => !RE_OPTION_LINE.test(line))
    const header = [info, ...lines.slice(first + 1, body)].join('\n')
    const isHidden = RE_DIRECTIVE_NAME.test(info) && HIDDEN_DIRECTIVES.some(pattern => pattern.test(header))
    if (isHidden) ranges.push([first, end + 1])

    // A colon fence contains Markdown, which can have hidden cells of its own.
    const containsCode = !marker.startsWith(':')
    return containsCode
  })
  return ranges
}

const RE_ORG_KEYWORD = /^#\+\w/m
const RE_ORG_HEADING = /^(\*+) /
const RE_ORG_HIDDEN_HEADING = /^\*+ (?:COMMENT |.*:noexport:)/
const RE_ORG_COMMENT_START = /^[ \t]*#\+begin_comment\b/i
const RE_ORG_COMMENT_END = /^[ \t]*#\+end_comment\b/i
const RE_ASCIIDOC_TITLE = /^= \S/
const RE_ASCIIDOC_COMMENT_FENCE = /^\/{4,}$/

/** Comment blocks of Org and AsciiDoc, and Org subtrees marked `COMMENT` or `:noexport:`. */
function findCommentBlocks(text: string, lines: string[], isCode: CodeLineTest): LineRange[] {
  // In Markdown, `* COMMENT …` is a list item.
  const mayBeOrgOrAsciidoc = RE_ORG_KEYWORD.test(text) || text.includes('////')
  if (!mayBeOrgOrAsciidoc) return []

  const isAsciidoc = RE_ASCIIDOC_TITLE.test(lines.find(line => line.trim() !== '') ?? '')
  const ranges: LineRange[] = []

  for (let first = 0; first < lines.length; first++) {
    const end = findCommentEnd(lines, first, isAsciidoc)
    if (end === undefined || isCode(first)) continue

    ranges.push([first, end])
    first = end - 1
  }
  return ranges
}

/** Returns the line after the comment that starts in the line `first`, if one does. */
function findCommentEnd(lines: string[], first: number, isAsciidoc: boolean): number | undefined {
  const opening = lines[first] ?? ''
  const findBelow = (test: (line: string) => boolean) => findLine(lines, first + 1, test)

  if (RE_ORG_HIDDEN_HEADING.test(opening)) {
    const depth = getOrgDepth(opening)
    return findBelow(line => getOrgDepth(line) <= depth)
  }
  if (RE_ORG_COMMENT_START.test(opening)) return findBelow(line => RE_ORG_COMMENT_END.test(line)) + 1
  if (isAsciidoc && RE_ASCIIDOC_COMMENT_FENCE.test(opening)) return findBelow(line => line === opening) + 1
  return undefined
}

/** Returns Infinity if the line is not a heading. */
function getOrgDepth(line: string): number {
  return RE_ORG_HEADING.exec(line)?.[1]?.length ?? Infinity
}
