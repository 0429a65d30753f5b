import type { Box, IllustrationFrame, IllustrationPart, Language, MessageFormatter, Shape } from '#kubernetes/drawing'
import type { StreetPod, StreetStep } from '../street/steps.ts'
import type { Point } from './component-shapes.ts'
import {
  createCross,
  createPart,
  createPath,
  createRect,
  createText,
  edge,
  getColour,
  getMessages,
  HIGHLIGHT,
  ink,
  measureText,
  moveParts,
  paper,
  raised,
  red,
  round,
  served,
  showBetween,
  soft,
} from '#kubernetes/drawing'
import { neighbours, STREET_STEPS } from '../street/steps.ts'
import { drawHexagon, drawPanel, FAILED_PAINT, getSolidPaint, getTintedPaint } from './component-shapes.ts'
import { drawIcon } from './icons.ts'
import { drawBold, drawMachine } from './shapes.ts'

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
const ROOF = 'M372 32L416 0H824L868 32z'
const MOON = 'var(--moon)'
/** The windows light up one by one, while the clock runs. */
const REPAIRED_TURN = neighbours.length + 1

function getWindowBox(index: number): Box {
  return { ...WINDOW, x: 396 + (index % 4) * 114, y: 40 + Math.floor(index / 4) * 71 }
}

function drawHouse(t: MessageFormatter): IllustrationPart {
  const windows = neighbours.map((_, index) => {
    const { x, y, w, h } = getWindowBox(index)
    return [
      createRect(x, y, w, h, { r: 5, fill: paper, stroke: edge, width: 1.5 }),
      createPath(`M${x + w / 2} ${y}v${h}M${x} ${y + h / 2}h${w}`, { stroke: edge, width: 1.5 }),
    ]
  })
  const yours = getWindowBox(neighbours.length)
  const bed = `M${yours.x + 10} ${yours.y + 32}v27m0 -7h86v7m0 -7q0 -13 -14 -13h-40q-8 0 -8 13m-19 -9a6.5 6.5 0 1 1 0 0.1`

  return createPart('house', [
    createRect(387, 32, 466, 151, { r: 0, fill: raised, stroke: edge, width: 2 }),
    createPath('M338 2a16 16 0 1 0 16 24a20 20 0 0 1 -16 -24z', { fill: MOON }),
    createPath(ROOF, { fill: edge }),
    ...windows,
    drawPanel(yours, { fill: paper, stroke: ink }, 5),
    createPath(bed, { stroke: ink, width: 2.5 }),
    drawBold(yours.x + 22, yours.y + 18, 'zZ', 20, soft),
    createText(yours.x + yours.w - 9, yours.y + 25, t('you'), { anchor: 'end', size: 22, weight: 700 }),
  ])
}

/** A robot's silhouette: a program that the talk hasn't named yet. */
function drawLitWindow(index: number): IllustrationPart {
  const box = getWindowBox(index)
  const x = box.x + box.w / 2
  const fill = HIGHLIGHT.text
  const shapes = [
    drawPanel(box, HIGHLIGHT, 5),
    createPath(`M${x} ${box.y + 7}v46M${x - 24} ${box.y + 31}h48`, { stroke: fill, width: 5 }),
    createRect(x - 20, box.y + 15, 40, 31, { fill }),
    createPath(`M${x - 28} ${box.y + box.h}q0 -14 14 -14h28q14 0 14 14z`, { fill }),
    drawBold(x, box.y + 31, '?', 23, MOON),
  ]
  return createPart(`window-${index}`, shapes, { turn: index })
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
    createPath(ROOF, { fill: MOON }),
    drawBold(620, 16, t('programs', { count: neighbours.length }), 24, HIGHLIGHT.text),
  ]
  const lights = [
    ...neighbours.map((_, index) => drawLitWindow(index)),
    createPart('roof', roof, { turn: neighbours.length }),
  ]

  return STREET_STEPS.question.map(step => {
    const { clock, pods, passing, isOff } = step
    const count = pods.filter(pod => pod?.state !== 'lost').length
    const getTurn = (minute: number) => (minute * REPAIRED_TURN) / passing!.length

    return {
      parts: [
        { ...drawStatus(clock, count, t), turn: passing && REPAIRED_TURN },
        ...moveParts([drawHouse(t), ...(passing ? lights : [])], context.house),
        ...drawMachines(step, context),
      ],
      overlays: passing?.map((time, minute) =>
        showBetween(getTurn(minute), getTurn(minute + 1), drawStatus(time, count - 1, t)),
      ),
      isPrinted: isOff,
    }
  })
}
