/** Content that CriticMarkup or Pandoc, Quarto and kramdown attributes hide. The texts have their code masked. */
import type { HiddenSpan, Span } from '../scanner/spans.ts'
import { createSearch, RE_NEXT_HEADING } from '../scanner/spans.ts'
import { hasHidingAttribute } from './hiding-attributes.ts'

const RE_DIV_FENCE = /^((?:[ \t>]|(?:[-*+]|\d+[.)])[ \t])*):{3,}(?!:)(.*)$/gm
/** Microsoft Learn directives, which have no closing fence. */
const RE_LEAF_DIRECTIVE = /^(?:image|code|row|column|zone|moniker|video)(?:-end|[ \t]+[\w-]+=|:::|$)/

/** `::: {.content-hidden}` … `:::` */
export function findHiddenDivs(text: string): HiddenSpan[] {
  const spans: HiddenSpan[] = []
  const stack: { start: number; isHidden: boolean }[] = []
  for (const { 0: line, 1: prefix = '', 2: rest = '', index } of text.matchAll(RE_DIV_FENCE)) {
    const info = rest.trim()
    if (info === '') {
      const div = stack.pop()
      if (div?.isHidden) spans.push({ start: div.start, end: index + line.length })
    } else if (!RE_LEAF_DIRECTIVE.test(info) || /^column$/.test(info)) {
      // `::: tip The hidden layer` has a title, not attributes.
      const attributes = /\{.*\}/.exec(info)?.[0] ?? `.${/^[\w-]*/.exec(info)![0]}`
      stack.push({ start: index + prefix.length, isHidden: hasHidingAttribute(attributes) })
    }
  }
  const findHeading = createSearch(text, RE_NEXT_HEADING)
  const unclosed = stack.filter(({ isHidden }) => isHidden)
  return [
    ...spans,
    ...unclosed.map(({ start }) => ({ start, end: findHeading(start)?.start ?? text.length, unclosed: ':::' })),
  ]
}

/** Attributes begin with `:`, a class, an id or a key with a value. `{hidden}` alone is ordinary text. */
const ATTRIBUTES = '\\{(?=[ \\t]*(?:[:.#]|[\\w-]+=)):?([^{}\\n]*)\\}'
const RE_BRACKET = new RegExp(`\\\\.|!?\\[|\\](?:(?:\\([^()\\n]*\\)|\\[[^[\\]\\n]*\\](?=\\{:))?${ATTRIBUTES})?`, 'g')
/** A kramdown list after emphasis. The lookbehind runs only at a list, and finds the nearest opening delimiter. */
const RE_EMPHASIS_ATTRIBUTES =
  /\{:(?<=((?<![*_])\2(?![\s*_])(?:[^\n]|\n(?!\n)){1,1000}?(\*\*\*|\*\*|\*|___|__|_))\{:)([^{}\n]*)\}/g

/** `[text]{.hidden}`, `**text**{: .hidden}` and `![alt](image.png){.hidden}` */
export function findHiddenInlines(text: string): HiddenSpan[] {
  const spans: HiddenSpan[] = []
  const stack: number[] = []
  for (const { 0: token, 1: attributes = '', index } of text.matchAll(RE_BRACKET)) {
    if (token === '[' || token === '![') stack.push(index)
    const start = token.startsWith(']') ? stack.pop() : undefined
    if (start !== undefined && hasHidingAttribute(attributes)) spans.push({ start, end: index + token.length })
  }

  for (const { 0: list, 1: emphasis = '', 3: attributes = '', index } of text.matchAll(RE_EMPHASIS_ATTRIBUTES)) {
    if (hasHidingAttribute(attributes)) spans.push({ start: index - emphasis.length, end: index + list.length })
  }
  return spans
}

const RE_HEADING_ATTRIBUTES = new RegExp(`^#{1,6}[ \\t].*[ \\t](${ATTRIBUTES})[ \\t]*$`, 'gm')

/** Turns `## Title {visibility="hidden"}` into a `slide: hide` directive, which hides the whole section. */
export function findHiddenHeadings(text: string): HiddenSpan[] {
  return [...text.matchAll(RE_HEADING_ATTRIBUTES)].flatMap(({ 0: line, 1: block = '', 2: attributes = '', index }) =>
    hasHidingAttribute(attributes)
      ? [{ start: index + line.lastIndexOf(block), end: index + line.length, replacement: '<!-- slide: hide -->' }]
      : [],
  )
}

const RE_ATTRIBUTE_LINE = /^[ \t>]*\{:([^{}\n]*)\}[ \t]*$/m

/** A kramdown block with `{: .hidden}` on the line above or below it. */
export function findKramdownBlocks(text: string): HiddenSpan[] {
  return [...text.matchAll(/(?:^[ \t]*[^\s#].*(?:\n|$))+/gm)].flatMap(({ 0: block, index }) =>
    hasHidingAttribute(RE_ATTRIBUTE_LINE.exec(block)?.[1] ?? '')
      ? [{ start: index, end: index + block.trimEnd().length }]
      : [],
  )
}

const RE_FENCE_ATTRIBUTES = new RegExp(`^\\s*(?:\`{3}|~{3})[^{\\n]*${ATTRIBUTES}`)

/** Code blocks that open with ```` ```{.python .hidden} ```` or with knitr's ```` ```{comment} ````. */
export function findHiddenFences(source: string, codeBlocks: Span[]): HiddenSpan[] {
  return codeBlocks.filter(({ start, end }) => {
    const code = source.slice(start, end)
    return /^\s*`{3,}\{comment\}/.test(code) || hasHidingAttribute(RE_FENCE_ATTRIBUTES.exec(code)?.[1] ?? '')
  })
}

/** Finds the old text and the markers of CriticMarkup substitutions: `{~~old~>new~~}`. */
export function findSubstitutions(text: string): HiddenSpan[] {
  const findArrow = createSearch(text, /~>/)
  const findEnd = createSearch(text, /~~\}/)

  return [...text.matchAll(/\{~~/g)].flatMap(({ index: start }) => {
    const arrow = findArrow(start + 3)
    const closing = findEnd(start + 3)
    if (!closing) return []
    return [{ start, end: arrow && arrow.end <= closing.start ? arrow.end : start + 3 }, closing]
  })
}
