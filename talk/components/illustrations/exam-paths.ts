import type { IllustrationFrame, IllustrationPart, Language, MessageFormatter, Shape } from '#kubernetes/drawing'
import type { Point } from './component-shapes.ts'
import {
  createPart,
  createPath,
  createRect,
  createText,
  defineIllustration,
  edge,
  getColour,
  getMessages,
  HIGHLIGHT,
  soft,
  TERMINAL,
} from '#kubernetes/drawing'
import { drawDisc, drawPanel, getSolidPaint, getTintedPaint } from './component-shapes.ts'
import { drawArrow, drawBold, drawCentredLines, drawLines, drawPerson } from './shapes.ts'

const COURSE_URL = 'https://training.linuxfoundation.org/training/kubernetes-fundamentals/'
const COMMAND = 'minikube start --nodes 3'

/** An exam has the top left corner and the width of its box, and the suggested path that leads to it. */
const LANDSCAPE_LAYOUT = {
  you: [58, 152] as Point,
  youLabel: [58, 230] as Point,
  about: [378, 122] as Point,
  command: { x: 0, y: 300, w: 530, h: 64 },
  exams: {
    KCNA: { x: 170, y: 112, w: 180, path: 'M112 152H164' },
    CKAD: { x: 650, y: 4, w: 216, path: 'M360 138C392 120 370 44 440 44H642' },
    CKA: { x: 650, y: 112, w: 216, path: 'M360 152H642' },
    CKS: { x: 650, y: 292, w: 216, path: '' },
  },
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  you: [48, 46],
  youLabel: [170, 46],
  about: [0, 270],
  command: { x: 0, y: 612, w: 560, h: 72 },
  exams: {
    KCNA: { x: 2, y: 124, w: 180, path: 'M48 100V118' },
    CKAD: { x: 322, y: 230, w: 236, path: 'M24 214V270H314' },
    CKA: { x: 322, y: 340, w: 236, path: 'M24 214V380H314' },
    CKS: { x: 322, y: 510, w: 236, path: '' },
  },
}

type Layout = typeof LANDSCAPE_LAYOUT
type Exam = keyof Layout['exams']

const EXAM_HEIGHT = 80
const ROLE_STYLE = { size: 22, weight: 700, anchor: 'end' } as const
const accent = getColour('kubelet')

function drawYou({ you: [x, y], youLabel }: Layout, t: MessageFormatter): IllustrationPart {
  return createPart('you', [
    drawDisc([x, y], 46, HIGHLIGHT.fill),
    drawPerson(x - 26, y - 28, 52, HIGHLIGHT.text),
    drawBold(...youLabel, t('you')),
  ])
}

/** The path is drawn first, and the exam appears at its end. Both fade once the next exams are shown. */
function drawExam(name: Exam, layout: Layout, t: MessageFormatter, isCurrent: boolean, turn = 0): IllustrationPart[] {
  const { x, y, w, path } = layout.exams[name]
  const paint = (isCurrent ? getSolidPaint : getTintedPaint)('kubelet')

  const dots = createPath(path, { stroke: isCurrent ? accent : edge, width: 7, dash: '0.1 14' })
  const box = [
    drawPanel({ x, y, w, h: EXAM_HEIGHT }, paint, 14),
    drawBold(x + w / 2, y + 27, name, 32, paint.text),
    drawCentredLines(x + w / 2, y + 58, t(`exams.${name}`), { size: 21, fill: paint.text }),
  ]

  return [
    createPart(`to-${name}`, name === 'CKS' ? drawPrerequisite(layout, t) : [dots], {
      comes: name === 'CKS' ? 'down' : 'right',
      turn,
    }),
    createPart(name, box, { turn: turn + 1 }),
  ]
}

/** The only solid arrow, because only the CKS requires another exam. */
function drawPrerequisite({ exams: { CKA, CKS } }: Layout, t: MessageFormatter): Shape[] {
  const x = CKS.x + CKS.w / 2

  return [
    ...drawArrow([x, CKA.y + EXAM_HEIGHT], [x, CKS.y - 3], accent, { width: 7, head: 13 }),
    createText(x - 22, CKS.y - 40, t('roles.CKS'), ROLE_STYLE),
    createText(x - 22, CKS.y - 15, t('after-cka'), { size: 20, fill: soft, anchor: 'end' }),
  ]
}

function drawRoles(layout: Layout, t: MessageFormatter, isCurrent: boolean): IllustrationPart[] {
  const roles = (['CKAD', 'CKA'] as const).flatMap((name, index) => {
    const { x, y } = layout.exams[name]
    const role = createText(x - 12, y + 24, t(`roles.${name}`), ROLE_STYLE)

    return [...drawExam(name, layout, t, isCurrent, 2 * index), createPart(`role-${name}`, [role], { turn: 2 * index })]
  })

  const { x, y } = layout.exams.CKA
  const style = { size: 20, anchor: 'end', fill: soft } as const
  const link = createText(x - 12, y + 99, 'Kubernetes Fundamentals', { ...style, weight: 650, fill: accent })

  return [
    ...roles,
    createPart('course', [createText(x - 12, y + 74, t('course'), style)], { turn: 4 }),
    createPart('course-link', [link], { href: COURSE_URL, turn: 4 }),
  ]
}

function drawAboutKcna({ about: [x, y] }: Layout, t: MessageFormatter): IllustrationPart {
  const name = createText(x, y, 'Kubernetes and Cloud Native Associate', { size: 25, weight: 700 })

  return createPart('about', [name, drawLines(x, y + 38, t('about-kcna'), { size: 24, fill: soft })], { turn: 2 })
}

function drawCommand({ command }: Layout, t: MessageFormatter): IllustrationPart {
  const { x, y, w, h } = command
  const baseline = y + h / 2 + 9
  const shapes = [
    createRect(x, y, w, h, { r: 12, fill: TERMINAL.fill }),
    createText(x + 22, baseline, t('tonight'), { size: 25, weight: 700, fill: HIGHLIGHT.fill }),
    createText(x + w - 22, baseline, COMMAND, { size: 26, mono: true, anchor: 'end', fill: TERMINAL.text }),
  ]

  return createPart('command', shapes, { turn: 3 })
}

/** The path from the KCNA to each role's exam. */
export function drawExamPaths(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.exam-paths', language)
  const drawStart = (isCurrent: boolean) => [drawYou(layout, t), ...drawExam('KCNA', layout, t, isCurrent)]

  const { x, y, w } = layout.exams.KCNA
  const optional = drawCentredLines(x + w / 2, y + EXAM_HEIGHT + 17, t('optional'), { size: 21, fill: soft })
  const start = [...drawStart(false), createPart('optional', optional)]
  const security = [...drawExam('CKS', layout, t, true), drawCommand(layout, t)]
  return [
    { parts: [...drawStart(true), drawAboutKcna(layout, t)], altText: t('descriptions.concepts'), playsOnOpen: true },
    { parts: [...start, ...drawRoles(layout, t, true)], altText: t('descriptions.roles') },
    {
      parts: [...start, ...drawRoles(layout, t, false), ...security],
      altText: `${t('descriptions.roles')} ${t('descriptions.security', { command: COMMAND })}`,
    },
  ]
}

export default defineIllustration({
  // The view only names the captions.
  clicks: { default: 2, roles: 2 },
  portraitBox: [-2, -2, 564, 688],
  draw: drawExamPaths,
})
