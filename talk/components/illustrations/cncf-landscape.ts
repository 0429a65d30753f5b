import type { Shape } from '../../../src/kubernetes/view/draw/shapes.ts'
import type { Language } from '../../../src/locales/translate.ts'
import type { IllustrationFrame, IllustrationPart } from './frame-parts.ts'
import {
  createPath,
  createRect,
  createText,
  edge,
  faint,
  ink,
  paper,
  raised,
  round,
  soft,
} from '../../../src/kubernetes/view/draw/shapes.ts'
import { measureText } from '../../../src/kubernetes/view/draw/text-metrics.ts'
import { getMessages } from '../../../src/locales/messages.ts'
import { drawComponent, drawDisc } from './component-shapes.ts'
import { createPart, width } from './frame-parts.ts'
import { middle } from './shapes.ts'

/** The CNCF landscape of August 2026. A test checks it against talk/article/landscape.json. */
export const LANDSCAPE = {
  entries: 2413,
  categoryCount: 15,
  projects: { graduated: 38, incubating: 38, sandbox: 151 },
  categories: [
    { key: 'app', entries: 266, graduated: 8, examples: 'Helm, Argo' },
    { key: 'orchestration', entries: 150, graduated: 10, examples: 'Kubernetes, etcd, CoreDNS' },
    { key: 'runtime', entries: 126, graduated: 5, examples: 'containerd, Cilium' },
    { key: 'provisioning', entries: 213, graduated: 11, examples: 'Harbor, Falco' },
    { key: 'observability', entries: 217, graduated: 4, examples: 'Prometheus' },
    { key: 'platform', entries: 157, graduated: 0, examples: 'GKE, OpenShift' },
  ],
}

/** No component has this colour. */
const highlight = 'var(--part-1)'
const LEVELS = [
  { level: 'sandbox', x: 18, fill: faint },
  { level: 'incubating', x: 400, fill: edge },
  { level: 'graduated', x: 542, fill: highlight },
] as const
const LARGE = { size: 17.5, pitch: 20.5, rows: 10, bottom: 272 }
const SMALL = { size: 7.5, pitch: 9.2, rows: 5 }

type Layout = typeof LANDSCAPE_LAYOUT | typeof PORTRAIT_LAYOUT
type Position = [x: number, y: number]

const range = (length: number) => Array.from({ length }, (_, index) => index)

function getLevelPosition(left: number, index: number): Position {
  return [left + Math.floor(index / LARGE.rows) * LARGE.pitch, LARGE.bottom - (index % LARGE.rows) * LARGE.pitch]
}

function getCategoryPosition({ squares: { x, y, rowPitch } }: Layout, row: number, index: number): Position {
  const { rows, pitch } = SMALL
  return [round(x + Math.floor(index / rows) * pitch), round(y + row * rowPitch + (index % rows) * pitch)]
}

/** One path, because there are over a thousand squares. */
function drawSquares(positions: readonly Position[], size: number, fill: string): Shape {
  return createPath(positions.map(([x, y]) => `M${x} ${y}h${size}v${size}h${-size}z`).join(''), { fill })
}

/** Each graduated project is a part, so that it moves from its maturity level to its category. */
function drawGraduated(positions: readonly Position[], scale: number): IllustrationPart[] {
  return positions.map((at, index) =>
    createPart(`project-${index}`, [drawSquares([[0, 0]], LARGE.size, highlight)], { at, scale }),
  )
}

/** The four graduated projects in the talk's cluster. */
function drawOwnProjects(isPortrait: boolean): Shape[][] {
  const projects = [
    ['ink', 'Kubernetes'],
    ['etcd', 'etcd'],
    ['container-runtime', 'containerd'],
    ['ink', 'CoreDNS'],
  ] as const
  return projects.map(([hue, name], at) => {
    const [x, y] = getLevelPosition(LEVELS[2].x, 37 - 2 * at).map(value => value + LARGE.size / 2) as Position
    const box = isPortrait ? { x: 430, y: 390 + at * 62, w: 174, h: 55 } : { x: 693, y: 62 + at * 74, w: 174, h: 55 }
    const end = box.y + box.h / 2
    const link = isPortrait ? `H646V${end}H${box.x + box.w}` : `H632C672 ${y} 654 ${end} ${box.x} ${end}`
    return [
      createPath(`M${x} ${y}${link}`, { stroke: ink, width: 2 }),
      drawDisc([x, y], 3.5, paper),
      ...(at
        ? drawComponent(hue, box, name, 'idle', { size: 22 })
        : [
            createRect(box.x, box.y, box.w, box.h, { fill: highlight }),
            createText(box.x + box.w / 2, end + 9, name, { ...middle, size: 25, weight: 720, fill: paper }),
          ]),
    ]
  })
}

