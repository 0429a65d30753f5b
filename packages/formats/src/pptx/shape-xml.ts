/** Serializes shapes as PresentationML. */
import type { LayoutPlaceholder, Placeholder } from './layouts.ts'
import type { PartContext } from './text-xml.ts'
import type { Box, ImageShape, LinkShape, PptxSlide, TableCell, TableShape, TextShape } from './types.ts'
import { escapeXml, renderFill, renderLink, renderParagraphs, toEmu, toFontSize } from './text-xml.ts'

const RECTANGLE = '<a:prstGeom prst="rect"><a:avLst/></a:prstGeom>'
const PLACEHOLDER_NAMES = {
  title: 'Title',
  ctrTitle: 'Title',
  subTitle: 'Subtitle',
  body: 'Text',
  obj: 'Content',
  sldNum: 'Slide number',
}
/** The size of each list level, relative to the first. */
const LEVEL_SCALES = [1, 0.85, 0.75, 0.7, 0.7]
const SLIDE_NUMBER: Placeholder = { type: 'sldNum', index: 12 }

function renderTransform({ x, y, width, height }: Box, tag = 'a:xfrm'): string {
  return `<${tag}><a:off x="${toEmu(x)}" y="${toEmu(y)}"/><a:ext cx="${toEmu(width)}" cy="${toEmu(height)}"/></${tag}>`
}

interface TextFrame extends Pick<TextShape, 'box' | 'padding'> {
  placeholder?: Placeholder
  anchor?: 't' | 'b'
  /** Text that the user types shrinks until it fits. */
  shrinks?: boolean
  fillXml?: string
  listStyleXml?: string
  paragraphsXml: string
}

function renderTextFrame(id: number, frame: TextFrame): string {
  const { box, padding, placeholder, anchor = 't', shrinks, fillXml = '', listStyleXml = '', paragraphsXml } = frame
  // `obj` is the default, which PowerPoint never writes.
  const type = placeholder?.type === 'obj' ? '' : `type="${placeholder?.type}" `
  const identity = placeholder
    ? `<p:cNvPr id="${id}" name="${PLACEHOLDER_NAMES[placeholder.type]} ${id}"/><p:cNvSpPr><a:spLocks noGrp="1"/>` +
      `</p:cNvSpPr><p:nvPr><p:ph ${type}idx="${placeholder.index}"/></p:nvPr>`
    : `<p:cNvPr id="${id}" name="Text box ${id}"/><p:cNvSpPr txBox="1"/><p:nvPr/>`
  const [x, y] = [toEmu(padding?.x ?? 0), toEmu(padding?.y ?? 0)]
  return (
    `<p:sp><p:nvSpPr>${identity}</p:nvSpPr><p:spPr>${renderTransform(box)}${RECTANGLE}${fillXml}</p:spPr><p:txBody>` +
    `<a:bodyPr wrap="square" lIns="${x}" tIns="${y}" rIns="${x}" bIns="${y}" anchor="${anchor}">` +
    `<a:${shrinks ? 'normAutofit' : 'noAutofit'}/></a:bodyPr>` +
    `<a:lstStyle>${listStyleXml}</a:lstStyle>${paragraphsXml}</p:txBody></p:sp>`
  )
}

export function renderText(id: number, shape: TextShape, context: PartContext, placeholder?: Placeholder): string {
  const fillXml = shape.fill && renderFill(shape.fill, context.theme)
  return renderTextFrame(id, {
    ...shape,
    placeholder,
    fillXml,
    paragraphsXml: renderParagraphs(shape.paragraphs, context),
  })
}

/** Renders an empty placeholder for a layout or the master. */
export function renderPlaceholder(
  id: number,
  placeholder: LayoutPlaceholder,
  { color, hasBullets }: { color: string; hasBullets: boolean },
  { theme }: PartContext,
): string {
  const { box, size, anchor, index } = placeholder
  const levels = (hasBullets ? LEVEL_SCALES : [1]).map((scale, level) => {
    const tag = `a:lvl${level + 1}pPr`
    const start = hasBullets ? `<${tag} algn="l">` : `<${tag} marL="0" indent="0" algn="l"><a:buNone/>`
    const properties = `sz="${toFontSize(size * scale)}" b="${index === 0 ? 1 : 0}"`
    return `${start}<a:defRPr ${properties}>${renderFill(color, theme)}</a:defRPr></${tag}>`
  })
  const prompt = `Click to add ${index === 0 ? 'a title' : 'text'}`
  const paragraphsXml = `<a:p><a:r><a:rPr lang="en"/><a:t>${prompt}</a:t></a:r></a:p>`
  return renderTextFrame(id, { box, placeholder, anchor, shrinks: true, listStyleXml: levels.join(''), paragraphsXml })
}

export function renderSlideNumber(
  id: number,
  { box, size, color }: NonNullable<PptxSlide['slideNumber']>,
  context: PartContext,
  text: string,
): string {
  const paragraphsXml =
    '<a:p><a:pPr algn="r"/><a:fld id="{F7021451-1387-4CA6-816F-3879F97B5CBC}" type="slidenum">' +
    `<a:rPr sz="${toFontSize(size)}">${renderFill(color, context.theme)}</a:rPr><a:t>${text}</a:t></a:fld></a:p>`
  return renderTextFrame(id, { box, placeholder: SLIDE_NUMBER, paragraphsXml })
}

