/** Turns Word's flat runs of formatting into nested inline Markdown. */
import type { PhrasingContent } from 'mdast'
import { createText, mergeTextNodes, toPlainText } from '#compiler/source'

/** Named after their HTML elements. */
export type Mark = 'strong' | 'em' | 'del' | 'u' | 'mark' | 'sup' | 'sub'

export interface Span {
  node: PhrasingContent
  marks: Mark[]
  /** In half-points. */
  size: number
  isCode: boolean
  /** Empty for a link within the document. */
  link?: string
  colour?: string
}

/** A blank to fill in. */
export const GAP = '______'

export function getSpanText({ node }: Span): string {
  return node.type === 'text' ? node.value : node.type === 'break' ? '\n' : ''
}

export const isBlank = (span: Span): boolean => ['text', 'break'].includes(span.node.type) && !getSpanText(span).trim()

export const hasText = (span: Span): boolean => getSpanText(span).trim() !== ''

/** Punctuation is often formatted differently from the words around it. */
export const hasWords = (span: Span): boolean => /[\p{L}\p{N}]/u.test(getSpanText(span))

export function removeMarks(spans: Span[], marks: Mark[]): Span[] {
  return spans.map(span => ({ ...span, marks: span.marks.filter(mark => !marks.includes(mark)) }))
}

/** Splits a list wherever the key changes. */
export function groupAdjacent<T, Key>(items: T[], getKey: (item: T) => Key): { key: Key; items: T[] }[] {
  const groups: { key: Key; items: T[] }[] = []
  for (const item of items) {
    const [key, last] = [getKey(item), groups.at(-1)]
    if (last && last.key === key) last.items.push(item)
    else groups.push({ key, items: [item] })
  }
  return groups
}

/** Replaces underlined white space with a gap, because Markdown collapses it. */
export function markGaps(spans: Span[]): Span[] {
  const isUnderlined = (span: Span) => span.node.type === 'text' && span.marks.includes('u') && span.link === undefined
  return groupAdjacent(spans, isUnderlined).flatMap(({ key, items }) => {
    const parts = key
      ? items
          .map(getSpanText)
          .join('')
          .split(/(\s{3,}|\s*\t\s*|^\s{2}$)/)
      : []
    const [first] = items
    if (!first || parts.length < 2) return items
    return parts.map((part, index) =>
      index % 2 ? { ...first, marks: [], node: createText(GAP) } : { ...first, node: createText(part) },
    )
  })
}

const isProse = (span: Span) => hasText(span) && span.link === undefined && !span.isCode

export const hasColour = (spans: Span[]): boolean => spans.some(span => span.colour && isProse(span))

/** Highlights words whose colour differs from the rest of their paragraph. */
export function markColours(spans: Span[]): Span[] {
  const colours = new Set(spans.filter(isProse).map(span => span.colour))
  return spans.map(span =>
    colours.size > 1 && span.colour && isProse(span) ? { ...span, marks: [...span.marks, 'mark'] } : span,
  )
}

/** Removes white space and line breaks from both ends, and returns them too. */
function splitEdges(nodes: PhrasingContent[]): PhrasingContent[][] {
  const pieces = mergeTextNodes(nodes).flatMap((node): PhrasingContent[] => {
    if (node.type !== 'text' || node.value.trim() === '') return [node]
    const [start, end] = [node.value.length - node.value.trimStart().length, node.value.trimEnd().length]
    return [node.value.slice(0, start), node.value.slice(start, end), node.value.slice(end)].map(text =>
      createText(text),
    )
  })
  const isContent = (node: PhrasingContent) => (node.type === 'text' ? node.value.trim() !== '' : node.type !== 'break')
  const [start, end] = [pieces.findIndex(isContent), pieces.findLastIndex(isContent) + 1]
  return start < 0 ? [pieces, [], []] : [pieces.slice(0, start), pieces.slice(start, end), pieces.slice(end)]
}

function wrap(nodes: PhrasingContent[], createParent: (children: PhrasingContent[]) => PhrasingContent) {
  const [before = [], content = [], after = []] = splitEdges(nodes)
  return [...before, ...(content.length > 0 ? [createParent(mergeTextNodes(content))] : []), ...after]
}

function createMarkNode(mark: Mark, children: PhrasingContent[]): PhrasingContent {
  if (mark === 'strong' || mark === 'del') return { type: mark === 'del' ? 'delete' : 'strong', children }
  if ((mark === 'sup' || mark === 'sub') && children.every(child => child.type === 'text')) {
    // H₂O and 10⁹ have a Unicode form. The "er" of "1er" has none.
    const text = toPlainText({ type: mark === 'sup' ? 'superscript' : 'subscript', children })
    if (!/^[\^_]/.test(text)) return createText(text)
  }
  return { type: 'emphasis', children, data: { hName: mark } }
}

function nestMarks(spans: Span[], [mark, ...inner]: Mark[]): PhrasingContent[] {
  if (mark) {
    return groupAdjacent(spans, span => span.marks.includes(mark)).flatMap(({ key, items }) =>
      key ? wrap(nestMarks(items, inner), children => createMarkNode(mark, children)) : nestMarks(items, inner),
    )
  }
  return groupAdjacent(spans, span => span.isCode && span.node.type === 'text').flatMap(({ key, items }) => {
    const nodes = items.map(({ node }) => (node.type === 'text' ? createText(node.value.replaceAll('\t', ' ')) : node))
    return key ? wrap(nodes, children => ({ type: 'inlineCode', value: toPlainText(children) })) : nodes
  })
}

const MARKS: Mark[] = ['strong', 'em', 'del', 'u', 'mark', 'sup', 'sub']

export function toPhrasing(spans: Span[]): PhrasingContent[] {
  const nodes = groupAdjacent(spans, span => span.link).flatMap(({ key: url, items }) => {
    const content = nestMarks(url === undefined ? items : removeMarks(items, ['u']), MARKS)
    // A `file:` link would publish a local path.
    return url && /^(?:https?|mailto|tel|ftp):/i.test(url)
      ? wrap(content, children => ({ type: 'link', url, children }))
      : content
  })
  return mergeTextNodes(splitEdges(nodes)[1] ?? [])
}
