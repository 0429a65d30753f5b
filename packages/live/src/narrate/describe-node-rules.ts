/** Statements about what decides where pods may run, including what a new rule doesn't do. */
import type { ClusterState, NodeState } from '../record/cluster-state.ts'
import type { ClickContext, PodChange, Statement } from './statement.ts'
import { createStatement, describeAll, findPodChanges } from './statement.ts'

const MAX_LISTED_NODES = 3

const subtract = (items: readonly string[] = [], others: readonly string[] = []) =>
  items.filter(item => !others.includes(item))

function listLivePods({ pods }: ClusterState, nodes: readonly string[]): string[] {
  return Object.entries(pods)
    .filter(
      ([, { node = '', status }]) => nodes.includes(node) && !['terminating', 'completed', 'failed'].includes(status),
    )
    .map(([id]) => id)
}

export function describeNodeLabels({ before, after }: ClickContext): Statement[] {
  return Object.entries(after.nodes).flatMap(([node, { labels }]) => {
    const old = before.nodes[node]?.labels
    const added = subtract(labels, old)
    const removed = subtract(old, labels)
    if (!old || added.length + removed.length === 0) return []

    const params = { actor: 'kubectl', node }
    if (added.length > 0) return createStatement(0, 'node-labelled', { ...params, labels: added })
    return createStatement(0, 'node-unlabelled', { ...params, labels: removed })
  })
}

/** When kubectl does the same to several nodes, one sentence names them all. */
export function mergeNodeStatements(statements: readonly Statement[]): Statement[] {
  const getId = ({ key, params: { node, ...rest } }: Statement) => JSON.stringify([key, rest.actor ? rest : node])

  return [...Map.groupBy(statements, getId).values()].map(group => {
    const nodes = group.map(({ params }) => String(params.node))
    const total = nodes.length
    const node = total > MAX_LISTED_NODES ? { key: 'scene.terms.nodes', params: { count: total } } : nodes

    const [first] = group as [Statement]
    return { ...first, params: { ...first.params, ...(total > 1 && { node }), total } }
  })
}

/** What a cordon, a taint or a lost label means for the pods that are already there. */
export function describeRunningPods({ before, after, record, getLabel }: ClickContext): Statement[] {
  const nodes = Object.keys(after.nodes).filter(node => before.nodes[node])
  const findNodes = (test: (old: NodeState, now: NodeState) => boolean) =>
    nodes.filter(node => test(before.nodes[node]!, after.nodes[node]!))
  const findTainted = (effect: string) =>
    findNodes((old, now) => subtract(now.taints, old.taints).some(taint => taint.endsWith(`:${effect}`)))

  const end = record.states.at(-1)!
  const survivors = listLivePods(end, findTainted('NoExecute')).filter(id => before.pods[id]?.node)
  // Stopped controllers evict nobody, whatever the pods tolerate.
  if (survivors.length > 0 && end.switches.controllers === 'on')
    return [createStatement(1, 'tolerates', { pods: survivors.map(getLabel) })]

  if (record.facts.some(({ type }) => type === 'pod-terminating')) return []

  const effect = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'].find(each => findTainted(each).length > 0)
  if (effect) return [createStatement(2, 'taint-effect', { effect })]

  const isDrain = record.requests.some(({ resource }) => resource === 'pods/eviction')
  const changed = findNodes(
    (old, now) =>
      (now.isCordoned && !old.isCordoned) ||
      subtract(old.taints, now.taints).length + subtract(old.labels, now.labels).length > 0,
  )
  const hasPods = listLivePods(after, Object.keys(after.nodes)).some(id => before.pods[id]?.node)
  return changed.length > 0 && hasPods && !isDrain ? [createStatement(2, 'running-stay')] : []
}

/** Pods that the scheduler doesn't look at, or does only now. */
export function describeUnscheduledPods(context: ClickContext): Statement[] {
  const { before, after, record, getLabel } = context
  const created = findPodChanges(context, 'pod-created')
  const waitingFor = (cause: string) => created.filter(({ pod }) => pod.waitsFor === cause)
  const hasOwnNode = ({ id, pod }: PodChange) =>
    pod.node && !record.facts.some(fact => fact.id === id && fact.type === 'pod-bound')

  const ungated = Object.entries(after.pods)
    .filter(([id, { waitsFor }]) => before.pods[id]?.waitsFor === 'gates' && waitsFor !== 'gates')
    .map(([id]) => getLabel(id))

  return [
    ...describeAll(waitingFor('gates'), 0, 'gated'),
    ...describeAll(waitingFor('other-scheduler'), 0, 'other-scheduler'),
    ...describeAll(created.filter(hasOwnNode), 1, 'node-name'),
    ...(ungated.length > 0 ? [createStatement(0, 'ungated', { pods: ungated })] : []),
  ]
}
