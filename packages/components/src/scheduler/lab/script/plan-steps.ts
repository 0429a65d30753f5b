/** Chooses which of the scheduler's cycles get a step. */
import type { Warn } from '#scenes/input'
import type { DecisionChart } from '../../script/describe-decision.ts'
import type { LabAttempt } from './describe-cycle.ts'
import type { Obstacle } from './find-obstacles.ts'
import type { ObservedPod } from './lab-pods.ts'
import type { GetVersion } from './number-versions.ts'
import type { RecordedChange, RecordedLab } from './record-lab.ts'
import { listRefusedEvictions } from '#live/record'
import { MAX_LAB_STEPS } from '#scenes/slide'
import { STEP_LIMIT_NOTICE } from '../../input/scheduler-notices.ts'
import { describeRecord } from '../../script/describe-decision.ts'
import { findRejectionCause } from '../../script/scheduler-filters.ts'
import { findNode, listNodeNames } from './compare-nodes.ts'
import { listHeldPods, listObstacles } from './find-obstacles.ts'
import { findController } from './lab-pods.ts'
import { numberVersions } from './number-versions.ts'

export interface LabDecision {
  attempt: LabAttempt
  chart: DecisionChart
  /** The pod's last decision, in which it found no node. */
  previous?: LabDecision
  /** The further replicas that stay Pending for the same reasons, and share this step. */
  alike: ObservedPod[]
  hasStep: boolean
}

export interface PlannedChange extends RecordedChange {
  decisions: LabDecision[]
  /** Those that remain after it. */
  obstacles: Obstacle[]
  /** The pods whose eviction a disruption budget has refused, by the names that the API server has. */
  refused: string[]
}

export interface LabPlan {
  setup: PlannedChange
  changes: PlannedChange[]
  getVersion: GetVersion
}

/** `drawnNodes` is undefined until they are chosen. */
export function describeAttempt(attempt: LabAttempt, change: RecordedChange, drawnNodes?: string[]): DecisionChart {
  const { subject } = attempt
  const nodes = listNodeNames([change]).flatMap(name => findNode(attempt.nodes, name) ?? [])

  return describeRecord({ ...attempt, name: subject.name, pod: subject.pod, nodes, drawnNodes, evictedPods: [] }, true)
}

function summarizeRejections({ chart }: Pick<LabDecision, 'chart'>): string {
  return chart.nodes.map(node => `${node.name}:${findRejectionCause(chart, node)?.id}`).join()
}

/** A pod is retried whenever something might help, as while a new node isn't Ready. Those in between are left out. */
function isNotable(attempt: LabAttempt, { attempts }: RecordedChange): boolean {
  const isLast = attempts.findLast(({ subject }) => subject.uid === attempt.subject.uid) === attempt
  return attempt.count === 1 || isLast || attempt.victims.some(({ pod }) => !pod.metadata.deletionTimestamp)
}

function isFailure({ attempt }: LabDecision): boolean {
  return !attempt.decision.schedulable && attempt.victims.length === 0
}

function areFailedReplicas(a: LabDecision, b: LabDecision): boolean {
  const [owner, otherOwner] = [a, b].map(({ attempt }) => findController(attempt.subject.pod)?.uid)
  return isFailure(a) && isFailure(b) && owner !== undefined && owner === otherOwner
}

/** A command's last step also names the replicas that failed earlier, for a reason that has since changed. */
function gatherWaitingReplicas(decisions: readonly LabDecision[], { after }: RecordedChange): void {
  const last = decisions.findLast(({ hasStep }) => hasStep)
  if (!last || last.previous) return

  last.alike = decisions
    .filter(other => other !== last && !other.previous && areFailedReplicas(last, other))
    .map(({ attempt }) => attempt.subject)
    .filter(subject => after.pods.some(({ uid, nodeName }) => uid === subject.uid && !nodeName))
}

function listDecisions(change: RecordedChange, latest: Map<string, LabDecision>): LabDecision[] {
  const decisions: LabDecision[] = []

  for (const attempt of change.attempts.filter(other => isNotable(other, change))) {
    const previous = latest.get(attempt.subject.uid)
    const decision = { attempt, chart: describeAttempt(attempt, change), previous, alike: [], hasStep: true }
    if (previous && isFailure(decision) && summarizeRejections(previous) === summarizeRejections(decision)) continue

    const shown = decisions.findLast(({ hasStep }) => hasStep)
    if (shown && areFailedReplicas(shown, decision) && summarizeRejections(shown) === summarizeRejections(decision)) {
      shown.alike.push(attempt.subject)
      decision.hasStep = false
    }

    latest.set(attempt.subject.uid, decision)
    decisions.push(decision)
  }

  gatherWaitingReplicas(decisions, change)
  return decisions
}

/** The command with the most steps gives up its last decision but one, so that each keeps its first and its outcome. */
function limitSteps(changes: readonly PlannedChange[], warn: Warn): void {
  const shown = changes.map(({ decisions }) => decisions.filter(({ hasStep }) => hasStep))
  const surplus = changes.length + shown.flat().length - MAX_LAB_STEPS
  if (surplus <= 0) return

  for (let count = 0; count < surplus; count++) {
    const [longest] = shown.toSorted((a, b) => b.length - a.length)
    longest!.splice(-2, 1)[0]!.hasStep = false
  }

  const lost = surplus === 1 ? 'one decision has' : `${surplus} decisions have`
  warn('commands', `a lab has at most ${MAX_LAB_STEPS} steps, so ${lost} no step. ${STEP_LIMIT_NOTICE}`)
}

export function planSteps(lab: RecordedLab, warn: Warn): LabPlan {
  const latest = new Map<string, LabDecision>()
  const getVersion = numberVersions(lab)
  let held: ObservedPod[] = []

  // A command such as `kubectl rollout status` only waits, but the scheduler may go on meanwhile.
  const shown = lab.changes.filter(({ record }) => !record.shown.isIdle || record.facts.length > 0)

  const [setup, ...changes] = [lab.setup, ...shown].map(change => {
    const refused = listRefusedEvictions(change.record.requests)
    held = listHeldPods(change.after, [...held.map(({ pod }) => pod.metadata.name!), ...refused])
    const obstacles = listObstacles(change.after, held, getVersion)
    return { ...change, decisions: listDecisions(change, latest), obstacles, refused }
  })

  limitSteps(changes, warn)
  return { setup: setup!, changes, getVersion }
}
