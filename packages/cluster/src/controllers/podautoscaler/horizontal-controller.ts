/**
 * Scales a HorizontalPodAutoscaler's target by the CPU usage of its pods.
 *
 * Models pkg/controller/podautoscaler/horizontal.go
 */
import type { HorizontalPodAutoscaler } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import type { MetricFailure, ReplicaProposal, Scale } from './propose-replicas.ts'
import type { ScalingHistory, ScalingState } from './scaling-limits.ts'
import { formatTimestamp } from '../../apiserver/request-context.ts'
import { getResourcePath } from '../../informer/send-api-request.ts'
import { isDeepEqual } from '../../json.ts'
import {
  buildUpdateRequest,
  emitEvent,
  getCached,
  getNow,
  listCached,
  readMemory,
  requeueAfter,
  send,
  sendAll,
  writeMemory,
} from '../controller-interface.ts'
import { proposeReplicas } from './propose-replicas.ts'
import { LIMIT_MESSAGES, limitReplicas, pruneHistory, stabilizeReplicas } from './scaling-limits.ts'

/** `--horizontal-pod-autoscaler-sync-period` */
const SYNC_PERIOD_MS = 15_000

const RESOURCE = 'horizontalpodautoscalers'

/** The reasons and messages of the condition AbleToScale, once there is a recommendation. */
const STABILIZATION_MESSAGES = {
  ReadyForNewScale: 'recommended size matches current size',
  ScaleDownStabilized:
    'recent recommendations were higher than current one, applying the highest recent recommendation',
  ScaleUpStabilized: 'recent recommendations were lower than current one, applying the lowest recent recommendation',
}

/** One pass over an autoscaler. Its steps fill in `status`. */
interface Reconciliation {
  autoscaler: HorizontalPodAutoscaler
  status: NonNullable<HorizontalPodAutoscaler['status']>
  now: number
}

interface Decision {
  replicas: number
  reason: string
}

/** Unlike a Deployment's conditions, these keep their order and always take the new message. */
function setCondition({ status, now }: Reconciliation, type: string, isTrue: boolean, reason: string, message: string) {
  const { conditions = [] } = status
  const before = conditions.find(condition => condition.type === type)
  const value = isTrue ? 'True' : 'False'
  const lastTransitionTime = before?.status === value ? before.lastTransitionTime : formatTimestamp(now)
  const after = { type, status: value, lastTransitionTime, reason, message } as const

  status.conditions = before ? conditions.map(each => (each === before ? after : each)) : [...conditions, after]
}

/** Returns the error if several autoscalers have the same target, which stops them all. */
function* checkSingleAutoscaler(pass: Reconciliation, scale: Scale): Sync<string | undefined> {
  const { metadata, spec } = pass.autoscaler
  const { kind, name } = spec.scaleTargetRef
  const keys = (yield* listCached<HorizontalPodAutoscaler>(RESOURCE, 'namespace', metadata.namespace))
    .filter(({ spec: { scaleTargetRef } }) => scaleTargetRef.kind === kind && scaleTargetRef.name === name)
    .map(other => `${metadata.namespace}/${other.metadata.name}`)
  if (keys.length < 2) return undefined

  const message = `pods by selector ${scale.status.selector} are controlled by multiple HPAs: [${keys.join(' ')}]`
  yield* emitEvent(pass.autoscaler, 'Warning', 'AmbiguousSelector', message)
  setCondition(pass, 'ScalingActive', false, 'AmbiguousSelector', message)
  return message
}

/** Returns the highest proposal of the metrics, or an error. A missing metric only prevents scaling down. */
function* evaluateMetrics(pass: Reconciliation, scale: Scale): Sync<ReplicaProposal | string> {
  const { autoscaler, status } = pass
  const results: (ReplicaProposal | MetricFailure)[] = []
  for (const metric of autoscaler.spec.metrics ?? []) results.push(yield* proposeReplicas(autoscaler, scale, metric))
  status.currentMetrics = results.map(result => ('status' in result ? result.status : { type: '' }))

  const failures = results.filter(result => 'problem' in result)
  for (const { reason, problem } of failures) yield* emitEvent(autoscaler, 'Warning', reason, problem)

  const [highest] = results.filter(result => 'replicas' in result).sort((a, b) => b.replicas - a.replicas)
  if (highest && (failures.length === 0 || highest.replicas >= scale.spec.replicas!)) {
    const message = `the HPA was able to successfully calculate a replica count from ${highest.description}`
    setCondition(pass, 'ScalingActive', true, 'ValidMetricFound', message)
    return highest
  }

  // The API server adds a default metric, so without a proposal there is a failure.
  const { reason, subject, problem } = failures[0]!
  setCondition(pass, 'ScalingActive', false, reason, `the HPA was unable to compute the replica count: ${problem}`)
  const count = `${failures.length} invalid out of ${results.length}`
  return `invalid metrics (${count}), first error is: failed to get ${subject}: ${problem}`
}

/** Applies the windows and limits to a proposal, and adds it to the history. */
function normalizeProposal(pass: Reconciliation, state: ScalingState, proposal: ReplicaProposal): Decision {
  const { history, currentReplicas, now } = state
  const stabilized = stabilizeReplicas(state, proposal.replicas)
  const isHeldBack = state.spec.behavior && proposal.replicas >= currentReplicas
  const window = isHeldBack ? 'ScaleUpStabilized' : 'ScaleDownStabilized'
  const stabilization = stabilized === proposal.replicas ? 'ReadyForNewScale' : window
  setCondition(pass, 'AbleToScale', true, stabilization, STABILIZATION_MESSAGES[stabilization])

  const { replicas, reason } = limitReplicas(state, stabilized)
  setCondition(pass, 'ScalingLimited', replicas !== stabilized, reason, LIMIT_MESSAGES[reason])

  state.history = {
    ...history,
    recommendations: [...history.recommendations, { at: now, replicas: proposal.replicas }],
  }
  if (proposal.replicas === currentReplicas) return { replicas, reason: '' }
  const isAbove = proposal.replicas > currentReplicas
  return { replicas, reason: isAbove ? `${proposal.description} above target` : 'All metrics below target' }
}

