/** The text that CommonMark and GFM show. It uses none of the compiler's code, so that it can check it. */
import type { Nodes as HtmlNodes } from 'hast'
import type { Nodes } from 'mdast'
import { raw } from 'hast-util-raw'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import { unified } from 'unified'
import { visit } from 'unist-util-visit'

/** Characters that are shown side by side, without their whitespace. */
export interface TextRun {
  /** Empty for a line that can't be compared, although a loss may start on it. */
  text: string
  /** 1-based. */
  line: number
}

/** Stands for what has no text to compare, such as an image. It ends a run. */
const GAP = '\uFFFC'

/** Podium's own syntax, outside code. Nothing else may be missing from the reading view. */
const OWN_SYNTAX: Record<string, RegExp> = {
  'display formula': /(?<!\\)\$\$(?:(?!\n\s*\n)[^$])+\$\$/g,
  'display formula with blank lines but no prose': /(?<!\\)\$\$(?:(?!\p{L}{3}(?: \p{L}+){3})[^$])+\$\$/gu,
  'inline formula': /(?<![\\$\p{L}\p{N}])\$(?![\s$])(?:\\.|(?!\n\s*\n)[^\\$])+(?<!\s)\$(?![\p{L}\p{N}])/gu,
  'padded formula': /(?<!\S)\$ (?:\S+|(?=[^$]*[\\^_=<>])(?:(?!\n\s*\n)[^$])+) \$(?![\p{L}\p{N}])/gu,
  'padded formula with a command': /\$ (?=[^$]*\\[a-z])(?:(?!\n[\s>-])[^$\uFFFC])+ \$(?![\p{L}\p{N}])/gu,
  'bracketed formula on its own lines': /^[ \t]*\\\[(?:(?!\n\s*\n|\\\])[\s\S])+\\\][ \t]*$/gm,
  'bracketed formula with TeX': /\\[([](?=(?:(?!\\[)\]]).)*(?:\\[a-z]|[\^_=]))(?:(?!\\[)\]]).)+\\[)\]]/gi,
  'heading ID': /(?<=^#{1,6} .*)\{#[\w-]+\}$/gm,
  'table caption': /(?<=^|\n\n)(?:Table)?:(?=\s(?:.+\n)+\n\|)|(?<=\|\n\n)(?:Table)?:(?=\s)/g,
  'comment between sentences': /(?<=^(?:[ \t>-]|\d\.)*|(?:[.!?|}]|\w>) )%%(?:(?!%%)[\s\S])*%%(?! ?[\p{Ll}\d])/gmu,
  'typed bullet': /^[ \t]*•/gm,
  'alert label': /(?<=^[ \t]*> ?)\[!(?:note|tip|important|warning|caution)\]/gim,
}

