/** Private text outside a hidden range whose directive would stop working, or end elsewhere, without the range. */
import type { Root, RootContent } from 'mdast'
import type { Directive } from '../../model/directive.ts'
import type { Span } from '../scanner/spans.ts'
import { parseDirective } from '../directives/parse-directive.ts'
import { getSpan, readSpan } from '../scanner/spans.ts'
import { findSection } from './hidden-sections.ts'
import { blankMarkers } from './range-markers.ts'
import { getHeadingDepth } from './source-block.ts'

const RE_DIRECTIVE = /^<!--\s*slide:([\s\S]*)-->$/

interface Block extends Span {
  type: RootContent['type']
  /** 0 unless it is a heading. */
  depth: number
}

interface DirectiveComment extends Span {
  directive: Directive
}

/** The text before its ranges are removed. */
interface Source {
  /** With spaces for the range markers. */
  content: string
  ranges: Span[]
  blocks: Block[]
  headings: Block[]
  /** What ends a `slide: skip`. */
  skipEnds: Span[]
}

/** Finds the text of each `slide: hide` and `slide: skip` that the ranges interfere with. */
export function findDependentSections(text: string, tree: Root, ranges: Span[], comments: Span[]): Span[] {
  const directives = comments.flatMap(comment => readDirective(text, comment) ?? [])
  const blocks = tree.children.map(readBlock)
  const headings = blocks.filter(({ depth }) => depth > 0)
  const slideBreaks = blocks.filter(({ type, start }) => type === 'thematicBreak' && text.startsWith('---', start))
  const skipEnds = [...headings, ...slideBreaks, ...directives.filter(endsSkip)]
  const source: Source = { content: blankMarkers(text), ranges, blocks, headings, skipEnds }

  return directives.flatMap(comment => {
    const { hide, skip } = comment.directive
    if (hide) return findDependentSection(comment, source)
    return skip ? findDependentSkip(comment, source) : []
  })
}

function readDirective(text: string, { start, end }: Span): DirectiveComment | undefined {
  const [, options] = RE_DIRECTIVE.exec(text.slice(start, end)) ?? []
  return options ? { start, end, directive: parseDirective(options).directive } : undefined
}

function readBlock(node: RootContent): Block {
  return { ...getSpan(node), type: node.type, depth: getHeadingDepth({ nodes: [node] }) }
}

function endsSkip({ directive }: DirectiveComment): boolean {
  if (directive.nthSlide || directive.skip) return false
  return Boolean(directive.break || directive.text)
}

/** `slide: skip` */
function findDependentSkip(comment: Span, source: Source): Span[] {
  const { content, blocks, skipEnds } = source
  const index = blocks.findLastIndex(({ start }) => start <= comment.start)
  const block = blocks[index]
  const next = blocks.slice(index + 1).find(later => startsWithAny(later, skipEnds))

  // A table isn't split, so all of it is private.
  const start = block?.type === 'table' ? block.start : comment.start
  const skipped = { start, end: next?.start ?? content.length }

  return losesStart(comment, source) || losesEnd(skipped, skipEnds, source) ? [skipped] : []
}

/** `slide: hide` */
function findDependentSection(comment: Span, source: Source): Span[] {
  const { content, blocks, headings } = source
  const index = blocks.findLastIndex(({ start }) => start <= comment.start)
  const depths = blocks.map(({ depth }) => depth)
  const section = findSection(depths, index)

  const hidden = findOwnText(comment, source)
  if (section) hidden.end = blocks[section.end]?.start ?? content.length
  if (losesStart(comment, source) || losesStart(hidden, source)) return [hidden]

  // The only remaining `#` heading is the title, where the directive hides no subsections.
  const mayBecomeTitle = section?.depth === 1 && headings.some(heading => losesStart(heading, source))
  if (mayBecomeTitle) return [hidden]

  const sectionEnds = headings.filter(({ depth }) => depth <= (section?.depth ?? Infinity))
  return losesEnd(hidden, sectionEnds, source) ? [hidden] : []
}

/** Finds the text from the heading above a comment to the next heading of any depth. */
function findOwnText(comment: Span, { content, headings }: Source): Span {
  return {
    start: headings.findLast(({ start }) => start <= comment.start)?.start ?? 0,
    end: headings.find(({ start }) => start > comment.start)?.start ?? content.length,
  }
}

/** Whether a range takes any text of a span. */
function losesText({ start, end }: Span, { content, ranges }: Source): boolean {
  return ranges.some(range => hasText(content.slice(Math.max(start, range.start), Math.min(end, range.end))))
}

/** Whether a range takes the first character of a span. */
function losesStart({ start }: Pick<Span, 'start'>, source: Source): boolean {
  return losesText({ start, end: start + 1 }, source)
}

/** Whether a range takes the block that ends a span, so that the text after the range would join the span. */
function losesEnd({ end }: Span, possibleEnds: Span[], source: Source): boolean {
  if (!losesStart({ start: end }, source)) return false

  const isKept = (block: Span) => hasText(readSpan(source.content, block)) && !losesText(block, source)
  const next = source.blocks.find(block => block.start > end && isKept(block))
  return next !== undefined && !startsWithAny(next, possibleEnds)
}

function startsWithAny(block: Span, spans: Span[]): boolean {
  return spans.some(({ start }) => start === block.start)
}

function hasText(text: string): boolean {
  return text.trim() !== ''
}
