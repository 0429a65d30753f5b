/** Content that CriticMarkup or Pandoc, Quarto and kramdown attributes hide. The texts have their code masked. */
import type { HiddenSpan, Span } from '../scanner/spans.ts'
import { createSearch, RE_NEXT_HEADING, readSpan } from '../scanner/spans.ts'
import { hasHidingAttribute } from './hiding-attributes.ts'

/** Captures the quote and list markers before a `:::`, and the text after it. */
const RE_DIV_FENCE = /^((?:[ \t>]|(?:[-*+]|\d+[.)])[ \t])*):{3,}(?!:)(.*)$/gm
/** Microsoft Learn directives, which have no closing fence. A bare `column` is Pandoc's, and has one. */
const RE_LEAF_DIRECTIVE = /^(?!column$)(?:image|code|row|column|zone|moniker|video)(?:-end|[ \t]+[\w-]+=|:::|$)/
const RE_BRACES = /\{.*\}/
const RE_CLASS_NAME = /^[\w-]*/

/** `::: {.content-hidden}` … `:::` */
function findHiddenDivs(text: string): HiddenSpan[] {
  const spans: HiddenSpan[] = []
  const open: { start: number; isHidden: boolean }[] = []

  for (const { 0: line, 1: prefix = '', 2: rest = '', index } of text.matchAll(RE_DIV_FENCE)) {
    const info = rest.trim()
    if (info === '') {
      const div = open.pop()
      if (div?.isHidden) spans.push({ start: div.start, end: index + line.length })
    } else if (!RE_LEAF_DIRECTIVE.test(info)) {
      open.push({ start: index + prefix.length, isHidden: isHiddenDiv(info) })
    }
  }

  const findHeading = createSearch(text, RE_NEXT_HEADING)
  for (const { start, isHidden } of open) {
    if (isHidden) spans.push({ start, end: findHeading(start)?.start ?? text.length, unclosed: ':::' })
  }
  return spans
}

function isHiddenDiv(info: string): boolean {
  const [attributes] = RE_BRACES.exec(info) ?? []
  if (attributes) return hasHidingAttribute(attributes)

  // In `::: tip The hidden layer`, only the first word is a class.
  const [className = ''] = RE_CLASS_NAME.exec(info) ?? []
  return hasHidingAttribute(`.${className}`)
}

/** Captures attributes. They begin with `:`, a class, an id or a key with a value: `{hidden}` alone is ordinary text. */
const ATTRIBUTES = String.raw`\{(?=[ \t]*(?:[:.#]|[\w-]+=)):?([^{}\n]*)\}`
const ESCAPED_CHARACTER = String.raw`\\.`
const OPENING_BRACKET = String.raw`!?\[`
/** `(url)`, or kramdown's `[label]`. */
const LINK_TARGET = String.raw`\([^()\n]*\)|\[[^[\]\n]*\](?=\{:)`
const CLOSING_BRACKET = String.raw`\](?:(?:${LINK_TARGET})?${ATTRIBUTES})?`
const RE_BRACKET = new RegExp(`${ESCAPED_CHARACTER}|${OPENING_BRACKET}|${CLOSING_BRACKET}`, 'g')

/** `[text]{.hidden}` and `![alt](image.png){.hidden}` */
function findHiddenBrackets(text: string): HiddenSpan[] {
  const spans: HiddenSpan[] = []
  const open: number[] = []

  for (const { 0: token, 1: attributes = '', index } of text.matchAll(RE_BRACKET)) {
    if (token === '[' || token === '![') open.push(index)
    if (!token.startsWith(']')) continue

    const start = open.pop()
    if (start !== undefined && hasHidingAttribute(attributes)) spans.push({ start, end: index + token.length })
  }
  return spans
}

const CLOSING_DELIMITER = String.raw`(?<delimiter>\*\*\*|\*\*|\*|___|__|_)`
const OPENING_DELIMITER = String.raw`(?<![*_])\k<delimiter>(?![\s*_])`
const PARAGRAPH_TEXT = String.raw`(?:[^\n]|\n(?!\n)){1,1000}?`
const EMPHASIS = `(?<emphasis>${OPENING_DELIMITER}${PARAGRAPH_TEXT}${CLOSING_DELIMITER})`
/** The lookbehind runs only at a `{:`. It reads from right to left, so it finds the nearest opening delimiter. */
const RE_EMPHASIS_ATTRIBUTES = new RegExp(String.raw`\{:(?<=${EMPHASIS}\{:)(?<attributes>[^{}\n]*)\}`, 'g')

