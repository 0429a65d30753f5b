import type { IllustrationFrame, IllustrationPart, Language, MessageFormatter, Shape } from '#kubernetes/drawing'
import type { Paint } from './component-shapes.ts'
import type { ManifestMark, ManifestRow } from './manifest-rows.ts'
import {
  createLabel,
  createPart,
  createPath,
  createRect,
  createText,
  edge,
  faint,
  getColour,
  getMessages,
  ink,
  measureText,
  paper,
  round,
  soft,
} from '#kubernetes/drawing'
import {
  DASH,
  drawComponent,
  drawHexagon,
  drawPanel,
  drawTile,
  getSolidPaint,
  getTintedPaint,
  PENDING_PAINT,
} from './component-shapes.ts'
import { drawIcon } from './icons.ts'
import { foldRows, MAX_ROWS, RE_NODE_RULE, readRows, stripDash } from './manifest-rows.ts'
import { drawBold, drawMachine, middle, MONO_ADVANCE } from './shapes.ts'

const SHEET = { x: 0, y: 0, w: 606, h: 384 }
const ROWS_LEFT = 38
const MAX_INDENT = 16
const ROW_HEIGHT = (SHEET.h - 9) / MAX_ROWS
const PODS_Y = 116.5
const ASIDE = { x: 626, w: 240, centre: 746 }
const JAR = { y: 286, w: 54, h: 66, pitch: 62 }
/** The jar that each of the story's pods goes to. */
const PLACEMENTS = { A: 0, B: 1, C: 3 }
const FULL_JAR = 2
const MAX_KEY_ROWS = 6

const SEARCH = 'node'

const scheduler = getTintedPaint('kube-scheduler')
const marked = { fill: getColour('kubelet', 'soft'), stroke: getColour('kubelet'), text: getColour('kubelet') }
const unrelated = { fill: faint, stroke: edge, text: ink }

const getJarCentre = (jar: number) => ASIDE.x + jar * JAR.pitch + JAR.w / 2

function truncate(text: string, width: number, size: number): string {
  const length = Math.max(2, Math.floor(width / (size * MONO_ADVANCE)))
  return text.length > length ? `${text.slice(0, length - 1)}…` : text
}

function drawRow(
  { number, indent, text, label }: ManifestRow,
  y: number,
  h: number,
  size: number,
  paint: Paint,
): Shape[] {
  const right = SHEET.w - 17
  const left = round(ROWS_LEFT + 8 + Math.min(indent, MAX_INDENT) * size * MONO_ADVANCE)
  const getBaseline = (fontSize: number) => round(y + h / 2 + fontSize * 0.35)
  const labelStyle = { anchor: 'end', size: 20, weight: 700, fill: paint.text, maxWidth: 320 } as const
  const labelWidth = label ? Math.min(measureText(label, 20, 700), labelStyle.maxWidth) + 12 : 0
  const isMarked = label !== undefined

  return [
    ...(isMarked
      ? [
          createRect(ROWS_LEFT, y, right + 7 - ROWS_LEFT, h, {
            r: 5,
            fill: paint.fill,
            stroke: paint.stroke,
            width: 1,
          }),
        ]
      : []),
    ...(number
      ? [createText(30, getBaseline(18), String(number), { anchor: 'end', size: 18, mono: true, fill: soft })]
      : []),
    createText(left, getBaseline(size), truncate(text, right - left - labelWidth, size), {
      size,
      mono: true,
      weight: isMarked ? 750 : 450,
    }),
    ...(label ? [createLabel(right, getBaseline(20), label, labelStyle)] : []),
  ]
}

function drawListing(rows: readonly ManifestRow[]): IllustrationPart {
  const folded = foldRows(rows)
  const getTop = (index: number) => 4 + index * ROW_HEIGHT
  const lines = folded.map((row, index) => drawRow(row, getTop(index), ROW_HEIGHT, 19, marked))

  const replicas = folded.findIndex(({ text }) => text.startsWith('replicas:'))
  const link = `M${SHEET.w - 10} ${getTop(replicas + 0.5)}h18V${PODS_Y}H${ASIDE.centre - 72}`

  return createPart('listing', [
    drawPanel(SHEET, { fill: paper, stroke: faint }),
    ...lines,
    replicas < 0 ? [] : createPath(link, { stroke: marked.text, width: 3, cap: 'butt' }),
  ])
}

