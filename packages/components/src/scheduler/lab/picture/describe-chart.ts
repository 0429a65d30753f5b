import type { Translate } from '#client/translate'
import type { LabPod } from './describe-pods.ts'
import type { LabChart, LabContext } from './lab-context.ts'
import { listOccupants } from './describe-jars.ts'
import { createLabTranslator, listWordings } from './lab-context.ts'
import { groupByRule } from './pending-tray.ts'

function listPods(pods: readonly LabPod[]): string {
  return pods.map(({ name, version }) => (version ? `${name} v${version}` : name)).join(', ')
}

function describeNode(chart: LabChart, node: LabChart['nodes'][number], t: LabContext['t']): string {
  const { name, outages, lids, labels, note } = node
  const running = listOccupants(chart, node).filter(({ departure }) => !departure)
  const departed = listOccupants(chart, node).filter(({ departure }) => departure)
  const facts = [
    ...outages.map(outage => t('outage', { outage })),
    ...lids.map(({ taint, effect }) => (taint ? `taint ${taint}:${effect}` : t('alt.cordoned'))),
    ...labels.map(({ text, isRemoved }) => (isRemoved ? t('removed', { name: `label ${text}` }) : `label ${text}`)),
    t('alt.pods', { count: running.length, pods: listPods(running) }),
    departed.length > 0 && t('alt.left', { count: departed.length, pods: listPods(departed) }),
    note && listWordings(note.text)[0],
  ]

  return t('alt.item', { name, facts: facts.filter(Boolean).join(', ') })
}

/** What a step shows, for screen readers: its command, each node, and the Pending pods with their rules. */
export function describeChart(chart: LabChart, translate: Translate): string {
  const t = createLabTranslator(translate)
  const nodes = chart.nodes.map(node => describeNode(chart, node, t))
  const groups = groupByRule((key, params) => translate({ key: `scene.chart.${key}`, params }), chart)
  const pending = groups.map(({ pods, texts }) =>
    t('alt.item', { name: listPods(pods), facts: [t('pending'), ...texts.slice(0, 1)].join(', ') }),
  )

  return [chart.command, ...(chart.output?.lines ?? []), [...nodes, ...pending].join(' ')].filter(Boolean).join('\n')
}
