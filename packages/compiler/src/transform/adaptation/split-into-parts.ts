/** Cuts a normalized article at its headings, and joins parts of several articles into one. */
import type { Heading, Nodes, RootContent } from 'mdast'
import type { Point } from 'unist'
import type { Article, SourceLocation } from '../../model/article.ts'
import type { Reporter } from '../../model/diagnostics.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import GithubSlugger from 'github-slugger'
import { createUniqueSlug, getSlugText, parseHeading } from '../../model/headings.ts'
import { rewriteTree } from '../../model/tree.ts'

/** A heading and everything up to the next one. */
export interface Part {
  article: Article
  /** The part before the first heading has none. */
  heading?: Heading
  /** Its heading level in the joined article. */
  depth: number
  blocks: RootContent[]
  directives: PositionedDirective[]
  slideDirectives: PositionedDirective[]
  /** Its extent in `article.text`. `end` is the start of the next part. */
  start: Place
  end: Place
  /** The user added it, as opposed to changing a stock section. */
  isAdded?: boolean
  /** The line of the user's heading that changes this stock part. Its problems are reported there. */
  changedAt?: number
}

export interface NamedPart extends Part {
  id: string
  hadChildren: boolean
  isHidden?: boolean
  isMoved?: boolean
  /** For a stock section, the user's section that has its ID. */
  changes?: NamedPart
  /** For a section of the user's, the stock section that it changes. */
  stock?: NamedPart
}

type Place = Required<Pick<Point, 'line' | 'offset'>>

const findPart = (parts: Part[], line: number) => parts.findLast(({ start }) => start.line <= line) ?? parts[0]!

/** Returns the index after a section and its subsections. */
export function findSubtreeEnd(parts: Part[], at: number): number {
  const end = parts.findIndex(({ depth }, i) => i > at && depth <= parts[at]!.depth)
  return end < 0 ? parts.length : end
}

/** The first part is what precedes the first heading. The headings of an included file share a line, and so a part. */
export function splitIntoParts(article: Article): Part[] {
  const end = { line: article.text.split('\n').length + 1, offset: article.text.length }
  const createPart = (start: Place, heading?: Heading): Part => ({
    article,
    heading,
    depth: heading?.depth ?? 0,
    blocks: [],
    directives: [],
    slideDirectives: [],
    start,
    end,
  })
  let part = createPart({ line: 1, offset: 0 })
  const parts = [part]
  for (const block of article.tree.children) {
    const { line = 0, offset = 0 } = block.position?.start ?? {}
    if (block.type === 'heading' && (!part.heading || line > part.start.line)) {
      part.end = { line: Math.max(line, part.start.line), offset: Math.max(offset, part.start.offset) }
      parts.push((part = createPart(part.end, block)))
    } else {
      part.blocks.push(block)
    }
  }
  for (const key of ['directives', 'slideDirectives'] as const) {
    for (const directive of article[key]) findPart(parts, directive.line - article.bodyLine + 1)[key].push(directive)
  }
  return parts
}

/** Splits an article into its sections. The first is `cover`, which is what precedes the first heading. */
export function readSections(article: Article): NamedPart[] {
  const slugger = new GithubSlugger()
  const [preamble, ...parts] = splitIntoParts(article)
  const sections = parts.map((part, index) => {
    const id = createUniqueSlug(slugger, getSlugText(part.heading!), parseHeading(part.heading!).id)
    return { ...part, id, hadChildren: (parts[index + 1]?.depth ?? 0) > part.depth }
  })
  return [{ ...preamble!, id: 'cover', depth: parts[0]?.depth ?? 0, hadChildren: false }, ...sections]
}

/** Splits a part below its heading. The second has all of its content. */
export function splitAtHeading(part: Part): [heading: Part, content: Part] {
  const last = part.heading?.position?.end
  const start = last ? { line: last.line + 1, offset: Math.min(part.end.offset, (last.offset ?? 0) + 1) } : part.start
  return [
    { ...part, end: start, blocks: [], directives: [], slideDirectives: [] },
    { ...part, start, heading: undefined },
  ]
}

/** Splits a part at its first `slide: break`, if it has one. */
export function splitAtBreak(part: Part): [Part] | [Part, Part] {
  const opening = part.directives.find(directive => directive.break)
  if (!opening) return [part]

  const start = { line: opening.line - part.article.bodyLine + 1, offset: opening.offset }
  const isAbove = ({ offset }: PositionedDirective) => offset < start.offset
  const select = (isFirst: boolean) => ({
    directives: part.directives.filter(directive => isAbove(directive) === isFirst),
    slideDirectives: part.slideDirectives.filter(directive => isAbove(directive) === isFirst),
  })

  // A footnote stays with the block that refers to it.
  const isBelow = ({ data, position }: RootContent) => !data?.footnote && (position?.start.offset ?? 0) >= start.offset
  const count = part.blocks.some(isBelow) ? part.blocks.findIndex(isBelow) : part.blocks.length
  return [
    { ...part, ...select(true), blocks: part.blocks.slice(0, count), end: start },
    { ...part, ...select(false), blocks: part.blocks.slice(count), start, heading: undefined },
  ]
}

