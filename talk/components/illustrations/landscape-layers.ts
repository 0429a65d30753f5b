import type { Box, IllustrationFrame, IllustrationPart, Language, MessageFormatter, Shape } from '#kubernetes/drawing'
import type { Point } from './component-shapes.ts'
import {
  createPart,
  createPath,
  createRect,
  createSymbol,
  createText,
  defineIllustration,
  edge,
  faint,
  getMessages,
  HIGHLIGHT,
  ink,
  measureText,
  paper,
  raised,
  round,
  showBetween,
  soft,
} from '#kubernetes/drawing'
import { drawHeader, drawPanel, drawRoute, drawTile, getSolidPaint } from './component-shapes.ts'
import { drawIcon } from './icons.ts'
import { drawBold, drawCentredLines } from './shapes.ts'

/** The CNCF landscape of August 2026. A test checks it against talk/article/landscape.json. */
export const LANDSCAPE = {
  maturity: { sandbox: 151, incubating: 38, graduated: 38 },
  /** The graduated projects that run in the talk's cluster. */
  projects: ['Kubernetes', 'etcd', 'containerd', 'CoreDNS'],
}

const PROJECT_HUES = ['kube-apiserver', 'etcd', 'container-runtime', 'ink'] as const

/** A few of the foundation's members. */
const COMPANIES = ['Google', 'Microsoft', 'AWS', 'Red Hat']

/** `frame` is the foundation beside the companies, and `wideFrame` the foundation alone. */
const LANDSCAPE_LAYOUT = {
  frame: { x: 250, y: 22, w: 616, h: 361 },
  wideFrame: { x: 2, y: 22, w: 864, h: 361 },
  getCompanyBox: (index: number): Box => ({ x: 0, y: 126 + index * 53, w: 122, h: 42 }),
  donation: [
    [122, 147],
    [574, 147],
  ] as Point[],
  bracket: 'M128 162h10V374h-10',
  funding: [
    [138, 284],
    [247, 284],
  ] as Point[],
  fundingLabel: [194, 260] as Point,
  columns: 38,
  projectHeight: 52,
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  frame: { x: 2, y: 22, w: 600, h: 361 },
  wideFrame: { x: 2, y: 22, w: 600, h: 512 },
  getCompanyBox: index => ({ x: index * 122, y: 470, w: 116, h: 42 }),
  donation: [
    [34, 470],
    [34, 147],
    [310, 147],
  ],
  bracket: 'M70 464v-10H560v10',
  funding: [
    [302, 454],
    [302, 386],
  ],
  fundingLabel: [372, 422],
  columns: 19,
  projectHeight: 84,
}

type FoundationContext = typeof LANDSCAPE_LAYOUT & { t: MessageFormatter }

const PADDING = 18
const CELL = { h: 12, pitch: 16, gap: 4 }
const TILE_SIZE = 220
const kubernetes = getSolidPaint('kube-apiserver')

function drawFoundation(frame: Box, t: MessageFormatter): Shape[] {
  const { x, y } = frame
  const fill = HIGHLIGHT.text

  return [
    createRect(x, y, frame.w, frame.h, { r: 10, fill: paper, stroke: HIGHLIGHT.fill, width: 4 }),
    drawHeader({ ...frame, h: 60 }, HIGHLIGHT.fill),
    createText(x + PADDING, y + 44, 'CNCF', { size: 40, weight: 750, fill }),
    createText(x + 146, y + 25, 'Cloud Native Computing Foundation', { size: 21, weight: 700, fill }),
    createText(x + 146, y + 50, t('parent'), { size: 20, fill }),
  ]
}

/** Its origin is its centre. */
function drawKubernetesTile(): Shape[] {
  return [
    createRect(-TILE_SIZE / 2, -TILE_SIZE / 2, TILE_SIZE, TILE_SIZE, { r: 26, fill: kubernetes.fill }),
    drawIcon('helm', [0, -24], 136, kubernetes.text),
    ...drawBold(0, 76, 'Kubernetes', 31, kubernetes.text),
  ]
}

const getTileCentre = ({ x, w }: Box): Point => [x + w - 178, 212]

function drawDonation(context: FoundationContext): IllustrationPart[] {
  const { frame, getCompanyBox, donation, bracket, funding, fundingLabel, t } = context
  const tile = getTileCentre(frame)
  const companies = [...COMPANIES, t('more')].map((name, index) =>
    drawTile(getCompanyBox(index), name, index === 0 ? kubernetes : { fill: raised, text: ink }, { size: 20 }),
  )
  const gift = [
    drawRoute(donation, kubernetes.fill, { width: 6 }),
    drawBold(frame.x + 164, 118, t('donates'), 27, kubernetes.fill),
    drawCentredLines(frame.x + 164, 176, t('accepted'), { fill: soft }),
  ]
  const money = [
    createPath(bracket, { stroke: edge, width: 2.5 }),
    drawRoute(funding, edge),
    drawBold(...fundingLabel, t('fund'), 20, soft),
  ]

  return [
    createPart('foundation', drawFoundation(frame, t)),
    createPart('companies', companies),
    createPart('donation', gift, { comes: 'right', turn: 1 }),
    createPart('kubernetes', drawKubernetesTile(), {
      at: tile,
      comes: { from: 'translate(61px, 147px) scale(0.2)' },
      turn: 2,
    }),
    createPart('contributors', drawBold(tile[0], 352, t('contributors'), 24, kubernetes.fill), { turn: 3 }),
    createPart('funding', money, { turn: 5 }),
  ]
}

