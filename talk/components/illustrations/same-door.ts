import type { IllustrationFrame, Language } from '#kubernetes/drawing'
import {
  createPart,
  createPath,
  createRect,
  defineIllustration,
  getColour,
  getMessages,
  ink,
  moveParts,
  paper,
  soft,
  createText as write,
} from '#kubernetes/drawing'
import { drawArrow, drawLines, drawPerson, drawPod, middle } from './shapes.ts'

/** The pods' IP addresses, and the Service's ClusterIP and NodePort. */
export const facts = {
  pods: [
    ['A', '10.244.1.2'],
    ['B', '10.244.2.2'],
    ['C', '10.244.4.2'],
  ],
  /** Hypothetical, so only an outline: it is on B's node, the only one with room. */
  replacement: ['D', '10.244.2.3'],
  clusterIp: '10.96.142.207',
  port: 30080,
} as const

const [top, lobby, floor] = [24, 176, 272]
const proxy = getColour('kube-proxy')

const LANDSCAPE_LAYOUT = {
  wide: 254,
  pitch: 307,
  centre: 434,
  askerX: 160,
  label: { w: 236, separator: ' · ', extraHeight: 0 },
  door: { dx: 16, podDx: 38 },
  podRadius: 58,
  replacement: { dx: 188, size: 21 },
} as const
const PORTRAIT_LAYOUT = {
  wide: 192,
  pitch: 208,
  centre: 304,
  askerX: -22,
  label: { w: 152, separator: ' ·\n', extraHeight: 26 },
  door: { dx: 8, podDx: 48 },
  podRadius: 38,
  replacement: { dx: 132, size: 21 },
} as const

/** Pod IP addresses disappear with their pods, while a Service's ClusterIP and NodePort stay. */
export function drawSameDoor(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.same-door', language)
  const { wide, pitch, centre, askerX, label, door } = layout
  const getLeft = (at: number) => at * pitch
  const drawMachines = (ground: number) =>
    createPart(
      `machines-${ground}`,
      facts.pods.map((_, at) =>
        createPath(`M${getLeft(at)} ${top}V${ground}H${getLeft(at) + wide}V${top}`, {
          stroke: ink,
          width: 5,
          cap: 'butt',
        }),
      ),
    )
  const drawPods = (offsets: readonly number[]) =>
    facts.pods.map(([letter], at) => {
      const position = [getLeft(at) + wide / 2 + offsets[at]!, 74] as const
      const comes = { from: `translate(${position[0]}px, 20px)` }
      return createPart(`pod-${letter}`, [drawPod(0, 0, layout.podRadius, letter)], { at: position, comes })
    })
  const replacement = createPart('replacement', [
    drawPod(getLeft(1) + layout.replacement.dx, 60, 40, facts.replacement[0], 'gone'),
    write(getLeft(1) + layout.replacement.dx, 126, facts.replacement[1], {
      ...middle,
      size: layout.replacement.size,
      weight: 650,
      fill: soft,
    }),
  ])
  const getCenterX = (at: number) => getLeft(at) + wide / 2
  /** Draws a tag below each pod. */
  const drawTags = (id: string, texts: readonly string[], colour: string, width = 152, extraHeight = 0) =>
    createPart(
      id,
      texts.flatMap((text, at) => [
        createRect(getCenterX(at) - width / 2, 142, width, 36 + extraHeight, {
          r: 18,
          fill: paper,
          stroke: colour,
          width: 2.5,
        }),
        ...drawLines(getCenterX(at), 167, text, { ...middle, size: 21.5, weight: 650, fill: colour }),
      ]),
    )
  const addresses = drawTags(
    'addresses',
    facts.pods.map(([, address]) => address),
    getColour('kubelet'),
  )
  const labels = drawTags(
    'labels',
    facts.pods.map(([, address]) => `app: web${label.separator}${address}`),
    proxy,
    label.w,
    label.extraHeight,
  )
  const onProxy = { ...middle, fill: getColour('kube-proxy', 'on') }
  const service = createPart('service', [
    createRect(centre - 200, 268, 400, 110, { r: 10, fill: proxy }),
    write(centre, 301, 'Service web', { ...onProxy, size: 24, weight: 650 }),
    write(centre, 335, `ClusterIP ${facts.clusterIp}`, { ...onProxy, size: 28, weight: 750 }),
    write(centre, 365, t('selector'), { ...onProxy, size: 22 }),
  ])
  const targets = createPart(
    'targets',
    [
      createPath(`M${getCenterX(0)} 230V242H${getCenterX(2)}V230M${centre} 242V268`, {
        stroke: proxy,
        width: 7,
        cap: 'butt',
      }),
      ...facts.pods.map((_, at) =>
        drawArrow([getCenterX(at), 242], [getCenterX(at), 181], proxy, { width: 7, head: 12 }),
      ),
    ],
    { comes: 'up', turn: 1 },
  )
  const ground = createPart(
    'lobby',
    [createRect(-80, lobby, 1040, floor - lobby, { r: 0, fill: getColour('kube-proxy', 'soft') })],
    {
      comes: 'right',
    },
  )
  const doors = createPart(
    'doors',
    facts.pods.flatMap((_, at) => [
      createRect(getLeft(at) + door.dx, lobby + 12, 110, floor - lobby - 14, { r: 0, fill: proxy }),
      write(getLeft(at) + door.dx + 55, lobby + 44, 'NodePort', { ...onProxy, size: 22, weight: 650 }),
      write(getLeft(at) + door.dx + 55, lobby + 76, String(facts.port), { ...onProxy, size: 27, weight: 750 }),
    ]),
    { comes: 'up', turn: 1 },
  )
  const up = getLeft(1) + wide / 2 + door.podDx
  const route = createPart(
    'way',
    [
      createPath(`M${getLeft(2) + door.dx + 55} 296V${floor - 2}`, { stroke: ink, width: 11, cap: 'butt' }),
      createPath(`M${getLeft(2) + door.dx} ${lobby + 52}H${up + 14}a14 14 0 0 1 -14 -14V156`, {
        stroke: ink,
        width: 11,
        cap: 'butt',
      }),
      createPath(`M${up} 137l-21 26h42z`, { fill: ink }),
    ],
    { comes: 'left', turn: 2 },
  )
  return [
    {
      parts: [
        drawMachines(208),
        ...drawPods([0, 0, 0]),
        addresses,
        createPart('asks', [
          drawPerson(askerX, 236, 142),
          write(askerX + 152, 344, '?', { size: 115, weight: 750 }),
          ...t('pod-addresses')
            .split('\n')
            .map((line, nth) => write(askerX + 260, 296 + nth * 36, line, { size: 27, weight: 600 })),
        ]),
      ],
    },
    {
      parts: [
        drawMachines(208 + label.extraHeight),
        ...drawPods([0, isPortrait ? -50 : -58, 0]),
        replacement,
        labels,
        ...moveParts([service, targets], [0, label.extraHeight]),
      ],
      isPrinted: true,
    },
    {
      parts: [
        ground,
        drawMachines(floor),
        ...drawPods(facts.pods.map(() => door.podDx)),
        doors,
        route,
        createPart('visitor-2', [drawPerson(getLeft(2) + door.dx + 9, 288, 92)]),
      ],
      isPrinted: true,
    },
  ]
}

/** @deprecated Use `ServiceAddress`. */
export default defineIllustration({ clicks: 2, portraitBox: [-8, 0, 624, 420], draw: drawSameDoor })
