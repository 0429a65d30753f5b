/** Turns the difference between two clicks into statements: cause, decision and result. */
import type { ClusterState } from '../record/cluster-state.ts'
import type { ApiWrite, CommandRecord } from '../record/recording.ts'
import type { ClickContext, Statement } from './statement.ts'
import { resourceTypes } from '#cluster/apiserver'
import { countReadyPods, getErrorRate, getRootId } from '../record/cluster-state.ts'
import { describeAutoscaling, describeUsage } from './describe-autoscaling.ts'
import {
  describeNodeLabels,
  describeRunningPods,
  describeUnscheduledPods,
  mergeNodeStatements,
} from './describe-node-rules.ts'
import { describePodReports } from './describe-pod-reports.ts'
import { describeBlockedEvictions, describePodTurnover } from './describe-pod-turnover.ts'
import { describeScheduling } from './describe-scheduling.ts'
import {
  describeFinalizedWorkloads,
  describeOutcome,
  describeReplicaSets,
  describeResults,
  describeStaleStatuses,
  describeWorkloadChanges,
  isRolloutRound,
} from './describe-workloads.ts'
import { createStatement, describeAll, findPodChanges, getLabels } from './statement.ts'

/** What surrounds the cause in an autoscaler's warning, and would leave it no room. */
const RE_METRIC_DETAILS = /^failed to get cpu \w+: (?:unable to get metrics for resource cpu: )?| of Pod \S+$/g
const RE_EXEC = /^(?:kubectl|k) exec (?:-\w+ )*(?:pods?\/)?([\w.-]+) (?:[^|;&]* )?-- (\S+)/

/** The pods of a DaemonSet tolerate a cordon. A drain has its own statement about them. */
function findCordonException({ states, requests }: CommandRecord): string {
  const hasDaemonSet = Object.values(states[0].workloads).some(({ kind }) => kind === 'DaemonSet')
  const isDrain = requests.some(({ resource }) => resource === 'pods/eviction')
  return hasDaemonSet && !isDrain ? 'daemonsets' : 'none'
}

function describeNodes({ before, after, changes, record }: ClickContext): Statement[] {
  return changes.flatMap(({ type, id: node, write }): Statement[] => {
    const [old, now] = [before.nodes[node], after.nodes[node]]
    const actor = write?.by
    const findNew = (taints: string[] = [], others: string[] = []) => taints.filter(taint => !others.includes(taint))
    if (type === 'switched') {
      const state = after.switches[node]
      if (/^(?:controllers|scheduler|api-server)$/.test(node))
        return [createStatement(0, 'switch-component', { component: node.replace('-', ''), state })]
      if (!before.switches[node]) return [createStatement(0, 'node-joined', { node })]

      const isUnnoticed = state !== 'on' && now?.isReady && after.switches['api-server'] === 'on'
      const key = state === 'on' && before.switches[node] === 'cut' ? 'node-healed' : `node-${state}`
      return [createStatement(0, key, { node }), ...(isUnnoticed ? [createStatement(2, 'still-ready', { node })] : [])]
    }
    if (type === 'node-ready') return [createStatement(old ? 0 : 3, type, { node })]
    if (type === 'node-lost') {
      return write?.by === 'node-controller'
        ? [createStatement(0, type, { node, delay: write.time - before.time })]
        : [createStatement(0, 'node-not-ready', { node })]
    }
    if (!actor) return []
    if (type === 'node-cordoned')
      return [createStatement(0, type, { actor, node, except: findCordonException(record) })]
    if (type === 'node-tainted')
      return [createStatement(0, type, { actor, node, taints: findNew(now?.taints, old?.taints) })]
    if (type === 'node-untainted')
      return [createStatement(0, type, { actor, node, taints: findNew(old?.taints, now?.taints) })]
    return type.startsWith('node-') ? [createStatement(0, type, { actor, node })] : []
  })
}

