/** Serializes a shape's position, outline and stroke as DrawingML. */
import type { Point } from '#base/geometry'
import type { Box, Geometry, Stroke, Subpath, VectorShape } from '../types.ts'
import type { PartContext } from './part-context.ts'
import { renderFill, toEmu, toPercentage } from './text-xml.ts'

const CAPS = { butt: 'flat', round: 'rnd', square: 'sq' }
const JOINS = { miter: '<a:miter lim="400000"/>', round: '<a:round/>', bevel: '<a:bevel/>' }
/** By the number of a segment's points. */
const SEGMENT_TAGS = ['', 'lnTo', 'quadBezTo', 'cubicBezTo']

/** The prefix `ch` gives the coordinates of a group's children. */
export function renderBox({ x, y, width, height }: Box, prefix?: 'ch'): string {
  const [offset, extent] = prefix ? ['chOff', 'chExt'] : ['off', 'ext']
  return `<a:${offset} x="${toEmu(x)}" y="${toEmu(y)}"/><a:${extent} cx="${toEmu(width)}" cy="${toEmu(height)}"/>`
}

function renderSubpath({ start, segments, isClosed }: Subpath, origin: Box): string {
  const renderPoint = ([x, y]: Point) => `<a:pt x="${toEmu(x - origin.x)}" y="${toEmu(y - origin.y)}"/>`
  const commands = segments.map(points => {
    const tag = SEGMENT_TAGS[points.length]
    return `<a:${tag}>${points.map(renderPoint).join('')}</a:${tag}>`
  })
  return `<a:moveTo>${renderPoint(start)}</a:moveTo>${commands.join('')}${isClosed ? '<a:close/>' : ''}`
}

function renderGeometry({ geometry, box, fill }: Outline): string {
  if (geometry.type !== 'path') {
    const share = geometry.type === 'roundRect' && Math.min(0.5, geometry.radius / Math.min(box.width, box.height))
    const adjustment = share ? `<a:gd name="adj" fmla="val ${toPercentage(share)}"/>` : ''
    return `<a:prstGeom prst="${geometry.type}"><a:avLst>${adjustment}</a:avLst></a:prstGeom>`
  }

  const { viewBox, outlines } = geometry
  const attributes = `w="${toEmu(viewBox.width) || 1}" h="${toEmu(viewBox.height) || 1}"${fill ? '' : ' fill="none"'}`
  const paths = outlines.map(
    subpaths => `<a:path ${attributes}>${subpaths.map(subpath => renderSubpath(subpath, viewBox)).join('')}</a:path>`,
  )
  return (
    '<a:custGeom><a:avLst/><a:gdLst/><a:ahLst/><a:cxnLst/><a:rect l="0" t="0" r="r" b="b"/>' +
    `<a:pathLst>${paths.join('')}</a:pathLst></a:custGeom>`
  )
}

interface Outline extends Pick<VectorShape, 'box' | 'rotation'> {
  geometry: Geometry
  fill?: unknown
}

/** Renders a shape's transform and geometry. */
export function renderOutline(shape: Outline): string {
  const { box, geometry, rotation } = shape
  const attributes = [
    rotation && ` rot="${Math.round(((rotation + 360) % 360) * 60_000)}"`,
    geometry.type === 'line' && ` flipH="${Number(geometry.flipsX)}" flipV="${Number(geometry.flipsY)}"`,
  ]
  return `<a:xfrm${attributes.filter(Boolean).join('')}>${renderBox(box)}</a:xfrm>${renderGeometry(shape)}`
}

/** The presets would change the spacing. Unlike in SVG, a dash's length includes its caps. */
function renderDashes({ dashes, width, cap = 'butt' }: Stroke): string {
  if (!dashes) return ''

  const caps = cap === 'butt' ? 0 : 1
  const stops = dashes.flatMap((dash, index) => {
    if (index % 2 === 1) return []
    const gap = dashes[index + 1] ?? dash
    return `<a:ds d="${toPercentage(dash / width + caps)}" sp="${toPercentage(Math.max(0.1, gap / width - caps))}"/>`
  })
  return `<a:custDash>${stops.join('')}</a:custDash>`
}

export function renderStroke(stroke: Stroke | undefined, context: PartContext): string {
  if (!stroke) return '<a:ln><a:noFill/></a:ln>'

  const { width, cap = 'butt', join = 'miter', startArrow, endArrow } = stroke
  const arrows = Object.entries({ headEnd: startArrow, tailEnd: endArrow }).map(([tag, size]) =>
    size ? `<a:${tag} type="triangle" w="${size}" len="${size}"/>` : '',
  )
  const children = [renderFill(stroke, context), renderDashes(stroke), JOINS[join], ...arrows]
  return `<a:ln w="${toEmu(width)}" cap="${CAPS[cap]}">${children.join('')}</a:ln>`
}
