import type { Element } from '@xmldom/xmldom'
import type { RootContent } from 'mdast'
import type { Span } from '../office/spans-to-markdown.ts'
import type { WordContext } from './context.ts'
import type { ListMarker } from './numbering.ts'
import { createText } from '#compiler/source'
/** Reads a document body as a flat list of paragraphs with their roles, and converted tables. */
import { getSpanText, hasText, isBlank, markGaps } from '../office/spans-to-markdown.ts'
import { findChild, getAttribute, getName, listContent, readToggle, readValue } from '../office/xml.ts'
import { readIndent } from './numbering.ts'
import { readParagraphContent } from './read-text-runs.ts'
import { findProperty, getStyleName } from './styles.ts'
import { convertTable } from './tables.ts'

export type Role =
  | 'text'
  | 'heading'
  | 'title'
  | 'subtitle'
  | 'author'
  | 'date'
  | 'quote'
  | 'code'
  | 'caption'
  | 'term'
  | 'contents'

export interface WordParagraph {
  type: 'word-paragraph'
  role: Role
  /** Of a heading, from 1. */
  level: number
  spans: Span[]
  marker?: ListMarker
  /** Of its text, in twips, with leading tabs. */
  indent: number
  /** Its number or bullet is left of the indent. */
  isHanging?: boolean
}

export type WordBlock = WordParagraph | RootContent

const STYLE_ROLES: [RegExp, Role][] = [
  [/^heading [1-9]$/, 'heading'],
  [/^title$/, 'title'],
  [/^subtitle$/, 'subtitle'],
  [/^author$/, 'author'],
  [/^date$/, 'date'],
  [/quot(?:e|ation)|^block text$/, 'quote'],
  [/\bcode\b|^sourcecode$|preformatted|verbatim/, 'code'],
  [/caption$/, 'caption'],
  [/^definition term$/, 'term'],
  [/^(?:toc [1-9]|toc heading|table of figures)$/, 'contents'],
]

export const isWordParagraph = (block: WordBlock | undefined): block is WordParagraph =>
  block?.type === 'word-paragraph'

const isInContents = (block: WordBlock | undefined) => isWordParagraph(block) && block.role === 'contents'

function readRole(
  chain: Element[],
  properties: (Element | undefined)[],
  spans: Span[],
): Pick<WordParagraph, 'role' | 'level'> {
  for (const name of chain.map(getStyleName)) {
    const role = STYLE_ROLES.find(([pattern]) => pattern.test(name))?.[1]
    if (role) return { role, level: Number(/\d$/.exec(name)?.[0] ?? 0) }
  }
  // Outline level 9 is body text.
  const outlineLevel = Number(readValue(findProperty(properties, 'w:outlineLvl')) ?? 9)
  if (outlineLevel < 9) return { role: 'heading', level: outlineLevel + 1 }
  const isCode = spans.some(hasText) && spans.every(span => isBlank(span) || (span.isCode && span.marks.length === 0))
  return { role: isCode ? 'code' : 'text', level: 0 }
}

/** Word's default, in twips. */
export const TAB_WIDTH = 720
/** One tab before longer text indents only its first line. */
const MAX_LINE_LENGTH = 90

function readPosition(
  properties: (Element | undefined)[],
  spans: Span[],
  role: Role,
  marker: ListMarker | undefined,
): Pick<WordParagraph, 'indent' | 'isHanging'> {
  if (marker) return { indent: marker.indent ?? (marker.level + 1) * TAB_WIDTH, isHanging: true }
  const read = (name: string) => Number(getAttribute(findProperty(properties, 'w:ind'), name)?.value) || 0
  const text = spans.map(getSpanText).join('')
  // Code keeps its tabs as text.
  const tabs = role === 'code' ? 0 : text.search(/[^\t]|$/)
  const firstLine = text.length <= MAX_LINE_LENGTH || role === 'code' ? read('w:firstLine') + tabs * TAB_WIDTH : 0
  return { indent: (readIndent(properties) ?? 0) + firstLine, isHanging: read('w:hanging') > 0 }
}

/** Word enlarges a drop cap and lowers it, which makes it neither a heading nor a subscript. */
function toOrdinaryLetter(span: Span): Span {
  return { ...span, size: 0, marks: span.marks.filter(mark => mark !== 'sub' && mark !== 'sup') }
}

export function readBlocks(container: Element | undefined, context: WordContext): WordBlock[] {
  const blocks: WordBlock[] = []
  /** A drop cap, or a paragraph whose end is a tracked deletion, joins the next paragraph. */
  let carried: Span[] = []
  const elements = listContent(container, ['w:p', 'w:tbl', 'w:altChunk'])
  const outerPlace = context.warnings.place
  for (const [index, element] of elements.entries()) {
    if (getName(element) === 'w:altChunk') {
      context.warnings.add('dropped-object')
      continue
    }
    if (getName(element) === 'w:tbl') {
      blocks.push(...convertTable(element, context))
      continue
    }
    context.warnings.place = element
    const direct = findChild(element, 'w:pPr')
    const styleId = readValue(direct, 'w:pStyle')
    const chain = context.styles.getChain(styleId)
    const { spans: own, attached } = readParagraphContent(element, chain, context)
    const spans = markGaps([...carried, ...own])
    const next = elements[index + 1]
    const isEndDeleted = findChild(direct, 'w:rPr', 'w:del') ?? findChild(direct, 'w:rPr', 'w:moveFrom')
    const properties = [direct, ...chain.map(style => findChild(style, 'w:pPr'))]
    const isDropCap = /drop|margin/.test(getAttribute(findProperty(properties, 'w:framePr'), 'w:dropCap')?.value ?? '')
    const isJoined = (isEndDeleted || isDropCap) && next && getName(next) === 'w:p'
    const isEndHidden = readToggle(findProperty([direct, ...chain], 'w:rPr', 'w:vanish'))
    carried = isJoined ? spans.map(span => (isDropCap ? toOrdinaryLetter(span) : span)) : []
    if (!isJoined && !((isEndDeleted || isEndHidden) && spans.every(isBlank))) {
      const marker = context.numbering.advance(properties, styleId)
      const { role, level } = readRole(chain, properties, spans)
      const paragraph: WordParagraph = {
        type: 'word-paragraph',
        role,
        level,
        spans,
        marker,
        ...readPosition(properties, spans, role, marker),
      }
      if (role === 'contents' && !isInContents(blocks.at(-1))) context.warnings.add('dropped-contents')
      context.paragraphs.set(element, paragraph)
      blocks.push(paragraph)
    }
    blocks.push(...attached)
  }
  context.warnings.place = outerPlace
  return blocks
}

export const createSpan = (text: string): Span => ({ node: createText(text), marks: [], size: 0, isCode: false })

/** Returns a paragraph's spans with its number as text. */
export function prependLabel({ spans, marker }: WordParagraph): Span[] {
  return marker?.label && !marker.isBullet ? [createSpan(`${marker.label} `), ...spans] : spans
}
