import type { Translate } from '../../../locales/translate.ts'
import type { Writer } from '../../../scenes/writers.ts'
import type { Frame } from './drawing.ts'
import type { Box } from './shapes.ts'
import type { Stage } from './stages.ts'
import { writers } from '../../../scenes/writers.ts'
import { align } from './align.ts'
import { cardHeight } from './cards.ts'
import { columnsOf, hangingIn, podStep } from './columns.ts'
import { widthOf } from './letters.ts'
import { nameLines, twoLines } from './shapes.ts'
import { largeWidth, signWidth } from './signs.ts'
import { picture } from './size.ts'
import { stageOf } from './stages.ts'

/** Where everything stands in all steps of a scene, px. What a step leaves out leaves air. */
export interface Plan {
  stage: Stage
  board: Box
  /** The board's name, in two lines. */
  name: readonly string[]
  signs: ReadonlyMap<Writer, { place: Box, lines: readonly string[] }>
  cards: ReadonlyMap<string, Box>
  nodes: ReadonlyMap<string, Box>
  /** Middles of the pods that hang under cards. */
  hanging: ReadonlyMap<string, number>
  /** Their height, where it isn't the usual one. */
  hangingAt?: number
  /** px of one CPU, where nodes are as high as theirs. */
  unit?: number
  /** The cloud stands in the row of signs. */
  cloud?: Box
  /** The step in which a kubelet first does something: there, words say where kubelets are. */
  kubeletsFrom?: number
  /** Who is idle has a name too, not only a symbol: where people can stop and start programs. */
  namesAll?: boolean
  /** Whether the board has room for all cards; if not, they run off its right edge. */
  hasRoom: boolean
}

/** Of the vessel for a node's memory, px. */
export const memoryWidth = 52

/** So many nodes have room beside each other with their names. */
export const mostNodes = 8

/** Between a card and the board's edge, px. */
export const cardMargin = ({ hasProxies }: Stage) => hasProxies ? 3 : 6

export function planOf(frames: readonly Frame[], translate: Translate): Plan {
  const stage = stageOf(frames)
  const height = cardHeight[stage.isFlat ? 'flat' : 'tall']
  const margin = cardMargin(stage)
  const board = { x: 0, y: stage.board, w: picture.width, h: height + 2 * margin }
  const name = twoLines(translate({ key: 'scene.board.name' }))
  const nameWidth = Math.ceil(Math.max(...nameLines(name).map(({ x, text }) => x + widthOf(text)))) + 10

  const most = Math.max(0, ...frames.flatMap(({ nodes = [] }) => nodes.map(({ capacity }) => capacity?.cpu ?? 0)))
  const unit = most ? Math.floor((stage.node.floor - stage.node.top) / most) : undefined
  const nodes = machinesOf(frames, stage.node, unit)
  const cards = columnsOf(
    frames,
    nodes,
    { x: nameWidth, y: board.y + margin, w: picture.width - (stage.isFlat ? 6 : 12) - nameWidth, h: height },
    { isFlat: stage.isFlat, isTight: stage.node.pitch !== undefined },
  )
  const hanging = new Map([...hangingIn(frames)].flatMap(([id, pods]) => {
    const { x, w } = cards.get(id)!
    return pods.map((pod, at) => [pod, x + w / 2 + (at - (pods.length - 1) / 2) * podStep] as const)
  }))
  const hasRoom = [...cards.values()].every(({ x, w }) => x + w <= board.w)
  const kubeletsFrom = frames.find(({ messages = [] }) =>
    messages.some(({ from, to }) => [from, to].flat().some(id => nodes.has(id))))?.index
  return {
    stage,
    board,
    name,
    cards,
    nodes,
    hanging,
    hasRoom,
    ...signsOf(frames, cards, stage.sign, translate),
    ...(unit && { unit }),
    ...(kubeletsFrom !== undefined && { kubeletsFrom }),
  }
}

