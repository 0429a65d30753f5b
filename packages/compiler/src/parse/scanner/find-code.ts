import type { Nodes } from 'mdast'
import type { Span } from './spans.ts'
import { visitFences } from '../dialects/shared/fences.ts'
import { createRegionLookup } from '../markdown/find-code-regions.ts'
import { parseCached } from '../markdown/parse.ts'
import { getLineOffsets } from '../speaker-notes/line-index.ts'
import { createSearch, maskSpans, mergeSpans } from './spans.ts'

/** The parts of a text in which privacy markers are literal text. */
export interface CodeSpans {
  blocks: Span[]
  inline: Span[]
}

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

export function findCodeSpans(text: string): CodeSpans {
  const { blocks, inline } = findParsedCode(text)
  const allBlocks = [...blocks, ...findIndentedFences(maskSpans(text, blocks))]
  return { blocks: [...allBlocks, ...findWrappedCode(maskSpans(text, [...allBlocks, ...inline]))], inline }
}

/** Returns a function that gives the end of the code around an offset, if any. */
export function createCodeLookup(text: string): (offset: number) => number | undefined {
  const { blocks, inline } = findCodeSpans(text)
  return createRegionLookup(mergeSpans([...blocks, ...inline]).map(({ start, end }) => [start, end]))
}

/** Only Markdown's own code, without the content of `<code>` and `<pre>`. */
export function findParsedCode(text: string): CodeSpans {
  const spans: CodeSpans = { blocks: [], inline: [] }
  const locate = ({ position }: Nodes): Span => ({ start: position?.start.offset ?? 0, end: position?.end.offset ?? 0 })
  const read = (node?: Nodes) => (node ? text.slice(locate(node).start, locate(node).end) : '')
  // An explicit stack: the nesting limit hasn't been checked yet.
  const pending: [node: Nodes, previous?: Nodes][] = [[parseCached(text)]]
  for (let next = pending.pop(); next; next = pending.pop()) {
    const [node, previous] = next
    const span = locate(node)
    const isProse = node.type === 'code' && /\s/.test(text[span.start]!) && RE_INDENTING_CONTAINER.test(read(previous))
    if (isProse || node.type === 'html') {
      for (const { 0: code, index } of read(node).matchAll(/`[^`\n]+`/g))
        spans.inline.push({ start: span.start + index, end: span.start + index + code.length })
    } else if (node.type === 'code' || node.type === 'inlineCode') {
      spans[node.type === 'code' ? 'blocks' : 'inline'].push(span)
    } else if ('children' in node) {
      node.children.forEach((child, index) => pending.push([child, node.children[index - 1]]))
    }
  }
  return spans
}

/** Finds the fences inside indented containers. */
function findIndentedFences(text: string): Span[] {
  const lines = text.split('\n')
  const starts = getLineOffsets(lines)
  const spans: Span[] = []
  visitFences(lines, ({ at, end, marker: mark }) => {
    const isCode = !mark.startsWith(':')
    if (isCode) spans.push({ start: starts[at]!, end: starts[end]! + lines[end]!.length })
    return isCode
  })
  return spans
}

function findWrappedCode(text: string): Span[] {
  return CODE_WRAPPERS.flatMap(([opening, closing]) => {
    const [findOpening, findClosing] = [createSearch(text, opening), createSearch(text, closing)]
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
