/** Lays a lab out once for all steps, so that nothing moves without a reason. */
import type { Jar, JarLayout } from '#scenes/jars'
import type { Box } from '#scenes/shapes'
import type { DescribePods } from './describe-pods.ts'
import type { LabContext } from './lab-context.ts'
import type { TrayContents } from './pending-tray.ts'
import { createBox, LINE_HEIGHT } from '#scenes/charts'
import { layOutJars } from '#scenes/jars'
import { VIEW_SIZE } from '#scenes/size'
import { CANVAS_MARGIN } from '../../picture/theme.ts'
import { COMMAND_LINE_HEIGHT, countCommandLines } from './command-line.ts'
import { describeJars, listOccupants } from './describe-jars.ts'
import { createPodDescriber } from './describe-pods.ts'
import { layOutTray, listPending, STRIP_HEIGHT } from './pending-tray.ts'

export interface LabPlan {
  /** Of each step. */
  jars: Jar[][]
  layout: JarLayout
  /** Missing if no pod is ever Pending. If none is held back, it is a strip that appears only while pods pass through it. */
  tray?: { box: Box; contents: TrayContents[]; isPermanent: boolean }
  /** For the input that isn't simulated, and the nodes that aren't drawn. */
  remark: Box
}

const GAP = 8
const TRAY_WIDTH = 184
const MAX_COLUMN_WIDTH = 340
const PORTRAIT = { maxTrayHeight: 250, rowHeight: 250, maxColumns: 3 }
/** A jar with more pods groups them, whatever its size. */
const MAX_SINGLE_PODS = 12

function planTray(context: LabContext, area: Box, describePods: DescribePods): LabPlan['tray'] {
  const { canvas, charts } = context
  const pending = charts.flatMap(listPending)
  if (pending.length === 0) return undefined

  const layOut = (box: Box) => charts.map(chart => layOutTray(context, chart, box, describePods))
  const isPermanent = pending.some(({ note, rejection }) => note !== undefined || rejection !== undefined)
  if (!isPermanent)
    return { box: { ...area, h: STRIP_HEIGHT }, contents: layOut({ ...area, h: STRIP_HEIGHT }), isPermanent }

  const box = canvas.isPortrait ? { ...area, h: PORTRAIT.maxTrayHeight } : { ...area, w: TRAY_WIDTH }
  const contents = layOut(box)
  const usedHeight = Math.max(...contents.map(({ bottom }) => bottom)) - box.y
  return { box: canvas.isPortrait ? { ...box, h: usedHeight } : box, contents, isPermanent }
}

function planJars(context: LabContext, area: Box, describePods: DescribePods): Pick<LabPlan, 'jars' | 'layout'> {
  const { canvas, charts } = context
  const options = canvas.isPortrait ? { maxColumns: PORTRAIT.maxColumns, rowMargin: GAP } : {}
  const layOut = (isGrouped: boolean) => {
    const jars = charts.map(chart => describeJars(context, chart, pods => describePods(pods, chart, isGrouped)))
    return { jars, layout: layOutJars(jars, area, options) }
  }

  const podCount = Math.max(...charts.flatMap(chart => chart.nodes.map(node => listOccupants(chart, node).length)))
  if (podCount > MAX_SINGLE_PODS) return layOut(true)

  const plan = layOut(false)
  return charts[0]!.resource || podCount <= plan.layout.hexagons.size ? plan : layOut(true)
}

export function planLab(context: LabContext): LabPlan {
  const { canvas, charts } = context
  // A deleted node keeps its jar, so the last step has them all.
  const { nodes, ignored, hiddenNodeCount } = charts.at(-1)!
  const describePods = createPodDescriber(context)

  const commandLines = Math.max(...charts.map(chart => countCommandLines(canvas, chart)))
  const top = commandLines * COMMAND_LINE_HEIGHT + GAP
  const right = canvas.width - CANVAS_MARGIN
  const below = createBox(CANVAS_MARGIN, top, right - CANVAS_MARGIN, VIEW_SIZE.height - CANVAS_MARGIN - top)
  const tray = planTray(context, below, describePods)

  const isBeside = tray?.isPermanent && !canvas.isPortrait
  const x = below.x + (isBeside ? tray.box.w + GAP : 0)
  const y = top + (tray && !isBeside ? tray.box.h + GAP : 0)
  const remarkHeight = ignored.length > 0 || hiddenNodeCount > 0 ? LINE_HEIGHT : 0
  const rowCount = Math.ceil(nodes.length / PORTRAIT.maxColumns)
  const height = canvas.isPortrait ? rowCount * PORTRAIT.rowHeight : top + below.h - y - remarkHeight

  const width = Math.min(right - x, nodes.length * MAX_COLUMN_WIDTH)
  const area = createBox((x + right - width) / 2, y, width, height)
  return { ...planJars(context, area, describePods), tray, remark: createBox(x, y + height, right - x, LINE_HEIGHT) }
}
