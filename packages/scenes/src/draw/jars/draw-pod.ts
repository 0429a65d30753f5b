/** Draws one pod, as a block or as a hexagon. Lengths are in px. */
import type { LabelStyle } from '../charts/chart-builder.ts'
import type { Box, RectStyle, Shape } from '../shapes.ts'
import type { JarPod } from './jar-types.ts'
import { fillBox, measureLabel } from '../charts/chart-builder.ts'
import { centreLines, LINE_HEIGHT, pickFittingText, wrapFittingText } from '../charts/fit-text.ts'
import { createPath, edge, faint, getColour, ink, paper, red, round, soft } from '../shapes.ts'
import { drawChips } from './icons.ts'
import { getTipHeight, HEXAGON, splitName } from './pack-hexagons.ts'
import { DEFAULT_POD_COLOUR } from './pod-colours.ts'

interface PodPaint {
  shape: Pick<RectStyle, 'fill' | 'stroke' | 'width' | 'dash'>
  text: LabelStyle & { fill: string }
}

export const DASH = '7 5'
const BLOCK = { radius: 6, padding: 4, minTextHeight: 19 }
const CHIPS = { size: 20, width: 30, inset: 20 }
const LETTER = { maxLength: 1, minHeight: 34, maxHeight: 52, widthRatio: 0.87 }

function getPaint({ state, colour = DEFAULT_POD_COLOUR }: JarPod, isHexagon: boolean): PodPaint {
  const { solid, tint, on } = colour
  const createPaint = (shape: PodPaint['shape'], fill: string, weight = 700): PodPaint => ({
    shape: { width: 2.5, ...shape },
    text: { fill, weight, size: weight === 700 ? 22 : 20, struck: state === 'leaving' },
  })

  switch (state) {
    case 'other':
      return createPaint({ fill: faint }, ink, 500)
    case 'bound':
      return isHexagon ? createPaint({ fill: solid }, on) : createPaint({ fill: tint, stroke: solid }, solid)
    case 'trial':
      return createPaint({ fill: isHexagon ? paper : tint, stroke: solid, dash: DASH }, solid)
    case 'refused':
      return createPaint({ fill: getColour('failure', 'soft'), stroke: red, dash: DASH }, red)
    case 'leaving':
      return createPaint({ fill: tint, stroke: solid, width: 1.5 }, solid)
    case 'left':
      return createPaint({ stroke: edge, width: 1.2, dash: '3 5' }, soft, 500)
  }
}

/** A hexagon that fills the box, with the pod's name in it. */
export function drawHexagonPod(box: Box, pod: JarPod): Shape[] {
  const { x, y, w, h } = box
  const { shape, text } = getPaint(pod, true)
  const tip = getTipHeight(h)
  const corners = [
    [x + w / 2, y],
    [x + w, y + tip],
    [x + w, y + h - tip],
    [x + w / 2, y + h],
    [x, y + h - tip],
    [x, y + tip],
  ]
  const outline = createPath(`M${corners.map(corner => corner.map(round).join(' ')).join('L')}z`, shape)

  const maxWidth = w - 2 * HEXAGON.padding
  const fits = (line: string) => measureLabel(line, { ...text, size: 18 }) <= maxWidth
  const candidates = pod.texts.flatMap(name =>
    h >= HEXAGON.twoLineHeight ? [...(name.includes(' ') ? [] : [[name]]), splitName(name)] : [[name]],
  )
  const lines = candidates.find(candidate => candidate.every(fits)) ?? candidates.at(-1)!

  return [outline, ...centreLines(box, lines.filter(Boolean), { ...text, maxWidth })]
}

/** The name, and the detail below it or after it, as far as they fit. */
function drawBlockText(box: Box, pod: JarPod, detail: string | undefined, paint: PodPaint): Shape[] {
  const maxWidth = box.w - 2 * BLOCK.padding
  const style = {
    ...paint.text,
    maxWidth,
    size: Math.max(18, Math.min(paint.text.size!, Math.floor(box.h) - BLOCK.padding)),
  }
  const detailStyle = { ...style, size: 18, weight: 500, struck: false }
  const lineCount = Math.floor(box.h / LINE_HEIGHT)

  if (lineCount < 2) {
    const detailed = detail && pod.state !== 'other' ? pod.texts.map(text => `${text} · ${detail}`) : []
    return centreLines(box, [pickFittingText([...detailed, ...pod.texts], maxWidth, style)], style)
  }

  const hasDetail = detail !== undefined && measureLabel(detail, detailStyle) <= maxWidth
  const lines = wrapFittingText(pod.texts, maxWidth, Math.min(2, lineCount - Number(hasDetail)), style)
  if (!hasDetail) return centreLines(box, lines, style)

  const detailBox = { ...box, y: box.y + (box.h + (lines.length - 1) * LINE_HEIGHT) / 2, h: LINE_HEIGHT }
  const nameBox = { ...box, h: box.h - LINE_HEIGHT }
  return [...centreLines(nameBox, lines, style), ...centreLines(detailBox, [detail], detailStyle)]
}

/** With `isCounted`, it has an icon for each CPU instead of its amount. */
export function drawBlockPod(box: Box, pod: JarPod, isCounted = false): Shape[] {
  const { amount = 0, state, texts } = pod
  const paint = getPaint(pod, false)
  const block = fillBox(box, { r: Math.min(BLOCK.radius, box.h / 2), ...paint.shape })
  if (box.h < BLOCK.minTextHeight) return [block]

  const nameWidth = measureLabel(texts.at(-1)!, { ...paint.text, size: 18 }) + 2 * BLOCK.padding
  const isWhole = isCounted && Number.isInteger(amount)
  const hasChips = isWhole && state !== 'other' && state !== 'left' && amount > 0 && nameWidth <= box.w - CHIPS.width
  const centres = Array.from({ length: hasChips ? amount : 0 }, (_, index) => box.y + ((index + 0.5) * box.h) / amount)
  const chips = drawChips(box.x + CHIPS.inset, centres, Math.min(CHIPS.size, box.h / amount - 3), paint.text.fill)
  const rest = hasChips ? { ...box, x: box.x + CHIPS.width, w: box.w - CHIPS.width } : box

  const detail = pod.detail ?? (isWhole ? undefined : pod.amountText)
  const height = Math.min(LETTER.maxHeight, box.h - 2 * BLOCK.padding)
  if (detail || state === 'other' || texts[0]!.length > LETTER.maxLength || height < LETTER.minHeight)
    return [block, ...chips, ...drawBlockText(rest, pod, detail, paint)]

  const width = Math.max(height * LETTER.widthRatio, nameWidth + BLOCK.padding)
  const hexagon = { x: rest.x + (rest.w - width) / 2, y: box.y + (box.h - height) / 2, w: width, h: height }
  return [block, ...chips, ...drawHexagonPod(hexagon, pod.isStarting ? { ...pod, state: 'trial' } : pod)]
}
