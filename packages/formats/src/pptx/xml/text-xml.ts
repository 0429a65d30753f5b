/** Serializes text as DrawingML. */
import type { LinkTarget, Paint, TextParagraph, TextRun } from '../types.ts'
import type { PartContext } from './part-context.ts'
import { escapeHtml } from '#base/html'

export const EMU_PER_PIXEL = 12_192_000 / 980
export const EMU_PER_POINT = 12_700
/** PowerPoint's single line spacing, as a multiple of the font size. */
export const SINGLE_LINE_HEIGHT = 1.2
/** Ships with Office on Windows and macOS. */
const CODE_FONT = 'Consolas'
/** With a longer URL, PowerPoint asks to repair the file. */
export const MAX_LINK_LENGTH = 2000
const RE_INVALID_XML = /[^\t\n\r\x20-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu
const SLIDE_NUMBER_FIELD = 'id="{F7021451-1387-4CA6-816F-3879F97B5CBC}" type="slidenum"'
/** Without this extension, PowerPoint draws every link in the theme's link colour. */
const KEEP_LINK_COLOR =
  '<a:extLst><a:ext uri="{A12FA001-AC4F-418D-AE19-62706E023703}"><ahyp:hlinkClr val="tx" ' +
  'xmlns:ahyp="http://schemas.microsoft.com/office/drawing/2018/hyperlinkcolor"/></a:ext></a:extLst>'

export function toEmu(pixels: number): number {
  return Math.round(pixels * EMU_PER_PIXEL)
}

function toCentipoints(pixels: number): number {
  return Math.round((toEmu(pixels) / EMU_PER_POINT) * 100)
}

/** Rounds to half points, between PowerPoint's limits of 1 pt and 4000 pt. */
export function toFontSize(pixels: number): number {
  return Math.min(400_000, Math.max(100, Math.round(toCentipoints(pixels) / 50) * 50))
}

/** DrawingML counts in thousandths of a percent. */
export function toPercentage(share: number): number {
  return Math.round(share * 100_000)
}

export function removeInvalidXml(text: string): string {
  return text.replaceAll(RE_INVALID_XML, '')
}

export function escapeXml(text: string): string {
  return escapeHtml(removeInvalidXml(text))
}

/** Refers to the theme where possible, so that changing the theme in PowerPoint recolours the slides. */
function renderColor({ color, opacity = 1 }: Paint, { schemeColors }: PartContext): string {
  const name = Object.keys(schemeColors).find(name => schemeColors[name] === color)
  const tag = name ? 'a:schemeClr' : 'a:srgbClr'
  const alpha = opacity < 1 ? `<a:alpha val="${toPercentage(opacity)}"/>` : ''
  return `<${tag} val="${name ?? color}">${alpha}</${tag}>`
}

export function renderFill(paint: Paint | string | undefined, context: PartContext): string {
  if (!paint) return '<a:noFill/>'
  return `<a:solidFill>${renderColor(typeof paint === 'string' ? { color: paint } : paint, context)}</a:solidFill>`
}

/** A relationship's target must be a valid URI, but browsers leave these characters in a URL as they are. */
export function encodeTarget(url: string): string {
  // The compiler encodes an address's @, which makes it invalid.
  const decoded = url.startsWith('mailto:') ? url.replaceAll('%40', '@') : url
  return decoded.replaceAll(/[ "<>\\^`{|}]|%(?![\da-f]{2})/gi, character => encodeURIComponent(character))
}

export function renderLink(link: LinkTarget, { addRelationship }: PartContext, children = ''): string {
  const attributes =
    typeof link === 'number'
      ? `r:id="${addRelationship('slide', `ppt/slides/slide${link}.xml`)}" action="ppaction://hlinksldjump"`
      : `r:id="${addRelationship('hyperlink', encodeTarget(link))}"`
  return `<a:hlinkClick ${attributes}>${children}</a:hlinkClick>`
}

function getTypeface({ isCode, isDisplay, size }: TextRun, { font }: PartContext): string | undefined {
  if (isCode) return `typeface="${CODE_FONT}" pitchFamily="49"`
  if (isDisplay) return 'typeface="+mj-lt"'
  return font && size ? `typeface="${escapeXml(font)}"` : undefined
}

function renderRunProperties(run: TextRun, context: PartContext): string {
  const attributes = [
    `lang="${escapeXml(context.language)}"`,
    run.size && `sz="${toFontSize(run.size)}"`,
    run.isBold !== undefined && `b="${Number(run.isBold)}"`,
    run.isItalic && 'i="1"',
    run.isUnderlined && 'u="sng"',
    run.isStruck && 'strike="sngStrike"',
    run.letterSpacing && `spc="${toCentipoints(run.letterSpacing)}"`,
    run.isCode && 'noProof="1"',
    run.script && `baseline="${run.script === 'super' ? 30_000 : -25_000}"`,
  ]
  const typeface = getTypeface(run, context)
  const children = [
    run.color && renderFill({ color: run.color, opacity: run.opacity }, context),
    run.highlight && `<a:highlight>${renderColor({ color: run.highlight }, context)}</a:highlight>`,
    typeface && `<a:latin ${typeface}/>`,
    run.link && renderLink(run.link, context, KEEP_LINK_COLOR),
  ]
  return `<a:rPr ${attributes.filter(Boolean).join(' ')}>${children.filter(Boolean).join('')}</a:rPr>`
}

function renderRun(run: TextRun, context: PartContext): string {
  const properties = renderRunProperties(run, context)
  if (run.isSlideNumber) return `<a:fld ${SLIDE_NUMBER_FIELD}>${properties}<a:t>${run.text}</a:t></a:fld>`

  // LibreOffice drops a line break that has a link.
  const lineBreak = `<a:br>${renderRunProperties({ ...run, link: undefined }, context)}</a:br>`
  return run.text
    .split('\n')
    .map(line => line && `<a:r>${properties}<a:t>${escapeXml(line)}</a:t></a:r>`)
    .join(lineBreak)
}

function renderMarker({ marker, markerColor }: TextParagraph, context: PartContext): string {
  if (!marker) return '<a:buNone/>'
  if (marker.type === 'inherited') return ''

  const color = markerColor ? `<a:buClr>${renderColor({ color: markerColor }, context)}</a:buClr>` : ''
  return marker.type === 'bullet'
    ? `${color}<a:buFont typeface="Arial"/><a:buChar char="${escapeXml(marker.character)}"/>`
    : `${color}<a:buFont typeface="+mj-lt"/><a:buAutoNum type="${marker.scheme}" startAt="${marker.start}"/>`
}

function renderSpacing({ lineHeight, spaceBefore }: TextParagraph): string {
  const percent = lineHeight && Math.round((lineHeight / SINGLE_LINE_HEIGHT) * 100)
  const lines = percent ? `<a:lnSpc><a:spcPct val="${percent * 1000}"/></a:lnSpc>` : ''
  if (spaceBefore === undefined) return lines

  const before = `<a:spcBef><a:spcPts val="${toCentipoints(spaceBefore)}"/></a:spcBef>`
  return `${lines}${before}<a:spcAft><a:spcPts val="0"/></a:spcAft>`
}

function renderParagraph(paragraph: TextParagraph, context: PartContext): string {
  const { runs, align, isRtl, marker, isHanging, level = 0, indent = 0 } = paragraph
  const side = align === 'center' ? 'ctr' : (align === 'end') === Boolean(isRtl) ? 'l' : 'r'
  const hanging = marker || isHanging ? indent / (level + 1) : 0
  const attributes = [
    marker?.type !== 'inherited' && `marL="${toEmu(indent)}" indent="${toEmu(-hanging)}"`,
    `lvl="${Math.min(level, 8)}"`,
    align && `algn="${side}" rtl="${isRtl ? 1 : 0}"`,
  ]
  const children = renderSpacing(paragraph) + renderMarker(paragraph, context)
  const properties = `<a:pPr ${attributes.filter(Boolean).join(' ')}>${children}</a:pPr>`

  // An empty line gets its height from this size.
  const end = runs[0]?.size ? `<a:endParaRPr sz="${toFontSize(runs[0].size)}"/>` : ''
  return `<a:p>${properties}${runs.map(run => renderRun(run, context)).join('')}${end}</a:p>`
}

export function renderParagraphs(paragraphs: TextParagraph[], context: PartContext): string {
  return paragraphs.map(paragraph => renderParagraph(paragraph, context)).join('') || '<a:p/>'
}
