import type {
  Hue,
  IllustrationFrame,
  IllustrationPart,
  Language,
  MessageFormatter,
  Shape,
  SymbolName,
} from '#kubernetes/drawing'
import type { Paint, Point } from './component-shapes.ts'
import {
  createPart,
  createPath,
  createSymbol,
  createText,
  defineIllustration,
  drawSuccessBadge,
  edge,
  faint,
  getColour,
  getHexagonPathData,
  getMessages,
  HIGHLIGHT,
  ink,
  paper,
  raised,
  served,
  showBetween,
  soft,
} from '#kubernetes/drawing'
import { POD_B_IP } from './addresses.ts'
import {
  drawPanel,
  drawRoute,
  drawTile,
  drawWatch,
  getSolidPaint,
  getTintedPaint,
  PENDING_PAINT,
} from './component-shapes.ts'
import { drawArrow, drawBold, drawCentredLines, drawLines, drawMachine } from './shapes.ts'

/** What is outside the node moves on a phone. `link` leads from the API server to the kubelet. */
const LANDSCAPE_LAYOUT = {
  server: { x: 1, y: 14, w: 148, h: 132 },
  link: [
    [152, 60],
    [246, 60],
  ] as Point[],
  linkLabel: [188, 40] as Point,
  registry: { x: 1, y: 156, w: 148, h: 92 },
  pull: [
    [130, 180],
    [246, 180],
  ] as Point[],
  pullLabel: [188, 158] as Point,
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  server: { x: 248, y: -180, w: 188, h: 132 },
  link: [
    [342, -44],
    [342, 14],
  ],
  linkLabel: [396, -16],
  registry: { x: 300, y: 380, w: 148, h: 92 },
  pull: [
    [318, 410],
    [210, 410],
    [210, 180],
    [246, 180],
  ],
  pullLabel: [254, 432],
}

type StartupContext = typeof LANDSCAPE_LAYOUT & { t: MessageFormatter }

const POD = { x: 706, y: 180, r: 162 }
const COLUMN = { x: 248, y: 16, w: 188, h: 64, pitch: 132 }
const COLUMN_RIGHT = COLUMN.x + COLUMN.w

/** From top to bottom, with the steps at which each acts. */
const PROGRAMS: { key: string; hue: Hue; symbol: SymbolName; steps: number[] }[] = [
  { key: 'kubelet', hue: 'kubelet', symbol: 'kubelet', steps: [0, 3] },
  { key: 'runtime', hue: 'container-runtime', symbol: 'container-runtime', steps: [0, 2] },
  { key: 'plugin', hue: 'ink', symbol: 'internet', steps: [1] },
]
/** Each leads from a program to the next. */
const INTERFACES = [
  { name: 'CRI', fullName: 'Container Runtime\nInterface', steps: [0, 2] },
  { name: 'CNI', fullName: 'Container Network\nInterface', steps: [1] },
]

const kubelet = getColour('kubelet')
const runtime = getColour('container-runtime')

function drawPrograms(step: number, t: MessageFormatter): IllustrationPart[] {
  return PROGRAMS.filter(({ steps }) => steps[0]! <= step).map(({ key, hue, symbol, steps }, row) => {
    const box = { ...COLUMN, y: COLUMN.y + row * COLUMN.pitch }
    const paint = steps.includes(step) ? getSolidPaint(hue) : { ...getTintedPaint(hue), stroke: faint }
    const style = { anchor: undefined, size: 22, weight: 700, fill: paint.text }

    return createPart(key, [
      drawPanel(box, paint),
      createSymbol(symbol, box.x + 12, box.y + 17, 30, paint.text),
      drawCentredLines(box.x + 52, box.y + box.h / 2, t(key), style),
    ])
  })
}

function drawInterfaces(step: number): IllustrationPart[] {
  return INTERFACES.filter(({ steps }) => steps[0]! <= step).map(({ name, fullName, steps }, row) => {
    const isActive = steps.includes(step)
    const colour = getColour(PROGRAMS[row]!.hue)
    const top = COLUMN.y + COLUMN.h + row * COLUMN.pitch
    const shapes = [
      drawArrow([276, top], [276, top + 66], isActive ? colour : edge, { width: isActive ? 6 : 2, head: 10 }),
      createText(292, top + 40, name, { size: 22, weight: isActive ? 700 : 500, fill: isActive ? colour : soft }),
      steps[0] === step ? drawLines(344, top + 27, fullName, { fill: soft }) : [],
    ]
    return createPart(`${name}-${isActive}`, shapes, isActive ? { comes: 'down', turn: 1 } : {})
  })
}

function drawServer({ server, t }: StartupContext, isReady: boolean): IllustrationPart {
  const x = server.x + server.w / 2
  const card = { x: server.x + 8, y: server.y + 38, w: server.w - 16, h: 86 }
  const api = getTintedPaint('kube-apiserver')

  return createPart('server', [
    drawPanel(server, api),
    drawBold(x, server.y + 20, t('api-server'), 20, api.text),
    drawPanel(card, { fill: isReady ? served : paper, stroke: isReady ? served : faint }, 7),
    drawCentredLines(x, card.y + (isReady ? 16 : 27), 'Pod B', { fill: isReady ? paper : ink }),
    drawBold(x, card.y + 56, isReady ? 'Running,\nReady' : 'Pending', 21, isReady ? paper : soft),
  ])
}

