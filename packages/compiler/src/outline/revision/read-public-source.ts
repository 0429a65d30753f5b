/** Removes from an outline's Markdown what the compiler treats as private. Line numbers are preserved. */
import type { Nodes } from 'mdast'
import type { Deck } from '../../model/deck.ts'
import type { SourceBlock } from '../../parse/privacy/source-block.ts'
import { visit } from 'unist-util-visit'
import { splitCues } from '../../layout/slides/captions.ts'
import { parseHtmlComment } from '../../model/html-comments.ts'
import { createReadContext } from '../../parse/context.ts'
import { createSourceBlocks } from '../../parse/directives/create-source-blocks.ts'
import { parseDirective } from '../../parse/directives/parse-directive.ts'
import { splitFrontMatter } from '../../parse/frontmatter/frontmatter.ts'
import { parseMarkdown } from '../../parse/markdown/parse.ts'
import { normalizeSource } from '../../parse/normalize-source.ts'
import { findHiddenBlocks } from '../../parse/privacy/hidden-sections.ts'
import { findDefinitions } from '../../parse/privacy/remove-orphaned-footnotes.ts'
import { removeSpans } from '../../parse/privacy/remove-spans.ts'
import { restoreConvertedLines } from '../../parse/privacy/restore-converted-lines.ts'
import { flagSkippedBlocks } from '../../parse/privacy/skipped-blocks.ts'
import { getHeadingDepth, isBlank } from '../../parse/privacy/source-block.ts'
import { readBody } from '../../parse/read-body.ts'
import { findInlineComments, scanSource } from '../../parse/scanner/scan-source.ts'
import { readSpan } from '../../parse/scanner/spans.ts'
import { markCaptionLists } from '../../transform/directives/extract-directives.ts'
import { isClosingSlide } from '../build-outline-slides.ts'

/** 1-based lines of the file. */
interface LineRange {
  first: number
  last: number
}

export interface PublicSource {
  /** Without the front matter and the definitions. */
  lines: string[]
  /** The 1-based line of the body, and of each heading that starts a section. */
  starts: number[]
  /** Of links and footnotes. One is public only if public text refers to it. */
  definitions: (LineRange & { reference: string; text: string })[]
}