/** Machines stand below their pods' cards at the right, or spread over the whole width where their own size matters. */
export function machinesOf(
  frames: readonly Frame[],
  { top, floor, width, pitch }: Stage['node'],
  unit?: number,
): Map<string, Box> {
  const found = new Map(frames.flatMap(({ nodes = [] }) => nodes.map(node => [node.id, node] as const)))
  const step = pitch
    ? Math.min(pitch, (picture.width - 6) / found.size)
    : (picture.width + 24) / Math.max(found.size, 3)
  // Memory opens beside CPU, and needs its room from the beginning.
  const beside = frames.some(({ nodes = [] }) => nodes.some(({ capacity }) => capacity?.shows)) ? memoryWidth + 4 : 0
  const room = pitch ? step : step - 24
  const start = pitch ? picture.width - 6 - found.size * step : 0
  return new Map([...found.values()].map(({ id, capacity }, at) => {
    const w = Math.min(width, pitch ? room - 12 : room - beside)
    const h = unit && capacity ? capacity.cpu * unit : floor - top
    return [id, { x: Math.round(start + at * step + (room - w) / 2), y: floor - h, w, h }]
  }))
}

/**
 * Those who work stand in one order, each near the cards with which it has to do.
 * The cloud, which is no part of them, has its place among them.
 */
function signsOf(
  frames: readonly Frame[],
  cards: ReadonlyMap<string, Box>,
  { top, height }: Stage['sign'],
  translate: Translate,
): Pick<Plan, 'signs' | 'cloud'> {
  const present = new Set(frames.flatMap(({ actors = [] }) => actors.map(({ id }) => id)))
  const row: { id?: Writer, lines: string[], w: number, ideal: number }[] = (Object.keys(writers) as Writer[])
    .filter(id => present.has(id))
    .map((id) => {
    // Beside the other programs by their full names, the scheduler has its own.
      const name = id === 'kube-scheduler' && present.has('kube-controller-manager')
        ? id
        : translate({ key: `scene.writer.${id}` })
      const lines = height === 44 && name.length > 18 ? twoLines(name) : [name]
      const says = frames.flatMap(({ actors = [] }) =>
        actors.filter(actor => actor.id === id).flatMap(actor => actor.says ?? []))
      const w = Math.max(
        height === 44 ? largeWidth(lines) : signWidth(lines),
        ...says.map(text => signWidth([name, text])),
      )
      // From kubectl a straight line can go down to the first card.
      return { id, lines, w: w + (id === 'kubectl' ? 14 : 0), ideal: idealOf(id, frames, cards) }
    })
  const cloudName = frames.find(({ cloud }) => cloud)?.cloud?.name
  if (cloudName)
    row.splice(1, 0, { lines: [cloudName], w: 180, ideal: picture.width * 0.35 })
  // kubectl is no part of the cluster: it stands at the left.
  const outside = row[0]?.id === 'kubectl' ? [row.shift()!] : []
  const gap = row.reduce((sum, { w }) => sum + w + 8, 140) < picture.width ? 8 : 0
  const lefts = [
    ...outside.map(() => 0),
    ...align(row, cloudName ? 24 : gap, outside.length ? outside[0]!.w + 34 : height === 44 ? 8 : 0, picture.width),
  ]
  row.unshift(...outside)
  const places = row.map(({ id, lines, w }, at) => ({ id, lines, place: { x: lefts[at]!, y: top, w, h: height } }))
  const cloud = places.find(({ id }) => !id)?.place
  return {
    signs: new Map(places.flatMap(({ id, ...rest }) => (id ? [[id, rest] as const] : []))),
    ...(cloud && { cloud }),
  }
}

function idealOf(id: Writer, frames: readonly Frame[], cards: ReadonlyMap<string, Box>): number {
  // The last to act on a pod, and the one who looks outside, stand at the right.
  if (id === 'kube-scheduler' || id === 'cloud-controller-manager')
    return picture.width
  const touched = frames.flatMap(({ messages = [] }) =>
    messages.filter(({ from, to }) => [from, to].flat().includes(id)).flatMap(({ from, to }) => [from, to].flat()))
  const places = (isPod: boolean) =>
    touched
      .filter(one => cards.has(one) && one.startsWith('Pod/') === isPod)
      .map(one => cards.get(one)!)
      .map(({ x, w }) => x + w / 2)
  const near = places(false).length ? places(false) : places(true)
  return near.length ? near.reduce((sum, x) => sum + x, 0) / near.length : 0
}
