/** Serializes text as DrawingML. */
import type { LinkTarget, MediaFile, PptxTheme, TextParagraph, TextRun } from './types.ts'

/** What the shapes of one slide or layout share. */
export interface PartContext {
  theme: PptxTheme
  language: string
  /** Registers a relationship and returns its ID. */
  addRelationship: (type: 'hyperlink' | 'slide' | 'image' | 'video' | 'media', target: string) => string
  /** Stores a file, and returns its path for a relationship. */
  addMedia: (file: MediaFile) => string
}

const EMU_PER_PIXEL = 12_192_000 / 980
const EMU_PER_POINT = 12_700
/** PowerPoint's single line spacing, as a multiple of the font size. */
const SINGLE_LINE_HEIGHT = 1.2
/** Ships with Office on Windows and macOS. */
const CODE_FONT = 'Consolas'
const RE_INVALID_XML = /[^\t\n\r\x20-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu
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

/** Rounds to half points, and to PowerPoint's minimum of 1 pt. */
export function toFontSize(pixels: number): number {
  return Math.max(100, Math.round(toCentipoints(pixels) / 50) * 50)
}

export function removeInvalidXml(text: string): string {
  return text.replaceAll(RE_INVALID_XML, '')
}

export function escapeXml(text: string): string {
  return removeInvalidXml(text).replaceAll(/[&<>"]/g, character => `&#${character.charCodeAt(0)};`)
}

/** Refers to the theme where possible, so that changing the theme in PowerPoint recolours the slides. */
function renderColor(color: string, theme: PptxTheme): string {
  const schemeColors = [
    ['tx1', theme.text],
    ['tx2', theme.mutedText],
    ['bg1', theme.background],
    ['bg2', theme.surface],
    ...theme.accents.map((accent, index) => [`accent${index + 1}`, accent]),
  ]
  const name = schemeColors.find(([, value]) => value === color)?.[0]
  return name ? `<a:schemeClr val="${name}"/>` : `<a:srgbClr val="${color}"/>`
}

export function renderFill(color: string, theme: PptxTheme): string {
  return `<a:solidFill>${renderColor(color, theme)}</a:solidFill>`
}

/** A relationship's target must be a valid URI, but browsers leave these characters in a URL as they are. */
function encodeTarget(url: string): string {
  return url.replaceAll(/[ "<>\\^`{|}]|%(?![\da-f]{2})/gi, character => encodeURIComponent(character))
}

export function renderLink(link: LinkTarget, { addRelationship }: PartContext, children = ''): string {
  const attributes =
    typeof link === 'number'
      ? `r:id="${addRelationship('slide', `slide${link}.xml`)}" action="ppaction://hlinksldjump"`
      : `r:id="${addRelationship('hyperlink', encodeTarget(link))}"`
  return `<a:hlinkClick ${attributes}>${children}</a:hlinkClick>`
}

function renderRunProperties(run: TextRun, context: PartContext): string {
  const attributes = [
    `lang="${escapeXml(context.language)}" sz="${toFontSize(run.size)}" b="${run.isBold ? 1 : 0}"`,
    run.isItalic && 'i="1"',
    run.isUnderlined && 'u="sng"',
    run.isStruck && 'strike="sngStrike"',
    run.letterSpacing && `spc="${toCentipoints(run.letterSpacing)}"`,
    run.script && `baseline="${run.script === 'super' ? 30_000 : -25_000}"`,
  ]
  const children = [
    renderFill(run.color, context.theme),
    run.highlight && `<a:highlight><a:srgbClr val="${run.highlight}"/></a:highlight>`,
    run.isCode && `<a:latin typeface="${CODE_FONT}" pitchFamily="49"/>`,
    run.isDisplay && !run.isCode && '<a:latin typeface="+mj-lt"/>',
    run.link && renderLink(run.link, context, KEEP_LINK_COLOR),
  ]
  return `<a:rPr ${attributes.filter(Boolean).join(' ')}>${children.filter(Boolean).join('')}</a:rPr>`
}

function renderRun(run: TextRun, context: PartContext): string {
  const properties = renderRunProperties(run, context)
  return run.text
    .split('\n')
    .map(line => line && `<a:r>${properties}<a:t>${escapeXml(line)}</a:t></a:r>`)
    .join(`<a:br>${properties}</a:br>`)
}

function renderMarker({ marker, markerColor }: TextParagraph, theme: PptxTheme): string {
  if (!marker) return '<a:buNone/>'
  const color = `<a:buClr>${renderColor(markerColor ?? theme.accents[0] ?? theme.text, theme)}</a:buClr>`
  return marker.type === 'bullet'
    ? `${color}<a:buFont typeface="Arial"/><a:buChar char="${escapeXml(marker.character)}"/>`
    : `${color}<a:buFont typeface="+mj-lt"/><a:buAutoNum type="${marker.scheme}" startAt="${marker.start}"/>`
}

function renderParagraph(paragraph: TextParagraph, context: PartContext): string {
  const { runs, align = 'start', isRtl, lineHeight = SINGLE_LINE_HEIGHT, spaceBefore = 0, marker } = paragraph
  const { level = 0, indent = 0 } = paragraph
  const side = align === 'center' ? 'ctr' : (align === 'end') === Boolean(isRtl) ? 'l' : 'r'
  const hanging = marker ? indent / (level + 1) : 0
  const properties =
    `<a:pPr marL="${toEmu(indent)}" lvl="${Math.min(level, 8)}" indent="${toEmu(-hanging)}" algn="${side}" ` +
    `rtl="${isRtl ? 1 : 0}"><a:lnSpc><a:spcPct val="${Math.round((lineHeight / SINGLE_LINE_HEIGHT) * 100) * 1000}"/>` +
    `</a:lnSpc><a:spcBef><a:spcPts val="${toCentipoints(spaceBefore)}"/></a:spcBef>${renderMarker(paragraph, context.theme)}</a:pPr>`
  // An empty line gets its height from this size.
  const end = runs[0] ? `<a:endParaRPr sz="${toFontSize(runs[0].size)}"/>` : ''
  return `<a:p>${properties}${runs.map(run => renderRun(run, context)).join('')}${end}</a:p>`
}

export function renderParagraphs(paragraphs: TextParagraph[], context: PartContext): string {
  return paragraphs.map(paragraph => renderParagraph(paragraph, context)).join('') || '<a:p/>'
}
