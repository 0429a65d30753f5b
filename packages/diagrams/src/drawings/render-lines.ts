import type { Point } from '#base/geometry'
import type { Surface } from './find-surfaces.ts'
import type { PartStyle, RenderContext, ShapePart } from './types.ts'
import { hasColour } from './blend-tints.ts'
import { hasDarkPalette, splitClicks } from './find-surfaces.ts'
import { getOriginal, movePoint } from './moves.ts'
import { chooseInk } from './render-labels.ts'
import { applyPalette, formatClasses, formatPath, getClickAttributes, renderTag } from './render-tag.ts'
import { isPanel, listShapesBelow, listShapesNear, splitLine } from './split-lines.ts'

/** A line takes the ink of text. A pale solid is light in both schemes, so there it can keep its hue, as a ray in a lens. */
function choosePanelInk(style: PartStyle, surface: Surface): (string | false | undefined)[] {
  const isOnPale = surface.shape?.kind === 'solid' && surface.shape.style.tone === 'pale'
  return isOnPale && hasColour(style) ? ['on-pale', style.hue] : chooseInk(style, surface)
}

/** Draws a piece of a line for each surface below it. */
function renderStroke(kind: string, path: string, style: PartStyle, below: ShapePart[], clicks: number): string[] {
  return splitClicks(style, below, clicks).flatMap(surface => {
    const { shape, from } = surface
    const isOnPanel = shape !== undefined && isPanel(shape)
    if (kind === 'halo' && !isOnPanel) return []

    const classes = formatClasses(
      kind,
      ...(isOnPanel ? choosePanelInk(style, surface) : [style.hue, style.tone]),
      ...style.modifiers,
    )
    // The next copy covers this one. Ending it sooner would add a page to the PDF.
    const to = Math.min(style.to, shape?.style.to ?? Infinity)
    const markup = renderTag('path', { class: classes, d: path, ...getClickAttributes({ from, to }, clicks) })
    return applyPalette(markup, hasDarkPalette(shape))
  })
}

/** A head across a panel's edge keeps its colour, and gets a halo in the panel's ink. */
function renderHead(corners: Point[], style: PartStyle, shapes: ShapePart[], clicks: number): string[] {
  const path = `${formatPath(corners)}Z`
  const stacks = corners.map(corner => listShapesBelow(movePoint(corner, style), shapes))
  const below = stacks.find(stack => stack.length > 0) ?? []
  if (stacks.every(stack => stack.length > 0)) return renderStroke('head', path, style, below, clicks)

  return [...renderStroke('halo', path, style, below, clicks), ...renderStroke('head', path, style, [], clicks)]
}

export function renderLine(line: ShapePart, { parts, spacing, clicks }: RenderContext): string {
  const { kind, path, style, arrowheads } = getOriginal(line)
  const shapes = listShapesNear(line, parts)
  const segments = shapes.length > 0 ? splitLine(line, shapes, spacing) : []

  const body =
    segments.length > 1
      ? segments.flatMap(({ points, below }) => renderStroke(kind, formatPath(points), style, below, clicks))
      : renderStroke(kind, path, style, segments[0]?.below ?? [], clicks)
  return [...body, ...arrowheads.flatMap(head => renderHead(head, style, shapes, clicks))].join('')
}