function renderCell({ paragraphs, fill, borderBottom, padding }: TableCell, context: PartContext): string {
  const hideBorder = (side: string) => `<a:ln${side} w="0"><a:noFill/></a:ln${side}>`
  const bottom = borderBottom
    ? `<a:lnB w="${toEmu(borderBottom.width)}">${renderFill(borderBottom.color, context.theme)}</a:lnB>`
    : hideBorder('B')
  return (
    `<a:tc><a:txBody><a:bodyPr/><a:lstStyle/>${renderParagraphs(paragraphs, context)}</a:txBody>` +
    `<a:tcPr marL="${toEmu(padding?.left ?? 0)}" marR="${toEmu(padding?.right ?? 0)}" anchor="ctr">` +
    `${hideBorder('L')}${hideBorder('R')}${bottom}${fill ? renderFill(fill, context.theme) : '<a:noFill/>'}` +
    '</a:tcPr></a:tc>'
  )
}

export function renderTable(id: number, table: TableShape, context: PartContext): string {
  // LibreOffice ignores a table's `rtl` attribute, so the columns are written from left to right as they appear.
  const isRtl = table.rows[0]?.cells.some(({ paragraphs }) => paragraphs[0]?.isRtl)
  const arrange = (columns: string[]) => (isRtl ? columns.toReversed() : columns).join('')
  const grid = arrange(table.columnWidths.map(width => `<a:gridCol w="${toEmu(width)}"/>`))
  const rows = table.rows.map(
    ({ height, cells }) => `<a:tr h="${toEmu(height)}">${arrange(cells.map(cell => renderCell(cell, context)))}</a:tr>`,
  )
  return (
    `<p:graphicFrame><p:nvGraphicFramePr><p:cNvPr id="${id}" name="Table ${id}"/><p:cNvGraphicFramePr/><p:nvPr/>` +
    `</p:nvGraphicFramePr>${renderTransform(table.box, 'p:xfrm')}<a:graphic>` +
    '<a:graphicData uri="http://schemas.openxmlformats.org/drawingml/2006/table"><a:tbl>' +
    `<a:tblPr firstRow="${table.hasHeader ? 1 : 0}"/><a:tblGrid>${grid}</a:tblGrid>` +
    `${rows.join('')}</a:tbl></a:graphicData></a:graphic></p:graphicFrame>`
  )
}

/** PowerPoint 2010 and later read the video from this extension, and other viewers from `a:videoFile`. */
function renderVideo(path: string, { addRelationship }: PartContext): string {
  return (
    `<a:videoFile r:link="${addRelationship('video', path)}"/><p:extLst>` +
    `<p:ext uri="{DAA4B4D4-6D71-4841-9C94-3DE7FCFB9230}"><p14:media r:embed="${addRelationship('media', path)}" ` +
    'xmlns:p14="http://schemas.microsoft.com/office/powerpoint/2010/main"/></p:ext></p:extLst>'
  )
}

export function renderImage(id: number, shape: ImageShape, context: PartContext): string {
  const { box, alt, image, video, crop = {}, fill } = shape
  const edges = Object.entries<number>(crop).map(([side, share]) => ` ${side[0]}="${Math.round(share * 100_000)}"`)
  return (
    `<p:pic><p:nvPicPr><p:cNvPr id="${id}" name="${video ? 'Video' : 'Image'} ${id}" descr="${escapeXml(alt)}">` +
    `${video ? '<a:hlinkClick r:id="" action="ppaction://media"/>' : ''}</p:cNvPr>` +
    '<p:cNvPicPr><a:picLocks noChangeAspect="1"/></p:cNvPicPr>' +
    `<p:nvPr>${video ? renderVideo(context.addMedia(video), context) : ''}</p:nvPr></p:nvPicPr>` +
    `<p:blipFill><a:blip r:embed="${context.addRelationship('image', context.addMedia(image))}"/>` +
    `<a:srcRect${edges.join('')}/><a:stretch><a:fillRect/></a:stretch></p:blipFill>` +
    `<p:spPr>${renderTransform(box)}${RECTANGLE}${fill ? renderFill(fill, context.theme) : ''}</p:spPr></p:pic>`
  )
}

/** The fill is transparent rather than absent, because an unfilled shape is clickable only on its outline. */
export function renderLinkArea(id: number, { box, label, link }: LinkShape, context: PartContext): string {
  return (
    `<p:sp><p:nvSpPr><p:cNvPr id="${id}" name="Link ${id}" descr="${escapeXml(label)}">${renderLink(link, context)}` +
    `</p:cNvPr><p:cNvSpPr/><p:nvPr/></p:nvSpPr><p:spPr>${renderTransform(box)}${RECTANGLE}<a:solidFill>` +
    '<a:srgbClr val="FFFFFF"><a:alpha val="0"/></a:srgbClr></a:solidFill><a:ln><a:noFill/></a:ln></p:spPr>' +
    '<p:txBody><a:bodyPr/><a:lstStyle/><a:p/></p:txBody></p:sp>'
  )
}
