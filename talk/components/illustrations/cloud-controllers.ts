import type { Box, IllustrationFrame, IllustrationPart, Language, Shape } from '#kubernetes/drawing'
import {
  createPart,
  createPath,
  createRect,
  createSymbol,
  createText,
  edge,
  getColour,
  getMessages,
  ink,
  paper,
  raised,
  soft,
  splitInTwoLines,
} from '#kubernetes/drawing'
import { drawBox, drawRoute, drawWatch, getStateAt } from './component-shapes.ts'
import { drawCentredLines, drawMachine, drawPod, middle } from './shapes.ts'

const HUE = 'cloud-controller-manager'
const hue = getColour(HUE)

/** One row per job. `field` is in the watched object, and `isWritten` if the controller reports it. */
const JOBS = [
  { key: 'node', verb: 'looks-up', field: 'zone: west-1', isWritten: true, drawTarget: drawCloudMachine },
  { key: 'route', verb: 'creates', field: 'pods: 10.244.5.0/24', isWritten: false, drawTarget: drawCloudRoute },
  { key: 'service', verb: 'creates', field: '198.51.100.1', isWritten: true, drawTarget: drawLoadBalancer },
] as const

const LANDSCAPE_LAYOUT = {
  columns: { api: { x: 1, w: 274 }, manager: { x: 319, w: 222 }, cloud: { x: 653, w: 214 } },
  row: { pitch: 104, h: 92 },
}
const PORTRAIT_LAYOUT = {
  columns: { api: { x: 1, w: 184 }, manager: { x: 223, w: 180 }, cloud: { x: 503, w: 144 } },
  row: { pitch: 160, h: 148 },
}
const COLUMN_TOP = 58
const PADDING = 10

function drawCloudMachine({ x, y, w, h }: Box): Shape[] {
  return [
    createSymbol('node', x + w / 2 - 26, y + h / 2 - 42, 52, ink),
    createText(x + w / 2, y + h / 2 + 34, 'node-5', { ...middle, size: 24, weight: 650 }),
  ]
}

function drawCloudRoute({ x, y, w, h }: Box): Shape[] {
  const centreY = y + h / 2 - 16
  const machineWidth = w / 3.4
  const drawNode = (left: number): Shape[] => [
    ...drawMachine(left, centreY - 22, machineWidth, 44, { width: 3 }),
    ...drawPod(left + machineWidth / 2, centreY - 1, machineWidth * 0.33, ''),
  ]

  return [
    ...drawNode(x + 4),
    ...drawNode(x + w - 4 - machineWidth),
    ...drawRoute(
      [
        [x + machineWidth + 10, centreY],
        [x + w - machineWidth - 9, centreY],
      ],
      hue,
      { width: 5 },
    ),
    createText(x + w / 2, y + h / 2 + 34, 'route', { ...middle, size: 24, weight: 650 }),
  ]
}

function drawLoadBalancer({ x, y, w, h }: Box): Shape[] {
  const isNarrow = w < 160
  const centreX = x + w / 2
  const centreY = y + h / 2 - (isNarrow ? 32 : 18)
  const branches = [-18, 0, 18].flatMap(dy => [
    createPath(`M${centreX - 16} ${centreY}L${centreX + 34} ${centreY + dy}`, { stroke: hue, width: 4 }),
    ...drawPod(centreX + 40, centreY + dy, 9, ''),
  ])

  return [
    ...branches,
    createRect(centreX - 48, centreY - 18, 36, 36, { fill: hue }),
    ...drawCentredLines(centreX, y + h / 2 + 28, `load${isNarrow ? '\n' : ' '}balancer`, { size: 24, weight: 650 }),
  ]
}

