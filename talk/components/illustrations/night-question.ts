import type { Box, IllustrationFrame, IllustrationPart, Language, MessageFormatter, Shape } from '#kubernetes/drawing'
import type { Point } from './component-shapes.ts'
import {
  createCross,
  createPart,
  createPath,
  createRect,
  createText,
  drawSleep,
  edge,
  getColour,
  getMessages,
  HIGHLIGHT,
  ink,
  measureText,
  moveParts,
  red,
  round,
  served,
  showBetween,
  soft,
} from '#kubernetes/drawing'
import { drawHexagon, FAILED_PAINT, getSolidPaint, getTintedPaint } from './component-shapes.ts'
import { drawIcon } from './icons.ts'
import {
  drawBed,
  drawDarkWindow,
  drawHouse,
  drawRoof,
  drawStranger,
  NIGHT_LOOPS,
  ROOF_HEIGHT,
  WINDOWS_PER_FLOOR,
  YOUR_WINDOW,
} from './night-house.ts'
import { drawBold, drawMachine } from './shapes.ts'

interface StreetPod {
  letter: string
  state: 'runs' | 'new' | 'lost'
}

interface StreetStep {
  clock: string
  /** Times that the clock runs through first. */
  passing?: string[]
  /** One for each machine, from the left. */
  pods: StreetPod[]
}

const createPod = (letter: string, state: StreetPod['state'] = 'runs'): StreetPod => ({ letter, state })

export const QUESTION_STEPS: StreetStep[] = [
  { clock: '3:06', pods: [createPod('A'), createPod('B'), createPod('C')] },
  { clock: '3:07', pods: [createPod('A'), createPod('B', 'lost'), createPod('C')] },
  {
    clock: '3:13',
    // B stays, so that this step tells the whole story in a PDF.
    pods: [createPod('A'), createPod('B', 'lost'), createPod('C'), createPod('N', 'new')],
    passing: ['3:07', '3:08', '3:09', '3:10', '3:11', '3:12'],
  },
]

/** `house` is an offset. `sign`, the heartbeat, is relative to a machine's lower left corner. */
const LANDSCAPE_LAYOUT = {
  house: [0, 0] as Point,
  top: 200,
  w: 194,
  pitch: 223,
  plugWidth: 44,
  sign: [148, 25] as Point,
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  house: [-310, 186],
  top: 396,
  w: 138,
  pitch: 150,
  plugWidth: 0,
  sign: [44, 58],
}

type NightContext = typeof LANDSCAPE_LAYOUT & { t: MessageFormatter }

const MACHINE_HEIGHT = 142
const WINDOW = { w: 106, h: 64 }
const WALLS = { x: 387, y: ROOF_HEIGHT, w: 466, h: 151 }
const MOON = 'var(--moon)'
const ROBOT_SIZE = 58
/** The windows light up one by one, while the clock runs. */
const REPAIRED_TURN = NIGHT_LOOPS.length + 1

function getWindowBox(index: number): Box {
  return { ...WINDOW, x: 396 + (index % WINDOWS_PER_FLOOR) * 114, y: 40 + Math.floor(index / WINDOWS_PER_FLOOR) * 71 }
}

function drawDarkHouse(t: MessageFormatter): IllustrationPart {
  const windows = NIGHT_LOOPS.map(({ window }) => {
    const box = getWindowBox(window)
    const { x, y, w, h } = box
    const bars = `M${x + w / 2} ${y}v${h}M${x} ${y + h / 2}h${w}`
    return [drawDarkWindow(box), createPath(bars, { stroke: edge, width: 1.5 })]
  })
  const yours = getWindowBox(YOUR_WINDOW)

  return createPart('house', [
    drawHouse(WALLS),
    createPath('M338 2a16 16 0 1 0 16 24a20 20 0 0 1 -16 -24z', { fill: MOON }),
    ...windows,
    drawDarkWindow(yours),
    drawBed([yours.x + yours.w / 2, yours.y + yours.h - 4]),
    drawSleep([yours.x + 14, yours.y + 29], 24),
    createText(yours.x + yours.w - 7, yours.y + 25, t('you'), { anchor: 'end', size: 22, weight: 700 }),
  ])
}

function drawWakingWindow(window: number, turn: number): IllustrationPart {
  const { silhouette, mark } = drawStranger(getWindowBox(window), ROBOT_SIZE)
  return createPart(`window-${turn}`, [silhouette, mark], { turn })
}

