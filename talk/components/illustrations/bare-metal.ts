import type { Box, IllustrationFrame, IllustrationPart, Language, MessageFormatter, Shape } from '#kubernetes/drawing'
import type { Point } from './component-shapes.ts'
import {
  createPart,
  createPath,
  createRect,
  createText,
  defineIllustration,
  edge,
  getMessages,
  HIGHLIGHT,
  measureText,
  moveParts,
  paper,
  red,
} from '#kubernetes/drawing'
import {
  DASH,
  drawHexagon,
  drawPanel,
  drawTile,
  FAILED_PAINT,
  getSolidPaint,
  getTintedPaint,
} from './component-shapes.ts'
import { drawIcon } from './icons.ts'
import { drawBold, drawMachine } from './shapes.ts'

/** The object drawn above each support. */
const SUPPORTS = [
  { key: 'machines', icon: 'servers', pod: 'web' },
  { key: 'volumes', icon: 'disk', pod: 'db' },
  { key: 'balancers', icon: 'balancer', pod: undefined },
] as const

const LANDSCAPE_LAYOUT = { cloud: [0, 14] as Point, metal: [460, 14] as Point }
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = { cloud: [0, 0], metal: [0, 364] }

const SUPPORT = { y: 150, w: 131, h: 200, pitch: 137 }
const LABEL_Y = SUPPORT.y + SUPPORT.h - 26
const LABEL_SIZE = 24
const LABEL_WIDTH = SUPPORT.w - 8
/** How far a load falls into its gap. */
const DROP = 118
const cloud = getTintedPaint('cloud-controller-manager')

const getSupportBox = (index: number): Box => ({ ...SUPPORT, x: 1 + index * SUPPORT.pitch })
const getCentreX = (index: number) => getSupportBox(index).x + SUPPORT.w / 2

/** The supports' names share one size, at which the longest fits. */
function getLabelSize(t: MessageFormatter): number {
  const widest = Math.max(...SUPPORTS.map(({ key }) => measureText(t(`supports.${key}`), LABEL_SIZE, 700)))
  return Math.min(LABEL_SIZE, Math.floor((LABEL_SIZE * LABEL_WIDTH) / widest))
}

function drawLoad(index: number, t: MessageFormatter, isPending = false): Shape[] {
  const { pod } = SUPPORTS[index]!
  const x = getCentreX(index)
  const hue = pod ? 'kubelet' : 'kube-proxy'
  const paint = isPending ? { ...getTintedPaint(hue), fill: paper, dash: DASH } : getSolidPaint(hue)

  if (pod) return drawHexagon([x, SUPPORT.y - 52], 50, pod, paint, 30)
  return drawTile({ x: x - 55, y: SUPPORT.y - 77, w: 110, h: 74 }, t('external-ip'), paint, { size: 24 })
}

function drawCloudSide(t: MessageFormatter): IllustrationPart {
  const columns = SUPPORTS.map(({ key, icon }, index) => [
    ...drawLoad(index, t),
    drawPanel(getSupportBox(index), cloud),
    drawIcon(icon, [getCentreX(index), SUPPORT.y + 78], 76, cloud.text),
    ...drawBold(getCentreX(index), LABEL_Y, t(`supports.${key}`), getLabelSize(t), cloud.text),
  ])
  return createPart('cloud', [createText(0, 24, t('cloud'), { size: 30, weight: 720, fill: cloud.text }), ...columns])
}

function drawLiftedColumn(index: number, t: MessageFormatter): IllustrationPart[] {
  const x = getCentreX(index)
  const support = [
    drawPanel(getSupportBox(index), HIGHLIGHT),
    drawIcon('lifter', [x, SUPPORT.y + 62], 124, HIGHLIGHT.text),
    drawBold(x, LABEL_Y, t(`supports.${SUPPORTS[index]!.key}`), getLabelSize(t), HIGHLIGHT.text),
  ]
  return [
    createPart(`support-${index}`, support, { comes: 'up' }),
    createPart(`load-${index}`, drawLoad(index, t), { turns: 0 }),
  ]
}

function drawGap(index: number, t: MessageFormatter): IllustrationPart[] {
  const { x, y, w, h } = getSupportBox(index)
  const centre = getCentreX(index)
  const gap = [
    createRect(x, y, w, h, { r: 0, fill: FAILED_PAINT.fill }),
    drawMachine(x, y, w, h, { lost: true, width: 2.5 }),
    drawBold(centre, LABEL_Y - 10, t(`gaps.${SUPPORTS[index]!.key}`), Math.min(23, getLabelSize(t)), red),
  ]
  const verdict = [
    drawBold(centre, y - 42, 'Pending', 27, red),
    createPath(`M${centre - 16} ${y - 8}v16m16 -24v18m16 -10v16`, { stroke: edge, width: 2.5 }),
  ]
  const fall = { from: `translate(${LANDSCAPE_LAYOUT.metal.join('px, ')}px)` }

  return [
    createPart(`gap-${index}`, gap),
    createPart(`load-${index}`, drawLoad(index, t, true), {
      at: [0, DROP - (index - 1) * 6],
      turns: index === 1 ? -14 : 12,
      comes: fall,
      turn: 2 * index,
    }),
    createPart(`pending-${index}`, verdict, { turn: 2 * index + 1 }),
  ]
}

/** Two pods and an address depend on what a cloud supplies. On bare metal, two of them wait until you supply it. */
export function drawBareMetal(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.bare-metal', language)
  const heading = createPart('heading', [createText(0, 24, t('metal'), { size: 30, weight: 720 })])

  return [0, 1].map(step => {
    const columns = SUPPORTS.flatMap((_, index) => (step === 0 && index > 0 ? drawGap : drawLiftedColumn)(index, t))
    return {
      parts: [...moveParts([drawCloudSide(t)], layout.cloud), ...moveParts([heading, ...columns], layout.metal)],
      altText: t('description'),
      playsOnOpen: step === 0,
      isPrinted: true,
    }
  })
}

export default defineIllustration({ clicks: 1, portraitBox: [-2, 0, 412, 718], draw: drawBareMetal })
