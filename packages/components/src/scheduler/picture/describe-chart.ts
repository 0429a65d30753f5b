import type { SchedulingChart } from '#scenes/frames'
import type { Jar } from '#scenes/jars'
import type { Translate } from './text.ts'
import { listJars } from './list-jars.ts'
import { listNotes } from './notes.ts'
import { listCardItems, listPlacements } from './pod-card.ts'
import { selectResources } from './select-resources.ts'

function describeJar({ id, capacity, labels = [], lids = [], pods, verdict }: Jar): string {
  const placed = pods.filter(({ state }) => state === 'bound')
  const facts = [capacity?.text ?? [], [...labels, ...lids, ...placed].map(({ texts }) => texts[0]!)].flat()
  const words = [verdict?.figure, verdict?.texts[0]].filter(Boolean).join(' ')

  return [id, facts.length > 0 ? ` (${facts.join(', ')})` : '', words && `: ${words}`].join('')
}

/** What a step shows, for screen readers: the pod, and each node with its verdict. */
export function describeChart(t: Translate, chart: SchedulingChart, charts: readonly SchedulingChart[]): string {
  const items = listCardItems(t, chart).map(({ texts }) => texts[0])

  return [
    [`Pod ${chart.pod.name}`, ...items].join(', '),
    ...listJars(t, chart, { charts, resources: selectResources(charts) }).map(describeJar),
    ...listPlacements(chart).map(({ pod, node }) => `${pod} → ${node}`),
    ...listNotes(t, chart).map(({ texts }) => texts[0]),
    ...(chart.failure ? [chart.failure] : []),
  ].join('. ')
}
