/** The failure of a node, as one picture for each stage. */
import type { NodeFailureChart } from '../../../frames/chart-types.ts'
import type { LocalizedFrame } from '../../drawing-pieces.ts'
import type { ChartContext, ChartRenderers } from '../index.ts'
import type { FailureStep } from './step.ts'
import { drawEndpoints, drawRules, drawTaint } from './detection.ts'
import { drawCreation, drawEviction, drawToleration } from './eviction.ts'
import { getLayout } from './layout.ts'
import { drawBinding, drawStart } from './placement.ts'
import { drawHeartbeats, drawPowerCut } from './silence.ts'
import { drawTimeline } from './timeline.ts'

const PICTURES: Record<NodeFailureChart['stage'], (step: FailureStep) => void> = {
  healthy: drawHeartbeats,
  silent: drawPowerCut,
  tainted: drawTaint,
  endpoints: drawEndpoints,
  rules: drawRules,
  tolerated: drawToleration,
  evicted: drawEviction,
  created: drawCreation,
  scheduled: drawBinding,
  running: drawStart,
  repaired: drawTimeline,
}

/** The pictures have room for this many replicas, besides the replacement. */
const MAX_PODS = 3

function listPods(chart: FailureStep['chart'], [first]: readonly LocalizedFrame[]): FailureStep['pods'] {
  const pods = (first?.nodes ?? []).flatMap(({ id, pods = [] }) => pods.map(({ name }) => ({ name, node: id })))
  const others = pods.filter(({ name }) => name !== chart.pod && name !== chart.replacement?.name)

  return others.slice(0, MAX_PODS - 1).toSpliced(1, 0, { name: chart.pod, node: chart.node })
}

function createFormatter(chart: FailureStep['chart'], { frames, translate }: ChartContext): FailureStep['t'] {
  const { node, pod, period, unknownAt, tolerationSeconds, replacement, unreachable } = chart
  const pods = listPods(chart, frames)
  const [one = '', other = ''] = pods.map(({ name }) => name).filter(name => name !== pod)
  const values = {
    node,
    pod,
    one,
    other,
    total: pods.length,
    seconds: period,
    unknownAt,
    tolerationSeconds,
    next: replacement?.name ?? '',
    target: replacement?.node ?? '',
    status: unreachable?.status ?? '',
    effect: unreachable?.effect ?? '',
  }

  return (key, params) => translate({ key: `scene.chart.night.${key}`, params: { ...values, ...params } })
}

export const NODE_FAILURE_RENDERER: ChartRenderers['node-failure'] = {
  draw(canvas, chart, context) {
    const layout = getLayout(canvas.isPortrait)
    const pods = listPods(chart, context.frames)

    PICTURES[chart.stage]({ canvas, chart, layout, pods, t: createFormatter(chart, context) })
  },
  describe: (chart, context) => createFormatter(chart, context)(chart.stage),
}
