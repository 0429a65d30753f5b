import type { Nodes } from 'mdast'
import type { Deck } from '../../model/deck.ts'
import type { SourcePassage } from './source-passages.ts'
import { getRole } from '../../layout/layouts/registry.ts'
import { toPlainText } from '../../model/nodes.ts'
import { overlaps } from '../../model/slide.ts'
import { isParent } from '../../model/tree.ts'
import { listDirectiveNames } from '../../parse/directives/definitions.ts'

/** 1-based lines of the file, both included. */
interface Lines {
  first: number
  last: number
}

/** The lines to hide with a slide: its content, its notes and the article text behind it. */
export interface SlideRange extends Lines {
  /** Other slides show some of these lines, because a block such as a table takes several. */
  isShared: boolean
}

interface Heading extends Lines {
  depth?: number
  /** It belongs to the cover. */
  isTitle: boolean
}

interface SourceOutline {
  bodyLine: number
  getLine: (line: number) => string
  lineCount: number
  headings: Heading[]
  /** A range takes both delimiters of a container, or neither. */
  containers: Lines[]
  /** What a marker must not be put into. */
  atoms: Lines[]
}

const RE_BREAK = /^(?:-{3,}\s*$|<!--\s*slide:\s*(?:break|end)\b)/
const RE_PLAIN_BREAK = /^(?:-{3,}|<!--\s*slide:\s*break\s*-->)\s*$/
const RE_PROPERTY = /^[\w-]+:/
const RE_LEADING = matchBlankOrDirective([...listDirectiveNames(({ staysWith }) => staysWith === 'text'), 'hide start'])
const RE_SECTION_OPTION = matchBlankOrDirective(listDirectiveNames(({ staysWith }) => staysWith === 'section'))

function matchBlankOrDirective(names: string[]): RegExp {
  return new RegExp(String.raw`^\s*(?:<!--\s*slide:\s*(?:${names.join('|')})\b[^>]*-->\s*)?$`)
}

/** Finds the source range of each slide. The cover and the closing slide have none. */
export function findSlideRanges(
  source: string,
  passages: SourcePassage[],
  deck: Pick<Deck, 'title' | 'slides' | 'blocks' | 'publicBlocks'>,
): (SlideRange | undefined)[] {
  const lines = source.split('\n')
  const outline: SourceOutline = {
    getLine: line => lines[line - 1] ?? '',
    bodyLine: passages[0]?.first ?? 1,
    lineCount: lines.length,
    containers: findContainers(
      lines,
      passages.filter(({ kind }) => kind === 'code'),
    ),
    headings: findHeadings(passages, deck),
    atoms: findAtoms(passages, deck),
  }
  const body = deck.slides.filter(slide => !['cover', 'ending'].includes(getRole(slide)))

  return deck.slides.map(slide => {
    if (!body.includes(slide)) return undefined
    const others = body.filter(other => other !== slide).map(other => other.source)
    return findRange(slide.source, others, outline)
  })
}

function findHeadings(passages: SourcePassage[], deck: Pick<Deck, 'title' | 'blocks' | 'publicBlocks'>): Heading[] {
  const top = deck.publicBlocks.find(({ block }) => block.type === 'heading')
  const titleLine = top && toPlainText(top.block) === deck.title ? top.first : undefined
  return passages
    .filter(({ kind }) => kind === 'heading')
    .map(({ first, last }) => ({
      first,
      last,
      depth: deck.blocks.find(({ line }) => line === first)?.depth,
      isTitle: first === titleLine,
    }))
}

