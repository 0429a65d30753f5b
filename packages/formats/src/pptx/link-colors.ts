/**
 * Keynote and older versions of PowerPoint ignore a link's own colour, and use the theme's link colour. Where that would
 * be unreadable, the slide's colour map names another of the theme's colours for links.
 */
import type { ArrangedSlide, Layout } from './template/types.ts'
import type { Shape, TextParagraph, TextRun } from './types.ts'
import { chooseBlackOrWhite, getContrast } from './contrast.ts'

/** WCAG's minimums for large text, and for any text. */
const MIN_CONTRAST = 3
const TEXT_CONTRAST = 4.5
/** In order of preference. */
const THEME_COLORS = ['dk1', 'lt1', 'dk2', 'lt2', 'accent1', 'accent2', 'accent3', 'accent4', 'accent5', 'accent6']

interface Link {
  run: TextRun
  /** Its own, or its placeholder's. */
  color: string
}

function listParagraphs(shape: Shape): TextParagraph[] {
  if (shape.type === 'table') return shape.rows.flatMap(({ cells }) => cells.flatMap(cell => cell.paragraphs))
  return shape.type === 'text' ? shape.paragraphs : []
}

function listLinks(shape: Shape, { title, bodies, schemeColors }: Layout): Link[] {
  const index = shape.type === 'text' ? shape.placeholder?.index : undefined
  const placeholder = [title, ...bodies].find(candidate => candidate && candidate.index === index)
  const inherited = placeholder?.color ?? schemeColors.tx1 ?? '000000'
  const runs = listParagraphs(shape).flatMap(paragraph => paragraph.runs)

  return runs.filter(({ link }) => link).map(run => ({ run, color: run.color ?? inherited }))
}

/** A band or a photo may hide the background. Then only colours like the link's own are known to be readable. */
function isReadable(candidate: string, { run: { background }, color }: Link): boolean {
  if (background && getContrast(color, background) >= MIN_CONTRAST)
    return getContrast(candidate, background) >= MIN_CONTRAST

  return getContrast(candidate, color) <= TEXT_CONTRAST / MIN_CONTRAST
}

function replaceRuns(shape: Shape, replace: (run: TextRun) => TextRun): Shape {
  const replaceIn = <Text extends { paragraphs: TextParagraph[] }>(text: Text): Text => ({
    ...text,
    paragraphs: text.paragraphs.map(paragraph => ({ ...paragraph, runs: paragraph.runs.map(replace) })),
  })

  if (shape.type === 'text') return replaceIn(shape)
  if (shape.type !== 'table') return shape
  return { ...shape, rows: shape.rows.map(row => ({ ...row, cells: row.cells.map(replaceIn) })) }
}

export function makeLinksReadable(slide: ArrangedSlide): ArrangedSlide {
  const { colorMap, themeColors } = slide.layout
  const links = slide.shapes.flatMap(shape => listLinks(shape, slide.layout))
  if (links.length === 0) return slide

  const usualName = colorMap.hlink ?? 'hlink'
  const candidates = [usualName, ...THEME_COLORS].flatMap(name => {
    const color = themeColors[name]
    return color ? { name, color, unreadable: links.filter(link => !isReadable(color, link)) } : []
  })
  const [best] = candidates.toSorted((a, b) => a.unreadable.length - b.unreadable.length)
  if (!best) return slide

  // A slide has one link colour, which may not suit both its light and its dark areas.
  const { name, color, unreadable } = best
  const highlight = chooseBlackOrWhite(color)
  const highlighted = new Set(unreadable.map(({ run }) => run))
  const shapes = slide.shapes.map(shape =>
    replaceRuns(shape, run => (highlighted.has(run) ? { ...run, color, highlight } : run)),
  )

  return {
    ...slide,
    shapes,
    colorMap: name === usualName ? undefined : { ...colorMap, hlink: name, folHlink: name },
  }
}
