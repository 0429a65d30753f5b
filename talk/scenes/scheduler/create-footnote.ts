import type { SchedulingChart } from '../../../src/kubernetes/scenes/chart-types.ts'
import type { Phrase } from '../../../src/kubernetes/scenes/text-types.ts'
import { FILTER_ORDER } from '../../../src/kubernetes/scenes/scheduler-filters.ts'
import {
  findDecidingAdvantage,
  NODE_AFFINITY,
  RESOURCES_FIT,
} from '../../../src/kubernetes/scenes/scheduler-plugins.ts'

/** More don't fit in the footer. */
const MAX_PLUGINS = 3

/** The rows are in plain words, so the footer has the names under which Kubernetes documents them. */
export function createFootnote(chart: SchedulingChart): Phrase | undefined {
  if (chart.stage === 'bind') return { key: 'scene.chart.binding', params: { pod: chart.pod.name } }

  const plugins = listDecidingPlugins(chart)
  if (plugins.length === 0) return undefined

  const names =
    plugins.slice(0, MAX_PLUGINS).join(', ') + (plugins.length > MAX_PLUGINS ? ` +${plugins.length - MAX_PLUGINS}` : '')
  return { key: 'scene.chart.plugins', params: { names, count: plugins.length } }
}

function listDecidingPlugins(chart: SchedulingChart): string[] {
  const { stage, nodes, plugins } = chart
  if (stage === 'pending') return []
  if (stage === 'required' || stage === 'preferred') return [NODE_AFFINITY]
  if (stage === 'score') return [RESOURCES_FIT]
  if (nodes.some(node => node.victims)) return ['DefaultPreemption']
  if (stage !== 'filter' && plugins.length > 0) return [findDecidingAdvantage(chart)?.plugin ?? []].flat()

  return FILTER_ORDER.filter(plugin => nodes.some(({ rejection }) => rejection?.plugin === plugin))
}
