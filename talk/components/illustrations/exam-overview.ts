import type { IllustrationFrame, Language } from '#kubernetes/drawing'
import {
  createPart,
  createPath,
  createRect,
  createText,
  defineIllustration,
  edge,
  getMessages,
  ink,
  paper,
  raised,
  soft,
  splitInTwoLines,
} from '#kubernetes/drawing'
import { drawArrow, drawLines, middle } from './shapes.ts'

const CARD = { w: 156, h: 120 }

/** The CKA's domains and their weights in percent, as of 2026. */
const CKA_DOMAINS = { troubleshooting: 30, architecture: 25, networking: 20, workloads: 15, storage: 10 }
const PX_PER_PERCENT = 8.71

const LANDSCAPE_LAYOUT = {
  cards: {
    KCNA: { x: 0, y: 36 },
    KCSA: { x: 168, y: 36 },
    CKAD: { x: 356, y: 36 },
    CKA: { x: 524, y: 36 },
    CKS: { x: 712, y: 36 },
  },
  handsOn: { x: 356, y: 24 },
  brace: 'M1 168v10a8 8 0 0 0 8 8H222M867 168v10a8 8 0 0 1 -8 8H646',
  kubestronaut: { x: 434, y: 193 },
  title: { y: 246 },
  rules: { x: 868, y: 246 },
  courseY: 368,
} as const
const PORTRAIT_LAYOUT = {
  cards: {
    KCNA: { x: 0, y: 36 },
    KCSA: { x: 168, y: 36 },
    CKAD: { x: 0, y: 200 },
    CKA: { x: 168, y: 200 },
    CKS: { x: 356, y: 200 },
  },
  handsOn: { x: 0, y: 188 },
  brace: 'M1 328v10a8 8 0 0 0 8 8H44M511 328v10a8 8 0 0 1 -8 8H468',
  kubestronaut: { x: 256, y: 353 },
  title: { y: 400 },
  rules: { x: 512, y: 428 },
  courseY: 658,
} as const

/** The five Kubernetes certifications, and what the CKA covers. */
export function drawExamOverview(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.exam-overview', language)
  const { cards, handsOn, title, rules } = layout
  const wrap = (text: string) => (isPortrait ? splitInTwoLines(text).join('\n') : text)
  const heading = { size: 22, weight: 680 }
  const exams = createPart('exams', [
    createText(0, 24, t('multiple-choice'), heading),
    createText(handsOn.x, handsOn.y, t('hands-on'), heading),
    ...Object.entries(cards).map(([name, { x: left, y: top }]) => {
      const fill = name === 'KCNA' ? paper : ink
      return [
        createRect(left, top, CARD.w, CARD.h, {
          fill: name === 'KCNA' ? ink : raised,
          ...(name === 'CKA' && { stroke: ink, width: 2.5 }),
        }),
        createText(left + CARD.w / 2, top + 45, name, { ...middle, size: 36, weight: 720, fill }),
        ...drawLines(left + CARD.w / 2, top + 77, t(`exams.${name}`), { ...middle, fill }),
      ]
    }),
    drawArrow([cards.CKA.x + CARD.w + 3, cards.CKA.y + CARD.h / 2], [cards.CKS.x - 2, cards.CKA.y + CARD.h / 2], ink, {
      width: 3.5,
      head: 8,
    }),
  ])
  const kubestronaut = createPart('kubestronaut', [
    createPath(layout.brace, { stroke: edge, width: 2 }),
    createText(layout.kubestronaut.x, layout.kubestronaut.y, t('kubestronaut'), { ...middle, size: 20, fill: soft }),
  ])
  const weights = Object.values(CKA_DOMAINS)
  const domains = createPart('domains', [
    createText(0, title.y, t('cka'), heading),
    createText(rules.x, rules.y, t('cka-rules'), { size: 20, fill: soft, anchor: 'end' }),
    ...Object.entries(CKA_DOMAINS).map(([key, weight], index) => {
      const left = weights.slice(0, index).reduce((sum, each) => sum + each, 0) * PX_PER_PERCENT
      const width = weight * PX_PER_PERCENT - 3
      const label = { ...middle, fill: index ? ink : paper }
      const bar = { r: 4, fill: index ? raised : ink, stroke: index ? edge : ink, width: 1.5 }
      const percent = t('percent', { weight })
      const name = t(`domains.${key}`)

      if (isPortrait) {
        const top = rules.y + 14 + index * 38
        return [
          createRect(0, top, width, 33, bar),
          createText(width / 2, top + 25, percent, { ...label, size: 22, weight: 720 }),
          createText(width + 12, top + 24, name, { size: 20 }),
        ]
      }
      return [
        createRect(left, 258, width, 80, bar),
        createText(left + width / 2, 294, percent, { ...label, size: 28, weight: 720 }),
        createText(left + width / 2, 323, name, { ...label, size: weight > 10 ? 20 : 18 }),
      ]
    }),
  ])
  const course = createPart('course', [drawLines(0, layout.courseY, wrap(t('course')), { size: 20, fill: soft })])
  const altText = [
    ...Object.keys(cards).map(name => `${name}, ${t(`exams.${name}`).replace('\n', ' ')}.`),
    `${t('cka')}.`,
    ...Object.entries(CKA_DOMAINS).map(([key, weight]) => `${t(`domains.${key}`)} ${t('percent', { weight })}.`),
  ].join(' ')
  return [{ parts: [exams, kubestronaut, domains, course], altText }]
}

/** @deprecated Use `ExamPaths`. */
export default defineIllustration({ clicks: 0, portraitBox: [-2, 0, 540, 692], draw: drawExamOverview })
