import type { LabNode } from '#scenes/frames'
import type { LabChart, LabContext } from './lab-context.ts'
import { formatNodeLabel } from './node-tags.ts'

function describeNode({ pods }: LabChart, { name, lids, labels }: LabNode, t: LabContext['t']): string {
  const occupants = pods.filter(({ node, state }) => node === name && state !== 'gone')
  const facts = [
    ...lids
      .filter(({ isRemoved }) => !isRemoved)
      .map(({ taint, effect }) => (taint ? `taint ${taint}:${effect}` : t('alt.cordoned'))),
    ...labels.filter(({ value }) => value !== undefined).map(label => `label ${formatNodeLabel(label)}`),
    t('alt.pods', { count: occupants.length, pods: occupants.map(pod => pod.name).join(', ') }),
  ]

  return t('alt.item', { name, facts: facts.join(', ') })
}

/** What a step shows, for screen readers: its command, each node, and the pods that have a note. */
export function describeChart(chart: LabChart, t: LabContext['t']): string {
  const nodes = chart.nodes.map(node => describeNode(chart, node, t))
  const notes = chart.pods.flatMap(({ name, note }) =>
    note ? t('alt.item', { name, facts: note.split(' | ')[0]! }) : [],
  )

  return [chart.command, [...nodes, ...notes].join(' ')].filter(Boolean).join('\n')
}
