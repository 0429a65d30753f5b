/**
 * The lab's chart: the command, the tray of Pending pods, and the nodes as jars.
 * In all its files, lengths are in px, and times (`…_AT`) in ms from the click.
 */
import type { ChartCanvas } from '#scenes/charts'
import type { ChartRenderers } from '#scenes/draw'
import type { JarPart } from '#scenes/jars'
import type { LocalizedFrame, Motion } from '#scenes/shapes'
import type { LabChart, LabContext } from './lab-context.ts'
import type { LabPlan } from './plan-lab.ts'
import { centreLabel, CHANGE, createOverlay, fadeIn, LEAD, morph, pickFittingText, slideIn, TRIP } from '#scenes/charts'
import { drawHexagonPod, drawJar } from '#scenes/jars'
import { round, soft } from '#scenes/shapes'
import { listNameTexts } from '../../picture/text.ts'
import { drawCommand } from './command-line.ts'
import { describeChart } from './describe-chart.ts'
import { isSubject } from './describe-pods.ts'
import { createLabTranslator } from './lab-context.ts'
import { drawTrayFrame, listPending } from './pending-tray.ts'
import { planLab } from './plan-lab.ts'

/** A node changes first, or gets its verdict, and then the pods react. */
const PODS_CHANGE_AT = LEAD + TRIP

/** A list of frames is localized for one drawing, so it has one language and one orientation. */
const plans = new WeakMap<readonly LocalizedFrame[], LabPlan>()

export const LAB_RENDERER: ChartRenderers['scheduling-lab'] = {
  draw(canvas, chart, { frames, translate }) {
    const context = { canvas, charts: frames.map(frame => frame.chart as LabChart), t: createLabTranslator(translate) }
    const plan = plans.get(frames) ?? planLab(context)
    plans.set(frames, plan)

    drawCommand(context, chart)
    drawRemark(canvas, chart, plan)
    drawTray(context, chart, plan)
    drawJars(context, chart, plan)
  },
  describe: (chart, { translate }) => describeChart(chart, translate),
  selectPrinted: ({ frames }) => frames.filter(({ chart }) => isPrinted(chart as LabChart, frames.length === 1)),
}

/** An opening without pods shows nothing that the next page doesn't. */
function isPrinted({ isOutcome, command, pods }: LabChart, isOnlyStep: boolean): boolean {
  return isOutcome && (isOnlyStep || command !== undefined || pods.length > 0)
}

function listRemarks({ t }: ChartCanvas, { ignored, hiddenNodeCount: count }: LabChart): string[] {
  const hidden = count > 0 ? [t('more-nodes', { count })] : []
  if (ignored.length === 0) return hidden

  return listNameTexts(ignored).map(names => [t('ignored', { names }), ...hidden].join(' · '))
}

/** Names the input that isn't simulated, and counts the nodes that aren't drawn. */
function drawRemark(canvas: ChartCanvas, chart: LabChart, { remark }: LabPlan): void {
  const texts = listRemarks(canvas, chart)
  if (texts.length === 0) return

  canvas.add('remark', remark, [centreLabel(remark, pickFittingText(texts, remark.w), { size: 18, fill: soft })])
}

function drawTray(context: LabContext, chart: LabChart, { tray }: LabPlan): void {
  const { canvas } = context
  if (!tray || (!tray.isPermanent && listPending(chart).length === 0)) return

  const { index } = canvas.frame
  const { pods, notes } = tray.contents[index]!
  const start = chart.decision ? PODS_CHANGE_AT : PODS_CHANGE_AT + CHANGE
  canvas.add('tray', tray.box, drawTrayFrame(context, tray.box), index > 0 && fadeIn(start))

  for (const [row, { box, shapes }] of notes.entries())
    canvas.add(`tray/note/${row}`, box, shapes, index > 0 && fadeIn(start + CHANGE))
  for (const { pod, box } of pods)
    canvas.add(`pod/${pod.id}`, box, drawHexagonPod(box, pod), index > 0 && morph(start, CHANGE))
}

/** A pod has one part ID in the tray and in its jar, so it moves from one to the other. */
function getPodMotion({ canvas }: LabContext, chart: LabChart, { tray }: LabPlan, { pod, box }: JarPart): Motion {
  const wasInTray = tray?.contents[canvas.frame.index - 1]?.pods.some(other => other.pod.id === pod!.id)
  const labPod = chart.pods.find(({ id }) => id === pod!.id)
  const isPlaced = labPod && isSubject(labPod, chart)
  if (wasInTray) return morph(PODS_CHANGE_AT)
  if (tray && isPlaced) return slideIn(round(tray.box.x - box.x), round(tray.box.y - box.y), PODS_CHANGE_AT, TRIP)

  // A rollout's last old pod leaves after its replacement has landed. Other changes are what the scheduler saw.
  if (chart.decision?.chosen && !isPlaced)
    return morph(chart.isOutcome && labPod?.state === 'terminating' ? PODS_CHANGE_AT + TRIP : 0, CHANGE)
  return morph(PODS_CHANGE_AT, CHANGE)
}

/** A strip that the step's pod leaves empty stays until then, as an overlay of the winner's tint. */
function getNodeMotion(context: LabContext, chart: LabChart, { tray }: LabPlan, role: JarPart['role']): Motion {
  if (role === 'free') return fadeIn(PODS_CHANGE_AT + CHANGE)
  if (role !== 'chosen' || !tray || tray.isPermanent || listPending(chart).length > 0) return fadeIn(LEAD)

  const strip = createOverlay(tray.box, drawTrayFrame(context, tray.box), [0, PODS_CHANGE_AT], [], CHANGE / 2)
  // It would hide the pods that are still in it.
  const { pods = [] } = tray.contents[context.canvas.frame.index - 1] ?? {}
  const waiting = pods.map(({ pod, box }) => createOverlay(box, drawHexagonPod(box, pod), [0, PODS_CHANGE_AT]))
  return { ...fadeIn(LEAD), overlays: [strip, ...waiting] }
}

function drawJars(context: LabContext, chart: LabChart, plan: LabPlan): void {
  const { canvas } = context
  const { index } = canvas.frame
  const parts = plan.jars[index]!.flatMap(jar => drawJar(jar, plan.layout))

  for (const { id, role, box, shapes } of parts.filter(({ pod }) => !pod))
    canvas.add(id, box, shapes, index > 0 && getNodeMotion(context, chart, plan, role))

  // They come last, so that a moving pod passes over the other jars.
  for (const part of parts.filter(({ pod }) => pod))
    canvas.add(`pod/${part.pod!.id}`, part.box, part.shapes, index > 0 && getPodMotion(context, chart, plan, part))
}
