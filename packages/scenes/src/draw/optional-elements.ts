import type { Translate } from '#client/translate'
import type { Figure } from '../frames/frame.ts'
import type { Writer } from '../frames/program-by-writer.ts'
import type { LocalizedFrame, Piece } from './drawing-pieces.ts'
import type { AddPiece } from './edge-routing.ts'
import type { SceneLayout } from './layout.ts'
import type { Localized } from './localize.ts'
import type { Box } from './shapes.ts'
import { drawBadge } from './component-badges.ts'
import { createPiece } from './drawing-pieces.ts'
import { kernelHeights } from './node-outline.ts'
import {
  createPath,
  createRect,
  createSymbol,
  createText,
  edge,
  getActorId,
  getColour,
  ink,
  paper,
  soft,
  splitInTwoLines,
} from './shapes.ts'
import { drawStatusMessage } from './status-message.ts'
import { measureText } from './text-metrics.ts'
import { VIEW_SIZE } from './view-size.ts'

const floor = 336

/** Draws a scene's optional elements, such as counters, visitors and error text. */
export type ExtrasRenderer = (
  frame: LocalizedFrame,
  layout: SceneLayout,
  translate: Translate,
  put: AddPiece,
  obstacles: Box[],
) => void

/** The landscape layout. */
export const drawExtras: ExtrasRenderer = (frame, layout, translate, put, obstacles) => {
  const left = Math.min(...[...layout.nodes.values()].map(({ x }) => x))
  frame.figures?.forEach((each, at) => put(drawFigure(each, at * 100)))
  if (frame.cloud && layout.cloud) {
    const { name, balancer } = frame.cloud
    const acts = frame.messages?.some(({ from, to }) => [from, to].flat().includes('cloud'))
    put(drawCloud('cloud', name, layout.cloud, acts), { sides: true })
    obstacles.push(layout.cloud)
    if (balancer) {
      const place = { ...layout.cloud, y: layout.stage.node.floor - kernelHeights.wide / 2 - layout.cloud.h / 2 }
      put(drawCloud('load-balancer', balancer.name, place), { sides: true })
      put(
        createPiece(
          'address',
          { ...place, y: place.y - 26, h: 24 },
          [createText(place.x + place.w / 2, place.y - 9, balancer.address, { anchor: 'middle', weight: 650 })],
          paper,
        ),
      )
    }
  }
  if (frame.memory) {
    const place = getEtcdBox(frame.memory, layout.apiServer)
    put(drawEtcd([frame.memory], place))
    obstacles.push(place)
  }
  if (frame.visitor) {
    // Beside the load balancer if there is one, or else below the first node, or left of it if room is short.
    const { floor, pitch } = layout.stage.node
    const [x, y] = frame.cloud
      ? [0, floor - kernelHeights.wide / 2 - 16]
      : pitch
        ? [left - 78, layout.apiServer.y + layout.apiServer.h + 12]
        : [0, floor + 28]
    put(drawVisitor(frame.visitor.name, x, y), { x, y, w: 32, h: 32, sides: true })
  }
  if (frame.message) put(drawStatusMessage(frame.message, layout))
  if (
    layout.stage.node.pitch === 124 &&
    !frame.figures &&
    frame.nodes?.length &&
    left > 170 &&
    left < VIEW_SIZE.width
  ) {
    const isHighlighted =
      frame.messages?.some(({ from, to }) => [from, to].flat().some(id => layout.nodes.has(id))) ?? false
    if (frame.programs) {
      put(drawNodeComponents(frame.programs, left - 18, isHighlighted, translate))
      layout.nodes.forEach((place, id) => put(drawComponentSymbols(`${id}/programs`, frame.programs!, place)))
    } else if (layout.labelsKubelets) {
      const lines = splitInTwoLines(translate({ key: 'scene.board.kubelets' }))
      put({
        ...drawBadge(
          'kubelet',
          lines,
          { x: left - 172, y: 276, w: 164, h: 44 },
          { state: isHighlighted ? 'lit' : 'pale', named: true },
        ),
        id: 'kubelets',
      })
    }
  }
}

