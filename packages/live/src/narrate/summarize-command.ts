/** Describes a whole command in one caption, in which its result matters more than the way there. */
import type { ClickContext, Statement, Topic } from './statement.ts'
import { describeClick } from './describe-click.ts'
import { createStatement, describeAll, describeGroups, findPodChanges, getLabels } from './statement.ts'

const MAX_LISTED_NODES = 3
const MAX_LISTED_PODS = 6
/** These explain single steps. */
const STEP_TOPICS: readonly Topic[] = ['limits', 'rollback']

/** The placement says as much. */
const RE_SUPERSEDED = /^(?:bind|bind-many|ready|more-ready|no-node|create-replicaset|scale-replicaset)$/
const RE_REPORT =
  /^(?:(?:probe-)?(?:restart|unready)|initializing|cannot-start|(?:exit|fail)-[\w-]+|complete|unschedulable)$/
const RE_OUTCOME =
  /^(?:tally|stale-status|usage|usage-at-max|result|job-\w+|rollout-(?:complete|unfinished|paused)|then-fails)$/
/** The first match decides. Any other statement keeps its priority. */
const PRIORITIES: readonly [key: RegExp, priority: number][] = [
  [/^(?:create|created|create-next|in-order|in-turns|rollout-(?:both|up|down))$/, 3],
  [/^(?:replace|recreate|retry|delete|deleted|delete-\w+|gone)$/, 2],
  [/^node-lost$/, 1],
]

function rank(statement: Statement): Statement {
  const { key, params } = statement
  // The picture shows the command itself.
  const isByUser = params.actor === 'kubectl'
  const priority = isByUser ? 1 : (PRIORITIES.find(([pattern]) => pattern.test(key))?.[1] ?? 0)

  return { ...statement, priority: Math.max(priority, statement.priority) }
}

/** Says where the pods run that have started. */
function describePlacement(context: ClickContext, priority: number): Statement[] {
  const started = findPodChanges(context, 'pod-ready')
  if (started.length === 0) return []

  const placements = describeGroups(
    started,
    ({ pod }) => pod.node,
    ({ pod }, pods) => createStatement(0, 'placement', { pods, node: pod.node }),
  )
  if (placements.length <= MAX_LISTED_NODES && started.length <= MAX_LISTED_PODS)
    return [createStatement(priority, 'placed', { placements })]

  return [createStatement(priority, 'placed-many', { pods: getLabels(started), nodes: placements.length })]
}

/** A pod that is bound but isn't Ready has no placement. */
function describeWaitingPods(context: ClickContext): Statement[] {
  const created = findPodChanges(context, 'pod-created')
  const waiting = created.filter(({ pod }) => pod.status === 'pending' && !pod.waitsFor)
  const starting = [...created, ...findPodChanges(context, 'pod-bound')].filter(({ pod }) => pod.status === 'starting')

  return [...describeAll(waiting, 0, 'unschedulable-short'), ...describeAll(starting, 1, 'starting')]
}

export function summarizeCommand(context: ClickContext): Statement[] {
  const statements = describeClick({ ...context, explained: new Set(STEP_TOPICS) })
    .filter(({ key }) => !RE_SUPERSEDED.test(key))
    .map(rank)

  // Reports come first in a click, but here they follow from the decisions.
  const isReport = ({ key }: Statement) => RE_REPORT.test(key)
  const isOutcome = ({ key }: Statement) => RE_OUTCOME.test(key)
  const isRollout = statements.some(({ key }) => key === 'rollout-complete')

  return [
    ...statements.filter(statement => !isReport(statement) && !isOutcome(statement)),
    ...describePlacement(context, isRollout ? 2 : 0),
    ...describeWaitingPods(context),
    ...statements.filter(isReport),
    ...statements.filter(isOutcome),
  ]
}
