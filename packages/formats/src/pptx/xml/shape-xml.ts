/** Serializes shapes as PresentationML. */
import type {
  Geometry,
  GroupShape,
  ImageShape,
  LinkShape,
  Padding,
  Placeholder,
  Shape,
  TableCell,
  TableShape,
  TextShape,
  VectorShape,
} from '../types.ts'
import type { PartContext } from './part-context.ts'
import { escapeXml, renderFill, renderLink, renderParagraphs, toEmu, toPercentage } from './text-xml.ts'
import { renderBox, renderOutline, renderStroke } from './vector-xml.ts'

const RECTANGLE: Geometry = { type: 'rect' }
const NO_PADDING: Padding = { left: 0, top: 0, right: 0, bottom: 0 }
const EMPTY_TEXT_BODY = '<p:txBody><a:bodyPr anchor="ctr"/><a:lstStyle/><a:p/></p:txBody>'
const MAX_NAME_LENGTH = 40
const PLACEHOLDER_NAMES = {
  title: 'Title',
  ctrTitle: 'Title',
  subTitle: 'Subtitle',
  body: 'Text',
  obj: 'Content',
  ftr: 'Footer',
  sldNum: 'Slide number',
}

function renderIdentity(id: number, name: string, alt?: string, children = ''): string {
  const description = alt === undefined ? '' : ` descr="${escapeXml(alt)}"`
  return `<p:cNvPr id="${id}" name="${escapeXml(name)}"${description}>${children}</p:cNvPr>`
}

export function renderPlaceholderProperties(id: number, { type, index }: Placeholder): string {
  // `obj` is the default, which PowerPoint never writes.
  return (
    `<p:nvSpPr>${renderIdentity(id, `${PLACEHOLDER_NAMES[type]} ${id}`)}<p:cNvSpPr><a:spLocks noGrp="1"/></p:cNvSpPr>` +
    `<p:nvPr><p:ph ${type === 'obj' ? '' : `type="${type}" `}idx="${index}"/></p:nvPr></p:nvSpPr>`
  )
}

function renderBodyProperties(
  anchor: 't' | 'ctr',
  wraps: boolean,
  padding = NO_PADDING,
  autofit = '<a:noAutofit/>',
): string {
  const insets = Object.entries(padding).map(([side, length]) => `${side[0]}Ins="${toEmu(length)}"`)
  return `<a:bodyPr wrap="${wraps ? 'square' : 'none'}" ${insets.join(' ')} anchor="${anchor}">${autofit}</a:bodyPr>`
}

function renderText(id: number, shape: TextShape, context: PartContext): string {
  const { box, placeholder, inherits, fill, radius, padding, paragraphs } = shape
  const properties = placeholder
    ? renderPlaceholderProperties(id, placeholder)
    : `<p:nvSpPr>${renderIdentity(id, `Text box ${id}`)}<p:cNvSpPr txBox="1"/><p:nvPr/></p:nvSpPr>`
  const geometry: Geometry = radius ? { type: 'roundRect', radius } : RECTANGLE
  const outline = inherits === 'frame' ? '' : renderOutline({ box, geometry })
  const frame = inherits ? outline : outline + renderFill(fill, context)
  const autofit = shape.shrinksToFit ? '<a:normAutofit/>' : undefined
  const body = inherits ? `<a:bodyPr>${autofit ?? ''}</a:bodyPr>` : renderBodyProperties('t', true, padding, autofit)
  const text = renderParagraphs(paragraphs, inherits ? { ...context, font: undefined } : context)

  return `<p:sp>${properties}<p:spPr>${frame}</p:spPr><p:txBody>${body}<a:lstStyle/>${text}</p:txBody></p:sp>`
}

function renderVector(id: number, shape: VectorShape, context: PartContext): string {
  const { geometry, fill, stroke, label, alt } = shape
  if (geometry.type === 'line') {
    const identity = renderIdentity(id, `${stroke?.startArrow || stroke?.endArrow ? 'Arrow' : 'Line'} ${id}`, alt)
    return (
      `<p:cxnSp><p:nvCxnSpPr>${identity}<p:cNvCxnSpPr/><p:nvPr/></p:nvCxnSpPr>` +
      `<p:spPr>${renderOutline(shape)}${renderStroke(stroke, context)}</p:spPr></p:cxnSp>`
    )
  }

  const firstLine = label?.paragraphs[0]?.runs.map(({ text }) => text).join('')
  const identity = renderIdentity(id, firstLine?.slice(0, MAX_NAME_LENGTH) ?? `Shape ${id}`, alt)
  const textBody =
    label &&
    `<p:txBody>${renderBodyProperties('ctr', label.wraps, label.padding)}<a:lstStyle/>` +
      `${renderParagraphs(label.paragraphs, context)}</p:txBody>`
  return (
    `<p:sp><p:nvSpPr>${identity}<p:cNvSpPr${fill || stroke ? '' : ' txBox="1"'}/><p:nvPr/></p:nvSpPr>` +
    `<p:spPr>${renderOutline(shape)}${renderFill(fill, context)}${renderStroke(stroke, context)}</p:spPr>` +
    `${textBody ?? EMPTY_TEXT_BODY}</p:sp>`
  )
}

