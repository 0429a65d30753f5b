/** A node's verdict in a callout above its jar, or on a phone in a list below the jars. */
import type { CandidateNode } from '../../../../scenes/chart-types.ts'
import type { Box } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import type { Jar } from './jar-layout.ts'
import type { Verdict } from './verdict.ts'
import { createPath, getColour, round, soft } from '../../shapes.ts'
import { LABEL_SIZES } from '../../text-metrics.ts'
import { createBox, createLabel, fillBox } from '../chart-builder.ts'
import { slideIn } from '../motion-presets.ts'
import { getMinJarHeight } from './jar-layout.ts'
import { clampLines, pickFittingText, wrapAnywhere } from './text.ts'
import { CANVAS_MARGIN } from './theme.ts'
import { describeVerdict } from './verdict.ts'

/** `box` has its final size, but no `y` until the jars are placed. */
export interface Callout extends Verdict {
  size: number
  box: Box
}

const CALLOUT = { lineHeight: 22, padding: 2, paddingBottom: 9, gap: 16, listGap: 4, slideDistance: 14 }
/** A callout leaves its column on a side where the neighbour has none. */
const SIDE = { margin: 2, overhang: 6 }
const POINTER = { halfWidth: 11, height: 12 }
const REASON_WEIGHT = 650

/** Returns one entry per node. */
export function measureCallouts(
  canvas: ChartCanvas,
  nodes: readonly CandidateNode[],
  columns: readonly Box[],
): (Callout | undefined)[] {
  const verdicts = nodes.map(node => describeVerdict(canvas, node))

  return verdicts.map((verdict, index) => {
    if (!verdict) return undefined

    if (canvas.isPortrait) {
      const width = canvas.width - 2 * CANVAS_MARGIN
      const { label } = nodes[index]!
      const title = pickFittingText([`${label} · ${verdict.title}`, label], width)
      // The last one, such as the free amount, keeps a line of its own.
      const reasons = [verdict.reasons.slice(0, -1).join(', '), verdict.reasons.at(-1)!].filter(Boolean)
      return wrapCallout({ ...verdict, title, reasons }, createBox(CANVAS_MARGIN, 0, width, Infinity))
    }

    const { x, w, h } = columns[index]!
    const getOverhang = (neighbour: number) => (verdicts[neighbour] ? -SIDE.margin : SIDE.overhang)
    const left = Math.max(CANVAS_MARGIN, x - getOverhang(index - 1))
    const right = Math.min(canvas.width - CANVAS_MARGIN, x + w + getOverhang(index + 1))
    return wrapCallout(verdict, createBox(left, 0, right - left, h - getMinJarHeight(nodes[index]!) - CALLOUT.gap))
  })
}

function wrapCallout(verdict: Verdict, space: Box): Callout {
  const maxWidth = space.w - 4 * CALLOUT.padding
  const maxLines = Math.floor((space.h - CALLOUT.paddingBottom) / CALLOUT.lineHeight) - 1
  const wrap = (size: number) =>
    verdict.reasons.flatMap(reason => wrapAnywhere(reason, maxWidth, { size, weight: REASON_WEIGHT }))

  const size = wrap(LABEL_SIZES.large).length <= Math.min(maxLines, 3) ? LABEL_SIZES.large : LABEL_SIZES.small
  const reasons = clampLines(wrap(size), maxLines)
  const height = (reasons.length + 1) * CALLOUT.lineHeight + CALLOUT.paddingBottom

  return { ...verdict, reasons, size, box: { ...space, h: height } }
}

/** The height that a callout needs above its jar. */
export function getHeadroom(canvas: ChartCanvas, callout: Callout | undefined): number {
  return callout && !canvas.isPortrait ? callout.box.h + CALLOUT.gap : 0
}

export function drawCallouts(
  canvas: ChartCanvas,
  jars: readonly Jar[],
  callouts: readonly (Callout | undefined)[],
  shownAt: (jar: Jar) => number,
): void {
  let listBottom = Math.max(...canvas.parts.map(({ y, h }) => y + h))

  for (const [index, jar] of jars.entries()) {
    const callout = callouts[index]
    if (!callout) continue

    const top = canvas.isPortrait ? listBottom + CALLOUT.listGap : jar.top - getHeadroom(canvas, callout)
    drawCallout(canvas, jar, { ...callout, box: { ...callout.box, y: round(top) } }, shownAt(jar))
    listBottom = top + callout.box.h
  }
}

function drawCallout(
  canvas: ChartCanvas,
  { node, outline }: Jar,
  { hue, title, reasons, size, box }: Callout,
  shownAt: number,
): void {
  const colour = getColour(hue)
  const { halfWidth, height } = POINTER
  const pointer = `M${round(outline.x + outline.w / 2 - halfWidth)} ${box.y + box.h}l${halfWidth} ${height}l${halfWidth}-${height}z`

  const labels = [title, ...reasons].map((line, row) =>
    createLabel(box.x + box.w / 2, box.y + (row + 1) * CALLOUT.lineHeight, line, {
      ...(row === 0 ? { fill: soft } : { weight: REASON_WEIGHT, fill: colour }),
      size,
      anchor: 'middle',
      maxWidth: box.w - CALLOUT.padding,
    }),
  )

  const shapes = [
    canvas.isPortrait ? [] : createPath(pointer, { fill: colour }),
    fillBox(box, { r: 10, fill: getColour(hue, 'soft'), stroke: colour, width: 2 }),
    labels,
  ]
  canvas.add(`${node.name}/reason`, box, shapes, slideIn(0, CALLOUT.slideDistance, shownAt))
}
