import type {
  Box,
  IllustrationFrame,
  IllustrationPart,
  Language,
  MessageFormatter,
  NodeInput,
  PodInput,
  Shape,
} from '#kubernetes/drawing'
import type { Paint } from '../component-shapes.ts'
import type { QuestionJar, QuestionLayout } from './question-layout.ts'
import {
  createCross,
  createLabel,
  createPart,
  createPath,
  createRect,
  createText,
  drawSuccessBadge,
  edge,
  faint,
  getMessages,
  ink,
  measureText,
  paper,
  red,
  round,
  served,
  soft,
} from '#kubernetes/drawing'
import { DASH, drawHexagon, drawPanel, FAILED_PAINT, getTintedPaint, PENDING_PAINT } from '../component-shapes.ts'
import { drawIcon } from '../icons.ts'
import { drawBold, drawCentredLines, drawLines, drawMachine, middle } from '../shapes.ts'
import { FLOOR, layOutQuestion, LID_HEIGHT } from './question-layout.ts'

type QuestionContext = QuestionLayout & { t: MessageFormatter; isPortrait: boolean }

const INSET = 6
/** In px per CPU. Below the first, free CPUs share one cell, and below the second, cells have no icon. */
const MIN_SCALE = { cell: 10, icon: 28 }

/** The box of some CPUs in a jar, counted from its floor. */
function getBlock({ x, w }: QuestionJar, from: number, count: number, scale: number): Box {
  return {
    x: x + INSET,
    y: round(FLOOR - (from + count) * scale - 2),
    w: w - 2 * INSET,
    h: round(Math.max(2, count * scale - 3)),
  }
}

function drawFreeCells(jar: QuestionJar, scale: number): Shape[] {
  const free = jar.cpu - jar.requested
  const size = scale < MIN_SCALE.cell ? free : 1

  return Array.from({ length: free > 0 ? Math.ceil(free / size) : 0 }, (_, index) => {
    const { x, y, w, h } = getBlock(jar, jar.requested + index * size, Math.min(size, free - index * size), scale)
    const icon = h >= MIN_SCALE.icon && size === 1 ? [drawIcon('chip', [jar.centre, y + h / 2], 22, edge)] : []
    return [createRect(x, y, w, h, { r: 5, fill: paper, stroke: edge, width: 1 }), ...icon]
  }).flat()
}

function drawRequested(jar: QuestionJar, { scale, t }: QuestionContext): Shape[] {
  if (jar.requested === 0) return []

  const box = getBlock(jar, 0, jar.requested, scale)
  const y = box.y + box.h / 2
  const hasTwoLines = box.h >= 56

  return [
    drawPanel(box, { fill: faint }, 5),
    ...(hasTwoLines ? drawBold(jar.centre, y - 13, t('cpus', { count: jar.requested })) : []),
    ...(box.h >= 25 ? drawCentredLines(jar.centre, hasTwoLines ? y + 13 : y, t('requested')) : []),
  ]
}

function drawJar(jar: QuestionJar, context: QuestionContext, nameColour = ink): IllustrationPart {
  const { jars, width, scale, t, isPortrait } = context
  const { x, y, w, h, centre, rim, taint } = jar
  const areaWidth = width / jars.length - 4
  const allocatable = t('allocatable', { count: jar.cpu }).replace(': ', isPortrait ? ':\n' : ': ')
  const lid = [
    createRect(x - 4, rim, w + 8, LID_HEIGHT - 2, { r: 5, fill: ink }),
    createLabel(centre, rim + 21, t('taint', { key: taint?.split('/').at(-1) ?? '' }), {
      ...middle,
      weight: 700,
      fill: paper,
      maxWidth: w,
    }),
  ]

  const shapes = [
    drawFreeCells(jar, scale),
    drawRequested(jar, context),
    drawMachine(x, y - 2, w, h + 2),
    taint ? lid : [],
    createLabel(centre, FLOOR + 27, jar.name, {
      ...middle,
      size: 22,
      weight: 700,
      fill: nameColour,
      maxWidth: areaWidth,
    }),
    drawLines(centre, FLOOR + 52, allocatable, { ...middle, fill: soft }),
  ]
  const choice = {
    x: centre - areaWidth / 2,
    y: rim - 8,
    width: areaWidth,
    height: FLOOR + (isPortrait ? 92 : 67) - rim,
  }
  return createPart(jar.name, shapes, { choice })
}