/** A heading's baseline and one cell per project, for each maturity level. */
function layOutLevels({ wideFrame, columns }: FoundationContext): { level: string; baseline: number; cells: Box[] }[] {
  const pitch = (wideFrame.w - 2 * PADDING + CELL.gap) / columns
  let bottom = wideFrame.y + 62

  return Object.entries(LANDSCAPE.maturity).map(([level, count]) => {
    const baseline = bottom + 25
    const cells = Array.from({ length: count }, (_, index) => ({
      x: round(wideFrame.x + PADDING + (index % columns) * pitch),
      y: baseline + 10 + Math.floor(index / columns) * CELL.pitch,
      w: round(pitch - CELL.gap),
      h: CELL.h,
    }))
    bottom = cells.at(-1)!.y + CELL.pitch
    return { level, baseline, cells }
  })
}

/** A project's cell, enlarged. */
function drawProject(index: number, cell: Box, { wideFrame, projectHeight: h }: FoundationContext): Shape[] {
  const hue = PROJECT_HUES[index]!
  const { fill, text } = getSolidPaint(hue)
  const w = (wideFrame.w - 2 * PADDING - 30) / 4
  const x = wideFrame.x + PADDING + index * (w + 10)
  const y = wideFrame.y + wideFrame.h - h - 13

  const isStacked = h > 60
  const icon: Point = isStacked ? [x + w / 2, y + 26] : [x + 28, y + h / 2]
  const name: Point = isStacked ? [x + w / 2, y + 63] : [x + 54, y + h / 2]
  const isComponent = hue === 'etcd' || hue === 'container-runtime'

  return [
    createPath(`M${cell.x} ${cell.y + cell.h}h${cell.w}L${x + w - 8} ${y}H${x + 8}z`, { fill, opacity: 0.2 }),
    drawPanel(cell, { fill }, 2),
    drawPanel({ x, y, w, h }, { fill }),
    isComponent
      ? createSymbol(hue, icon[0] - 15, icon[1] - 15, 30, text)
      : drawIcon(hue === 'ink' ? 'directory' : 'helm', icon, 30, text),
    ...drawCentredLines(...name, LANDSCAPE.projects[index]!, {
      anchor: isStacked ? 'middle' : undefined,
      size: 22,
      weight: 700,
      fill: text,
    }),
  ]
}

function drawProjects(context: FoundationContext): IllustrationFrame {
  const { frame, wideFrame, columns, t } = context
  const levels = layOutLevels(context)
  const lastRow = levels.at(-1)!.cells.slice(-columns)
  const ownCells = LANDSCAPE.projects.map((_, index) => lastRow[Math.floor(((index + 0.5) * columns) / 4)]!)
  const headings = levels.map(({ level, cells }) => `${cells.length} ${level}`)

  const grid = levels.map(({ level, baseline, cells }, index) => [
    createText(wideFrame.x + PADDING, baseline, headings[index]!, { size: 21, weight: 700 }),
    createText(
      round(wideFrame.x + PADDING + measureText(headings[index]!, 21, 700) + 8),
      baseline,
      `· ${t(`levels.${level}`)}`,
      { size: 20, fill: soft },
    ),
    createPath(cells.map(({ x, y, w, h }) => `M${x} ${y}h${w}v${h}H${x}z`).join(''), { fill: faint }),
  ])
  const source = t('heading')
  const sourceStyle = { anchor: 'end', size: 20, fill: soft } as const

  const [tileX, tileY] = getTileCentre(frame)
  const { x, y, w, h } = ownCells[0]!
  const shrinking = createPart('kubernetes', drawKubernetesTile().slice(0, -1), {
    at: [x + w / 2, y + h / 2],
    scale: h / TILE_SIZE,
    comes: { from: `translate(${tileX}px, ${tileY}px) scale(1)` },
  })

  return {
    parts: [
      createPart('foundation', drawFoundation(wideFrame, t)),
      createPart(
        'grid',
        [...grid, createText(wideFrame.x + wideFrame.w - PADDING, levels[0]!.baseline, source, sourceStyle)],
        { turn: 1 },
      ),
      ...ownCells.map((cell, index) =>
        createPart(`project-${index}`, drawProject(index, cell, context), { comes: 'down', turn: 3 + index }),
      ),
    ],
    overlays: [showBetween(0, 4, shrinking)],
    altText: `${source}, ${t('date')}. ${headings.join('. ')}. ${t('projects')} (${LANDSCAPE.projects.join(', ')}).`,
    isPrinted: true,
  }
}

/** Google gives Kubernetes to the foundation, where it becomes one project among many. */
export function drawCncfLandscape(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.landscape-layers', language)
  const context = { ...(isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT), t }

  return [
    { parts: drawDonation(context), altText: t('description'), playsOnOpen: true, isPrinted: true },
    drawProjects(context),
  ]
}

export default defineIllustration({ clicks: 1, portraitBox: [-2, 18, 608, 520], draw: drawCncfLandscape })