/**
 * Joins parts in the given order. The compiler relies on ascending positions, so all are renumbered, and
 * `locateLine` leads back to the original files.
 * The result has the front matter and the reporter of `own`.
 */
export function joinParts(parts: Part[], own: Article): Article {
  const starts = new Map<Part, Place>()
  let [line, text] = [1, '']
  for (const part of parts) {
    starts.set(part, { line, offset: text.length })
    line += part.end.line - part.start.line
    text += part.article.text.slice(part.start.offset, part.end.offset)
  }
  const getShift = (part: Part): Place => {
    const { line, offset } = starts.get(part)!
    return { line: line - part.start.line, offset: offset - part.start.offset }
  }
  const inSourceOrder = parts.toSorted((a, b) => a.start.line - b.start.line)
  const ownParts = inSourceOrder.filter(({ article }) => article === own)

  function moveNode(node: Nodes, part: Part): Nodes {
    const { position } = node
    if (!position) return node

    // A footnote is shown in one part, and may be defined in another.
    const isElsewhere = position.start.line < part.start.line || position.start.line >= part.end.line
    const shift = getShift(isElsewhere && part.article === own ? findPart(ownParts, position.start.line) : part)
    const move = ({ line, column, offset = 0 }: Point) => ({
      line: line + shift.line,
      column,
      offset: offset + shift.offset,
    })
    return { ...node, position: { start: move(position.start), end: move(position.end) } }
  }
  const moveBlocks = (blocks: RootContent[], part: Part) => rewriteTree(blocks, { exit: node => moveNode(node, part) })
  const moveDirectives = (key: 'directives' | 'slideDirectives') =>
    parts.flatMap(part =>
      part[key].map(directive => ({
        ...directive,
        line: directive.line + getShift(part).line + own.bodyLine - part.article.bodyLine,
        offset: directive.offset + getShift(part).offset,
        ...(directive.notes && { notes: moveBlocks(directive.notes, part) }),
      })),
    )
  const children = parts.flatMap(part => {
    const { heading, depth, blocks } = part
    const getDepth = (inner: Heading) => Math.min(6, depth + Math.max(0, inner.depth - (heading?.depth ?? 0)))
    const content = [...(heading ? [heading] : []), ...blocks].map(block =>
      block.type === 'heading' ? ({ ...block, depth: getDepth(block) } as Heading) : block,
    )
    return moveBlocks(content, part)
  })

  const findJoinedPart = (joinedLine: number) =>
    parts.findLast(part => starts.get(part)!.line <= joinedLine - own.bodyLine + 1)

  function locateLine(joinedLine: number): SourceLocation {
    const inBody = joinedLine - own.bodyLine + 1
    const part = findJoinedPart(joinedLine)
    if (!part) return { file: own.file, line: joinedLine }
    const { file, bodyLine, lines } = part.article
    return { file, line: Math.min(lines, inBody - getShift(part).line + bodyLine - 1) }
  }
  const reportTo =
    (method: 'warn' | 'notify'): Reporter['warn'] =>
    (joinedLine, message, code, otherFile) => {
      if (otherFile) return own.report[method](joinedLine, message, code, otherFile)

      const changedAt = findJoinedPart(joinedLine)?.changedAt
      const { file, line } = changedAt ? { file: own.file, line: changedAt } : locateLine(joinedLine)
      if (file === own.file) own.report[method](line, message, code)
      // The author can't act on a notice about the base article.
      else if (method === 'warn') own.report.warnings.push({ code, file, line, message })
    }
  return {
    ...own,
    text,
    tree: { type: 'root', children },
    lines: line + own.bodyLine - 2,
    directives: moveDirectives('directives'),
    slideDirectives: moveDirectives('slideDirectives'),
    report: { ...own.report, warn: reportTo('warn'), notify: reportTo('notify') },
    locateLine,
    isAddedLine: joinedLine => findJoinedPart(joinedLine)?.isAdded === true,
  }
}

export function listSubtree(section: NamedPart, parts: NamedPart[]): NamedPart[] {
  const index = parts.indexOf(section)
  return parts.slice(index, findSubtreeEnd(parts, index))
}

/** Returns the ID in a section's URL and in the deck config. */
export function getSlideId(section: NamedPart): string {
  return isClosing(section) ? 'end' : section.id
}

export function isClosing({ directives }: Part): boolean {
  return directives.some(({ end }) => end)
}
