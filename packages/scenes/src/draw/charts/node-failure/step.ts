/** What the pictures of a node failure share: the step, its timing, and text. Times are in ms from the click. */
import type { NodeFailureChart } from '../../../frames/chart-types.ts'
import type { Motion, Tween } from '../../drawing-pieces.ts'
import type { Localized } from '../../localize.ts'
import type { Box } from '../../shapes.ts'
import type { ChartCanvas, LabelStyle } from '../chart-builder.ts'
import type { FailureLayout } from './layout.ts'
import { drawText, getCentre } from '../chart-builder.ts'
import { CHANGE, TRIP } from '../motion-presets.ts'

export interface FailureStep {
  canvas: ChartCanvas
  chart: Localized<NodeFailureChart>
  layout: FailureLayout
  /** The replicas from before the failure, with their nodes. */
  pods: readonly { name: string; node: string }[]
  /** Translates a message below `scene.chart.night`, with the chart's names and values. */
  t: (key: string, params?: Record<string, string | number>) => string
}

/** What a step no longer shows fades first. The rest then moves to its new place. */
export const MOVING = CHANGE
export const MOVED = MOVING + TRIP

/** Moves and scales a part from where it was, without stretching it. */
export function zoom(from: Box, to: Box): Tween {
  const [fromX, fromY] = getCentre(from)
  const [x, y] = getCentre(to)
  const scale = Math.min(from.w / to.w, from.h / to.h).toFixed(2)

  return ['transform', `translate(${fromX - x}px, ${fromY - y}px) scale(${scale})`, 'none', MOVING, MOVED]
}

export function addText(
  { canvas }: FailureStep,
  id: string,
  box: Box,
  text: string,
  style: LabelStyle,
  motion?: Motion,
): void {
  canvas.add(id, box, drawText(box, text, style), motion)
}

export function formatSeconds({ canvas }: FailureStep, seconds: number): string {
  return canvas.t('duration', { minutes: 0, seconds })
}
