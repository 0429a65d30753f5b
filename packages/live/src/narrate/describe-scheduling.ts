/** Statements about the scheduler's decisions. */
import type { ClickContext, PodChange, Statement } from './statement.ts'
import { createStatement, describeAll, describeGroups, findPodChanges } from './statement.ts'

const MAX_LISTED_BINDINGS = 4
/** What follows the reasons in `0/3 nodes are available: 3 Insufficient cpu. preemption: …`. */
const RE_POST_FILTER_RESULT = /\.? (?:no new claims|preemption:|(?<=\. )not found).*|\.$/s

export function describeScheduling(context: ClickContext): Statement[] {
  const refusals = describeGroups(findPodChanges(context, 'pod-unschedulable'), getShortMessage, (first, pods) =>
    createStatement(0, 'unschedulable', { pods, message: getShortMessage(first) }),
  )
  return [...describeBindings(context), ...refusals]
}

function describeBindings(context: ClickContext): Statement[] {
  // A pod that is created and bound in one click has no `pod-bound` change.
  const waited = findPodChanges(context, 'pod-bound')
  const created = findPodChanges(context, 'pod-created')
  const bound = [...waited, ...created].filter(({ id }) => isBoundByScheduler(id, context))
  if (bound.length === 0) return []

  // If no pod has waited, the creation is the click's subject.
  const priority = waited.length > 0 ? 0 : 3
  if (bound.length > MAX_LISTED_BINDINGS) return describeAll(bound, priority, 'bind-many')

  const bindings = bound.map(({ label, pod }) => createStatement(0, 'binding', { pods: [label], node: pod.node }))
  return [createStatement(priority, 'bind', { bindings })]
}

/** A pod that names its own node never reaches the scheduler. */
function isBoundByScheduler(podId: string, { record, after }: ClickContext): boolean {
  const bindings = record.facts.filter(({ id, type }) => id === podId && type === 'pod-bound')
  return bindings.some(({ time, write }) => time <= after.time && write?.by === 'kube-scheduler')
}

function getShortMessage({ pod: { reason = '' } }: PodChange): string {
  return reason.replace(RE_POST_FILTER_RESULT, '')
}
