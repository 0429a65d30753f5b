import type { Blockquote, Paragraph } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { toPlainText } from '../../model/nodes.ts'
import { isParagraph } from '../../model/slide.ts'
import { sum } from '../../model/sum.ts'
import { columns } from '../../text/measure/geometry.ts'
import { measureInlineHeight } from '../../text/measure/heights.ts'
import { flattenInline, sliceInline } from '../../text/prose/split-sentences.ts'
import { getFullHeight, measureCaption, measureClosing, measureDisplay, measureLabel } from './measure.ts'
import { getDisplayLeading } from './statement.ts'

/** The start of an attribution. The layout uses the same pattern (packages/client/src/slide/format-quote.ts). */
export const RE_ATTRIBUTION = /^\s*(?:[—–―]|--?)\s*(?=\p{L})/u

/** "Note: …" and "Warning: …" quote nobody, so they get no quotation mark. */
const RE_NOTE = /^\p{L}{2,14}\s?[:：]/u

/** The quotation mark takes the rest. */
const WIDTH = columns.full - 74
const SIZES = [56, 44, 38, 32, 28, 25]
/** The name has a line of its own. */
const ATTRIBUTION = { size: 22, lineHeight: 1.36, gap: 28 }

/** Separates an attribution that is only on a new line from the paragraph before it. */
function splitLastLine(block: Paragraph): Paragraph[] {
  const index = block.children.findLastIndex(
    node => node.type === 'break' || (node.type === 'text' && node.value.includes('\n')),
  )
  const node = block.children[index]
  if (!node) return [block]
  const at =
    flattenInline(block.children.slice(0, index)).length + (node.type === 'text' ? node.value.lastIndexOf('\n') : 0)
  const [text, line] = [sliceInline(block.children, 0, at), sliceInline(block.children, at + 1, Infinity)]
  // A dash that continues the sentence isn't one.
  const isAttribution = RE_ATTRIBUTION.test(toPlainText(line)) && /[.!?…。！？"”»」]$/.test(toPlainText(text))
  return isAttribution ? [text, line].map(children => ({ ...block, children })) : [block]
}

/** Divides a quotation into its text and its attribution. */
export function parseQuote({ children }: Blockquote): { paragraphs: Paragraph[]; attribution: Paragraph[] } {
  const all = children
    .filter(isParagraph)
    .flatMap((block, i) => (i === children.length - 1 ? splitLastLine(block) : block))
  const hasAttribution = all.length > 1 && RE_ATTRIBUTION.test(toPlainText(all.slice(-1)))
  return hasAttribution
    ? { paragraphs: all.slice(0, -1), attribution: all.slice(-1) }
    : { paragraphs: all, attribution: [] }
}

/** `reserved` is height in px that isn't available. */
export function arrangeQuote(
  { lead, figure, closing }: SlideContent,
  space: SlideSpace,
  reserved = 0,
): Arrangement | undefined {
  if (figure?.type !== 'blockquote') return undefined
  const { paragraphs, attribution } = parseQuote(figure)
  const { size, lineHeight, gap } = ATTRIBUTION
  const height =
    getFullHeight(space) -
    reserved -
    measureLabel(space, WIDTH) -
    measureCaption(lead, WIDTH) -
    measureClosing(closing, WIDTH) -
    sum(
      attribution.map(
        ({ children }) => gap + size * lineHeight + measureInlineHeight(children, WIDTH, size, lineHeight),
      ),
    )
  const text = SIZES.find(size => {
    const options = { weight: 'light', leading: getDisplayLeading(size), canBreakWords: size <= 28 } as const
    return (
      sum(paragraphs.map(({ children }) => measureDisplay(children, size, WIDTH, options) + size / 2)) - size / 2 <=
      height
    )
  })
  const isNote = attribution.length === 0 && RE_NOTE.test(toPlainText(paragraphs))
  const quote = { ...figure, children: [...paragraphs, ...attribution] }
  return text
    ? { sizes: { text }, body: [...lead, quote, ...closing], props: isNote ? { kind: 'note' } : {} }
    : undefined
}