const RE_DIV_FENCE = /^\s*:{3,}(?!:)\s*(\S)?/
/** A line that is one HTML tag, shortcode or Liquid tag. Captures the sign of a closing tag, and the name. */
const RE_TAG_LINE = /^\s*(?:<|\{\{[<%]\s*|\{%-?\s*)(\/|end)?([a-z][\w-]*)(?![\w-])[^<]*$/i

/** Finds `:::` blocks, and elements whose tags have lines of their own. */
function findContainers(lines: string[], codeBlocks: Lines[]): Lines[] {
  const containers: Lines[] = []
  const open: { name: string; first: number }[] = []
  for (const [index, text] of lines.entries()) {
    const fence = RE_DIV_FENCE.exec(text)
    const tag = RE_TAG_LINE.exec(text)
    const name = fence ? ':::' : tag?.[2]
    const line = index + 1
    if (!name || codeBlocks.some(code => contains(code, line))) continue

    const isOpening = fence ? fence[1] : !tag?.[1]
    const depth = open.findLastIndex(container => container.name === name)
    if (isOpening) open.push({ name, first: line })
    else if (depth >= 0) containers.push({ first: open.splice(depth)[0]!.first, last: line })
  }
  return containers
}

/** A list can be cut between its items. Any other block stays whole. */
function findAtoms(passages: SourcePassage[], { publicBlocks }: Pick<Deck, 'publicBlocks'>): Lines[] {
  const blocks = publicBlocks.filter(({ block }) => !block.data?.footnote)
  const lists = blocks.filter(({ block }) => block.type === 'list')
  const parts = blocks.flatMap(({ block, first, last }) =>
    block.type === 'list' ? block.children.flatMap(item => locate(item, block, first)) : [{ first, last }],
  )
  // In the source, a term and its definition are one paragraph.
  const whole = passages.filter(passage => passage.kind === 'paragraph' || !lists.some(list => overlaps(list, passage)))
  return [...parts, ...whole]
}

/** Returns the lines of a node inside a block that starts on `blockLine`. Generated nodes have none. */
function locate({ position }: Nodes, block: Nodes, blockLine: number): Lines[] {
  if (!position || !block.position) return []
  const shift = blockLine - block.position.start.line
  return [{ first: position.start.line + shift, last: position.end.line + shift }]
}

function contains({ first, last }: Lines, line: number): boolean {
  return first <= line && line <= last
}

function expandToAtoms(lines: Lines, atoms: Lines[]): Lines {
  const touched = [lines, ...atoms.filter(atom => overlaps(atom, lines))]
  const first = Math.min(...touched.map(atom => atom.first))
  const last = Math.max(...touched.map(atom => atom.last))
  return first === lines.first && last === lines.last ? lines : expandToAtoms({ first, last }, atoms)
}

function findRange(slide: Lines, others: Lines[], outline: SourceOutline): SlideRange {
  const content = expandToAtoms(slide, outline.atoms)
  const last = findLastLine(content, others, outline)
  const range = includeSpareBreak(
    { first: findFirstLine({ first: content.first, last }, others, outline), last },
    outline,
  )

  const cut = outline.containers.find(({ first, last }) => contains(range, first) !== contains(range, last))
  const wider = cut && { first: Math.min(content.first, cut.first), last: Math.max(content.last, cut.last) }
  if (wider && (wider.first < content.first || wider.last > content.last)) return findRange(wider, others, outline)
  return { ...range, isShared: others.some(other => overlaps(other, range)) }
}

/** Returns the nearest line with text above (-1) or below (1) a line. */
function findNeighbour(from: number, step: -1 | 1, { getLine, lineCount }: SourceOutline): number {
  let line = from + step
  while (line > 1 && line < lineCount && getLine(line).trim() === '') line += step
  return line
}

/** A break that ends up right below a heading would leave an empty slide. */
function includeSpareBreak(range: Lines, outline: SourceOutline): Lines {
  const above = findNeighbour(range.first, -1, outline)
  const below = findNeighbour(range.last, 1, outline)
  const isSpare = outline.headings.some(({ last }) => last === above) && RE_PLAIN_BREAK.test(outline.getLine(below))
  // A `---` may also open a slide's front matter.
  return isSpare && !RE_PROPERTY.test(outline.getLine(below + 1)) ? { ...range, last: below } : range
}

function isBreak(line: number, { getLine, atoms }: SourceOutline): boolean {
  return RE_BREAK.test(getLine(line)) && !atoms.some(atom => atom.first < line && line <= atom.last)
}

/** Notes and article text follow a slide's content, up to the next slide, heading or break. */
function findLastLine(content: Lines, others: Lines[], outline: SourceOutline): number {
  const { getLine, lineCount, headings, atoms, containers } = outline
  const following = [...others, ...headings].filter(({ last }) => last > content.last)
  const start = Math.min(lineCount + 1, ...following.map(({ first }) => first))
  const next = expandToAtoms({ first: start, last: start }, atoms).first
  // The end of a container around this slide, or the start of one around the next.
  const isEdge = (line: number) =>
    containers.some(({ first, last }) => (last === line && first < content.first) || (first === line && last >= next))

  let last = Math.min(content.last, lineCount)
  while (last + 1 < next && !isBreak(last + 1, outline) && !isEdge(last + 1)) last++
  while (last > content.first && (RE_LEADING.test(getLine(last)) || isBreak(last, outline))) last--
  return last
}

/** The first slide below a heading or a break has all the text above it, and the heading if no other slide needs it. */
function findFirstLine(content: Lines, others: Lines[], outline: SourceOutline): number {
  const { getLine, headings, containers } = outline
  const heading = headings.findLast(({ first }) => first <= content.first)
  const previous = Math.max(0, ...others.filter(({ first }) => first < content.first).map(({ last }) => last))
  const ownsHeading = heading && !heading.isTitle && heading.first > previous
  if (ownsHeading && !isHeadingNeeded(heading, content, others, headings)) return heading.first

  const limit = Math.max(previous, heading?.last ?? outline.bodyLine - 1)
  const isOpening = (line: number) =>
    isBreak(line, outline) || containers.some(({ first, last }) => first === line && last > content.last)
  let opener = content.first
  while (opener > limit && !isOpening(opener)) opener--

  let { first } = content
  if (opener > limit || ownsHeading) {
    first = Math.min(Math.max(opener, limit) + 1, content.last)
    const below = findNeighbour(content.last, 1, outline)
    const isOnlySlide = isBreak(below, outline) || headings.some(next => next.first === below)
    const kept = isOnlySlide ? /^\s*$/ : RE_SECTION_OPTION
    while (first < content.last && kept.test(getLine(first))) first++
  } else {
    while (first > 1 && RE_LEADING.test(getLine(first - 1))) first--
    while (first < content.first && getLine(first).trim() === '') first++
  }
  return first
}

function isHeadingNeeded(heading: Heading, content: Lines, others: Lines[], headings: Heading[]): boolean {
  // The heading is all that the slide has, or the question of a quiz.
  if (heading.last >= content.last || !heading.depth) return false
  const { depth } = heading
  const end = headings.find(other => other.first > heading.first && other.depth && other.depth <= depth)
  return others.some(({ first, last }) => last > content.last && first < (end?.first ?? Infinity))
}

/** Lists the lines on which a public paragraph, heading, row or other leaf block starts. Footnotes are left out. */
export function listPublicLines({ publicBlocks }: Pick<Deck, 'publicBlocks'>): number[] {
  const listLeaves = (node: Nodes): Nodes[] =>
    isParent(node) && ['list', 'listItem', 'blockquote', 'table'].includes(node.type)
      ? node.children.flatMap(listLeaves)
      : [node]
  return publicBlocks
    .filter(({ block }) => !block.data?.footnote && block.type !== 'thematicBreak')
    .flatMap(({ block, first }) => listLeaves(block).flatMap(leaf => locate(leaf, block, first)))
    .map(({ first }) => first)
}
