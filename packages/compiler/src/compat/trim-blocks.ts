/** Cuts the hidden text out of blocks. */
import type { Code, List, Nodes, Paragraph, PhrasingContent, RootContent, Table } from 'mdast'
import type { PublicExcerpt } from '../model/hidden-parts.ts'
import { countHeaderRows } from '../model/merged-cells.ts'
import { isParent, rewriteTree } from '../model/tree.ts'
import { sliceCodeLines } from '../text/code/line-marks.ts'
import { flattenInline } from '../text/prose/split-sentences.ts'
import { getExcerptText } from './leaves.ts'

type Range = PublicExcerpt['ranges'][number]

/** The leaves that lose text, with the ranges that stay. */
export type TrimmedLeaves = ReadonlyMap<Nodes, Range[]>

function sliceChildren(children: PhrasingContent[], { start, end }: Range): PhrasingContent[] {
  let offset = 0

  return children.flatMap((child): PhrasingContent[] => {
    const { length } = getExcerptText(child)
    const range = { start: Math.max(0, start - offset), end: Math.min(length, end - offset) }
    offset += length

    if (range.end <= range.start) return []
    if (range.end - range.start === length) return [child]
    if (child.type === 'text') return [{ ...child, value: child.value.slice(range.start, range.end) }]
    return isParent(child) ? [{ ...child, children: sliceChildren(child.children, range) } as PhrasingContent] : []
  })
}

function sliceParagraph(paragraph: Paragraph, range: Range): Paragraph {
  const children = sliceChildren(paragraph.children, range)
  const skipped = flattenInline(sliceChildren(paragraph.children, { start: 0, end: range.start })).length
  const { length } = flattenInline(children)
  const keys = paragraph.data?.keys?.map(key => key - skipped).filter(key => key >= 0 && key < length)

  return { ...paragraph, children, data: { ...paragraph.data, keys: keys?.length ? keys : undefined } }
}

/** Returns the length of the text to which an excerpt's offsets refer. It has a blank line for each dropped one. */
export function measureLeaf(node: Nodes): number {
  return getExcerptText(node).length + (node.type === 'code' ? (node.data?.droppedBreaks?.length ?? 0) : 0)
}

function sliceCode(code: Code, range: Range): Code {
  const toOffset = (offset: number) =>
    offset - (code.data?.droppedBreaks ?? []).filter((dropped, index) => dropped + index < offset).length
  const start = toOffset(range.start)
  const value = code.value.slice(start, toOffset(range.end))
  const skipped = countBreaks(code.value.slice(0, start))

  const part = sliceCodeLines(code, value.split('\n'), skipped)
  if (!code.position) return part

  // The lines of converted HTML aren't those of its code.
  const first = Math.min(code.position.end.line, code.position.start.line + skipped)
  const last = Math.min(code.position.end.line, first + countBreaks(value) + 2)
  const position = { start: { ...code.position.start, line: first }, end: { ...code.position.end, line: last } }
  return { ...part, position }
}

function countBreaks(text: string): number {
  return text.split('\n').length - 1
}

function sliceLeaf(node: Nodes, ranges: Range[]): Nodes[] {
  if (node.type === 'paragraph') return ranges.map(range => sliceParagraph(node, range))
  return node.type === 'code' ? ranges.map(range => sliceCode(node, range)) : []
}

function trimTable(table: Table, trimmed: TrimmedLeaves): Table[] {
  if (!table.children.some(row => trimmed.has(row))) return [table]

  const rows = table.children.slice(countHeaderRows(table)).filter(row => !trimmed.has(row))
  return rows.length > 0 ? [{ ...table, children: [...table.children.slice(0, countHeaderRows(table)), ...rows] }] : []
}

/** Starts a new list after each hidden item, so that the others keep their numbers. */
function trimList(list: List, trimmed: TrimmedLeaves): List[] {
  const runs: { first: number; children: List['children'] }[] = []
  for (const [index, original] of list.children.entries()) {
    const [item] = trimBlocks([original], trimmed)
    const run = runs.at(-1)
    if (!item) continue

    if (run && run.first + run.children.length === index) run.children.push(item)
    else runs.push({ first: index, children: [item] })
  }
  if (runs[0]?.children.length === list.children.length) return [{ ...list, children: runs[0].children }]

  return runs.map(({ first, children }) => {
    const start = children[0]!.position?.start
    const end = children.at(-1)!.position?.end
    return {
      ...list,
      children,
      start: list.ordered ? (list.start ?? 1) + first : list.start,
      position: start && end ? { start, end } : list.position,
      data: { ...list.data, answerKey: list.data?.answerKey?.slice(first, first + children.length) },
    }
  })
}

/** A container goes with its last child. */
export function trimBlocks<T extends RootContent>(blocks: T[], trimmed: TrimmedLeaves): T[] {
  function trimNode(node: Nodes): Nodes | Nodes[] {
    const ranges = trimmed.get(node)
    if (ranges) return sliceLeaf(node, ranges)
    if (node.type === 'table') return trimTable(node, trimmed)
    if (node.type === 'list') return trimList(node, trimmed)
    if ((node.type !== 'listItem' && node.type !== 'blockquote') || node.children.length === 0) return node

    const children = trimBlocks(node.children, trimmed)
    return children.some(({ type }) => type !== 'thematicBreak') ? { ...node, children } : []
  }

  return rewriteTree(blocks, { enter: trimNode })
}
