/** Finds the colour behind text: `RRGGBB`, a pattern, or undefined where the layer below shows through. */
import type { Element } from '@xmldom/xmldom'
import type { Styles } from './styles.ts'
import { BLACK, isInvisibleOn, WHITE } from '../colours.ts'
import {
  findChild,
  findChildren,
  findDescendants,
  getAttribute,
  getChildren,
  getName,
  listContent,
  readValue,
} from '../office/xml.ts'
import { findProperty } from './styles.ts'

/** A background of several or unknown colours, on which all text counts as visible. */
const PATTERN = 'pattern'
const HIGHLIGHTS: Record<string, string> = {
  white: WHITE,
  black: BLACK,
  yellow: 'FFFF00',
  red: 'FF0000',
  green: '00FF00',
  blue: '0000FF',
  cyan: '00FFFF',
  magenta: 'FF00FF',
}
/** The bits of `w:tblLook` that enable a table style's formatting for each edge, by priority. */
const TABLE_EDGES = { firstRow: 0x20, lastRow: 0x40, firstCol: 0x80, lastCol: 0x100 }
const RE_WHITE_NAME = /^(?:bg1|lt1|white|window|#?fff(?:fff)?)\b/i

/** `sources` are property elements, such as `w:rPr`, in order of priority. */
export function readShading(sources: (Element | undefined)[]): string | undefined {
  const shading = findProperty(sources, 'w:shd')
  const [pattern = 'clear', colour = 'auto', fill = 'auto'] = ['w:val', 'w:color', 'w:fill'].map(
    name => getAttribute(shading, name)?.value,
  )
  if (pattern === 'solid') return colour === 'auto' ? BLACK : colour
  if (pattern === 'nil') return undefined
  return pattern === 'clear' ? (fill === 'auto' ? undefined : fill) : PATTERN
}

export function readHighlight(sources: (Element | undefined)[]): string | undefined {
  const name = readValue(findProperty(sources, 'w:highlight')) ?? 'none'
  return name === 'none' ? undefined : (HIGHLIGHTS[name] ?? PATTERN)
}

/** Whether a table style's formatting for an edge applies. Returns undefined if the table doesn't say. */
export function isEdgeStyled(table: Element, edge: keyof typeof TABLE_EDGES): boolean | undefined {
  const look = findChild(table, 'w:tblPr', 'w:tblLook')
  const flag = getAttribute(look, `w:${edge.replace('Col', 'Column')}`)?.value
  if (flag) return ['1', 'true', 'on'].includes(flag)
  const bits = readValue(look)
  return bits ? (Number.parseInt(bits, 16) & TABLE_EDGES[edge]) !== 0 : undefined
}

/** Returns the shading of each cell, set directly or by the table's style. */
export function readCellShading(table: Element, styles: Styles): [Element, string | undefined][] {
  const chain = styles.getChain(readValue(table, 'w:tblPr', 'w:tblStyle') ?? '')
  const conditional = chain.flatMap(style => findChildren(style, 'w:tblStylePr'))
  const edges = (Object.keys(TABLE_EDGES) as (keyof typeof TABLE_EDGES)[])
    .filter(edge => isEdgeStyled(table, edge) !== false)
    .map(edge => {
      const formats = conditional.filter(format => getAttribute(format, 'w:type')?.value === edge)
      return { edge, shading: readShading(formats.map(format => findChild(format, 'w:tcPr'))) }
    })
  const base = readShading([table, ...chain].flatMap(one => [findChild(one, 'w:tcPr'), findChild(one, 'w:tblPr')]))
  return listContent(table, ['w:tr']).flatMap((row, y, rows) =>
    listContent(row, ['w:tc']).map((cell, x, cells): [Element, string | undefined] => {
      const isAt = { firstRow: !y, lastRow: y === rows.length - 1, firstCol: !x, lastCol: x === cells.length - 1 }
      const styled = edges.find(({ edge, shading }) => isAt[edge] && shading)?.shading
      return [cell, readShading([findChild(cell, 'w:tcPr')]) ?? styled ?? base]
    }),
  )
}

function isFilledShape(shape: Element): boolean {
  if (getName(shape) !== 'wsp') {
    const isFilled = !(shape.getAttribute('filled') ?? '').startsWith('f')
    return isFilled && !RE_WHITE_NAME.test(shape.getAttribute('fillcolor') || 'white')
  }
  const reference = findChild(shape, 'style', 'a:fillRef')
  const fill =
    getChildren(findChild(shape, 'spPr')).find(child => getName(child).endsWith('Fill')) ??
    (reference?.getAttribute('idx') === '0' ? undefined : reference)
  if (!fill || getName(fill) === 'a:noFill') return false
  const [colour] = getChildren(fill)
  const value = colour?.getAttribute('val') ?? ''
  // A child of the colour darkens it.
  return getChildren(colour).length > 0 || !(RE_WHITE_NAME.test(value) || isInvisibleOn(value, WHITE))
}

/** A text box may lie on any shape or image of its drawing. */
export function readDrawingBackground(drawing: Element): string | undefined {
  const hasArtwork =
    findDescendants(drawing, ['a:blip', 'v:imagedata']).length > 0 ||
    findDescendants(drawing, ['wsp', 'v:shape', 'v:rect', 'v:roundrect', 'v:oval']).some(isFilledShape)
  return hasArtwork ? PATTERN : undefined
}
