import type { Pod } from '../frames/frame-parts.ts'
import type { Piece } from './drawing-pieces.ts'
import type { Localized } from './localize.ts'
import type { Box, Shape } from './shapes.ts'
import { createPiece } from './drawing-pieces.ts'
import {
  createCross,
  createPath,
  createRect,
  createText,
  edge,
  getColour,
  getHexagonPathData,
  paper,
  raised,
  red,
  round,
  soft,
} from './shapes.ts'
import { measureText, truncateToWidth } from './text-metrics.ts'

/** From a pod's centre to a corner, in px. */
export const podRadius = 36

interface PodStyle {
  fill: string
  stroke: string
  text: string
  dash?: string
}

/** Styles by state, for hexagons and blocks. Dashed always means "doesn't exist yet". */
export const POD_STYLES: Record<Pod['state'] | 'settled', PodStyle> = {
  starting: { fill: paper, stroke: getColour('kubelet'), text: getColour('kubelet'), dash: '6 5' },
  running: { fill: getColour('kubelet'), stroke: getColour('kubelet'), text: getColour('kubelet', 'on') },
  unready: { fill: getColour('kubelet', 'soft'), stroke: getColour('kubelet'), text: getColour('kubelet') },
  settled: { fill: getColour('kubelet', 'soft'), stroke: getColour('kubelet'), text: getColour('kubelet') },
  leaving: { fill: raised, stroke: edge, text: soft },
  dead: { fill: getColour('failure', 'soft'), stroke: red, text: red },
  promised: {
    fill: getColour('kube-scheduler', 'soft'),
    stroke: getColour('kube-scheduler'),
    text: getColour('kube-scheduler'),
  },
}

/** Draws a pod as a hexagon. `isMissed`: a failed line already ends there with a cross, so omit the pod's own. */
export function drawPod(
  { id, name, state, reason, version }: Localized<Pod>,
  x: number,
  y: number,
  isMissed = false,
): Piece {
  const style = POD_STYLES[state]
  const r = podRadius
  const isLetter = name.length === 1
  const isShort = measureText(reason ?? '') < 2 * r + 12
  return createPiece(id, { x: x - r, y: y - r, w: 2 * r, h: 2 * r + (reason ? 24 : 0) }, [
    createPath(getHexagonPathData(x, y, r), {
      fill: style.fill,
      stroke: style.stroke,
      width: 2.5,
      ...(style.dash && { dash: style.dash }),
    }),
    createText(x, round(y + (version ? -1 : isLetter ? 10.5 : 6.3)), truncateToWidth(name, 2 * r - 12), {
      anchor: 'middle',
      weight: 650,
      ...(isLetter && { size: version ? 26 : 30 }),
      fill: style.text,
      ...(state === 'leaving' && name.length > 1 && { struck: true }),
    }),
    ...(version ? [createText(x, y + 20, version, { anchor: 'middle', fill: style.text })] : []),
    ...(state === 'dead' && !isMissed ? createCross(round(x + r * 0.72), round(y - r * 0.66), 10) : []),
    // Long text starts at the pod's left edge and extends to the right.
    ...(reason
      ? [
          createText(isShort ? x : x - r + 5, y + r + 21, reason, {
            ...(isShort && { anchor: 'middle' }),
            weight: 650,
            fill: state === 'dead' ? red : style.text,
          }),
        ]
      : []),
  ])
}

/** Draws a pod as a block sized by its CPU request. `settled` pods have been running for a while and are paler. */
export function drawPodBlock({ id, state, ...pod }: Localized<Pod>, place: Box, settled: boolean): Piece {
  const { x, y, w, h } = place
  const name = truncateToWidth(pod.name, w - 25)
  const style = POD_STYLES[settled && state === 'running' ? 'settled' : state]
  const middle = y + h / 2
  const left = x + w / 2 - (measureText(name) + 23) / 2
  const shapes: Shape[] = [
    createRect(x + 1, y + 1, w - 2, h - 2, {
      r: 3,
      fill: style.fill,
      stroke: style.stroke,
      width: 2,
      ...(style.dash && { dash: style.dash }),
    }),
    createPath(getHexagonPathData(round(left + 8), middle, 8.5), {
      stroke: style.text,
      width: 2,
      ...(settled && { fill: style.text }),
    }),
    createText(round(left + 23), round(middle + 6.3), name, {
      weight: 650,
      fill: style.text,
      ...(state === 'leaving' && name.length > 1 && { struck: true }),
    }),
    ...(state === 'dead' ? createCross(x + w - 3, y + 3, 9) : []),
  ]
  return createPiece(id, place, shapes)
}
