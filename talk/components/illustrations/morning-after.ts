import type { IllustrationFrame, IllustrationPart, Language, MessageFormatter, Point, Shape } from '#kubernetes/drawing'
import {
  createPart,
  createPath,
  createRect,
  faint,
  getColour,
  getHexagonPathData,
  getMessages,
  HIGHLIGHT,
  ink,
  round,
  soft,
} from '#kubernetes/drawing'
import { drawBold, drawCentredLines, drawPod } from './shapes.ts'

/** The bottom centres of the grave and the sun. On a slide, the title is above the sun. */
const LANDSCAPE_LAYOUT = {
  sky: { x: 0, y: 0, w: 868, h: 386 },
  grave: [154, 384] as Point,
  sun: [640, 384] as Point,
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  sky: { x: -8, y: -16, w: 610, h: 634 },
  grave: [297, 600],
  sun: [297, 250],
}

const SKY = getColour('kube-scheduler', 'soft')
const SUNLIGHT = 'var(--sun)'
const STONE = { radius: 122, height: 296 }
const SUN_RADIUS = 160
const RAYS = { count: 8, from: 180, to: 218 }
const POD = { radius: 45, pitch: 88 }
/** The horizon crosses the whole slide, also if a long caption shrinks the picture. */
const HORIZON_OVERHANG = 200

/** The mono font fits this many characters on the line below the caption. */
const MAX_LINK_LENGTH = 76

/**
 * The closing slide's pointer to the exercises, and in print to the handout. It spells out the URL if it fits. Without
 * a URL there may be no site, so it suggests a cluster of your own.
 */
export function getExercisesLabel(language: Language, url?: string, isPrint = false): string {
  const t = getMessages('illustrations.street', language)
  const scope = isPrint ? 'handout' : 'exercises'
  if (!url) return t(`${scope}.without-link`)

  const label = t(`${scope}.link`, { url })
  return label.length <= MAX_LINK_LENGTH ? label : t(`${scope}.short-link`)
}

function drawGrave(at: Point, t: MessageFormatter): IllustrationPart {
  const { radius, height } = STONE
  const outline = `M${-radius} 0V${radius - height}a${radius} ${radius} 0 0 1 ${2 * radius} 0V0`

  const shapes = [
    createPath(outline, { fill: faint, stroke: soft, width: 3, cap: 'butt' }),
    createPath(getHexagonPathData(0, -196, 52), { stroke: soft, width: 4 }),
    drawBold(0, -196, 'B', 50, soft),
    drawBold(0, -110, t('morning.lifetime'), 31),
    drawCentredLines(0, -53, t('morning.epitaph'), { size: 25, weight: 560 }),
  ]
  return createPart('grave', shapes, { at })
}

function traceRay(index: number): string {
  const angle = (Math.PI * (index + 0.5)) / RAYS.count
  const ends = [RAYS.from, RAYS.to].map(r => `${round(r * Math.cos(angle))} ${round(-r * Math.sin(angle))}`)

  return `M${ends.join('L')}`
}

/** The outline sets a pod off from the sun in the dark scheme, where both are light. */
function drawSunlitPod(x: number, letter: string): Shape[] {
  const y = -POD.radius - 3
  const outline = createPath(getHexagonPathData(x, y, POD.radius), { stroke: HIGHLIGHT.text, width: 2.5 })

  return [...drawPod(x, y, POD.radius, letter), outline]
}

/** The sun rises behind the three pods, and then its rays spread. */
function drawSunrise(at: Point): IllustrationPart[] {
  const [x, y] = at
  const disc = `M${-SUN_RADIUS} 0a${SUN_RADIUS} ${SUN_RADIUS} 0 0 1 ${2 * SUN_RADIUS} 0z`
  const rays = Array.from({ length: RAYS.count }, (_, index) => traceRay(index)).join('')
  const pods = ['A', 'C', 'N'].map((letter, index) => drawSunlitPod((index - 1) * POD.pitch, letter))

  return [
    createPart('rays', [createPath(rays, { stroke: SUNLIGHT, width: 9 })], {
      at,
      turn: 0.6,
      comes: { from: `translate(${x}px, ${y}px) scale(0.75)` },
    }),
    createPart('sun', [createPath(disc, { fill: SUNLIGHT })], {
      at,
      turn: 0,
      comes: { from: `translate(${x}px, ${y + SUN_RADIUS}px)` },
    }),
    createPart('pods', pods, { at }),
  ]
}

/** The talk's last picture: B's grave, and the three pods that see the sun rise. */
export function drawMorningAfter(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.street', language)
  const { sky, grave, sun } = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const horizons = [...new Set([sun[1], grave[1]])].map(y =>
    createPath(`M${-HORIZON_OVERHANG} ${y}H${sky.w + HORIZON_OVERHANG}`, { stroke: ink, width: 4 }),
  )

  const parts = [
    createPart('sky', [createRect(sky.x, sky.y, sky.w, sky.h, { r: 0, fill: SKY })]),
    drawGrave(grave, t),
    ...drawSunrise(sun),
    createPart('horizon', horizons),
  ]
  return [{ parts, playsOnOpen: true, altText: t('morning.altText') }]
}
