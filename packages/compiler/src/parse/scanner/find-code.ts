/** Finds the code in Markdown source, where markers and other tools' syntax are literal text. */
import type { Link, Nodes, Root } from 'mdast'
import type { Span, SpanLookup } from './spans.ts'
import { walkTree } from '../../model/tree.ts'
import { getLineOffsets } from '../../text/line-lookup.ts'
import { parseCached } from '../markdown/parse.ts'
import { createSearch, createSpanLookup, getSpan, maskSpans, readSpan } from './spans.ts'
import { visitFences } from './visit-fences.ts'

export interface CodeSpans {
  blocks: Span[]
  inline: Span[]
}

/** Whether a zero-based line is inside code. */
export type CodeLineTest = (line: number) => boolean

/**
 * What counts as code:
 * - `parsed`: the parser's code nodes. For the passes that prepare text for the parser.
 * - `markdown`: what the author wrote as code in Markdown. That adds backticks inside HTML, and leaves out the indented
 *   content of an admonition, a tab or an element.
 * - `any`: also indented fences, `<pre>`, `<code>` and site generators' code tags. For the passes that run before the
 *   dialects have converted these.
 */
export type CodeSyntax = 'parsed' | 'markdown' | 'any'

/** Opens an admonition, a tab or an element whose content is indented, which CommonMark mistakes for code. */
const RE_INDENTING_CONTAINER = /^[ \t]*(?:!!!|\?\?\?|===)[+!]?[ \t]+\S|^[ \t]*<(?!pre|code)[a-z][^<>\n]*>[ \t]*$/im
const CODE_TAG = '(?:highlight|code(?:block)?|terminal|console|prism|sourcecode|mermaid)'
/** Code blocks that CommonMark doesn't know: start and end. */
const CODE_WRAPPERS: [RegExp, RegExp][] = [
  [/<pre[\s>]/i, /<\/pre>/i],
  [/<code[\s>]/i, /<\/code>/i],
  [/<div class="mermaid"/, /<\/div>/],
  [new RegExp(`\\{(?:\\{[<%]|%-?)\\s*${CODE_TAG}\\b`), new RegExp(`\\{(?:\\{[<%]\\s*/\\s*|%-?\\s*end)${CODE_TAG}\\b`)],
]

export function findCode(text: string, syntax: CodeSyntax = 'any'): CodeSpans {
  const code = findMarkdownCode(text, syntax)
  if (syntax !== 'any') return code

  const blocks = [...code.blocks, ...findIndentedFences(maskSpans(text, code.blocks))]
  const wrapped = findWrappedCode(maskSpans(text, [...blocks, ...code.inline]))
  return { blocks: [...blocks, ...wrapped], inline: code.inline }
}

export function maskCode(text: string, syntax?: CodeSyntax): string {
  const { blocks, inline } = findCode(text, syntax)
  return maskSpans(text, [...blocks, ...inline])
}

export function createCodeLookup(text: string, syntax?: CodeSyntax): SpanLookup {
  const { blocks, inline } = findCode(text, syntax)
  return createSpanLookup([...blocks, ...inline])
}

/** Tests for `parsed` code. Parses the text on first use. */
export function createCodeLineTest(text: string): CodeLineTest {
  let starts: number[] | undefined
  let codeAt: SpanLookup | undefined

  return line => {
    starts ??= getLineOffsets(text.split('\n'))
    codeAt ??= createCodeLookup(text, 'parsed')
    const start = starts[line]!
    return codeAt(start + text.slice(start, start + 200).search(/\S|$/)) !== undefined
  }
}

/** Covers `parsed` code, and also HTML, definitions, images and URLs. */
export function createNonTextLookup(text: string): SpanLookup {
  const spans = listNonTextNodes(text).map(({ node }) =>
    node.type === 'link' ? getUrlSpan(node, text) : getSpan(node),
  )
  return createSpanLookup(spans)
}

/** Returns the part of a link after its label, or all of an autolink. */
function getUrlSpan(link: Link, text: string): Span {
  const { start, end } = getSpan(link)
  const labelEnd = link.children.at(-1)?.position?.end.offset
  return { start: text[start] === '[' ? (labelEnd ?? start) : start, end }
}

interface NonTextNode {
  node: Nodes
  /** Its sibling. */
  previous?: Nodes
}

const NON_TEXT_TYPES = new Set(['code', 'inlineCode', 'html', 'definition', 'image', 'link'])
/** Most passes leave the text as it is, so they share a tree. */
const nonTextNodes = new WeakMap<Root, NonTextNode[]>()

/** Lists them from last to first. */
function listNonTextNodes(text: string): NonTextNode[] {
  const tree = parseCached(text)
  const cached = nonTextNodes.get(tree)
  if (cached) return cached

  const found: NonTextNode[] = []
  walkTree(tree, (node, parent, index) => {
    if (NON_TEXT_TYPES.has(node.type)) found.push({ node, previous: parent?.children[index - 1] })
  })
  nonTextNodes.set(tree, found.reverse())
  return found
}

function findMarkdownCode(text: string, syntax: CodeSyntax): CodeSpans {
  const code: CodeSpans = { blocks: [], inline: [] }

  for (const { node, previous } of listNonTextNodes(text)) {
    const span = getSpan(node)
    if (syntax !== 'parsed' && (node.type === 'html' || isContainerContent(node, previous, text))) {
      for (const { 0: source, index } of readSpan(text, span).matchAll(/`[^`\n]+`/g))
        code.inline.push({ start: span.start + index, end: span.start + index + source.length })
    } else if (node.type === 'code') {
      code.blocks.push(span)
    } else if (node.type === 'inlineCode') {
      code.inline.push(span)
    }
  }
  return code
}

function isContainerContent(node: Nodes, previous: Nodes | undefined, text: string): boolean {
  const isIndentedCode = node.type === 'code' && /\s/.test(text[getSpan(node).start]!)
  return isIndentedCode && previous !== undefined && RE_INDENTING_CONTAINER.test(readSpan(text, getSpan(previous)))
}

/** Finds the fences inside indented containers. */
function findIndentedFences(text: string): Span[] {
  const lines = text.split('\n')
  const starts = getLineOffsets(lines)
  const spans: Span[] = []

  visitFences(lines, ({ at, end, marker }) => {
    const isCode = !marker.startsWith(':')
    if (isCode) spans.push({ start: starts[at]!, end: starts[end]! + lines[end]!.length })
    return isCode
  })
  return spans
}

function findWrappedCode(text: string): Span[] {
  return CODE_WRAPPERS.flatMap(([opening, closing]) => {
    const findOpening = createSearch(text, opening)
    const findClosing = createSearch(text, closing)
    const spans: Span[] = []

    for (let open = findOpening(0); open;) {
      const close = findClosing(open.end)
      if (!close) break
      // The tags stay visible: they can have a `hidden` attribute.
      const content = text.slice(open.end - 1, close.start).search(/[>}]/)
      spans.push({ start: open.end + Math.max(content, 0), end: close.start })
      open = findOpening(close.end)
    }
    return spans
  })
}