/** The cloud-controller-manager's three jobs, one per step. Each reads from left to right: object, controller, cloud. */
export function drawCloudControllers(language: Language, isPortrait = false): IllustrationFrame[] {
  const { columns, row } = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.cloud-controllers', language)
  const wrap = (text: string): string => (isPortrait ? splitInTwoLines(text).join('\n') : text)

  function getCell(column: keyof typeof columns, job: number): Box {
    const { x, w } = columns[column]
    return { x: x + PADDING, y: COLUMN_TOP + PADDING + job * row.pitch, w: w - 2 * PADDING, h: row.h }
  }

  function drawColumns(): IllustrationPart {
    const { api, manager, cloud } = columns
    const area = { y: COLUMN_TOP, h: 2 * row.pitch + row.h + 2 * PADDING }
    const drawHeading = ({ x, w }: typeof api, text: string, fill: string): Shape =>
      createText(x + w / 2, COLUMN_TOP - 12, text, { ...middle, size: isPortrait ? 22 : 23, weight: 700, fill })

    return createPart('columns', [
      drawBox('kube-apiserver', { ...api, ...area }, 'idle').shape,
      createRect(manager.x, area.y, manager.w, area.h, { stroke: hue, width: 2 }),
      createRect(cloud.x, area.y, cloud.w, area.h, { r: 18, fill: raised, stroke: edge, width: 1.5 }),
      drawHeading(api, t('api-server'), getColour('kube-apiserver')),
      drawHeading(manager, HUE, hue),
      drawHeading(cloud, t('cloud'), soft),
    ])
  }

  function drawController(job: number, step: number): IllustrationPart {
    const { key } = JOBS[job]!
    const cell = getCell('manager', job)
    const { shape, colour } = drawBox(HUE, cell, getStateAt(step, job))
    const name = splitInTwoLines(t(`controllers.${key}`)).join('\n')
    const style = { size: isPortrait ? 22 : 26, weight: 650, fill: colour }

    return createPart(key, [shape, drawCentredLines(cell.x + cell.w / 2, cell.y + cell.h / 2, name, style)])
  }

  /** The object, its watch event, the call to the cloud and the write, in this order. */
  function drawJob(job: number): IllustrationPart[] {
    const { key, verb, field, isWritten, drawTarget } = JOBS[job]!
    const card = getCell('api', job)
    const controller = getCell('manager', job)
    const cardRight = card.x + card.w
    const centreX = card.x + card.w / 2
    const centreY = card.y + card.h / 2
    const nameY = card.y + card.h * 0.28
    const fieldY = card.y + card.h * 0.73
    const drawArrowAt = (y: number, from: number, to: number): Shape[] =>
      drawRoute(
        [
          [from, y],
          [to, y],
        ],
        hue,
        { width: 4 },
      )

    const object = [
      createRect(card.x, card.y, card.w, card.h, { fill: paper, stroke: edge, width: 1.5 }),
      drawCentredLines(centreX, nameY, key === 'service' ? wrap(t('service')) : 'Node node-5', {
        size: 22,
        weight: 700,
      }),
      isWritten ? [] : drawCentredLines(centreX, fieldY, wrap(field), { size: 22 }),
    ]
    const verbX = (columns.manager.x + columns.manager.w + columns.cloud.x) / 2
    const call = [
      drawArrowAt(centreY, controller.x + controller.w, columns.cloud.x - 1),
      createText(verbX, centreY - 14, t(verb), { ...middle, size: 22, weight: 620, fill: hue }),
    ]
    const write = [
      drawArrowAt(fieldY, controller.x, cardRight - 4),
      createRect(card.x + 6, fieldY - 18, card.w - 12, 36, { r: 5, fill: hue }),
      drawCentredLines(centreX, fieldY, field, { size: 22, weight: 650, fill: getColour(HUE, 'on') }),
    ]

    return [
      createPart(`${key}-object`, object),
      createPart(`${key}-watch`, [drawWatch([cardRight + 4, nameY], [controller.x - 1, nameY])], { comes: 'right' }),
      createPart(`${key}-call`, call, { comes: 'right', turn: 1 }),
      createPart(`${key}-target`, [drawTarget(getCell('cloud', job))], { turn: 2 }),
      ...(isWritten ? [createPart(`${key}-write`, write, { comes: 'left', turn: 3 })] : []),
    ]
  }

  return JOBS.map((_, step) => ({
    parts: [
      drawColumns(),
      ...JOBS.flatMap((_, job) => [drawController(job, step), ...(job <= step ? drawJob(job) : [])]),
    ],
    altText: t('description'),
  }))
}
