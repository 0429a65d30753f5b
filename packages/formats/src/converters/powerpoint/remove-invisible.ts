/** Removes what a slide doesn't show from its tree, and finds the paragraphs that it may not show. */
import type { Element } from '@xmldom/xmldom'
import type { Point } from '#base/geometry'
import type { Box } from '../../pptx/types.ts'
import type { TextSample } from './estimate-text.ts'
import type { Animations } from './read-animations.ts'
import type { FilledFrame } from './read-frames.ts'
import type { Paint, Painter } from './read-paint.ts'
import type { SourceParagraph, TextRun } from './read-paragraphs.ts'
import type { SlideServices, SourceShape, SourceSlide, XmlPart } from './types.ts'
import { getBounds, inflateBox, intersectBoxes, uniteBoxes } from '../../pptx/boxes.ts'
import { BLACK, isInvisibleOn } from '../colours.ts'
import { findChild, findDescendants, getChildren, removeElement } from '../office/xml.ts'
import { estimateText } from './estimate-text.ts'
import { isMergedAway, readFrames } from './read-frames.ts'
import { createBackgroundPainter, createShapePainter, findFillChild, isInside, readPaint } from './read-paint.ts'
import { findInherited, listLeaves, readFlag, readPlainText, readShapes } from './read-shapes.ts'

/** The sizes at which text is tried. The first is the best estimate. */
const ERRORS = [1, 0.92, 1.08]
const MIN_OPACITY = 0.1
const MIN_COVER_OPACITY = 0.85
/** In points. */
const MIN_TEXT_SIZE = 3
/** In points. A thick line reaches beyond its box. */
const STROKE_REACH = 36
/** A picture may touch a letter without hiding a word. */
const MIN_SAMPLES_UNDER_PICTURE = 2

interface Layer {
  shape: SourceShape
  paintAt: Painter
}

/** What is in front of some text and behind it, nearest first. */
interface Surroundings {
  covers: Layer[]
  backdrops: Painter[]
  slide: SourceSlide
}

export interface DoubtfulParagraph {
  shape: SourceShape
  paragraph: SourceParagraph
  /** If it is only that, a figure can draw the text with its cover. */
  isOnlyCovered: boolean
}

function readTextPaint({ sources }: TextRun, slide: SourceSlide): Paint | undefined {
  const outline = readPaint(findFillChild(findInherited(sources, 'a:ln')), slide)
  const link = findChild(sources[0], 'a:hlinkClick')
  const isStyle = ({ localName }: Element) => localName === 'fontRef' || localName === 'tcTxStyle'
  const fills = sources.map(source =>
    isStyle(source) && readPaint(source, slide)?.color ? source : findFillChild(source),
  )
  const fill = fills.find(Boolean)
  const paint = fill ? readPaint(fill, slide) : { color: slide.colors.tx1 ?? BLACK, opacity: 1, isExact: true }

  // An extension lets a link keep the colour of its text.
  const hasLinkColor = link && findDescendants(link, ['hlinkClr'])[0]?.getAttribute('val') !== 'tx'
  if (paint && hasLinkColor) return { ...paint, color: slide.colors.hlink }
  if (!outline || outline.opacity < MIN_OPACITY) return paint
  return paint && paint.color !== outline.color ? { ...outline, color: undefined } : outline
}

/** Says whether text of a colour disappears in what is behind a point. */
function judgeContrast(color: string | undefined, point: Point, backdrops: Painter[]): 'same' | 'unsure' | 'different' {
  let isExact = true
  for (const paintAt of backdrops) {
    const paint = paintAt(point)
    if (!paint || paint.opacity < MIN_OPACITY) continue
    if (paint.color && !isInvisibleOn(color, paint.color)) return 'different'

    isExact &&= paint.isExact
    if (paint.color && paint.opacity >= MIN_COVER_OPACITY) return isExact ? 'same' : 'unsure'
  }
  return 'different'
}

const isOpaqueAt = ({ paintAt }: Layer, point: Point) => (paintAt(point)?.opacity ?? 0) >= MIN_COVER_OPACITY

