/** Statements about load, and about what an autoscaler measures and decides. */
import type { AutoscalerState, ClusterState } from '../record/cluster-state.ts'
import type { Fact } from '../record/recording.ts'
import type { ClickChange, ClickContext, Statement } from './statement.ts'
import { createStatement } from './statement.ts'
import { describeCpuUsage } from './to-caption.ts'

const AUTOSCALER = 'horizontal-pod-autoscaler'
/** It writes its status right after the scale. */
const STATUS_DELAY_MS = 5_000

export const isAutoscaled = ({ type, write }: ClickChange): boolean =>
  type === 'workload-scaled' && write?.by === AUTOSCALER

function quoteUsage({ usage = 'none', goal = 'none' }: AutoscalerState): Statement['params'] {
  return { usage: describeCpuUsage(usage), goal: describeCpuUsage(goal) }
}

function findAutoscalerId({ autoscalers, workloads }: ClusterState, workloadId: string): string | undefined {
  const { kind, name, namespace } = workloads[workloadId] ?? {}
  const isMatch = ({ target, namespace: own }: AutoscalerState) =>
    target.kind === kind && target.name === name && own === namespace

  return Object.keys(autoscalers).find(id => isMatch(autoscalers[id]!))
}

function describeLoad({ id }: ClickChange, { before, after }: ClickContext): Statement {
  const load = after.loads[id]
  if (!load) return createStatement(0, 'load-ends', { name: before.loads[id]?.name })

  return createStatement(0, 'load', { name: load.name, cpus: load.milliCpu / 1_000 })
}

function describeCreation(autoscaler: AutoscalerState): Statement {
  const { target, minReplicas, maxReplicas } = autoscaler
  const params = { ...target, actor: 'kubectl', minReplicas, maxReplicas, goal: quoteUsage(autoscaler).goal }
  return createStatement(0, 'create-autoscaler', params)
}

/** The state in which an autoscaler reports the decision behind a scaling. */
function findDecision({ id, time }: Fact, { record, after }: ClickContext): AutoscalerState | undefined {
  const autoscalerId = findAutoscalerId(after, id) ?? ''
  const states = record.states.filter(state => state.time >= time && state.time < time + STATUS_DELAY_MS)
  const replicas = states[0]?.workloads[id]?.desired

  return states
    .map(({ autoscalers }) => autoscalers[autoscalerId])
    .find(state => state?.desiredReplicas === replicas && state?.currentReplicas !== replicas)
}

/** How long the autoscaler had been waiting to scale down, if it started to during this command. */
function findWait({ id, time }: Fact, { record, after }: ClickContext): number | undefined {
  const autoscalerId = findAutoscalerId(after, id)
  const start = record.facts.findLast(
    fact => fact.type === 'autoscaler-waiting' && fact.id === autoscalerId && fact.time < time,
  )
  return start && time - start.time
}

function describeScaling({ id }: ClickChange, context: ClickContext): Statement[] {
  const { before, after, record } = context
  const { kind, name, desired } = after.workloads[id]!
  const from = before.workloads[id]!.desired
  const params = { actor: AUTOSCALER, kind, name, from, desired }

  const scalings = record.facts.filter(
    fact => fact.id === id && fact.type === 'workload-scaled' && fact.time > before.time && fact.time <= after.time,
  )
  if (scalings.length !== 1) {
    // Someone else may have scaled it in between.
    const key = scalings.every(isAutoscaled) ? 'autoscale-steps' : 'autoscale-last'
    return [createStatement(0, key, { ...params, steps: scalings.length })]
  }

  // It enforces its bounds without measuring.
  const decision = findDecision(scalings[0]!, context)
  if (!decision?.usage) return [createStatement(0, 'scale', params)]

  const { limit } = decision
  const delay = desired < from ? findWait(scalings[0]!, context) : undefined
  return [
    createStatement(0, delay ? 'autoscale-late' : 'autoscale', { ...params, ...quoteUsage(decision), delay }),
    ...(limit === 'TooManyReplicas' ? [createStatement(1, 'autoscale-max')] : []),
    ...(limit === 'ScaleUpLimit' ? [createStatement(1, 'autoscale-limit')] : []),
  ]
}

export function describeAutoscaling(context: ClickContext): Statement[] {
  const loads = context.changes.filter(({ type }) => type === 'load-set').map(change => describeLoad(change, context))
  const reactions = context.changes.flatMap(change => {
    if (isAutoscaled(change)) return describeScaling(change, context)

    const autoscaler = context.after.autoscalers[change.id]!
    if (change.type === 'autoscaler-created') return describeCreation(autoscaler)
    if (change.type !== 'autoscaler-waiting') return []

    return createStatement(0, 'autoscaler-waits', {
      actor: AUTOSCALER,
      ...quoteUsage(autoscaler),
      delay: autoscaler.wait,
    })
  })

  return [...loads, ...reactions]
}

/** The last measurement. After a `sleep`, or while the controllers are stopped, it could be out of date. */
export function describeUsage({ record, after, changes }: ClickContext): Statement[] {
  const isSettled = record.command.seconds === undefined && after.switches.controllers === 'on'
  const hasLoad = Object.keys(after.loads).length > 0
  const isAffected = record.facts.some(
    ({ type }) => type === 'load-set' || type === 'workload-scaled' || (type === 'autoscaler-created' && hasLoad),
  )
  if (!isSettled || !isAffected) return []

  // A decision has its own measurement.
  const priority = changes.some(isAutoscaled) ? 2 : 0
  return Object.values(after.autoscalers)
    .filter(
      ({ usage, wait, currentReplicas, desiredReplicas }) => usage && !wait && currentReplicas === desiredReplicas,
    )
    .map(autoscaler => {
      const key = autoscaler.limit === 'TooManyReplicas' ? 'usage-at-max' : 'usage'
      return createStatement(priority, key, { name: autoscaler.target.name, ...quoteUsage(autoscaler) })
    })
}
