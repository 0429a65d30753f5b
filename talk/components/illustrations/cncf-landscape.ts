import type { Shape } from '../../../src/kubernetes/view/draw/shapes.ts'
import type { Language } from '../../../src/locales/translate.ts'
import type { IllustrationFrame } from './frame-parts.ts'
import {
  createRect,
  createText,
  edge,
  faint,
  ink,
  paper,
  raised,
  soft,
} from '../../../src/kubernetes/view/draw/shapes.ts'
import { getMessages } from '../../../src/locales/messages.ts'
import { createPart } from './frame-parts.ts'

/** The CNCF landscape of August 2026. A test checks it against talk/article/landscape.json. */
export const LANDSCAPE = {
  entries: 2413,
  categoryCount: 15,
  projects: { graduated: 38, incubating: 38, sandbox: 151 },
  categories: [
    { key: 'app', entries: 266, examples: 'Helm, Argo' },
    { key: 'orchestration', entries: 150, examples: 'Kubernetes, etcd' },
    { key: 'runtime', entries: 126, examples: 'containerd, Cilium' },
    { key: 'provisioning', entries: 213, examples: 'Harbor, Falco' },
    { key: 'observability', entries: 217, examples: 'Prometheus, Jaeger' },
    { key: 'platform', entries: 157, examples: 'GKE, OpenShift' },
  ],
}

const LEVELS = [
  { level: 'graduated', top: 66, fill: ink },
  { level: 'incubating', top: 144, fill: edge },
  { level: 'sandbox', top: 222, fill: faint },
] as const
const GRID = { columns: 19, pitch: 17, size: 14 }
const TABLE_LEFT = 364
/** Marks Kubernetes itself. No component has this colour. */
const highlight = 'var(--part-1)'

/** Draws one square per project. */
function drawProjects(count: number, top: number, getFill: (index: number) => string): Shape[] {
  const { columns, pitch, size } = GRID
  return Array.from({ length: count }, (_, index) =>
    createRect((index % columns) * pitch, top + Math.floor(index / columns) * pitch, size, size, {
      r: 3,
      fill: getFill(index),
    }),
  )
}

/** The CNCF's projects by maturity level, and the landscape's main categories. */
export function drawCncfLandscape(language: Language): IllustrationFrame[] {
  const t = getMessages('illustrations.landscape-layers', language)
  const { entries, categoryCount, projects, categories } = LANDSCAPE
  const note = { size: 20, fill: soft, anchor: 'end' } as const
  const definition = createPart('definition', [createText(0, 24, t('definition'), { size: 22, fill: soft })])
  const maturity = createPart(
    'maturity',
    LEVELS.map(({ level, top, fill }) => [
      createText(0, top, `${projects[level]} ${level}`, { size: 22, weight: 680 }),
      createText(320, top, t(`levels.${level}`), note),
      ...drawProjects(projects[level], top + 11, index => (level === 'graduated' && index === 0 ? highlight : fill)),
    ]),
  )
  const table = createPart('categories', [
    createText(TABLE_LEFT, 66, t('heading', { shown: categories.length, all: categoryCount }), {
      size: 22,
      weight: 680,
    }),
    createText(854, 66, t('entries'), note),
    ...categories.map(({ key, entries, examples }, row) => {
      const top = 77 + row * 45
      const isHome = key === 'orchestration'
      const label = { size: 20, weight: 680, fill: isHome ? paper : ink }
      return [
        createRect(TABLE_LEFT, top, 868 - TABLE_LEFT, 40, { r: 6, fill: isHome ? highlight : raised }),
        createText(TABLE_LEFT + 14, top + 27, t(`categories.${key}`), label),
        createText(TABLE_LEFT + 204, top + 27, examples, isHome ? label : { size: 20, fill: soft }),
        createText(854, top + 27, String(entries), { ...label, anchor: 'end' }),
      ]
    }),
    createText(854, 368, t('source', { entries }), note),
  ])
  const altText = [
    t('definition'),
    ...LEVELS.map(({ level }) => `${projects[level]} ${level}.`),
    ...categories.map(({ key, entries, examples }) => `${t(`categories.${key}`)} (${entries}), ${examples}.`),
  ].join(' ')
  return [{ parts: [definition, maturity, table], says: t('caption'), altText }]
}