function drawStatus(time: string, count: number, t: MessageFormatter): IllustrationPart {
  const isWhole = count === 3
  const share = t('share', { count })

  return createPart(`status-${time}`, [
    createText(0, 112, time, { size: 128, weight: 750, fill: isWhole ? ink : red }),
    createText(0, 164, share, { size: 32, weight: 750, fill: isWhole ? served : red }),
    createText(round(measureText(share, 32, 750)) + 10, 164, t('running'), { size: 24 }),
  ])
}

function drawCopy({ letter, state }: StreetPod, [x, y]: Point, { w, t }: NightContext): Shape[] {
  if (state === 'lost')
    return [...drawHexagon([x, y], 64, letter, getTintedPaint('failure'), 56), ...createCross(x + 46, y - 40, 20)]

  const paint = getSolidPaint('kubelet')
  const rays = [-1, 1].map(side => `M${x + side * 68} ${y}h${side * 16}m0 -40l${side * -14} 8m0 64l${side * 14} 8`)
  const hasRays = state === 'new' && w === LANDSCAPE_LAYOUT.w

  return [
    ...drawHexagon([x, y], 64, '', { ...paint, stroke: state === 'new' ? MOON : undefined }),
    ...drawBold(x, y - 17, letter, 48, paint.text),
    ...drawBold(x, y + 20, t(state === 'new' ? 'new' : 'site'), 20, paint.text),
    ...(hasRays ? [createPath(rays.join(''), { stroke: MOON, width: 3 })] : []),
  ]
}

function drawMachines({ pods, passing }: StreetStep, context: NightContext): IllustrationPart[] {
  const { top, w, pitch, plugWidth, sign, t } = context
  const floor = top + MACHINE_HEIGHT

  return [0, 1, 2, 3].flatMap(index => {
    const x = 2 + index * pitch
    const pod = pods[index]
    const lost = pod?.state === 'lost'
    const name = lost ? t(passing ? 'died' : 'no-power') : t('machine')
    const heartbeat = `M${x + sign[0] - 44} ${floor + sign[1]}${'h16l6 -13l8 24l6 -11'.repeat(2)}h16`

    const machine = createPart(`machine-${index}`, [
      lost ? createRect(x, top, w, MACHINE_HEIGHT, { r: 0, fill: FAILED_PAINT.fill }) : [],
      drawMachine(x, top, w, MACHINE_HEIGHT, { lost }),
      createText(x + (lost ? plugWidth : 0), floor + 31, name, {
        size: 21,
        weight: lost ? 700 : 500,
        fill: lost ? red : soft,
      }),
      lost
        ? drawIcon('plug', [x + 17, floor + sign[1]], 32, red)
        : createPath(heartbeat, { stroke: getColour('kubelet'), width: 2.5 }),
    ])
    if (!pod) return [machine]

    return [
      machine,
      createPart(`copy-${index}`, drawCopy(pod, [x + w / 2, top + 68], context), { turn: REPAIRED_TURN }),
    ]
  })
}

/** The talk's opening question: a machine dies, and seven unnamed programs replace its pod while you sleep. */
export function drawNightQuestion(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.street', language)
  const context = { ...(isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT), t }
  const roof = [
    drawRoof(WALLS, MOON),
    drawBold(620, 16, t('programs', { count: NIGHT_LOOPS.length }), 24, HIGHLIGHT.text),
  ]
  const lights = [
    ...NIGHT_LOOPS.map(({ window }, turn) => drawWakingWindow(window, turn)),
    createPart('roof', roof, { turn: NIGHT_LOOPS.length }),
  ]

  return QUESTION_STEPS.map(step => {
    const { clock, pods, passing } = step
    const count = pods.filter(pod => pod.state !== 'lost').length
    const getTurn = (minute: number) => (minute * REPAIRED_TURN) / passing!.length

    return {
      parts: [
        { ...drawStatus(clock, count, t), turn: passing && REPAIRED_TURN },
        ...moveParts([drawDarkHouse(t), ...(passing ? lights : [])], context.house),
        ...drawMachines(step, context),
      ],
      overlays: passing?.map((time, minute) =>
        showBetween(getTurn(minute), getTurn(minute + 1), drawStatus(time, count - 1, t)),
      ),
      isPrinted: pods.some(({ state }) => state === 'lost'),
    }
  })
}
