import type { Node } from '../frames/frame-parts.ts'
import type { Piece } from './drawing-pieces.ts'
import type { Localized } from './localize.ts'
import type { Box, Shape } from './shapes.ts'
import { createPiece } from './drawing-pieces.ts'
import {
  createCross,
  createPath,
  createRect,
  createSymbol,
  createText,
  edge,
  faint,
  getBoundingBox,
  getColour,
  getHexagonPathData,
  ink,
  paper,
  red,
  round,
  soft,
  splitInTwoLines,
} from './shapes.ts'
import { fitLabelSize, LABEL_SIZES, measureText } from './text-metrics.ts'

/** Height of the kernel rules at the bottom of a node, in px. */
export const kernelHeights = { wide: 38, narrow: 58 } as const

export interface NodeStyle {
  /** Its kubelet is active in this step. */
  acts: boolean
  /** px per CPU, if the node's height shows its capacity. */
  unit?: number
  /** Left-aligns the name instead of centring it. */
  nameLeft?: boolean
  /** Omits the kubelet's symbol before the name. */
  hasBareName?: boolean
}

/** Room below a node for its name. */
export const nameHeight = 30

/** Narrower nodes have small names, so that “node-1” isn't larger than “node-2” beside it. In px. */
const MIN_LARGE_NAME_WIDTH = 100

/** Positions a node's name and symbol below it. */
function layOutNodeName({ id, name = id }: Localized<Node>, { x, y, w, h }: Box, isLeft = false, lead = 25) {
  const size = w >= MIN_LARGE_NAME_WIDTH ? fitLabelSize(name, w - lead) : LABEL_SIZES.small
  const width = measureText(name, size) + lead
  return { name, size, width, left: round(isLeft ? x + 2 : x + w / 2 - width / 2), base: y + h + 23 }
}

/** Names the bar on top of a tainted node. The term is the same in all languages. */
function drawTaintLabel({ x, y, w }: Box): Shape[] {
  return [
    createRect(x + w / 2 - 27, y + 2, 54, 24, { r: 4, fill: paper }),
    createText(x + w / 2, y + 20, 'taint', { anchor: 'middle', weight: 650, fill: soft }),
  ]
}

/** Draws a node as an open container with its name below. A taint is drawn as a lid. */
export function drawNodeOutline(
  node: Localized<Node>,
  place: Box,
  { acts, unit, nameLeft, hasBareName = false }: NodeStyle,
): Piece {
  const { x, y, w, h } = place
  const floor = y + h
  const isStopped = node.state === 'stopped'
  const isOut = node.state === 'out'
  const hue = isStopped ? red : acts ? getColour('kubelet') : isOut ? edge : ink
  const { name, size, width, left, base } = layOutNodeName(node, place, nameLeft, hasBareName ? 2 : undefined)
  const nameHue = acts ? getColour('kubelet', 'on') : isOut ? soft : hue
  const marks: Shape[] = []
  for (let at = unit ?? h; at < h - 1; at += unit ?? h)
    marks.push(createPath(`M${x} ${floor - at}h${w}`, { stroke: faint, width: 1.5 }))
  return createPiece(node.id, { x: x - 4, y, w: w + 8, h: h + nameHeight }, [
    marks,
    createPath(`M${x - 2} ${y}V${floor + 2}H${x + w + 2}V${y}`, {
      stroke: hue,
      width: 4,
      cap: 'butt',
      ...(isStopped && { dash: '9 6' }),
    }),
    ...(node.taint ? [createRect(x - 9, y - 10, w + 18, 10, { r: 3, fill: isOut ? edge : ink })] : []),
    ...(node.taint && !node.pods?.length && h >= 30 ? drawTaintLabel(place) : []),
    ...(acts ? [createRect(left - 8, base - 18, width + 16, 25, { r: 6, fill: getColour('kubelet') })] : []),
    ...(isStopped
      ? createCross(left + 8, base - 6)
      : hasBareName
        ? []
        : [createSymbol('kubelet', left, base - 14, 17, acts ? nameHue : soft)]),
    createText(hasBareName ? left : left + 23, base, name, { size, weight: isOut ? 500 : 650, fill: nameHue }),
  ])
}

