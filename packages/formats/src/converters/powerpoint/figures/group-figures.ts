/** Merges a slide's drawings, overlapping pictures and nearby labels into figures. */
import type { Box } from '../../../pptx/types.ts'
import type { SourceShape, SourceSlide } from '../types.ts'
import type { Role } from './classify-shapes.ts'
import type { Figure } from './types.ts'
import { containsBox, getArea, inflateBox, intersectBoxes, uniteBoxes } from '../../../pptx/boxes.ts'
import { findDescendants } from '../../office/xml.ts'
import { listLeaves } from '../read-shapes.ts'
import { classifyShape, hasImage, isFilled, isPointer, isRectangle, isRule, readGeometry } from './classify-shapes.ts'
import { createFigure } from './create-figure.ts'

interface Cluster {
  role: Role
  box: Box
  shapes: SourceShape[]
}

/** How far a drawing reaches for each kind of neighbour, as a share of the slide's width. */
const REACH: Record<Role, number> = { drawing: 0.06, label: 0.045, picture: 0.015, body: 0.01 }
const BRACE_REACH = 0.25
const RE_SIDE_BRACE = /^(?:left|right)Brac/
/** In points. Pictures that are placed side by side often overlap by less. */
const MIN_OVERLAP = 2
/** More lines and arrows than this are a drawing of their own. */
const MAX_ANNOTATION_MARKS = 3
/** This many boxes with text are a diagram, even without a line between them. */
const MIN_DIAGRAM_BOXES = 3

const getTextBox = ({ textBox, box }: SourceShape): Box => textBox ?? box
const isNear = (a: Box, b: Box, gap: number): boolean => intersectBoxes(inflateBox(a, gap), b) !== undefined

function isMarking(mark: SourceShape, text: SourceShape, slideWidth: number): boolean {
  // A brace stands clear of the longest line that it spans.
  const gap = RE_SIDE_BRACE.test(readGeometry(mark)) ? BRACE_REACH * slideWidth : 0
  return isNear(inflateBox(getTextBox(text), gap, 0), mark.box, REACH.body * slideWidth)
}

function isOnPicture({ shapes, box }: Cluster, picture: Box): boolean {
  if (shapes.some(isFilled)) return isNear(picture, box, -MIN_OVERLAP)
  const overlap = intersectBoxes(box, picture)
  return overlap !== undefined && getArea(overlap) > getArea(box) / 2
}

function belongTogether(a: Cluster, b: Cluster, slideWidth: number): boolean {
  if (a.role === 'drawing') return isNear(a.box, b.box, REACH[b.role] * slideWidth)
  if (b.role === 'drawing') return belongTogether(b, a, slideWidth)
  return a.role === 'picture' ? isOnPicture(b, a.box) : b.role === 'picture' && isOnPicture(a, b.box)
}

function findClusters(items: Cluster[], slideWidth: number): Cluster[] {
  const clusters = new Set<Cluster>()
  for (let cluster of items) {
    // A grown cluster may reach one that it didn't before.
    for (;;) {
      const current = cluster
      const neighbours = [...clusters].filter(other => belongTogether(current, other, slideWidth))
      if (neighbours.length === 0) break

      neighbours.forEach(other => clusters.delete(other))
      const merged = [...neighbours, cluster]
      const box = uniteBoxes(merged.map(({ box }) => box))
      cluster = { role: 'drawing', box, shapes: merged.flatMap(({ shapes }) => shapes) }
    }
    clusters.add(cluster)
  }
  return [...clusters]
}

/** Whether shapes say more than their text does. A frame around a note doesn't, nor does a brace beside a list. */
function isDiagram(leaves: SourceShape[], isAtText: (mark: SourceShape) => boolean): boolean {
  if (leaves.some(hasImage)) return true

  const marks = leaves.filter(({ kind, text }) => !text && kind !== 'text')
  const labels = leaves.filter(({ text }) => text)
  const boxCount = labels.filter(({ kind }) => kind === 'shape').length
  if (boxCount >= MIN_DIAGRAM_BOXES || marks.length > MAX_ANNOTATION_MARKS) return true

  const isHighlight = (mark: SourceShape) => readGeometry(mark) === 'ellipse' && isAtText(mark)
  if (!marks.every(mark => isPointer(mark) || isRectangle(mark) || isHighlight(mark))) return true
  if (marks.length === 0) return false
  if (marks.some(isAtText) || (marks.length === 1 && marks.every(isRule))) return boxCount > 1

  if (marks.some(isPointer)) return labels.length > 0

  // A rectangle is a frame for the text in it, unless its sides have names.
  return labels.filter(({ box }) => !marks.some(mark => isNear(mark.box, box, -MIN_OVERLAP))).length > 1
}

/**
 * @param available the shapes that a figure may take, which excludes the title
 * @param slide its other shapes may still cover a figure
 * @param report is told about marks that lose their meaning without the text beside them
 * @returns the figures, and the remaining shapes in their order
 */
export function groupFigures(
  available: SourceShape[],
  slide: SourceSlide,
  report: (description: string) => void,
): { figures: Figure[]; rest: SourceShape[] } {
  const { width } = slide.presentation.box
  const availableSet = new Set(available)
  const items = slide.shapes.map((shape): Cluster => {
    const role = availableSet.has(shape) ? classifyShape(shape, slide) : 'body'
    return { role, box: role === 'label' && !isFilled(shape) ? getTextBox(shape) : shape.box, shapes: [shape] }
  })
  const body = items.filter(({ role }) => role === 'body').flatMap(({ shapes }) => shapes)
  const texts = listLeaves(body).filter(({ text }) => text)
  const isAtText = (mark: SourceShape) => texts.some(text => isMarking(mark, text, width))
  const isCovered = ({ box, zIndex }: SourceShape) =>
    body.some(front => front.zIndex > zIndex && isFilled(front) && isNear(box, front.box, -MIN_OVERLAP))

  const figures: Figure[] = []
  const drawn = new Set<SourceShape>()
  const candidates = items.filter(({ role }) => role !== 'body')
  for (const { role, shapes, box } of findClusters(candidates, width)) {
    const leaves = listLeaves(shapes)
    const isFigure = role === 'drawing' ? isDiagram(leaves, isAtText) : role === 'picture' && shapes.some(isCovered)

    if (isFigure) {
      // A table or a note amid a drawing would leave an empty box in it.
      const enclosed = body.filter(shape => availableSet.has(shape) && isFilled(shape) && containsBox(box, shape.box))
      const members = [...shapes, ...enclosed]
      figures.push(createFigure(slide, members, box))
      members.forEach(shape => drawn.add(shape))
      if (members.some(({ element }) => findDescendants(element, ['a:hlinkClick']).length > 0))
        report('link in a diagram')
    }

    const marks = leaves.filter(leaf => isPointer(leaf) || (!isFigure && leaf.kind === 'shape' && !leaf.text))
    if (marks.some(isAtText)) report('arrow, brace or other mark at the text')
    else if (!isFigure && marks.length > 0) report('line or shape without text')
  }

  return { figures, rest: available.filter(shape => !drawn.has(shape)) }
}