function drawOutline(paint: Paint): Shape[] {
  const { fill, dash, text } = paint
  const style = { fill, stroke: kubelet, width: 5, dash: dash && '12 9', cap: 'butt' } as const
  return [createPath(getHexagonPathData(POD.x, POD.y, POD.r), style), ...drawBold(POD.x, 88, 'B', 80, text)]
}

function drawAddress(paint: Paint): IllustrationPart {
  const shapes = drawTile({ x: POD.x - 86, y: 232, w: 172, h: 42 }, POD_B_IP, paint, { size: 26, r: 21 })
  return createPart('address', shapes, { turn: 4 })
}

function drawContainer(paint: Paint): IllustrationPart {
  const shapes = drawTile({ x: POD.x - 86, y: 143, w: 172, h: 74 }, 'nginx', paint, { size: 36, r: 12 })
  return createPart('container', shapes, { turn: 6 })
}

function drawAction(points: Point[], label: Point, text: string, colour: string): Shape[] {
  return [...drawRoute(points, colour, { width: 5 }), ...drawBold(...label, text, 21, colour)]
}

function drawRegistry({ registry, t }: StartupContext): IllustrationPart {
  return createPart('registry', [
    drawPanel(registry, { fill: raised, stroke: edge }),
    drawTile({ x: registry.x + 19, y: registry.y + 10, w: 110, h: 42 }, 'nginx', getTintedPaint('container-runtime')),
    drawBold(registry.x + registry.w / 2, registry.y + 71, t('registry'), 20, soft),
  ])
}

/** What each step adds to the node's programs. */
function drawStages(context: StartupContext): IllustrationPart[][] {
  const { link, linkLabel, pull, pullLabel, t } = context
  const empty = createPart('empty', drawCentredLines(POD.x, 180, t('empty'), { size: 24, fill: soft }), { turn: 4 })
  const sandbox = createPart('pod', drawOutline({ ...PENDING_PAINT, fill: getColour('kubelet', 'soft') }))
  const address = drawAddress({ fill: paper, stroke: ink, text: ink })
  const drawRuntimeAction = (key: string, end: number, turn: number) =>
    createPart(
      key,
      drawAction(
        [
          [COLUMN_RIGHT, 180],
          [end, 180],
        ],
        [496, 160],
        t(key),
        runtime,
      ),
      { comes: 'right', turn },
    )
  const pulse = createPath(`M${COLUMN_RIGHT} 54h30l8 -12l8 12h12l10 -42l14 72l10 -30h26l8 -12l8 12h66`, {
    stroke: kubelet,
    width: 4.5,
  })

  return [
    [
      createPart('watch', [drawWatch(...link), drawBold(...linkLabel, 'watch', 21, getColour('kube-apiserver'))]),
      createPart('pod', drawOutline(PENDING_PAINT), { turn: 4 }),
      empty,
      drawRuntimeAction('creates', 560, 3),
    ],
    [
      sandbox,
      empty,
      createPart(
        'sets-up',
        drawAction(
          [
            [COLUMN_RIGHT, 312],
            [618, 260],
          ],
          [536, 320],
          t('sets-up'),
          ink,
        ),
        { comes: 'right', turn: 3 },
      ),
      drawAddress(HIGHLIGHT),
    ],
    [
      sandbox,
      address,
      drawRegistry(context),
      createPart('pull', drawAction(pull, pullLabel, t('image'), runtime), { comes: 'right', turn: 3 }),
      drawRuntimeAction('starts', 618, 5),
      drawContainer(getSolidPaint('container-runtime')),
    ],
    [
      createPart('pod', drawOutline(getSolidPaint('kubelet'))),
      address,
      drawContainer(getTintedPaint('container-runtime')),
      createPart('pulse', [pulse, drawBold(500, 108, t('monitors'), 21, kubelet)], { comes: 'left', turn: 1 }),
      createPart('ready', drawSuccessBadge(794, 60, 26), { turn: 2 }),
      createPart('status', drawAction(link.toReversed(), linkLabel, t('status'), kubelet), { comes: 'left', turn: 4 }),
    ],
  ]
}

/** A node assembles pod B: an empty pod, its IP address, its container, and then its status. */
export function drawPodStartup(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.pod-startup', language)
  const context = { ...(isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT), t }
  const node = createPart('node', drawMachine(228, 14, 637, 342, { name: 'node-2' }))

  return drawStages(context).map((stage, step, stages) => {
    const isReady = step === stages.length - 1
    return {
      parts: [node, drawServer(context, isReady), ...drawPrograms(step, t), ...drawInterfaces(step), ...stage],
      overlays: isReady ? [showBetween(0, 5, drawServer(context, false))] : [],
      playsOnOpen: step === 0,
      isPrinted: true,
    }
  })
}

export default defineIllustration({ clicks: 3, portraitBox: [204, -184, 666, 660], draw: drawPodStartup })
