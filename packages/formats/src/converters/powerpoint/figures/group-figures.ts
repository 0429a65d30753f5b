/** Merges a slide's drawings, overlapping pictures and nearby labels into figures. */
import type { Box } from '../../../pptx/types.ts'
import type { Animations } from '../read-animations.ts'
import type { SlideServices, SourceShape, SourceSlide } from '../types.ts'
import type { Cluster } from './find-clusters.ts'
import type { Figure } from './types.ts'
import { containsBox, inflateBox } from '../../../pptx/boxes.ts'
import { findDescendants } from '../../office/xml.ts'
import { listLeaves } from '../read-shapes.ts'
import { classifyShape, hasImage, isFilled, isPointer, isRectangle, isRule, readGeometry } from './classify-shapes.ts'
import { createFigure } from './create-figure.ts'
import { findClusters, isNear, MIN_OVERLAP, REACH } from './find-clusters.ts'
import { joinImages } from './join-images.ts'

/** `slide` also has the shapes that no figure may take, because they may still cover one. */
type FigureContext = Pick<SlideServices, 'report' | 'canDrawFigures'> & { slide: SourceSlide; animations: Animations }

interface FigureStage {
  figure: Figure
  click: number
}

const BRACE_REACH = 0.25
const RE_SIDE_BRACE = /^(?:left|right)Brac/
/** More lines and arrows than this are a drawing of their own. */
const MAX_ANNOTATION_MARKS = 3
/** This many boxes with text are a diagram, even without a line between them. */
const MIN_DIAGRAM_BOXES = 3

const getTextBox = ({ textBox, box }: SourceShape): Box => textBox ?? box

/** Such a box hides an answer until a click, and is no part of a diagram. */
function isLeavingBox(shape: SourceShape, animations: Animations): boolean {
  const isBox = shape.kind === 'shape' && isRectangle(shape) && isFilled(shape) && !hasImage(shape)
  return isBox && !shape.text && animations.getExitClick(shape.id) !== undefined
}

function isMarking(mark: SourceShape, text: SourceShape, slideWidth: number): boolean {
  // A brace stands clear of the longest line that it spans.
  const gap = RE_SIDE_BRACE.test(readGeometry(mark)) ? BRACE_REACH * slideWidth : 0
  return isNear(inflateBox(getTextBox(text), gap, 0), mark.box, REACH.body * slideWidth)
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

/** Reports the marks that lose their meaning without the text beside them. */
function findDiagrams(clusters: Cluster[], body: SourceShape[], { slide, report }: FigureContext): Cluster[] {
  const texts = listLeaves(body).filter(({ text }) => text)
  const isAtText = (mark: SourceShape) => texts.some(text => isMarking(mark, text, slide.presentation.box.width))
  const isCovered = ({ box, zIndex }: SourceShape) =>
    body.some(front => front.zIndex > zIndex && isFilled(front) && isNear(box, front.box, -MIN_OVERLAP))

  return clusters.filter(({ role, shapes }) => {
    const leaves = listLeaves(shapes)
    const isFigure = role === 'drawing' ? isDiagram(leaves, isAtText) : role === 'picture' && shapes.some(isCovered)

    const marks = leaves.filter(leaf => isPointer(leaf) || (!isFigure && leaf.kind === 'shape' && !leaf.text))
    if (marks.some(isAtText)) report('arrow, brace or other mark at the text')
    else if (!isFigure && marks.length > 0) report('line or shape without text')
    return isFigure
  })
}

/** Returns the diagrams, joined with each other and with the pictures that appear on the same click. */
function joinByClick(clusters: Cluster[], diagrams: Cluster[], hasText: boolean, context: FigureContext): Cluster[] {
  const getClick = ({ shapes }: Cluster) => Math.min(...shapes.map(({ id }) => context.animations.getClick(id)))

  return [...Map.groupBy(clusters, getClick).values()].flatMap(group => {
    const images = group.filter(cluster => cluster.role === 'picture' || diagrams.includes(cluster))
    const labels = group.filter(({ role }) => role === 'label')
    return joinImages(images, labels, hasText, context.slide) ?? group.filter(cluster => diagrams.includes(cluster))
  })
}

/** Returns the figure, and if boxes leave it, a second one without them. */
function createStages(members: SourceShape[], box: Box, { slide, animations, report }: FigureContext): FigureStage[] {
  const clicks = [...members, ...listLeaves(members)].map(({ id }) => animations.getClick(id))
  const click = Math.min(...clicks)
  const lastClick = Math.max(...clicks)

  // What comes later may be an answer, and covers nothing yet.
  const shapes = slide.shapes.filter(({ id }) => animations.getClick(id) <= lastClick)
  const figure = createFigure({ ...slide, shapes }, members, box)
  if (lastClick > click) report('clicks within a diagram, which appears at once')

  const leaving = shapes.filter(shape => isLeavingBox(shape, animations) && isNear(box, shape.box, -MIN_OVERLAP))
  if (leaving.length === 0) return [{ figure, click }]

  const stays = (shape: SourceShape) => !leaving.includes(shape)
  const exitClick = Math.max(click, ...leaving.map(({ id }) => animations.getExitClick(id)!))
  const remaining = slide.shapes.filter(
    shape => stays(shape) && animations.getClick(shape.id) <= Math.max(lastClick, exitClick),
  )
  const uncovered = createFigure({ ...slide, shapes: remaining }, members.filter(stays), box)

  // The labels would give the answers away.
  return [
    { figure: { ...figure, labels: [] }, click },
    { figure: uncovered, click: exitClick },
  ]
}

/**
 * @param available the shapes that a figure may take, which excludes the title
 * @param context their slide
 * @returns the figures, and the remaining shapes in their order
 */
export function groupFigures(
  available: SourceShape[],
  context: FigureContext,
): { figures: FigureStage[]; rest: SourceShape[] } {
  const { slide, animations, report } = context
  const content = new Set(available.filter(shape => !isLeavingBox(shape, animations)))
  const items = slide.shapes.map((shape): Cluster => {
    const role = content.has(shape) ? classifyShape(shape, slide) : 'body'
    return { role, box: role === 'label' && !isFilled(shape) ? getTextBox(shape) : shape.box, shapes: [shape] }
  })
  const body = items.filter(({ role }) => role === 'body').flatMap(({ shapes }) => shapes)
  const clusters = findClusters(
    items.filter(({ role }) => role !== 'body'),
    slide.presentation.box.width,
  )

  const diagrams = findDiagrams(clusters, body, context)
  const inDiagrams = new Set(diagrams.flatMap(({ shapes }) => shapes))
  const hasText = available.some(shape => shape.text && !inDiagrams.has(shape))
  const drawings = context.canDrawFigures ? joinByClick(clusters, diagrams, hasText, context) : diagrams

  const drawn = new Set<SourceShape>()
  const figures = drawings.flatMap(drawing => {
    // A table or a note amid a drawing would leave an empty box in it.
    const isEnclosed = ({ box }: SourceShape) =>
      diagrams.some(diagram => drawing.shapes.includes(diagram.shapes[0]!) && containsBox(diagram.box, box))
    const members = [
      ...drawing.shapes,
      ...body.filter(shape => content.has(shape) && isFilled(shape) && isEnclosed(shape)),
    ]
    members.forEach(shape => drawn.add(shape))

    if (members.some(({ element }) => findDescendants(element, ['a:hlinkClick']).length > 0))
      report('link in a diagram')
    return createStages(members, drawing.box, context)
  })

  return { figures, rest: available.filter(shape => !drawn.has(shape)) }
}