/** B, with an icon for each CPU if they fit. */
function drawPodBlock(box: Box, request: number, paint: Paint): Shape[] {
  const { x, y, w, h } = box
  const chipCount = Number.isInteger(request) && h / request >= MIN_SCALE.icon ? request : 0
  const chips = Array.from({ length: chipCount }, (_, index) =>
    drawIcon('chip', [x + 22, y + ((index + 0.5) * h) / chipCount], 22, paint.text),
  )
  const r = Math.min(29, h / 2 - 3)
  const pod = drawHexagon(
    [x + w / 2 + (chipCount && 17), y + h / 2],
    r,
    'B',
    PENDING_PAINT,
    Math.max(20, Math.round(r)),
  )

  return [drawPanel(box, paint, 6), ...chips, ...(h >= 32 ? pod : [])]
}

function getBoxAbove(jar: QuestionJar, height: number, gap: number): Box {
  return { x: jar.x + INSET, y: jar.rim - gap - height, w: jar.w - 2 * INSET, h: height - 3 }
}

function drawWaitingPod({ podJar, podHeight, request, t }: QuestionContext): IllustrationPart {
  const box = { ...getBoxAbove(podJar, podHeight, 0), y: 48 }
  const paint = getTintedPaint('kubelet')
  return createPart('pod', [
    drawBold(podJar.centre, 28, t('cpus', { count: request }), 24, paint.text),
    drawPodBlock(box, request, paint),
  ])
}

function drawTaintNote({ note, width, t }: QuestionContext): IllustrationPart[] {
  if (!note) return []

  const { jar, bottom } = note
  const x = Math.min(width - 122, Math.max(122, jar.centre))
  const pointer = createPath(`M${jar.centre} ${bottom - 22}V${jar.rim}`, { stroke: ink, width: 2 })
  return [createPart('taint-note', [drawCentredLines(x, bottom - 52, t('taint-note')), pointer])]
}

/** B drops onto a jar, and sinks in or tips over. */
function drawTrial(jar: QuestionJar, index: number, context: QuestionContext): IllustrationPart[] {
  const { scale, request, podHeight, t } = context
  const { failedFilter } = jar
  const box = failedFilter ? getBoxAbove(jar, podHeight, 12) : getBlock(jar, jar.requested, request, scale)
  const paint = failedFilter ? FAILED_PAINT : { ...getTintedPaint('kubelet'), dash: DASH }

  const isFull = failedFilter === 'cpu' && jar.requested >= jar.cpu
  const text = t(`verdicts.${isFull ? 'full' : (failedFilter ?? 'fits')}`)
  const left = round(jar.centre - (measureText(text, 23, 750) + 32) / 2)
  const y = failedFilter ? box.y - 30 : jar.rim - 21
  const verdict = [
    (failedFilter ? createCross : drawSuccessBadge)(left + 13, y, 14),
    createText(left + 32, y + 8, text, { size: 23, weight: 750, fill: failedFilter ? red : served }),
  ]

  return [
    createPart(`trial/${index}`, drawPodBlock(box, request, paint), {
      turns: failedFilter && -9,
      comes: { from: `translateY(${-box.y}px)` },
      turn: 2 * index,
    }),
    createPart(`verdict/${index}`, verdict, { turn: 2 * index + 1 }),
  ]
}

/** The question: which of these nodes can B run on? The view `verdicts` adds the answer. */
export function drawNodeQuestion(
  language: Language,
  nodes: readonly NodeInput[],
  pod: PodInput,
  isPortrait = false,
  view?: 'verdicts',
): IllustrationFrame[] {
  const t = getMessages('illustrations.node-jars', language)
  const context = { ...layOutQuestion(nodes, pod, isPortrait ? 606 : 868), t, isPortrait }

  const jars = context.jars.map(jar => drawJar(jar, context))
  const question = { parts: [...jars, drawWaitingPod(context), ...drawTaintNote(context)] }
  if (view !== 'verdicts') return [question]

  const judged = context.jars.map(jar => drawJar(jar, context, jar.failedFilter && red))
  const trials = context.jars.flatMap((jar, index) => drawTrial(jar, index, context))
  return [
    { ...question, isPrinted: true },
    { parts: [...judged, ...trials], isPrinted: true },
  ]
}
