import type { IllustrationFrame, IllustrationPart, Language, MessageFormatter, Shape } from '#kubernetes/drawing'
import type { Paint, Point } from './component-shapes.ts'
import {
  createPart,
  createPath,
  createText,
  defineIllustration,
  edge,
  faint,
  getColour,
  getMessages,
  ink,
  paper,
  raised,
  soft,
} from '#kubernetes/drawing'
import { drawPanel, getSolidPaint, getTintedPaint } from './component-shapes.ts'
import { drawIcon } from './icons.ts'
import { getRingPoint } from './loop-ring.ts'
import { drawArrow, drawBold, drawCentredLines } from './shapes.ts'

const COURSE_URL = 'https://training.linuxfoundation.org/training/kubernetes-fundamentals/'

/** In percent, from the CNCF's curriculum of November 2025. */
const DOMAINS = [
  { key: 'fundamentals', weight: 44, paint: getSolidPaint('kubelet') },
  { key: 'orchestration', weight: 28, paint: getTintedPaint('kubelet') },
  { key: 'other', weight: 28, paint: { fill: faint, text: ink } as Paint },
]

const EXAMS = [
  { name: 'CKAD', icon: 'code', y: 84 },
  { name: 'CKA', icon: 'sliders', y: 180 },
  { name: 'CKS', icon: 'shield', y: 338 },
] as const

/** `card` holds the whole KCNA, and the paths fork from `stem`, at its edge. */
const LANDSCAPE_LAYOUT = {
  card: { x: 1, y: 2, w: 276, h: 381 },
  ring: [139, 186] as Point,
  name: [139, 34] as Point,
  legend: [14, 334] as Point,
  stem: 'M278 180H306',
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  card: { x: 290, y: -270, w: 576, h: 256 },
  ring: [424, -142],
  name: [700, -200],
  legend: [572, -116],
  stem: 'M306 -12V84',
}

const RING = { outer: 118, inner: 58, start: 320 }
const FORK_X = 306
const LABEL_X = 330
const EXAM = { x: 636, w: 220, h: 66 }
const SUGGESTED = { stroke: edge, width: 4, dash: '10 8', cap: 'butt' } as const

function drawSlice(index: number, centre: Point, t: MessageFormatter): IllustrationPart {
  const { key, weight, paint } = DOMAINS[index]!
  const { outer, inner } = RING
  const start = RING.start + DOMAINS.slice(0, index).reduce((sum, domain) => sum + domain.weight * 3.6, 0)
  const end = start + weight * 3.6 - 2
  const locate = (radius: number, degrees: number) => getRingPoint(centre, radius, degrees).join(' ')

  const outerArc = `M${locate(outer, start)}A${outer} ${outer} 0 0 1 ${locate(outer, end)}`
  const innerArc = `L${locate(inner, end)}A${inner} ${inner} 0 0 0 ${locate(inner, start)}z`
  const label = getRingPoint(centre, (outer + inner) / 2, (start + end) / 2)
  const shapes = [
    createPath(outerArc + innerArc, { fill: paint.fill, stroke: paint.stroke, width: 2 }),
    key === 'other'
      ? drawCentredLines(...label, t('other'))
      : drawBold(...label, t('percent', { weight }), 23, paint.text),
  ]
  return createPart(key, shapes, key === 'other' ? {} : { turn: index + 1 })
}

function drawKcna(
  { card, ring, name, legend: [x, y] }: typeof LANDSCAPE_LAYOUT,
  t: MessageFormatter,
): IllustrationPart[] {
  const legend = DOMAINS.slice(0, -1).map(({ key, paint }, row) => [
    drawPanel({ x, y: y - 16 + row * 31, w: 18, h: 18 }, paint, 4),
    createText(x + 27, y + row * 31, t(`domains.${key}`), { size: 20, weight: 650, fill: getColour('kubelet') }),
  ])

  return [
    createPart('kcna', [
      drawPanel(card, { fill: paper, stroke: getColour('kubelet') }, 14),
      drawBold(...name, 'Kubernetes and Cloud\nNative Associate', 21),
      drawBold(...ring, 'KCNA', 33),
      ...legend,
    ]),
    ...DOMAINS.map((_, index) => drawSlice(index, ring, t)),
  ]
}

function drawHandsOnExams(t: MessageFormatter): IllustrationPart {
  const exams = EXAMS.map(({ name, icon, y }) => [
    drawPanel({ ...EXAM, y: y - EXAM.h / 2 }, { fill: ink }, EXAM.h / 2),
    drawIcon(icon, [EXAM.x + 35, y], 30, paper),
    createText(EXAM.x + 62, y - 3, name, { size: 28, weight: 750, fill: paper }),
    createText(EXAM.x + 62, y + 21, t(`exams.${name}`), { size: 20, fill: paper }),
  ])

  return createPart('hands-on', [
    drawPanel({ x: 620, y: 2, w: 248, h: 381 }, { fill: raised }, 14),
    drawBold(744, 25, t('hands-on'), 20, soft),
    ...exams,
    drawArrow([EXAM.x + 35, 212], [EXAM.x + 35, 303], ink, { width: 7, head: 11 }),
    createText(EXAM.x + 54, 264, t('required'), { size: 21, weight: 700 }),
  ])
}

function drawPath({ name, y }: (typeof EXAMS)[number], t: MessageFormatter): Shape[] {
  const passesKcsa = name === 'CKS'
  const line = passesKcsa ? `H366M574 ${y}` : ''
  const kcsa = [
    drawPanel({ x: 366, y: y - EXAM.h / 2, w: 208, h: EXAM.h }, { fill: paper, stroke: ink }, EXAM.h / 2),
    ...drawBold(470, y - 13, 'KCSA', 28),
    ...drawCentredLines(470, y + 14, t('exams.KCSA'), { fill: soft }),
  ]

  return [
    createPath(`M${FORK_X} ${EXAMS[1].y}V${y}${line}H${EXAM.x - 18}`, SUGGESTED),
    createPath(`M${EXAM.x - 2} ${y}l-17 -11v22z`, { fill: edge }),
    createText(LABEL_X, y - (passesKcsa ? 46 : 14), t(`roles.${name}`), { size: 23, weight: 700 }),
    ...(passesKcsa ? kcsa : []),
  ]
}

/** The KCNA's two largest domains, and the path from it to each role's exam. */
export function drawExamPaths(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.exam-paths', language)
  const note = { size: 20, fill: soft }

  const parts = [
    ...drawKcna(layout, t),
    drawHandsOnExams(t),
    createPart(
      'legend',
      [createPath(`${layout.stem}M${LABEL_X} 18h46`, SUGGESTED), createText(LABEL_X + 56, 25, t('suggested'), note)],
      { turn: 3 },
    ),
    ...EXAMS.map((exam, index) => createPart(exam.name, drawPath(exam, t), { comes: 'right', turn: 4 + index })),
    createPart('course', [createText(LABEL_X, 209, t('course'), note)], { turn: 5 }),
    createPart('course-link', [createText(LABEL_X, 234, 'Kubernetes Fundamentals', note)], {
      href: COURSE_URL,
      turn: 5,
    }),
  ]
  return [{ parts, altText: t('description'), playsOnOpen: true }]
}

export default defineIllustration({ clicks: 0, portraitBox: [286, -274, 584, 660], draw: drawExamPaths })