function renderGroup(id: number, { box, name, alt, children }: GroupShape, context: PartContext): string {
  return (
    `<p:grpSp><p:nvGrpSpPr>${renderIdentity(id, `${name} ${id}`, alt)}<p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr>` +
    `<p:grpSpPr><a:xfrm>${renderBox(box)}${renderBox(box, 'ch')}</a:xfrm></p:grpSpPr>` +
    `${children.map(child => renderShape(child, context)).join('')}</p:grpSp>`
  )
}

function renderCell({ paragraphs, fill, borderBottom, padding }: TableCell, context: PartContext): string {
  const hideBorder = (side: string) => `<a:ln${side} w="0"><a:noFill/></a:ln${side}>`
  const bottom = borderBottom
    ? `<a:lnB w="${toEmu(borderBottom.width)}">${renderFill(borderBottom.color, context)}</a:lnB>`
    : hideBorder('B')
  return (
    `<a:tc><a:txBody><a:bodyPr/><a:lstStyle/>${renderParagraphs(paragraphs, context)}</a:txBody>` +
    `<a:tcPr marL="${toEmu(padding?.left ?? 0)}" marR="${toEmu(padding?.right ?? 0)}" marT="0" marB="0" anchor="ctr">` +
    `${hideBorder('L')}${hideBorder('R')}${bottom}${renderFill(fill, context)}` +
    '</a:tcPr></a:tc>'
  )
}

function renderTable(id: number, table: TableShape, context: PartContext): string {
  // LibreOffice ignores a table's `rtl` attribute, so the columns are written from left to right as they appear.
  const isRtl = table.rows[0]?.cells.some(({ paragraphs }) => paragraphs[0]?.isRtl)
  const arrange = (columns: string[]) => (isRtl ? columns.toReversed() : columns).join('')
  const grid = arrange(table.columnWidths.map(width => `<a:gridCol w="${toEmu(width)}"/>`))
  const rows = table.rows.map(
    ({ height, cells }) => `<a:tr h="${toEmu(height)}">${arrange(cells.map(cell => renderCell(cell, context)))}</a:tr>`,
  )
  return (
    `<p:graphicFrame><p:nvGraphicFramePr><p:cNvPr id="${id}" name="Table ${id}"/><p:cNvGraphicFramePr/><p:nvPr/>` +
    `</p:nvGraphicFramePr><p:xfrm>${renderBox(table.box)}</p:xfrm><a:graphic>` +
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

function renderImage(id: number, shape: ImageShape, context: PartContext): string {
  const { box, alt, image, video, crop = {}, fill } = shape
  const identity = video
    ? renderIdentity(id, `Video ${id}`, alt, '<a:hlinkClick r:id="" action="ppaction://media"/>')
    : renderIdentity(id, `Image ${id}`, alt)
  const edges = Object.entries<number>(crop).map(([side, share]) => ` ${side[0]}="${toPercentage(share)}"`)
  const outline = renderOutline({ box, geometry: RECTANGLE })

  return (
    `<p:pic><p:nvPicPr>${identity}<p:cNvPicPr><a:picLocks noChangeAspect="1"/></p:cNvPicPr>` +
    `<p:nvPr>${video ? renderVideo(context.addMedia(video), context) : ''}</p:nvPr></p:nvPicPr>` +
    `<p:blipFill><a:blip r:embed="${context.addRelationship('image', context.addMedia(image))}"/>` +
    `<a:srcRect${edges.join('')}/><a:stretch><a:fillRect/></a:stretch></p:blipFill>` +
    `<p:spPr>${outline}${fill ? renderFill(fill, context) : ''}</p:spPr></p:pic>`
  )
}

/** The fill is transparent rather than absent, because an unfilled shape is clickable only on its outline. */
function renderLinkArea(id: number, { box, label, link }: LinkShape, context: PartContext): string {
  return (
    `<p:sp><p:nvSpPr>${renderIdentity(id, `Link ${id}`, label, renderLink(link, context))}<p:cNvSpPr/><p:nvPr/>` +
    `</p:nvSpPr><p:spPr>${renderOutline({ box, geometry: RECTANGLE })}` +
    `${renderFill({ color: 'FFFFFF', opacity: 0 }, context)}${renderStroke(undefined, context)}</p:spPr>` +
    `${EMPTY_TEXT_BODY}</p:sp>`
  )
}

export function renderShape(shape: Shape, context: PartContext, id = context.createShapeId()): string {
  switch (shape.type) {
    case 'text':
      return renderText(id, shape, context)
    case 'vector':
      return renderVector(id, shape, context)
    case 'group':
      return renderGroup(id, shape, context)
    case 'table':
      return renderTable(id, shape, context)
    case 'image':
      return renderImage(id, shape, context)
    case 'link':
      return renderLinkArea(id, shape, context)
  }
}

/** Renders the content of a slide, a layout or a master. */
export function renderShapeTree(shapes: string[], { name, fill }: { name?: string; fill?: string } = {}): string {
  const background = fill ? `<p:bg><p:bgPr>${fill}<a:effectLst/></p:bgPr></p:bg>` : ''
  return (
    `<p:cSld${name ? ` name="${name}"` : ''}>${background}<p:spTree><p:nvGrpSpPr><p:cNvPr id="1" name=""/>` +
    `<p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr/>${shapes.join('')}</p:spTree></p:cSld>`
  )
}