/** kramdown's `**text**{: .hidden}` */
function findHiddenEmphasis(text: string): HiddenSpan[] {
  const spans: HiddenSpan[] = []

  for (const { 0: list, index, groups = {} } of text.matchAll(RE_EMPHASIS_ATTRIBUTES)) {
    const { emphasis = '', attributes = '' } = groups
    if (hasHidingAttribute(attributes)) spans.push({ start: index - emphasis.length, end: index + list.length })
  }
  return spans
}

const RE_HEADING_ATTRIBUTES = new RegExp(String.raw`^#{1,6}[ \t].*[ \t](${ATTRIBUTES})[ \t]*$`, 'gm')

/** Turns `## Title {visibility="hidden"}` into a `slide: hide` directive, which hides the whole section. */
function findHiddenHeadings(text: string): HiddenSpan[] {
  const spans: HiddenSpan[] = []

  for (const { 0: line, 1: braces = '', 2: attributes = '', index } of text.matchAll(RE_HEADING_ATTRIBUTES)) {
    if (!hasHidingAttribute(attributes)) continue
    const start = index + line.lastIndexOf(braces)
    spans.push({ start, end: index + line.length, replacement: '<!-- slide: hide -->' })
  }
  return spans
}

/** Consecutive lines that are neither blank nor headings. */
const RE_BLOCK = /(?:^[ \t]*[^\s#].*(?:\n|$))+/gm
const RE_ATTRIBUTE_LINE = /^[ \t>]*\{:([^{}\n]*)\}[ \t]*$/m

/** A kramdown block with `{: .hidden}` on the line above or below it. */
function findKramdownBlocks(text: string): HiddenSpan[] {
  const spans: HiddenSpan[] = []

  for (const { 0: block, index } of text.matchAll(RE_BLOCK)) {
    const [, attributes = ''] = RE_ATTRIBUTE_LINE.exec(block) ?? []
    if (hasHidingAttribute(attributes)) spans.push({ start: index, end: index + block.trimEnd().length })
  }
  return spans
}

const RE_FENCE_ATTRIBUTES = new RegExp(`^\\s*(?:\`{3}|~{3})[^{\\n]*${ATTRIBUTES}`)
const RE_COMMENT_CHUNK = /^\s*`{3,}\{comment\}/

/** Code blocks that open with ```` ```{.python .hidden} ```` or with knitr's ```` ```{comment} ````. */
export function findHiddenFences(source: string, codeBlocks: Span[]): HiddenSpan[] {
  return codeBlocks.filter(block => {
    const code = readSpan(source, block)
    const [, attributes = ''] = RE_FENCE_ATTRIBUTES.exec(code) ?? []
    return RE_COMMENT_CHUNK.test(code) || hasHidingAttribute(attributes)
  })
}

const RE_SUBSTITUTION_START = /\{~~/g
const RE_SUBSTITUTION_ARROW = /~>/
const RE_SUBSTITUTION_END = /~~\}/

/** Finds the old text and the markers of CriticMarkup substitutions: `{~~old~>new~~}`. */
function findSubstitutions(text: string): HiddenSpan[] {
  const findArrow = createSearch(text, RE_SUBSTITUTION_ARROW)
  const findEnd = createSearch(text, RE_SUBSTITUTION_END)

  return [...text.matchAll(RE_SUBSTITUTION_START)].flatMap(({ 0: opening, index: start }) => {
    const contentStart = start + opening.length
    const closing = findEnd(contentStart)
    if (!closing) return []

    // Without an arrow of its own, it has no old text.
    const arrow = findArrow(contentStart)
    const hasArrow = arrow !== undefined && arrow.end <= closing.start
    return [{ start, end: hasArrow ? arrow.end : contentStart, marker: opening }, closing]
  })
}

export const MARKDOWN_FINDERS = [
  findSubstitutions,
  findHiddenDivs,
  findHiddenBrackets,
  findHiddenEmphasis,
  findHiddenHeadings,
  findKramdownBlocks,
]