/** kubectl's writes that change nothing in the picture, such as a new Service or a label. */
function describeOtherWrites({ before, after, changes, record, getLabel }: ClickContext): Statement[] {
  const isPictured = ({ name, resource }: ApiWrite) =>
    record.facts.some(
      ({ type, time, write }) =>
        (type !== 'workload-deleted' || time <= after.time) &&
        write?.by === 'kubectl' &&
        write.name === name &&
        write.resource === resource,
    )
  // Only kubectl's output says whether a patch changed anything, and what.
  const isNoOp = /\b(?:unchanged|not labeled|no change|serverside-applied|dry run)\b/.test(record.output)
  const update = /^\S+ (?:un)?labeled$/.test(record.output)
    ? 'label'
    : /^\S+ selector updated$/.test(record.output)
      ? 'selector'
      : 'update'
  const statements = record.writes
    .filter(write => write.time > before.time && write.time <= after.time && !isPictured(write))
    .flatMap(({ verb, resource, name }) => {
      const kind = resourceTypes.find(type => type.resource === resource)?.kind
      const action = verb === 'create' || verb === 'delete' ? verb : !isNoOp && update
      const podId = kind === 'Pod' && Object.keys(after.pods).find(id => after.pods[id]?.name === name)
      // These have statements of their own.
      const isNodeChange =
        kind === 'Node' &&
        (before.switches[name] !== after.switches[name] ||
          (String(before.nodes[name]?.labels) !== String(after.nodes[name]?.labels) && verb === 'patch'))
      const isUngated = podId && before.pods[podId]?.waitsFor !== after.pods[podId]?.waitsFor
      if (!kind || !action || isNodeChange || isUngated) return []
      return [
        createStatement(changes.length > 0 ? 2 : 0, `${action}-object`, {
          actor: 'kubectl',
          kind,
          name: podId ? getLabel(podId) : name,
        }),
      ]
    })
  return [...new Map(statements.map(statement => [JSON.stringify(statement), statement])).values()]
}

function describeWarnings({ after, changes, getLabel }: ClickContext): Statement[] {
  const warnings = changes.flatMap(({ type, id }) => (type === 'warning' ? (after.warnings[id] ?? []) : []))
  const onePerReason = new Map(warnings.map(warning => [warning.reason, warning]))
  return [...onePerReason.values()].map(({ kind, uid, name, reason, message }) => {
    const refusal = reason === 'FailedCreate' && /is forbidden: (.*?)(?:, requested:.*)?$/.exec(message)?.[1]
    if (refusal) return createStatement(0, 'refused', { actor: `${kind.toLowerCase()}-controller`, message: refusal })
    if (after.autoscalers[uid]) {
      const cause = `${message.replace(RE_METRIC_DETAILS, '')}.`
      return createStatement(0, 'warning', { object: `HPA ${name}`, reason, message: cause })
    }

    const object = after.pods[uid] ? getLabel(uid) : after.workloads[uid]?.owner ? kind : `${kind} ${name}`
    return createStatement(0, 'warning', { object, reason, message })
  })
}

/** The share of visitors that each workload gets, in percent, if there are several. */
function getVisitorShares(state: ClusterState): [name: string, percent: number][] {
  const names = Object.keys(state.endpoints ?? {}).map(id => {
    const pod = state.pods[id]
    return state.workloads[getRootId(state, pod?.owner ?? '')]?.name ?? pod?.name ?? ''
  })
  const shares = [...new Set(names)].map((name): [string, number] => [
    name,
    Math.round((100 * names.filter(other => other === name).length) / names.length),
  ])
  return shares.length > 1 && !names.includes('')
    ? shares.sort((a, b) => b[1] - a[1] || a[0].localeCompare(b[0], 'en'))
    : []
}