/** A box may be there to hide one word, so it counts wherever the word might be. */
function mayCover(cover: Layer, estimates: Point[][]): boolean {
  const [likely = []] = estimates
  const isBox = cover.shape.kind === 'shape' && !cover.shape.text
  if (isBox && estimates.flat().some(point => isOpaqueAt(cover, point) && cover.paintAt(point)?.isExact)) return true
  return likely.filter(point => isOpaqueAt(cover, point)).length >= Math.min(likely.length, MIN_SAMPLES_UNDER_PICTURE)
}

/** `estimates`: the run's points at each size that is tried. */
function judgeRun(run: TextRun, estimates: Point[][], { covers, backdrops, slide }: Surroundings) {
  const [likely = []] = estimates
  const possible = estimates.flat()
  const paint = readTextPaint(run, slide)
  const highlight = readPaint(findInherited(run.sources, 'a:highlight'), slide)
  const getContrast = (point: Point) => judgeContrast(paint?.color, point, [() => highlight, ...backdrops])
  const isOffSlide = (point: Point) => !isInside(slide.presentation.box, point)
  const isCovered = (point: Point) => covers.some(cover => isOpaqueAt(cover, point) && cover.paintAt(point)?.isExact)

  function findCause(): string | undefined {
    if (!paint || paint.opacity < MIN_OPACITY || run.size < MIN_TEXT_SIZE) return 'transparent or tiny text'
    if (possible.every(isOffSlide)) return 'content outside the slide'
    if (possible.every(point => isOffSlide(point) || isCovered(point))) return 'covered text'
    return possible.every(point => getContrast(point) === 'same') ? "text in the background's colour" : undefined
  }

  const faint = likely.filter(point => getContrast(point) !== 'different')
  return {
    cause: findCause(),
    isDoubtful: faint.length > likely.length / 2 || likely.filter(isOffSlide).length >= Math.min(likely.length, 2),
    coveredBy: covers.filter(cover => mayCover(cover, estimates)).map(({ shape }) => shape),
  }
}

function removeHiddenShapes(shapes: SourceShape[], slideBox: Box, report: SlideServices['report']): SourceShape[] {
  return shapes.filter(shape => {
    const isHidden = readFlag(findChild(getChildren(shape.element)[0], 'cNvPr'), 'hidden')
    if (!isHidden && intersectBoxes(shape.box, slideBox)) {
      shape.children = removeHiddenShapes(shape.children, slideBox, report)
      return true
    }

    report(isHidden ? 'hidden shape' : 'content outside the slide')
    removeElement(shape.outerElement)
    return false
  })
}

/** Also removes the stored pictures of the shape and its groups, which show the text. */
export function removeRuns(runs: TextRun[]): void {
  for (const { element } of runs) {
    for (let parent = element.parentElement; parent; parent = parent.parentElement) {
      const fallback = parent.localName === 'AlternateContent' && findChild(parent, 'Fallback')
      if (fallback) removeElement(fallback)
    }
    removeElement(element)
  }
}

export function refreshText(shape: SourceShape): void {
  shape.text = readPlainText(shape.element)
  shape.children.forEach(refreshText)
}

const listWithSmartArt = (shapes: SourceShape[]) => listLeaves(shapes).flatMap(shape => [shape, ...shape.children])

function listLayers(shapes: SourceShape[], part: XmlPart, slide: SourceSlide, services: SlideServices): Layer[] {
  return listWithSmartArt(shapes).flatMap(shape => {
    const cells = shape.kind === 'table' ? readFrames(shape, slide) : []
    const paintCell: Painter = point => cells.find(({ box }) => isInside(box, point))?.paint
    const paintAt = cells.length > 0 ? paintCell : createShapePainter(shape, { ...services, slide, part })
    return paintAt ? [{ shape, paintAt }] : []
  })
}