/** Lists the components that run on every node, left of the nodes. An active kubelet is highlighted. */
function drawNodeComponents(
  all: readonly Writer[],
  right: number,
  isHighlighted: boolean,
  translate: Translate,
): Piece {
  const names = all.map(id => translate({ key: `scene.writer.${id}` }))
  const title = translate({ key: 'scene.board.each-node' })
  const w = Math.ceil(Math.max(measureText(title), ...names.map(name => measureText(name) + 25)))
  const [x, y, step] = [right - w, 252, 25]
  return createPiece(
    'kubelets',
    { x, y, w, h: step * (all.length + 1) },
    [
      createText(x, y + 16, title, { weight: 650 }),
      ...all.flatMap((id, at) => {
        const look = isHighlighted && id === 'kubelet' ? { fill: getColour(id), weight: 650 } : { fill: soft }
        const base = y + 16 + (at + 1) * step
        return [createSymbol(getActorId(id), x, base - 15, 18, look.fill), createText(x + 25, base, names[at]!, look)]
      }),
    ],
    paper,
  )
}

/** Draws a node's component symbols beside its pod. The kubelet's is next to the node's name. */
export function drawComponentSymbols(id: string, all: readonly Writer[], { x, y, w, h }: Box): Piece {
  const shown = all.filter(program => program !== 'kubelet')
  return createPiece(
    id,
    { x, y: y + h - 26, w, h: 24 },
    shown.map((program, at) => createSymbol(getActorId(program), at ? x + w - 22 : x + 5, y + h - 24, 17, soft)),
  )
}

/** Draws the cloud API or a cloud resource, rounded to show that it is outside Kubernetes. */
export function drawCloud(id: string, name: string, place: Box, acts = false): Piece {
  const { x, y, w, h } = place
  const hue = getColour('cloud-controller-manager')
  const left = x + (w - measureText(name) - 32) / 2
  return createPiece(
    id,
    place,
    [
      createRect(x, y, w, h, { r: h / 2, fill: paper, stroke: acts ? hue : edge, width: acts ? 3 : 1.5 }),
      createSymbol('cloud-provider', left, y + h / 2 - 12, 24, acts ? hue : soft),
      createText(left + 32, y + h / 2 + 6.5, name, { weight: 650, fill: acts ? hue : ink }),
    ],
    paper,
  )
}

export function getEtcdBox(text: string, apiServer: Box): Box {
  return { x: 0, y: apiServer.y + apiServer.h, w: 48 + measureText(text), h: 34 }
}

/** Draws etcd below the API server, as on the cover. */
export function drawEtcd(lines: readonly string[], place: Box): Piece {
  const { x, y, w, h } = place
  const hue = getColour('etcd')
  const on = getColour('etcd', 'on')
  return createPiece('etcd', place, [
    createPath(`M${x} ${y + 4}h${w}v${h - 12}a8 8 0 0 1 -8 8h${16 - w}a8 8 0 0 1 -8 -8z`, { fill: hue }),
    createSymbol('etcd', x + 10, y + 10, 18, on),
    ...lines.map((line, at) =>
      createText(x + 34, y + (lines.length > 1 ? 19 : 25) + at * 20, line, { fill: on, weight: 650 }),
    ),
  ])
}

/** `isBeside` puts the name beside the symbol instead of below it. */
export function drawVisitor(name: string, x: number, y: number, isBeside = false): Piece {
  const place = isBeside ? { x, y, w: 38 + measureText(name), h: 32 } : { x, y, w: 80, h: 52 }
  return createPiece(
    'visitor',
    place,
    [
      createSymbol('user', x, y, 32, ink),
      createText(isBeside ? x + 38 : x, isBeside ? y + 22 : y + 50, name, { weight: 650 }),
    ],
    paper,
  )
}

function drawFigure({ id, label, value, bound }: Localized<Figure>, x: number): Piece {
  return createPiece(id, { x, y: floor - 92, w: 96, h: 110 }, [
    createText(x, floor - 76, label, { fill: soft }),
    createText(x - 3, floor - 19, String(value), { size: 56, weight: 700 }),
    createText(x, floor + 12, bound, { fill: soft }),
  ])
}