function describeVisitors(context: ClickContext, isRollout: boolean): Statement[] {
  const { before, after, service } = context
  if (!after.endpoints) return []
  const [added, removed] = [findPodChanges(context, 'endpoint-added'), findPodChanges(context, 'endpoint-removed')]
  const priority = context.changes.every(({ type }) => type.startsWith('endpoint-')) ? 0 : 2
  const [percent, percentBefore] = [after, before].map(state => Math.round(100 * getErrorRate(state)))
  const shares = getVisitorShares(after)
  const statements = isRollout
    ? []
    : [
        ...(added.length > 0
          ? [createStatement(priority, 'endpoints-added', { service, pods: getLabels(added) })]
          : []),
        ...(removed.length > 0
          ? [createStatement(priority, 'endpoints-removed', { service, pods: getLabels(removed) })]
          : []),
      ]
  if (Object.keys(after.endpoints).length === 0) {
    if (removed.length > 0 || !before.endpoints) statements.push(createStatement(1, 'no-endpoints', { service }))
  } else if (percent && percent !== percentBefore) {
    statements.push(createStatement(1, 'errors', { percent }))
  } else if (!percent && shares.length > 0 && added.length + removed.length > 0) {
    statements.push(
      createStatement(1, 'shares', {
        shares: shares.map(([name, percent]) => createStatement(0, 'share', { name, percent })),
      }),
    )
  }
  return statements
}

function describeChanges(context: ClickContext): Statement[] {
  const { changes, record, after, isLast } = context
  const isRound = isRolloutRound(context)
  const isRollout = record.facts.some(
    ({ type, id }) => type === 'workload-template' && after.workloads[id]?.kind === 'Deployment',
  )
  const isByUser = ({ params }: Statement) => params.actor === 'kubectl'
  const decisions = [
    ...describeAutoscaling(context),
    ...describeWorkloadChanges(context),
    ...describeReplicaSets(context),
    // The picture shows which pods a round of a rollout replaces.
    ...describePodTurnover(context).filter(each => !isRound || isByUser(each)),
  ]
  const gone = findPodChanges(context, 'pod-gone').filter(({ pod }) => pod.status === 'terminating')
  const isOnlyCleanup = changes.every(({ type }) => type === 'pod-gone' || type === 'endpoint-removed')
  return [
    ...mergeNodeStatements([...describeNodes(context), ...describeNodeLabels(context)]),
    ...decisions.filter(isByUser),
    ...describeBlockedEvictions(context),
    ...describeOtherWrites(context),
    ...describePodReports(context),
    ...(isOnlyCleanup && !isRollout ? describeAll(gone, 0, 'gone') : []),
    ...decisions.filter(statement => !isByUser(statement)),
    ...describeRunningPods(context),
    ...describeUnscheduledPods(context),
    ...describeFinalizedWorkloads(context),
    ...describeScheduling(context).filter(({ priority }) => !(isRound || context.isMerged) || priority === 0),
    ...describeWarnings(context),
    ...describeResults(context),
    ...describeVisitors(context, isRollout && !isOnlyCleanup),
    ...(isLast ? [...describeUsage(context), ...describeOutcome(context), ...describeStaleStatuses(context)] : []),
  ]
}

export function describeClick(context: ClickContext): Statement[] {
  const { record, isFirst } = context
  const statements = describeChanges(context)
  if (!isFirst) return statements
  if (record.isError) return [...statements, createStatement(0, statements.length > 0 ? 'then-fails' : 'fails')]

  const [, pod, program] = RE_EXEC.exec(record.shown.line) ?? []
  return program ? [createStatement(0, 'exec', { program, pod }), ...statements] : statements
}

/** Describes the cluster as it is, where there is no change to describe. */
export function describeState(state: ClusterState): Statement[] {
  const tallies = Object.entries(state.workloads)
    .filter(([, { owner, kind }]) => !owner && !kind.endsWith('Job'))
    .map(([id, { kind, name, desired }]) =>
      createStatement(1, 'tally', { kind, name, ready: countReadyPods(state, id), desired }),
    )
  const size = { nodes: Object.keys(state.nodes).length, total: Object.keys(state.pods).length }
  return tallies.length > 0 ? tallies : [createStatement(0, 'cluster', size)]
}

/** Describes the cluster before the first command. */
export function describeStart(state: ClusterState): Statement[] {
  return [...describeState(state), ...(state.endpoints ? [createStatement(1, 'dots')] : [])]
}
