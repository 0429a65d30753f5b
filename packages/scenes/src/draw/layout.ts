import type { Translate } from '#client/translate'
import type { Writer } from '../frames/program-by-writer.ts'
import type { LocalizedFrame } from './drawing-pieces.ts'
import type { LayoutPreset } from './layout-presets.ts'
import type { Box } from './shapes.ts'
import { layOutBadges } from './badge-row.ts'
import { layOutCardColumns, listHangingPods, podStep } from './card-column-layout.ts'
import { selectLayoutPreset } from './layout-presets.ts'
import { cardHeight } from './object-cards.ts'
import { layOutServerName, splitInTwoLines } from './shapes.ts'
import { measureText } from './text-metrics.ts'
import { VIEW_SIZE } from './view-size.ts'

/** Positions for all steps of a scene, in px. An element that a step omits leaves a gap. */
export interface SceneLayout {
  isPortrait?: true
  stage: LayoutPreset
  apiServer: Box
  /** The API server's name, in two lines. */
  name: readonly string[]
  badges: ReadonlyMap<Writer, { place: Box; lines: readonly string[] }>
  cards: ReadonlyMap<string, Box>
  nodes: ReadonlyMap<string, Box>
  /** Centre x of the pods that hang under cards. */
  hanging: ReadonlyMap<string, number>
  /** Overrides their default y. */
  hangingAt?: number
  /** px per CPU, if node heights show capacity. */
  unit?: number
  /** The cloud's position in the row of badges. */
  cloud?: Box
  /** The area of kube-controller-manager, behind its controllers' badges. */
  controllerGroup?: Box
  /** Whether the kubelets get a label beside the nodes. */
  labelsKubelets?: boolean
  /** Whether all cards fit. If not, they overflow on the right. */
  hasRoom: boolean
}

/** How many named nodes fit side by side. */
export const MAX_NODES = 8

/** Margin between cards and the API server's border, in px. */
export const getCardMargin = ({ hasProxies }: LayoutPreset) => (hasProxies ? 3 : 6)

/** The part of a wide node that holds its pods, to the right of kube-proxy. */
export const getPodArea = (node: Box): Box => ({ ...node, x: node.x + 172, w: 100 })

export function layOutScene(frames: readonly LocalizedFrame[], translate: Translate): SceneLayout {
  const stage = selectLayoutPreset(frames)
  const height = cardHeight[stage.isFlat ? 'flat' : 'tall']
  const margin = getCardMargin(stage)
  const apiServer = { x: 0, y: stage.apiServer, w: VIEW_SIZE.width, h: height + 2 * margin }
  const name = splitInTwoLines(translate({ key: 'scene.board.name' }))
  const nameWidth = Math.ceil(Math.max(...layOutServerName(name).map(({ x, text }) => x + measureText(text)))) + 10

  const maxCpu = Math.max(0, ...frames.flatMap(({ nodes = [] }) => nodes.map(({ capacity }) => capacity?.cpu ?? 0)))
  const unit = maxCpu ? Math.floor((stage.node.floor - stage.node.top) / maxCpu) : undefined
  const nodes = layOutNodes(frames, stage.node, unit)
  const cards = layOutCardColumns(
    frames,
    stage.hasProxies ? new Map([...nodes].map(([id, box]) => [id, getPodArea(box)])) : nodes,
    { x: nameWidth, y: apiServer.y + margin, w: VIEW_SIZE.width - (stage.isFlat ? 6 : 12) - nameWidth, h: height },
    { isFlat: stage.isFlat, isTight: stage.node.pitch !== undefined },
  )
  const hanging = new Map(
    [...listHangingPods(frames)].flatMap(([id, pods]) => {
      const { x, w } = cards.get(id)!
      return pods.map((pod, at) => [pod, x + w / 2 + (at - (pods.length - 1) / 2) * podStep] as const)
    }),
  )
  const hasRoom = [...cards.values()].every(({ x, w }) => x + w <= apiServer.w)
  const labelsKubelets = frames.some(({ messages = [] }) =>
    messages.some(({ from, to }) => [from, to].flat().some(id => nodes.has(id))),
  )
  return {
    stage,
    apiServer,
    name,
    cards,
    nodes,
    hanging,
    hasRoom,
    labelsKubelets,
    ...layOutBadges(frames, cards, stage.badge, translate),
    ...(unit && { unit }),
  }
}

/** Places nodes on the right below their pods' cards, or across the full width if their size matters. */
export function layOutNodes(
  frames: readonly LocalizedFrame[],
  { top, floor, width, pitch }: LayoutPreset['node'],
  unit?: number,
): Map<string, Box> {
  const found = new Map(frames.flatMap(({ nodes = [] }) => nodes.map(node => [node.id, node] as const)))
  const step = pitch
    ? Math.min(pitch, (VIEW_SIZE.width - 6) / found.size)
    : (VIEW_SIZE.width + 24) / Math.max(found.size, 3)
  const room = pitch ? step : step - 24
  const start = pitch ? VIEW_SIZE.width - 6 - found.size * step : 0
  return new Map(
    [...found.values()].map(({ id, capacity }, at) => {
      const w = Math.min(width, pitch ? room - 12 : room)
      const h = unit && capacity ? capacity.cpu * unit : floor - top
      return [id, { x: Math.round(start + at * step + (room - w) / 2), y: floor - h, w, h }]
    }),
  )
}
