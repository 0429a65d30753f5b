import type { Box, IllustrationFrame, IllustrationPart, Language, MessageFormatter, Shape } from '#kubernetes/drawing'
import type { Point } from './component-shapes.ts'
import {
  createPart,
  createPath,
  createRect,
  createText,
  defineIllustration,
  edge,
  faint,
  getMessages,
  HIGHLIGHT,
  moveParts,
  paper,
  red,
  soft,
  wrapText,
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
import { drawBold, drawLines, drawMachine } from './shapes.ts'

/** The object drawn above each support. */
const SUPPORTS = [
  { key: 'machines', icon: 'servers', pod: 'web' },
  { key: 'volumes', icon: 'disk', pod: 'db' },
  { key: 'balancers', icon: 'balancer', pod: undefined },
] as const

const LANDSCAPE_LAYOUT = { cloud: [0, 0] as Point, metal: [464, 0] as Point, strip: { x: 0, y: 296, w: 868, h: 88 } }
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  cloud: [100, 0],
  metal: [100, 278],
  strip: { x: 0, y: 556, w: 620, h: 164 },
}

const SUPPORT = { y: 114, w: 130, h: 154, pitch: 136 }
const LABEL_Y = SUPPORT.y + SUPPORT.h - 24
/** How far a load falls into its gap. */
const DROP = 92
const cloud = getTintedPaint('cloud-controller-manager')

const getSupportBox = (index: number): Box => ({ ...SUPPORT, x: 1 + index * SUPPORT.pitch })
const getCentreX = (index: number) => getSupportBox(index).x + SUPPORT.w / 2

function drawLoad(index: number, t: MessageFormatter, isPending = false): Shape[] {
  const { pod } = SUPPORTS[index]!
  const x = getCentreX(index)
  const hue = pod ? 'kubelet' : 'kube-proxy'
  const paint = isPending ? { ...getTintedPaint(hue), fill: paper, dash: DASH } : getSolidPaint(hue)

  if (pod) return drawHexagon([x, SUPPORT.y - 39], 37, pod, paint, 23)
  return drawTile({ x: x - 48, y: SUPPORT.y - 63, w: 96, h: 60 }, t('external-ip'), paint, { size: 20 })
}

function drawCloudSide(t: MessageFormatter): IllustrationPart {
  const columns = SUPPORTS.map(({ key, icon }, index) => [
    ...drawLoad(index, t),
    drawPanel(getSupportBox(index), cloud),
    drawIcon(icon, [getCentreX(index), 172], 54, cloud.text),
    ...drawBold(getCentreX(index), LABEL_Y, t(`supports.${key}`), 21, cloud.text),
  ])
  return createPart('cloud', [createText(0, 24, t('cloud'), { size: 26, weight: 720, fill: cloud.text }), ...columns])
}

function drawLiftedColumn(index: number, t: MessageFormatter): IllustrationPart[] {
  const x = getCentreX(index)
  const support = [
    drawPanel(getSupportBox(index), HIGHLIGHT),
    drawIcon('lifter', [x, SUPPORT.y + 53], 106, HIGHLIGHT.text),
    drawBold(x, LABEL_Y, t(`supports.${SUPPORTS[index]!.key}`), 21, HIGHLIGHT.text),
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
    drawBold(centre, LABEL_Y - 8, t(`gaps.${SUPPORTS[index]!.key}`), 20, red),
  ]
  const verdict = [
    drawBold(centre, y - 34, 'Pending', 23, red),
    createPath(`M${centre - 16} ${y - 4}v16m16 -24v18m16 -10v16`, { stroke: edge, width: 2.5 }),
  ]
  const fall = { from: `translateX(${LANDSCAPE_LAYOUT.metal[0]}px)` }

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

/** The vendors are apart from both sides, because the gaps aren't any vendor's. */
function drawVendors(key: string, strip: Box, t: MessageFormatter): IllustrationPart {
  const [lead = '', ...others] = t(`vendors.${key}`).split('\n')
  // A phone enlarges the text.
  const wrap = (text: string, weight: number) => wrapText(text, strip.w * 0.94, { weight })
  const leadLines = wrap(lead, 700)

  return createPart(`vendors-${key}`, [
    createPath(`M${strip.x} ${strip.y}h${strip.w}`, { stroke: faint, width: 2 }),
    drawLines(strip.x, strip.y + 32, leadLines.join('\n'), { weight: 700 }),
    drawLines(strip.x, strip.y + 34 + 25 * leadLines.length, wrap(others.join(' '), 500).join('\n'), { fill: soft }),
  ])
}

/** Two pods and an address depend on what a cloud supplies. On bare metal, two of them wait until you supply it. */
export function drawBareMetal(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.bare-metal', language)
  const heading = createPart('heading', [createText(0, 24, t('metal'), { size: 26, weight: 720 })])

  return ['ovh', 'distributions'].map((vendors, step) => {
    const columns = SUPPORTS.flatMap((_, index) => (step === 0 && index > 0 ? drawGap : drawLiftedColumn)(index, t))
    return {
      parts: [
        ...moveParts([drawCloudSide(t)], layout.cloud),
        ...moveParts([heading, ...columns], layout.metal),
        drawVendors(vendors, layout.strip, t),
      ],
      altText: t('description'),
      playsOnOpen: step === 0,
      isPrinted: true,
    }
  })
}

export default defineIllustration({ clicks: 1, portraitBox: [-2, 0, 624, 684], draw: drawBareMetal })
