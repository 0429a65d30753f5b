/** Pods in the colour of their owner. */
import type { ChartPod, GroupColour, PodAppearance } from '../../frames/workload-chart-types.ts'
import type { Shape } from '../shapes.ts'
import {
  createCross,
  createPath,
  createText,
  edge,
  getColour,
  getHexagonPathData,
  ink,
  paper,
  raised,
  red,
  round,
  soft,
} from '../shapes.ts'
import { createLabel, HIGHLIGHT, measureLabel } from './chart-builder.ts'

interface GroupStyle {
  fill: string
  stroke: string
  text: string
}

/** Dark and light fills alternate, so that neighbours differ in greyscale. */
const GROUP_STYLES: readonly GroupStyle[] = [
  { fill: getColour('kubelet'), stroke: getColour('kubelet'), text: getColour('kubelet', 'on') },
  { fill: '#5cd6dd', stroke: 'var(--text-teal)', text: '#06282c' },
  {
    fill: getColour('container-runtime'),
    stroke: getColour('container-runtime'),
    text: getColour('container-runtime', 'on'),
  },
  { fill: HIGHLIGHT.fill, stroke: 'var(--text-yellow)', text: HIGHLIGHT.text },
]
const NEUTRAL_STYLE: GroupStyle = { fill: soft, stroke: soft, text: paper }

export function getGroupStyle(colour: GroupColour): GroupStyle {
  return (colour !== undefined && GROUP_STYLES[colour % GROUP_STYLES.length]) || NEUTRAL_STYLE
}

function getPodStyle(appearance: PodAppearance, colour: GroupColour): GroupStyle {
  const group = getGroupStyle(colour)
  if (appearance === 'ready') return group
  if (appearance === 'terminating' || appearance === 'completed') return { fill: raised, stroke: edge, text: soft }
  if (appearance === 'failed' || appearance === 'down')
    return { fill: getColour('failure', 'soft'), stroke: red, text: red }
  return { fill: paper, stroke: group.stroke, text: group.stroke }
}

function drawBadge(appearance: PodAppearance, x: number, y: number, r: number): Shape[] {
  if (appearance === 'failed') return createCross(x, y, r)
  const disc = `M${x - r} ${y}a${r} ${r} 0 1 1 ${2 * r} 0a${r} ${r} 0 1 1 ${-2 * r} 0z`
  if (appearance === 'unready') {
    return [
      createPath(disc, { fill: HIGHLIGHT.fill, stroke: ink, width: 1.2 }),
      createPath(`M${x} ${round(y - r / 2)}v${round(r / 2)}m0 ${round(r / 2)}v.01`, {
        stroke: HIGHLIGHT.text,
        width: r / 3.6,
      }),
    ]
  }
  if (appearance !== 'completed') return []
  return [
    createPath(disc, { fill: soft }),
    createPath(`M${round(x - r / 2)} ${y}l${round(r * 0.35)} ${round(r * 0.4)}l${round(r * 0.65)} ${round(-r * 0.8)}`, {
      stroke: paper,
      width: r / 4.5,
    }),
  ]
}

/** Smaller pods have no room for a tag. */
const MIN_TAGGED_RADIUS = 30

export const fitsTag = (tag: string, r: number): boolean =>
  r >= MIN_TAGGED_RADIUS && measureLabel(tag, { size: 18 }) <= r * 1.4

/** Draws a pod as a hexagon, with `r` from its centre to a corner. Without a label, it is a symbol for the legend. */
export function drawGroupPod(
  { label = '', short = label, tag, colour, appearance }: Pick<ChartPod, 'appearance'> & Partial<ChartPod>,
  [x, y]: readonly [x: number, y: number],
  r: number,
): Shape[] {
  const { fill, stroke, text } = getPodStyle(appearance, colour)
  const isDashed = appearance === 'starting' || appearance === 'down'
  const maxWidth = r * 1.6
  const name = measureLabel(label, { size: 18, weight: 750 }) <= maxWidth ? label : short
  const hasTag = tag !== undefined && fitsTag(tag, r)
  const wanted = Math.min(32, hasTag ? r * 0.66 : r)
  const size = Math.max(
    18,
    Math.floor(Math.min(wanted, (18 * maxWidth * 0.9) / measureLabel(name, { size: 18, weight: 750 }))),
  )
  const baseline = y + (hasTag ? -1 : size * 0.36)
  return [
    createPath(getHexagonPathData(x, y, r - 1), {
      fill,
      stroke,
      width: r < 15 ? 1.6 : 2.4,
      ...(isDashed && { dash: r < 15 ? '3 2.5' : '6 4.5', cap: 'butt' }),
    }),
    ...(name ? [createLabel(x, baseline, name, { anchor: 'middle', weight: 750, size, fill: text, maxWidth })] : []),
    ...(hasTag ? [createText(x, y + 18, tag, { anchor: 'middle', fill: text })] : []),
    ...drawBadge(appearance, round(x + r * 0.66), round(y - r * 0.66), Math.round(Math.min(10, Math.max(6, r / 3)))),
  ]
}