const RE_RULE_OR_BLANK = /^(?:-{3,})?\s*$/
/** `From: Bob` is more likely a private remark. */
const RE_CITATION = /^<!--\s*(?:from\s*:|[Aa]dds\s*:|(?:From|FROM)\s*:\s*(?:["“«]|none))/

function isPublicComment(source: string): boolean {
  const { kind, content = '' } = parseHtmlComment(source) ?? {}
  if (kind !== 'slide') return RE_CITATION.test(source)

  const { hide, skip } = parseDirective(content).directive
  return !hide && !skip
}

function removePrivateComments(text: string): string {
  const spans = scanSource(text).comments.html.flatMap(span => {
    const source = readSpan(text, span)
    if (RE_CITATION.test(source)) return findInlineComments(text, span.start + '<!--'.length, span.end - '-->'.length)
    return isPublicComment(source) ? [] : span
  })
  return removeSpans(text, spans)
}

function hasContent({ nodes, directives }: SourceBlock): boolean {
  return !nodes.every(isBlank) || directives.some(({ config }) => config.scene)
}

/** A hidden section stays in one piece with its subsections. The closing slide is a section too. */
function splitIntoSections(blocks: SourceBlock[], hidden: Set<SourceBlock>, deck: Deck): SourceBlock[][] {
  const sections: SourceBlock[][] = [[]]
  for (const block of blocks) {
    const heading = sections.at(-1)![0]
    const depth = getHeadingDepth(block)
    const isInHidden = heading && hidden.has(heading) && hidden.has(block) && depth > getHeadingDepth(heading)
    const isEnd = block.directives.some(({ end }) => end) && block.nodes.length === 0 && !hidden.has(block)
    const startsClosing = isEnd && deck.slides.some(isClosingSlide) && sections.at(-1)!.slice(1).some(hasContent)
    if (([1, 2].includes(depth) && !isInHidden) || startsClosing) sections.push([])
    sections.at(-1)!.push(block)
  }
  return sections
}

/** Lists skipped text, the cues of captions and private code. */
function listPrivatePositions({ nodes, position, hasPrivateCredit }: SourceBlock): Nodes['position'][] {
  const isSkipped = nodes.some(node => node.data?.private && !isBlank(node))
  if (isSkipped || hasPrivateCredit) return [position]

  const positions = nodes.flatMap(node => splitCues(node).cues).map(cue => cue.position)
  visit({ type: 'root', children: nodes }, 'code', code => {
    if (code.data?.private) positions.push(code.position)
  })
  return positions
}

/** A rule above a heading separates slides, and may be what ends a hidden one. */
function removeFinalRules(lines: string[], start: number, end: number): void {
  const last = lines.slice(start, end).findLastIndex(line => !RE_RULE_OR_BLANK.test(line))
  // Right below text, it underlines a heading.
  lines.fill('', start + last + 2, end)
}

/** A `##` section without a slide in the compiled deck is private, whatever hides it. */
export function readPublicSource(markdown: string, file: string, deck: Deck): PublicSource {
  const split = splitFrontMatter(normalizeSource(markdown), file)
  // An include needs some content to be a block, which a directive can make private.
  const context = { ...createReadContext(split, file), findText: () => 'Text' }
  const { text, tree, classified } = readBody(split.body, context)
  const offset = split.bodyLine - 1

  const blocks = createSourceBlocks({ text, tree, report: context.report, bodyLine: 1 })
  markCaptionLists(blocks, context.report)
  const hidden = findHiddenBlocks(blocks, context.report)
  const sections = splitIntoSections(blocks, hidden, deck)
  const starts = sections.map(([heading], index) => offset + (index === 0 ? 1 : heading!.position!.start.line))

  const lines = removePrivateComments(classified.text).split('\n')
  const definitionNodes = findDefinitions(parseMarkdown(lines.join('\n')).children)
  const isHidden = (line: number) =>
    hidden.has(blocks.findLast(({ position }) => position && position.start.line <= line)!)
  const usable = definitionNodes.filter(({ position }) => !isHidden(position!.start.line))
  const definitions = usable.map(({ type, identifier, position }) => ({
    first: offset + position!.start.line,
    last: offset + position!.end.line,
    reference: `[${type === 'definition' ? '' : '^'}${identifier}]`,
    text: lines.slice(position!.start.line - 1, position!.end.line).join('\n'),
  }))

  const skipped = flagSkippedBlocks(blocks.filter(block => !hidden.has(block))).flatMap(listPrivatePositions)
  for (const position of [...[...hidden, ...definitionNodes].map(({ position }) => position), ...skipped]) {
    if (position) lines.fill('', position.start.line - 1, position.end.line)
  }

  const slideLines = deck.slides.flatMap(slide => (isClosingSlide(slide) ? [] : slide.source.first))
  const publicLines = [...Array.from<string>({ length: offset }).fill(''), ...restoreConvertedLines(lines, classified)]
  for (const [index, section] of sections.entries()) {
    const start = starts[index]!
    const end = starts[index + 1] ?? Infinity
    const directives = section.flatMap(block => [...block.directives, ...block.slideDirectives])
    const needsSlide = index > 0 && getHeadingDepth(section[0]!) === 2 && !directives.some(({ end }) => end)
    const lacksSlide = needsSlide && !slideLines.some(line => line >= start && line < end)
    if (lacksSlide || hidden.has(section[0]!)) publicLines.fill('', start - 1, end - 1)

    removeFinalRules(publicLines, start - 1, end - 1)
  }
  return { lines: publicLines, starts, definitions }
}
