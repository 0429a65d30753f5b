import type { Language } from '../../../src/locales/translate.ts'
import type { IllustrationFrame } from './frame-parts.ts'
import {
  createPath,
  createRect,
  createText,
  edge,
  ink,
  paper,
  raised,
  soft,
} from '../../../src/kubernetes/view/draw/shapes.ts'
import { getMessages } from '../../../src/locales/messages.ts'
import { createPart } from './frame-parts.ts'
import { drawArrow, drawLines, middle } from './shapes.ts'

/** The left edge of each exam's card, in px. */
const EXAMS = { KCNA: 0, KCSA: 168, CKAD: 356, CKA: 524, CKS: 712 }
const CARD = { top: 36, w: 156, h: 120 }

/** The CKA's domains and their weights in percent, as of 2026. */
const CKA_DOMAINS = { troubleshooting: 30, architecture: 25, networking: 20, workloads: 15, storage: 10 }
const PX_PER_PERCENT = 8.71

/** The five Kubernetes certifications, and what the CKA covers. */
export function drawExamOverview(language: Language): IllustrationFrame[] {
  const t = getMessages('illustrations.exam-overview', language)
  const heading = { size: 22, weight: 680 }
  const exams = createPart('exams', [
    createText(0, 24, t('multiple-choice'), heading),
    createText(EXAMS.CKAD, 24, t('hands-on'), heading),
    ...Object.entries(EXAMS).map(([name, left]) => {
      const fill = name === 'KCNA' ? paper : ink
      return [
        createRect(left, CARD.top, CARD.w, CARD.h, {
          fill: name === 'KCNA' ? ink : raised,
          ...(name === 'CKA' && { stroke: ink, width: 2.5 }),
        }),
        createText(left + CARD.w / 2, CARD.top + 45, name, { ...middle, size: 36, weight: 720, fill }),
        ...drawLines(left + CARD.w / 2, CARD.top + 77, t(`exams.${name}`), { ...middle, fill }),
      ]
    }),
    drawArrow([EXAMS.CKA + CARD.w + 3, 96], [EXAMS.CKS - 2, 96], ink, { width: 3.5, head: 8 }),
  ])
  const kubestronaut = createPart('kubestronaut', [
    createPath('M1 168v10a8 8 0 0 0 8 8H222M867 168v10a8 8 0 0 1 -8 8H646', { stroke: edge, width: 2 }),
    createText(434, 193, t('kubestronaut'), { ...middle, size: 20, fill: soft }),
  ])
  const weights = Object.values(CKA_DOMAINS)
  const domains = createPart('domains', [
    createText(0, 246, t('cka'), heading),
    createText(868, 246, t('cka-rules'), { size: 20, fill: soft, anchor: 'end' }),
    ...Object.entries(CKA_DOMAINS).map(([key, weight], index) => {
      const left = weights.slice(0, index).reduce((sum, each) => sum + each, 0) * PX_PER_PERCENT
      const width = weight * PX_PER_PERCENT - 3
      const label = { ...middle, fill: index ? ink : paper }
      return [
        createRect(left, 258, width, 80, { r: 4, fill: index ? raised : ink, stroke: index ? edge : ink, width: 1.5 }),
        createText(left + width / 2, 294, t('percent', { weight }), { ...label, size: 28, weight: 720 }),
        createText(left + width / 2, 323, t(`domains.${key}`), { ...label, size: weight > 10 ? 20 : 18 }),
      ]
    }),
  ])
  const course = createPart('course', [createText(0, 368, t('course'), { size: 20, fill: soft })])
  const altText = [
    ...Object.keys(EXAMS).map(name => `${name}, ${t(`exams.${name}`).replace('\n', ' ')}.`),
    `${t('cka')}.`,
    ...Object.entries(CKA_DOMAINS).map(([key, weight]) => `${t(`domains.${key}`)} ${t('percent', { weight })}.`),
  ].join(' ')
  return [{ parts: [exams, kubestronaut, domains, course], altText }]
}