/** Returns undefined if the metrics allow no decision. */
function* decideReplicas(pass: Reconciliation, state: ScalingState, scale: Scale): Sync<Decision | undefined> {
  const { minReplicas = 1, maxReplicas } = state.spec
  const { currentReplicas } = state
  if (currentReplicas === 0) {
    const message = 'scaling is disabled since the replica count of the target is zero'
    setCondition(pass, 'ScalingActive', false, 'ScalingDisabled', message)
    return { replicas: 0, reason: '' }
  }
  if (currentReplicas > maxReplicas)
    return { replicas: maxReplicas, reason: 'Current number of replicas above Spec.MaxReplicas' }
  if (currentReplicas < minReplicas)
    return { replicas: minReplicas, reason: 'Current number of replicas below Spec.MinReplicas' }

  const result = (yield* checkSingleAutoscaler(pass, scale)) ?? (yield* evaluateMetrics(pass, scale))
  if (typeof result !== 'string') return normalizeProposal(pass, state, result)

  yield* emitEvent(pass.autoscaler, 'Warning', 'FailedComputeMetricsReplicas', result)
  return undefined
}

/** Returns whether the target has the new size. */
function* rescale(pass: Reconciliation, path: string, scale: Scale, { replicas, reason }: Decision): Sync<boolean> {
  // Without a resourceVersion, this has the effect of upstream's retries after a conflict.
  const { name, namespace } = scale.metadata
  const body = { ...scale, metadata: { name, namespace }, spec: { replicas } }
  const [{ error } = {}] = yield* sendAll([{ method: 'PUT', path, body }])

  const summary = `New size: ${replicas}; reason: ${reason}`
  if (error) {
    const message = `the HPA controller was unable to update the target scale: ${error.message}`
    setCondition(pass, 'AbleToScale', false, 'FailedUpdateScale', message)
    yield* emitEvent(pass.autoscaler, 'Warning', 'FailedRescale', `${summary}; error: ${error.message}`)
    return false
  }

  const message = `the HPA controller was able to update the target scale to ${replicas}`
  setCondition(pass, 'AbleToScale', true, 'SucceededRescale', message)
  yield* emitEvent(pass.autoscaler, 'Normal', 'SuccessfulRescale', summary)
  pass.status.lastScaleTime = formatTimestamp(pass.now)
  return true
}

function* fetchScale(pass: Reconciliation, path: string): Sync<Scale | undefined> {
  const [{ object: scale, error } = {}] = yield* sendAll<Scale>([{ method: 'GET', path }])
  if (error) {
    const message = `the HPA controller was unable to get the target's current scale: ${error.message}`
    setCondition(pass, 'AbleToScale', false, 'FailedGetScale', message)
    yield* emitEvent(pass.autoscaler, 'Warning', 'FailedGetScale', error.message)
  } else {
    const message = "the HPA controller was able to get the target's current scale"
    setCondition(pass, 'AbleToScale', true, 'SucceededGetScale', message)
  }
  return scale
}

function* reconcile(key: string, pass: Reconciliation): Sync {
  const { autoscaler, status, now } = pass
  const { spec, metadata } = autoscaler
  const { kind, name } = spec.scaleTargetRef
  const path = getResourcePath(`${kind.toLowerCase()}s`, metadata.namespace, name, 'scale')
  const scale = yield* fetchScale(pass, path)
  if (!scale) return

  // The current size is the first recommendation, so a new autoscaler doesn't scale down at once.
  const currentReplicas = scale.spec.replicas ?? 0
  const initial = { recommendations: [{ at: now, replicas: currentReplicas }], changes: [] }
  const state: ScalingState = {
    spec,
    currentReplicas,
    now,
    history: (yield* readMemory<ScalingHistory>(key)) ?? initial,
  }
  status.currentReplicas = currentReplicas
  status.currentMetrics = null

  const decision = yield* decideReplicas(pass, state, scale)
  if (decision?.replicas === currentReplicas) {
    status.desiredReplicas = currentReplicas
  } else if (decision && (yield* rescale(pass, path, scale, decision))) {
    const change = { at: now, replicas: decision.replicas - currentReplicas }
    state.history = { ...state.history, changes: [...state.history.changes, change] }
    status.desiredReplicas = decision.replicas
  }
  yield* writeMemory(key, pruneHistory(state))
}

export const horizontalController: Controller = {
  name: 'horizontal-pod-autoscaler',
  watches: [RESOURCE, 'pods'],
  getKeys: ({ resource, key, before, object }) => (resource === RESOURCE && object && !before ? [key] : []),
  delay: SYNC_PERIOD_MS,
  *sync(key) {
    const autoscaler = yield* getCached<HorizontalPodAutoscaler>(RESOURCE, key)
    if (!autoscaler) return yield* writeMemory(key, undefined)
    yield* requeueAfter(key, SYNC_PERIOD_MS)

    const status = { ...autoscaler.status }
    yield* reconcile(key, { autoscaler, status, now: yield* getNow() })

    const updated: HorizontalPodAutoscaler = { ...autoscaler, status }
    if (!isDeepEqual(status, autoscaler.status)) yield* send(buildUpdateRequest(RESOURCE, updated, 'status'))
  },
}