/** The labelled lines, and those that might seem to pick a machine. */
function drawKeyRows(rows: readonly ManifestRow[], t: MessageFormatter): IllustrationPart {
  const keyRows = rows.flatMap(row => {
    if (row.label) return { row, paint: marked }
    if (RE_NODE_RULE.test(row.text)) return { row: { ...row, label: t('node') }, paint: scheduler }
    return row.text.startsWith('selector:') ? { row: { ...row, label: t('selector') }, paint: unrelated } : []
  })

  const shown = keyRows.slice(0, MAX_KEY_ROWS)
  const pitch = 272 / Math.max(4, shown.length)
  const lines = shown.map(({ row, paint }, index) => {
    const text = stripDash(row.text).replace(/:(?: [{[].*)?$/, ': …')
    return drawRow({ ...row, text, indent: 0 }, round(112 + index * pitch), round(pitch - 12), 28, paint)
  })
  return createPart('key-rows', [drawPanel({ ...SHEET, y: 100, h: 284 }, { fill: paper, stroke: faint }), ...lines])
}

/** It is set apart, so that the rows don't look like its results. */
function drawSearch(rows: readonly ManifestRow[], t: MessageFormatter): IllustrationPart {
  const count = rows.reduce((sum, { text }) => sum + text.toLowerCase().split(SEARCH).length - 1, 0)
  const shapes = [
    drawPanel({ x: 1, y: 6, w: SHEET.w - 1, h: 64 }, { ...scheduler, fill: paper }, 32),
    drawIcon('search', [38, 38], 30, ink),
    createText(68, 48, SEARCH, { size: 30, mono: true, weight: 700 }),
    drawTile({ x: 392, y: 15, w: 204, h: 46 }, t('matches', { count }), getSolidPaint('kube-scheduler'), {
      size: 28,
      r: 23,
    }),
  ]
  return createPart('search', shapes, { comes: 'right', turn: 2 })
}

function drawJars(t: MessageFormatter): IllustrationPart {
  const jars = [0, 1, 2, 3].map(jar => drawMachine(ASIDE.x + jar * JAR.pitch, JAR.y, JAR.w, JAR.h, { width: 3.5 }))
  return createPart('jars', [...jars, drawBold(ASIDE.centre, 372, t('machines'), 20, soft)])
}

function drawQuestion(letters: readonly string[], heading: string, t: MessageFormatter): IllustrationPart {
  const pods = letters.map((letter, index) =>
    drawHexagon([ASIDE.centre + (index - (letters.length - 1) / 2) * 78, PODS_Y], 38, letter, PENDING_PAINT, 34),
  )

  return createPart('question', [
    createLabel(ASIDE.centre, 60, heading, { ...middle, size: 24, weight: 700, fill: marked.text, maxWidth: ASIDE.w }),
    ...pods,
    drawTile(
      { ...ASIDE, y: 178, h: 64 },
      t('question', { where: t('node') }),
      { ...scheduler, dash: DASH },
      { size: 34 },
    ),
    ...[0, 1, 2, 3].map(jar => drawBold(getJarCentre(jar), 320, '?', 34, scheduler.text)),
  ])
}

function drawPlacement(letter: string, index: number): IllustrationPart[] {
  const from = ASIDE.centre + (index - 1) * 76
  const x = getJarCentre(Object.values(PLACEMENTS)[index]!)
  const arrow = [
    createPath(`M${from} 152C${from} 220 ${x} 210 ${x} 272`, { stroke: scheduler.text, width: 4 }),
    createPath(`M${x} 286l-10 -15h20z`, { fill: scheduler.text }),
  ]
  const turn = 6 + index

  return [
    createPart(`arrow-${letter}`, arrow, { comes: 'down', turn }),
    createPart(`pod-${letter}`, drawHexagon([x, 320], 23, letter, PENDING_PAINT, 23), {
      comes: { from: `translate(${from - x}px, -170px)` },
      turn,
    }),
  ]
}

/** If an edited manifest has a rule about nodes, the story's placement no longer holds. */
function drawAnswer(rows: readonly ManifestRow[], letters: readonly string[], t: MessageFormatter): IllustrationPart[] {
  const rule = rows.find(({ text }) => RE_NODE_RULE.test(text))
  const verdict = rule ? t('line', { number: rule.number! }) : t('none')
  const answer = createPart('answer', drawBold(ASIDE.centre, 44, verdict, 56, scheduler.text), { turn: 4 })
  if (rule) return [answer]

  const full = { x: getJarCentre(FULL_JAR) - 25, y: JAR.y, w: 50, h: JAR.h - 2 }
  return [
    answer,
    createPart(
      'scheduler',
      drawComponent('kube-scheduler', { ...ASIDE, y: 94, h: 58 }, 'scheduler', 'active', { size: 27 }),
      { comes: { from: 'translateY(84px)' } },
    ),
    createPart('full', drawTile(full, t('full'), { fill: faint, text: ink }, { size: 18, r: 0 })),
    ...letters.flatMap(drawPlacement),
  ]
}

/** The labels that every drawn manifest has. */
export function listDefaultMarks(language: string): ManifestMark[] {
  const t = getMessages('illustrations.your-goal', language)
  return ['replicas', 'image', 'resources'].map(key => ({ line: `${key}:`, label: t(key) }))
}

/** A numbered Deployment manifest, and the question that it leaves open: where do its pods run? */
export function drawYourGoal(
  language: Language,
  file: string,
  marks: readonly ManifestMark[] = [],
): IllustrationFrame[] {
  const t = getMessages('illustrations.your-goal', language)
  const defaults = listDefaultMarks(language)
  const rows = readRows(file, [...marks.filter(({ isFallback }) => !isFallback), ...defaults, ...marks])

  const code = rows.map(({ text }) => text).join('\n')
  const count = Number(/replicas: *(\d+)/.exec(code)?.[1] ?? 1)
  const image = /image: *["']?([^\s"',}]+)/.exec(code.split('containers:').at(-1)!)?.[1] ?? ''
  const heading = t('pods', { count, image: image.split('/').at(-1)!.split(/[:@]/)[0]! })
  const letters = Object.keys(PLACEMENTS).slice(0, count)

  return [
    { parts: [drawListing(rows), drawJars(t), drawQuestion(letters, heading, t)], isPrinted: true },
    {
      parts: [drawKeyRows(rows, t), drawSearch(rows, t), drawJars(t), ...drawAnswer(rows, letters, t)],
      isPrinted: true,
    },
  ]
}
