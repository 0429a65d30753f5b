import type { Nodes } from 'mdast'
import type { Deck } from '../../model/deck.ts'
import { replaceHtmlComments } from '../../model/html-comments.ts'
import { blankHeadersAndFooters } from '../../parse/dialects/pdf/pdf.ts'
import { splitFrontMatter } from '../../parse/frontmatter/frontmatter.ts'
import { parseCached } from '../../parse/markdown/parse.ts'
import { splitSentences } from '../../text/prose/split-sentences.ts'

/** A range of the source. `end` is exclusive. */
export interface SourceRange {
  start: number
  end: number
}

/** A block of the article. */
export interface SourcePassage extends SourceRange {
  kind: 'heading' | 'paragraph' | 'code' | 'other'
  /** 1-based lines of the file. */
  first: number
  last: number
  /** Leading comments are excluded. */
  sentences: SourceRange[]
  /** The author can choose its key sentences: it is a top-level paragraph. */
  isFree: boolean
}

/** Masks comments. White space would turn the following text into code, and a letter would count as a word. */
const COMMENT_FILLER = '\u2060'
const blankOut = (text: string) => text.replaceAll(/[^\n]/g, ' ')
const mask = (text: string) => text.replaceAll(/\S/g, 'x')
/** Trails a sentence without belonging to it: a footnote reference or closing emphasis. */
const RE_BETWEEN = /\[\^[^[\]\s]+\]|(?<=[.!?…])[*_]+(?=\s|$)/g
const isBlank = (text: string) => text.replaceAll(COMMENT_FILLER, '').trim() === ''

function getPassageKind(node: Nodes): SourcePassage['kind'] {
  if (node.type === 'heading' || node.type === 'code') return node.type
  const isImage = ({ type }: Nodes) => type === 'image' || type === 'imageReference'
  const isText =
    node.type === 'paragraph' &&
    node.children.some(child => !isImage(child) && !(child.type === 'text' && isBlank(child.value)))
  return isText ? 'paragraph' : 'other'
}

/** A Markdown block, or a part of one that the compiler reads as several blocks. */
interface BlockPiece extends SourceRange {
  kind: SourcePassage['kind']
  line: number
}

const RE_ITEM = /^\s*(?:[-*+•]|\d+[.)])\s/

/** Splits a block at the lines where the compiler starts a new one. Without blank lines, Markdown sees only one. */
function splitBlock(node: Nodes, text: string, lines: ReadonlySet<number>): BlockPiece[] {
  const { start, end } = node.position!
  const pieces: BlockPiece[] = [
    { kind: getPassageKind(node), start: start.offset!, end: end.offset!, line: start.line },
  ]
  const isFence = node.type === 'code' && /[`~]/.test(text[start.offset!]!)
  if (isFence || !['paragraph', 'list', 'code'].includes(node.type)) return pieces
  for (let { line } = start, at = start.offset!; line < end.line;) {
    at = text.indexOf('\n', at) + 1
    line++
    if (lines.has(line)) {
      const before = pieces.at(-1)!
      before.end = before.start + text.slice(before.start, at).trimEnd().length
      const kind = RE_ITEM.test(text.slice(at, at + 99)) ? 'other' : 'paragraph'
      pieces.push({ kind, start: at, end: end.offset!, line })
    }
  }
  return pieces
}

/** Returns the offset of a 1-based line, or the text's length if it has fewer lines. */
export function getLineOffset(text: string, line: number): number {
  let at = 0
  for (let i = 1; i < line; i++) {
    const end = text.indexOf('\n', at)
    if (end < 0) return text.length
    at = end + 1
  }
  return at
}

/** Returns the offset after the frontmatter. */
export const getBodyOffset = (source: string): number => getLineOffset(source, splitFrontMatter(source, '').bodyLine)

/**
 * Splits the source into blocks with exact offsets, which the compiler's transformed tree no longer has.
 * @param source the whole file
 * @param deck the compiled deck, whose language determines sentence boundaries
 * @throws {ArticleError} for invalid frontmatter
 */
export function findSourcePassages(source: string, deck: Pick<Deck, 'language' | 'blocks'>): SourcePassage[] {
  const start = getBodyOffset(source)
  const lines = new Set(deck.blocks.map(({ line }) => line))
  const headings = new Set(deck.blocks.filter(({ isHeading }) => isHeading).map(({ line }) => line))
  const body = blankOut(source.slice(0, start)) + blankHeadersAndFooters(source.slice(start))
  const text = replaceHtmlComments(body, comment => comment.source.replaceAll(/[^\n]/g, COMMENT_FILLER))
  const nodes = parseCached(text).children as Nodes[]
  const inner = nodes.some(({ type }) => type === 'heading') ? new Set<number>() : lines
  return nodes
    .flatMap(node => splitBlock(node, text, inner))
    .flatMap((piece): SourcePassage[] => {
      const blockText = text.slice(piece.start, piece.end)
      if (isBlank(blockText)) return []
      const [skipped] = /^[\s\u2060]*/.exec(blockText)!
      const from = piece.start + skipped.length
      // A full stop in code or a URL doesn't end a sentence.
      const flat = blockText
        .slice(skipped.length)
        .replaceAll(/`[^`\n]*`|\]\([^)\n]*\)/g, mask)
        .replaceAll(RE_BETWEEN, blankOut)
        .replaceAll(/[\n\u2060]/g, ' ')
      const first = piece.line + skipped.split('\n').length - 1
      const kind = piece.kind !== 'code' && headings.has(first) ? 'heading' : piece.kind
      return [
        {
          kind,
          start: from,
          end: piece.end,
          first,
          last: piece.line + blockText.split('\n').length - 1,
          sentences:
            kind === 'paragraph'
              ? splitSentences(flat, deck.language).map(({ start, end }) => ({ start: from + start, end: from + end }))
              : [],
          isFree: kind === 'paragraph' && lines.has(first),
        },
      ]
    })
}