/** Lists the artwork of the layout and the master, and the background, from front to back. */
function listTemplatePainters(slide: SourceSlide, services: SlideServices): Painter[] {
  const showsLayout = readFlag(slide.root, 'showMasterSp') ?? true
  const showsMaster = showsLayout && (readFlag(slide.layout?.root, 'showMasterSp') ?? true)
  const layers = [showsMaster && slide.master, showsLayout && slide.layout].flatMap(part => {
    if (!part) return []
    const artwork = readShapes(part).filter(({ placeholder }) => !placeholder)
    return listLayers(artwork, part, slide, services)
  })
  return [
    ...layers.map(({ paintAt }) => paintAt).reverse(),
    createBackgroundPainter({ ...services, slide, part: slide }),
  ]
}

export function removeInvisible(
  slide: SourceSlide,
  animations: Animations,
  services: SlideServices,
): DoubtfulParagraph[] {
  slide.shapes = removeHiddenShapes(slide.shapes, slide.presentation.box, services.report)
  for (const cell of findDescendants(slide.root, ['a:tc']).filter(isMergedAway))
    findDescendants(cell, ['a:r', 'a:fld', 'm']).forEach(removeElement)

  const layers = listLayers(slide.shapes, slide, slide, services).reverse()
  const templatePainters = listTemplatePainters(slide, services)
  const doubtful: DoubtfulParagraph[] = []

  function checkFrame(frame: FilledFrame, shape: SourceShape): void {
    const estimates = ERRORS.map(error => estimateText(frame, error).samples)
    const pointsByRun = estimates.map(samples => Map.groupBy(samples, ({ run }) => run))
    const bounds = inflateBox(getBounds(estimates.flat().map(({ point }) => point)), STROKE_REACH)
    const near = layers.filter(layer => intersectBoxes(layer.shape.box, bounds))
    const behind = near.filter(layer => layer.shape.zIndex <= shape.zIndex && layer.shape.kind !== 'table')
    const backdrops = [() => frame.paint, ...behind.map(({ paintAt }) => paintAt), ...templatePainters]
    const shown: TextSample[] = []

    for (const [index, paragraph] of frame.paragraphs.entries()) {
      // The audience sees text before its cover appears, and after it leaves.
      const click = animations.getClick(shape.id, index)
      const inFront = near.filter(
        ({ shape: { zIndex, id } }) => zIndex > shape.zIndex && animations.getClick(id) <= click,
      )
      const covers = inFront.filter(layer => animations.getExitClick(layer.shape.id) === undefined)
      const surroundings = { covers, backdrops, slide }
      const coveredBy: SourceShape[] = []
      let isDoubtful = false

      for (const run of paragraph.runs.filter(({ text }) => text.trim())) {
        const samples = pointsByRun.map(points => points.get(run) ?? [])
        const points = samples.map(list => list.map(({ point }) => point))
        const verdicts = (run.parts.length > 0 ? run.parts : [run]).flatMap(part => {
          const verdict = judgeRun(part, points, surroundings)
          if (!verdict.cause) return verdict

          services.report(verdict.cause)
          removeRuns([part])
          return []
        })

        // A table appears as a whole.
        for (const cover of inFront.filter(layer => !covers.includes(layer) && mayCover(layer, points)))
          animations.delay(
            shape.id,
            shape.kind === 'table' ? undefined : index,
            animations.getExitClick(cover.shape.id)!,
          )

        isDoubtful ||= verdicts.some(verdict => verdict.isDoubtful)
        coveredBy.push(...verdicts.flatMap(verdict => verdict.coveredBy))
        if (verdicts.length > 0) samples[0]?.forEach(sample => shown.push(sample))
      }

      paragraph.runs = paragraph.runs.filter(({ element }) => element.parentNode)
      shape.coveredBy = [...new Set([...shape.coveredBy, ...coveredBy])]
      if (isDoubtful || coveredBy.length > 0) doubtful.push({ shape, paragraph, isOnlyCovered: !isDoubtful })
    }

    const box = shown[0] && inflateBox(getBounds(shown.map(({ point }) => point)), shown[0].run.size / 2)
    if (box) shape.textBox = uniteBoxes([box, shape.textBox ?? box])
  }

  for (const shape of listWithSmartArt(slide.shapes))
    readFrames(shape, slide).forEach(frame => checkFrame(frame, shape))
  slide.shapes.forEach(refreshText)
  return doubtful
}
