/** Lists the frames that hold a shape's text: its own, or a table's cells. */
import type { Element } from '@xmldom/xmldom'
import type { TextFrame } from './estimate-text.ts'
import type { Paint } from './read-paint.ts'
import type { SourceShape, SourceSlide } from './types.ts'
import { getBounds, getCenter, listCorners, rotatePoint } from '../../pptx/boxes.ts'
import { findChild, findChildren, getChildren } from '../office/xml.ts'
import { estimateText } from './estimate-text.ts'
import { findFillChild, readPaint, UNKNOWN_PAINT } from './read-paint.ts'
import { readInherited, readParagraphs, readShapeParagraphs } from './read-paragraphs.ts'
import { findTarget } from './read-presentation.ts'
import { EMU_PER_POINT, findInherited, readFlag } from './read-shapes.ts'

export interface FilledFrame extends TextFrame {
  /** A cell's. */
  paint?: Paint
}

export function findTable({ element }: SourceShape): Element | undefined {
  return findChild(element, 'a:graphic', 'a:graphicData', 'a:tbl')
}

export function isMergedAway(cell: Element): boolean {
  return Boolean(readFlag(cell, 'hMerge') || readFlag(cell, 'vMerge'))
}

export function readThemeFont({ theme }: SourceSlide): string {
  const font = findChild(theme?.root, 'a:themeElements', 'a:fontScheme', 'a:minorFont', 'a:latin')
  return font?.getAttribute('typeface') ?? ''
}

function readCellFrames(table: Element, shape: SourceShape, slide: SourceSlide): FilledFrame[] {
  const { presentation } = slide
  const options = findChild(table, 'a:tblPr')
  const styleId = findChild(options, 'a:tableStyleId')?.textContent
  const styles = getChildren(presentation.readSharedPart(findTarget(presentation, 'tableStyles'))?.root)
  const style = findChild(options, 'a:tableStyle') ?? styles.find(style => style.getAttribute('styleId') === styleId)
  const widths = getChildren(findChild(table, 'a:tblGrid')).map(column => Number(column.getAttribute('w')))
  const sumWidths = (start: number, end: number) =>
    widths.slice(start, end).reduce((sum, width) => sum + width, 0) / EMU_PER_POINT
  const themeFont = readThemeFont(slide)
  const rows = findChildren(table, 'a:tr')
  let y = shape.box.y

  function listStyleParts(row: number, column: number): (Element | undefined)[] {
    const isAt = {
      firstRow: !row,
      lastRow: row === rows.length - 1,
      firstCol: !column,
      lastCol: column === widths.length - 1,
    }
    const edges = Object.entries(isAt).flatMap(([edge, isAtEdge]) => (isAtEdge && readFlag(options, edge) ? edge : []))
    const bands = readFlag(options, 'bandRow')
      ? [`band${((row + Number(readFlag(options, 'firstRow') ?? 0)) % 2) + 1}H`]
      : []
    return [...edges, ...bands, 'wholeTbl'].map(name => findChild(style, `a:${name}`))
  }

  function readCell(cell: Element, row: number, column: number): FilledFrame {
    const parts = listStyleParts(row, column)
    const properties = findChild(cell, 'a:tcPr')
    const fill = findFillChild(properties) ?? findFillChild(findInherited(parts, 'a:tcStyle', 'a:fill'))
    const textStyle = parts.map(part => findChild(part, 'a:tcTxStyle')).find(text => getChildren(text).length > 0)
    const width = sumWidths(column, column + (Number(cell.getAttribute('gridSpan')) || 1))
    const height = Number(rows[row]?.getAttribute('h')) / EMU_PER_POINT

    return {
      paragraphs: readParagraphs(findChild(cell, 'a:txBody'), shape, slide, textStyle),
      box: { x: shape.box.x + sumWidths(0, column), y, width, height },
      rotation: 0,
      properties: [properties],
      themeFont,
      // A file may name a built-in style without defining it.
      paint: !fill && styleId && !style ? UNKNOWN_PAINT : readPaint(fill ?? findChild(style, 'a:tblBg'), slide),
    }
  }

  return rows.flatMap((row, index) => {
    const frames = findChildren(row, 'a:tc').flatMap((cell, at) =>
      isMergedAway(cell) ? [] : readCell(cell, index, at),
    )

    // A row grows with its text.
    const height = frames.reduce((most, frame) => Math.max(most, frame.box.height, estimateText(frame).height), 0)
    frames.forEach(frame => (frame.box.height = height))
    y += height
    return frames
  })
}

export function readFrames(shape: SourceShape, slide: SourceSlide): FilledFrame[] {
  const table = findTable(shape)
  if (table) return readCellFrames(table, shape, slide)
  if (!shape.text) return []

  const properties = shape.sources.map(source => findChild(source, 'txBody', 'a:bodyPr'))
  const isVertical = (readInherited(properties, 'vert') ?? 'horz') !== 'horz'
  const rotation = shape.rotation + (isVertical ? 90 : 0)

  // The shape's box is upright, so a quarter turn has swapped its sides.
  const [centerX, centerY] = getCenter(shape.box)
  const corners = listCorners(shape.box).map(([x, y]) =>
    rotatePoint([x - centerX, y - centerY], 90 * Math.round(rotation / 90)),
  )
  const box = getBounds(corners.map(([x, y]) => [x + centerX, y + centerY]))

  return [{ paragraphs: readShapeParagraphs(shape, slide), box, rotation, properties, themeFont: readThemeFont(slide) }]
}
