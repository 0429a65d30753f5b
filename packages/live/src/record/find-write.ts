/** Finds the request that caused a fact. */
import type { TracedMessage } from '#cluster/simulation'
import type { ClusterState } from './cluster-state.ts'
import type { ApiWrite, Fact } from './recording.ts'
import { WORKLOAD_RESOURCES } from './read-cluster-state.ts'

export function toWrite({ kind, to, summary, sent }: TracedMessage): ApiWrite[] {
  const [verb, resource, name] = [String(summary.verb), String(summary.resource), String(summary.name)]
  const isWrite = kind === 'Response' && Number(summary.status) < 300 && /^(?:create|update|patch|delete)$/.test(verb)
  return isWrite ? [{ time: sent, by: String(summary.by ?? to.replace(/\/.*/, '')), verb, resource, name }] : []
}

/** The writes that can cause each type of change, as `VERB SUBRESOURCE`. */
const CAUSES: readonly [change: RegExp, write: RegExp][] = [
  [/-created$/, /^(?:create|patch)$/],
  [/^pod-bound$/, /^create binding$/],
  [/-(?:terminating|deleted)$/, /^(?:delete|create eviction)$/],
  [/-(?:scaled|template|paused|released|(?:un)?cordoned|(?:un)?tainted)$/, /^(?:update|patch)(?: scale)?$/],
  [/./, / status$/],
]

function findObject({ type, id }: Fact, states: readonly ClusterState[]): Pick<ApiWrite, 'resource' | 'name'> {
  if (type.startsWith('node-')) return { resource: 'nodes', name: id }

  const state = states.find(({ pods, workloads, autoscalers }) => pods[id] ?? workloads[id] ?? autoscalers[id])
  const workload = state?.workloads[id]
  if (workload) return { resource: WORKLOAD_RESOURCES[workload.kind]!, name: workload.name }

  const autoscaler = state?.autoscalers[id]
  if (autoscaler) return { resource: 'horizontalpodautoscalers', name: autoscaler.name }
  return { resource: 'pods', name: state?.pods[id]?.name ?? id }
}

export function findWrite(
  fact: Fact,
  states: readonly ClusterState[],
  writes: readonly ApiWrite[],
): ApiWrite | undefined {
  const { type, time } = fact
  const { resource, name } = findObject(fact, states)
  const cause = CAUSES.find(([change]) => change.test(type))?.[1]
  const getDistance = (write: ApiWrite) => Math.abs(write.time - time)
  return writes
    .filter(write => write.name === name)
    .filter(write => {
      const [base, ...subresource] = write.resource.split('/')
      return base === resource && cause?.test([write.verb, ...subresource].join(' '))
    })
    .filter(write => getDistance(write) < 100 && !/^(?:endpoint|warning|switched|load)/.test(type))
    .sort((a, b) => getDistance(a) - getDistance(b))[0]
}