/** Podium's own syntax in code: a comment that highlights lines. */
const RE_CODE_MARK = /(?:\/\/|#) (?:\[!code [^\]\n]+\]|highlight-(?:next-line|start|end))/g

const RE_FRONT_MATTER = /^---\n[\s\S]*?\n---\n/
/** Each captures a marker, or matches any other character. */
const RE_BLOCK_MARKER = /(\n(?:(?:[>#-]|\d+\.) )+)|\S/g
const RE_CELL_MARKER = /(?<!\\)(\|)|\S/g
const RE_FENCE = /^(?:```|~~~)/
const UNSHOWN_ELEMENTS = new Set(['script', 'style', 'template'])

const markdown = unified().use(remarkParse).use(remarkGfm).freeze()

/** Whitespace isn't compared, nor how accents are encoded. */
export function toComparableText(text: string): string {
  return text.normalize('NFC').replace(/\s/g, '')
}

/** Returns the text that a browser shows for HTML. */
export function getHtmlText(html: string): string {
  const getText = (node: HtmlNodes): string => {
    if (node.type === 'text') return node.value
    if (node.type === 'element' && UNSHOWN_ELEMENTS.has(node.tagName)) return ''
    return 'children' in node ? node.children.map(getText).join('') : ''
  }
  return getText(raw({ type: 'root', children: [{ type: 'raw', value: html }] }))
}

/** Replaces Podium's own syntax with gaps of the same length. Blocks and cells keep their markers. */
function maskOwnSyntax(source: string): string {
  const characters = source.split('')
  const withoutCode = source.split('')
  const rows = new Uint8Array(source.length)
  visit(markdown.parse(source), ({ type, position }) => {
    const { start, end } = position!
    if (type === 'code' || type === 'inlineCode') withoutCode.fill(GAP, start.offset, end.offset)
    if (type === 'tableRow') rows.fill(1, start.offset, end.offset)
  })

  const prose = withoutCode.join('')
  for (const { 0: syntax, index } of Object.values(OWN_SYNTAX).flatMap(pattern => [...prose.matchAll(pattern)])) {
    const isInRow = rows[index] === 1
    if (isInRow && syntax.includes('\n')) continue

    const masked = syntax.replace(isInRow ? RE_CELL_MARKER : RE_BLOCK_MARKER, (_, marker?: string) => marker ?? GAP)
    characters.splice(index, syntax.length, ...masked)
  }

  return characters.join('')
}

function splitIntoRuns(text: string, firstLine: number): TextRun[] {
  return text
    .split('\n')
    .flatMap((lineText, index) => lineText.split(GAP).map(run => ({ text: run, line: firstLine + index })))
    .map(({ text, line }) => ({ text: toComparableText(text), line }))
    .filter(({ text }) => text !== '')
}

/** Removes all else, so that the runs below have the right line. */
function keepLineBreaks(text: string): string {
  return text.replace(/[^\n]/g, '')
}

function getInlineText(node: Nodes, source: string): string {
  if (node.type === 'text' || node.type === 'inlineCode') return node.value
  if (!('children' in node))
    return GAP + keepLineBreaks(source.slice(node.position!.start.offset, node.position!.end.offset))

  // Podium may show more, such as the stars of `2*3*4` and the tildes of `2~3 or 4~5`.
  const gap = node.type === 'emphasis' || node.type === 'delete' ? GAP : ''
  return gap + node.children.map(child => getInlineText(child, source)).join('') + gap
}

function listRuns(node: Nodes, source: string): TextRun[] {
  const { line, offset } = node.position!.start

  switch (node.type) {
    case 'paragraph':
    case 'heading':
    case 'tableCell':
      return splitIntoRuns(getInlineText(node, source), line)
    case 'code':
      if (node.lang === 'mermaid') return []
      return splitIntoRuns(node.value.replace(RE_CODE_MARK, GAP), RE_FENCE.test(source.slice(offset)) ? line + 1 : line)
    case 'html':
      return splitIntoRuns(getHtmlText(node.value.replace(/<\/?[a-z]/gi, `${GAP}$&`)), line)
    case 'table': {
      // GFM drops the end of a row with too many cells. Podium keeps it, and so reads the row differently.
      const columns = node.children[0]!.children.length
      return node.children.flatMap(row =>
        row.children.length > columns ? [{ text: '', line: row.position!.start.line }] : listRuns(row, source),
      )
    }
    case 'footnoteDefinition':
      return []
    default:
      return 'children' in node ? node.children.flatMap(child => listRuns(child, source)) : []
  }
}

/** Lists the runs of the body, then those of each footnote, since a renderer may put a footnote anywhere. */
export function listShownText(file: string, { hasOwnSyntax = true } = {}): TextRun[][] {
  const text = file.replace(/^\uFEFF/, '').replace(/\r\n/g, '\n')
  const body = text.replace(RE_FRONT_MATTER, keepLineBreaks)
  const source = hasOwnSyntax ? maskOwnSyntax(body) : body
  const tree = markdown.parse(source)

  const sequences = [listRuns(tree, source)]
  visit(tree, 'footnoteDefinition', ({ children }) => {
    sequences.push(children.flatMap(child => listRuns(child, source)))
  })
  return sequences
}