/** Draws a cross beside the name of each node that refuses a pod, as a separate piece, since the nodes don't change. */
export function drawSchedulerVerdicts(nodes: readonly Localized<Node>[], places: ReadonlyMap<string, Box>): Piece[] {
  const refusing = nodes.filter(node => node.refuses)
  if (refusing.length === 0) return []

  // A cross covers the kubelet's symbol. After the name, it would be as close to the next node.
  const crosses = refusing.flatMap(node => {
    const { left, base } = layOutNodeName(node, places.get(node.id)!)
    return createCross(left + 8, base - 6)
  })
  return [createPiece('verdicts', getBoundingBox(refusing.map(({ id }) => places.get(id)!)), crosses)]
}

/** How many endpoint symbols fit side by side. */
const MAX_ENDPOINTS = 3

/** Distance between endpoint symbols, in px. */
const ENDPOINT_STEP = { wide: 33, narrow: 27 } as const

export const getEndpointsWidth = (count: number) => count * ENDPOINT_STEP.wide

/** Draws endpoints as small pods and highlights the chosen one. */
function drawEndpoints(
  pods: readonly { id: string; name: string }[],
  x: number,
  y: number,
  step: number,
  by?: 'kube-proxy' | 'ink',
  chosen?: { id: string; isMissed: boolean },
): Shape[] {
  return pods.flatMap(({ id, name }, at) => {
    const isChosen = chosen?.id === id
    const fill = isChosen ? (chosen.isMissed ? red : paper) : by ? 'none' : getColour('kube-proxy')
    const text = isChosen ? (chosen.isMissed ? getColour('failure', 'on') : ink) : getColour(by ?? 'kube-proxy', 'on')
    const middle = x + at * step
    return [
      createPath(getHexagonPathData(middle, y, step / 2), {
        fill,
        ...(by && { stroke: getColour(by, 'on'), width: 1.5 }),
      }),
      createText(middle, y + 6.5, name, { anchor: 'middle', weight: 700, fill: text }),
    ]
  })
}

/** Draws a node's kernel rules. `by` highlights them while kube-proxy writes them or a visitor's request hits them. */
export function drawKernelRules(
  id: string,
  name: string,
  { rule, to }: NonNullable<Localized<Node>['kernel']>,
  place: Box,
  by?: 'kube-proxy' | 'ink',
  chosen?: { id: string; isMissed: boolean },
): Piece {
  const { x, y, w, h } = place
  const base = y + h / 2 + 6.5
  const ground = createRect(x, y, w, h, { r: 0, fill: by ? getColour(by) : getColour('kube-proxy', 'soft') })
  const colour = by ? getColour(by, 'on') : undefined
  if (to && to.length <= MAX_ENDPOINTS) {
    const isNarrow = h === kernelHeights.narrow
    return createPiece(
      id,
      place,
      [
        ground,
        createText(x + (isNarrow ? 6 : 11), isNarrow ? y + 17 : base, name, { fill: colour ?? soft }),
        ...(isNarrow
          ? drawEndpoints(to, x + 18, y + 39, ENDPOINT_STEP.narrow, by, chosen)
          : drawEndpoints(to, round(x + 38 + measureText(name, 18, 500)), y + h / 2, ENDPOINT_STEP.wide, by, chosen)),
      ],
      paper,
    )
  }
  if (h === kernelHeights.narrow) {
    return createPiece(
      id,
      place,
      [
        ground,
        createText(x + 6, y + 17, name, { fill: colour ?? soft }),
        ...(rule === '?'
          ? [createText(x + 6, y + 48, rule, { weight: 700, size: 30, fill: colour ?? ink })]
          : splitInTwoLines(rule).map((line, at) =>
              createText(x + 6, y + 35.5 + at * 18.5, line, { weight: 700, fill: colour ?? ink }),
            )),
      ],
      paper,
    )
  }
  return createPiece(
    id,
    place,
    [
      ground,
      createText(rule ? x + 11 : x + w - 9, base, name, {
        fill: colour ?? soft,
        ...(!rule && { anchor: 'end' as const }),
      }),
      createText(round(x + 21 + measureText(name, 18, 500)), rule === '?' ? base + 4 : base, rule, {
        weight: 700,
        ...(rule === '?' && { size: 30 }),
        fill: colour ?? ink,
      }),
    ],
    paper,
  )
}