const LANDSCAPE_LAYOUT = {
  legend: { x: width, y: 42 },
  squares: { x: 182, y: 60, rowPitch: 54 },
  firstBaseline: 90,
} as const
const PORTRAIT_LAYOUT = {
  legend: { x: 646, y: 72 },
  squares: { x: 0, y: 118, rowPitch: 92 },
  firstBaseline: 108,
} as const

/** The CNCF's projects by maturity level, and then the landscape's main categories. A square is one entry. */
export function drawCncfLandscape(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.landscape-layers', language)
  const { categoryCount, projects, categories } = LANDSCAPE
  const getLevelPositions = ({ level, x }: (typeof LEVELS)[number]) =>
    range(projects[level]).map(index => getLevelPosition(x, index))
  const maturity = createPart('maturity', [
    createRect(0, 26, 652, 350, { r: 10, fill: raised }),
    createText(18, 62, 'Cloud Native Computing Foundation', { size: 23, weight: 680 }),
    createText(634, 62, t('date'), { size: isPortrait ? 20 : 19, fill: soft, anchor: 'end' }),
    LEVELS.slice(0, -1).map(level => drawSquares(getLevelPositions(level), LARGE.size, level.fill)),
    createPath('M366 176l13 13l-13 13M505 176l13 13l-13 13', { stroke: edge, width: 5 }),
    ...LEVELS.map(({ level, x }) => {
      const fill = level === 'graduated' ? highlight : ink
      return [
        createText(isPortrait ? x - 8 : x, 331, String(projects[level]), { size: 34, weight: 780, fill }),
        createText(isPortrait ? x - 8 : x, 358, level, { size: 20, weight: 550, fill }),
      ]
    }),
  ])
  const table = createPart(
    'categories',
    [
      createText(0, 42, t('heading', { shown: categories.length, all: categoryCount }), { size: 20, fill: soft }),
      drawSquares(
        [[layout.legend.x - measureText(t('legend'), isPortrait ? 23 : 20) - 26, layout.legend.y - 15]],
        LARGE.size,
        highlight,
      ),
      createText(layout.legend.x, layout.legend.y, t('legend'), {
        size: 20,
        weight: 650,
        fill: highlight,
        anchor: 'end',
      }),
      ...categories.map(({ key, entries, graduated, examples }, row) => {
        const baseline = layout.firstBaseline + row * layout.squares.rowPitch
        const examplesX = isPortrait ? 200 : getCategoryPosition(layout, row, entries - 1)[0] + 22
        const others = range(entries)
          .slice(graduated)
          .map(index => getCategoryPosition(layout, row, index))
        const style = { size: 21, weight: graduated ? 650 : 500, fill: graduated ? highlight : soft }
        return [
          createText(0, baseline, t(`categories.${key}`), { size: 21, weight: 620 }),
          drawSquares(others, SMALL.size, faint),
          createText(examplesX, baseline, examples, style),
        ]
      }),
    ],
    { turn: 1 },
  )
  const inCategories = categories.flatMap(({ graduated }, row) =>
    range(graduated).map(index => getCategoryPosition(layout, row, index)),
  )
  return [
    {
      parts: [
        maturity,
        ...drawGraduated(getLevelPositions(LEVELS[2]), 1),
        createPart('own-projects', drawOwnProjects(isPortrait)),
      ],
      altText: `${LEVELS.map(({ level }) => `${projects[level]} ${level}`).join(', ')}. Kubernetes, etcd, containerd, CoreDNS.`,
      isPrinted: true,
    },
    {
      parts: [table, ...drawGraduated(inCategories, SMALL.size / LARGE.size)],
      altText: categories
        .map(({ key, entries, examples }) => `${t(`categories.${key}`)} (${entries}), ${examples}.`)
        .join(' '),
      isPrinted: true,
    },
  ]
}
