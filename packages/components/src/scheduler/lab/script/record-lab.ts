/** Runs a lab on an ordinary simulated cluster, and records what each command changes. */
import type { KubernetesObject, Node, Pod, PodDisruptionBudget } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { CommandResult, CommandRunner } from '../../../commands/command-runner.ts'
import type { InputWarn } from '../../input/input-warn.ts'
import type { LabInput, LabObject } from '../input/lab-input.ts'
import type { LabCommand } from '../input/read-command.ts'
import type { Observation, ObservedPod, SchedulerObserver } from './observe-scheduler.ts'
import { list, operate, pass } from '#cluster/simulation'
import { SceneInputError } from '#scenes/input'
import { createCommandRunner, listRefusedEvictions } from '../../../commands/command-runner.ts'
import { checkResult } from '../../../commands/describe-command.ts'
import { isFinishedPod, MAX_RUNNING_PODS } from '../../input/scheduling-fields.ts'
import {
  blameRefusal,
  createDependencies,
  tolerateNoExecuteTaints,
  withPriorityClass,
} from '../../script/build-cluster.ts'
import { SUPPORTED_COMMANDS } from '../input/read-command.ts'
import { findNode } from './compare-nodes.ts'
import { findEvictionDelay } from './list-pod-changes.ts'
import { expandNames } from './name-pods.ts'
import { observeScheduler } from './observe-scheduler.ts'
import { startNewKubelets, startNodes } from './start-nodes.ts'

export interface LabState {
  nodes: Node[]
  /** Those that run or wait. */
  pods: ObservedPod[]
  /** Those that have completed, or that their kubelet has rejected. */
  finished: ObservedPod[]
  budgets: PodDisruptionBudget[]
}

/** A command, or the creation of `pod` or `pods`, with all its effects. */
export interface RecordedChange extends Observation {
  command?: LabCommand
  /** The pods whose eviction a disruption budget has refused, by the names that the API server has. */
  refused?: string[]
  before: LabState
  after: LabState
}

export interface RecordedLab {
  /** Places `pods`, before the first step. */
  setup: RecordedChange
  /** The first one creates `pod`, and is empty without that prop. Then there is one for each command. */
  changes: RecordedChange[]
  warnings: Parameters<InputWarn>[]
}

interface CoreEvent extends KubernetesObject {
  reason?: string
  message?: string
  involvedObject: { kind?: string; uid?: string }
}

interface Recorder {
  cluster: Simulation
  observer: SchedulerObserver
  runCommand: CommandRunner
  warn: InputWarn
  /** The UIDs of those that have had their warning. */
  refusedWorkloads: Set<string | undefined>
}

/** Longer than the scheduler's longest backoff. */
const QUIET_SECONDS = 12
/** A rollout pauses for a new pod's readiness probe and `minReadySeconds`. */
const ROLLOUT = { verbs: ['set', 'rollout'], quietSeconds: 90 }
/** A pod that tolerates a taint for longer stays on its node. */
const MAX_WAIT_SECONDS = 600
const RE_UNMODELLED_FIELD = /not modelled: ([^\s:]+)/
const APPLY = 'kubectl apply -f -'
const NODE_PATCH_VERBS = ['cordon', 'uncordon', 'label', 'taint']
const SCHEDULER = 'kube-scheduler'
/** Long enough for the node lifecycle controller to update the taints of cordoned nodes. */
const TAINT_SYNC_MS = 200

function readState({ cluster, observer }: Recorder, nodeOrder: readonly Node[]): LabState {
  const getRank = ({ metadata }: Node) => {
    const index = nodeOrder.findIndex(node => node.metadata.name === metadata.name)
    return index < 0 ? nodeOrder.length : index
  }
  const observe = (pod: Pod): ObservedPod => ({
    uid: pod.metadata.uid!,
    name: observer.names.get(pod.metadata.name!) ?? pod.metadata.name!,
    pod,
    nodeName: pod.spec.nodeName,
  })

  return {
    nodes: list<Node>(cluster, 'nodes').sort((a, b) => getRank(a) - getRank(b)),
    pods: observer.listPods(),
    finished: list<Pod>(cluster, 'pods').filter(isFinishedPod).map(observe),
    budgets: list<PodDisruptionBudget>(cluster, 'poddisruptionbudgets'),
  }
}

/** Runs until no pod has been created, bound, started or deleted for a while. @throws SceneInputError */
function settle({ cluster, observer }: Recorder, path: string, quietSeconds: number): void {
  let lastSummary = ''

  for (let waited = 0, quiet = 0; quiet < quietSeconds && waited < MAX_WAIT_SECONDS; waited++) {
    pass(cluster, 1000)
    if (list(cluster, 'pods').length > MAX_RUNNING_PODS)
      throw new SceneInputError(`${path}: more than ${MAX_RUNNING_PODS} pods would exist. Use fewer replicas`)

    const pods = observer.listPods()
    const nodes = list<Node>(cluster, 'nodes')
    const isLeaving = ({ pod }: ObservedPod) =>
      pod.metadata.deletionTimestamp || findEvictionDelay(pod, nodes) < MAX_WAIT_SECONDS - waited
    const summary = pods.map(({ uid, nodeName, pod }) => [uid, nodeName, pod.status?.phase]).join()

    quiet = summary === lastSummary && !pods.some(isLeaving) ? quiet + 1 : 0
    lastSummary = summary
  }
}

async function runKubectl(
  { runCommand, observer, warn }: Recorder,
  { text, line, path }: Omit<LabCommand, 'verb'>,
): Promise<CommandResult> {
  const result = await runCommand(expandNames(text, observer.names), path)
  checkResult(line, result, path)

  for (const { message } of result.warnings) warn(path, message, RE_UNMODELLED_FIELD.exec(message)?.[1])
  return result
}

/** Creates the Namespace and the PriorityClass that a short form or a copied pod has no manifest for. */
function prepareObject({ cluster }: Recorder, { object, isShortForm }: LabObject): object {
  const pod = object as Pod
  const hasPriority = object.kind === 'Pod' && pod.spec?.priority !== undefined
  createDependencies(cluster, { ...pod, spec: hasPriority ? pod.spec : { containers: [] } })

  const spec = hasPriority ? withPriorityClass(pod.spec) : pod.spec
  const node = findNode(list<Node>(cluster, 'nodes'), spec?.nodeName)
  // A running pod's short form has no tolerations, and starts where the author put it.
  return { ...pod, spec: isShortForm && node ? { ...spec, tolerations: tolerateNoExecuteTaints(node) } : spec }
}

async function applyObjects(recorder: Recorder, objects: readonly LabObject[]): Promise<void> {
  for (const item of objects) {
    let manifest = {}
    blameRefusal(item.path, () => (manifest = prepareObject(recorder, item)))
    await runKubectl(recorder, { text: `${APPLY}\n${JSON.stringify(manifest)}`, line: APPLY, path: item.path })
  }
}

/**
 * Nodes change one after the other, and a real scheduler may retry a pod in between. A step shows the whole command, so
 * this scheduler waits for its last change.
 */
async function runNodePatches(recorder: Recorder, command: LabCommand): Promise<CommandResult> {
  operate(recorder.cluster, { op: 'pause', actor: SCHEDULER })
  const result = await runKubectl(recorder, command)
  pass(recorder.cluster, TAINT_SYNC_MS)
  operate(recorder.cluster, { op: 'resume', actor: SCHEDULER })
  return result
}

async function recordCommand(recorder: Recorder, command: LabCommand, before: LabState): Promise<RecordedChange> {
  const { line, verb, path } = command
  const run = NODE_PATCH_VERBS.includes(verb) ? runNodePatches : runKubectl
  const { responses } = await run(recorder, command)

  const nodes = list<Node>(recorder.cluster, 'nodes')
  if (before.nodes.some(({ metadata }) => !findNode(nodes, metadata.name)))
    throw new SceneInputError(`${path}: "${line}" deletes a node, which isn't supported. ${SUPPORTED_COMMANDS}`)

  startNewKubelets(recorder.cluster, path)

  const quietSeconds = ROLLOUT.verbs.includes(verb) ? ROLLOUT.quietSeconds : QUIET_SECONDS
  return { ...finishChange(recorder, before, path, quietSeconds), command, refused: listRefusedEvictions(responses) }
}

/** A workload whose pods the API server refuses has no pod, and so no step that could say why. */
function warnAboutRefusedPods({ cluster, warn, refusedWorkloads }: Recorder, path: string): void {
  for (const { reason, message, involvedObject } of list<CoreEvent>(cluster, 'events')) {
    if (reason !== 'FailedCreate' || refusedWorkloads.has(involvedObject.uid)) continue

    refusedWorkloads.add(involvedObject.uid)
    warn(path, `a ${involvedObject.kind} can't create its pods: ${message}. Add what it needs to "pods"`)
  }
}

function finishChange(
  recorder: Recorder,
  before: LabState,
  path: string,
  quietSeconds = QUIET_SECONDS,
): RecordedChange {
  settle(recorder, path, quietSeconds)
  warnAboutRefusedPods(recorder, path)

  return { ...recorder.observer.take(), before, after: readState(recorder, before.nodes) }
}

function warnAboutLostPods({ existing }: LabInput, { pods, finished }: LabState, warn: InputWarn): void {
  for (const { object, path } of existing.filter(item => item.object.kind === 'Pod')) {
    const { name } = object.metadata
    const hasName = ({ pod }: ObservedPod) => pod.metadata.name === name
    if (pods.some(hasName)) continue

    const status = finished.find(hasName)?.pod.status
    const outcome = status ? `ends as ${status.reason ?? status.phase}` : 'is evicted or replaced'
    warn(path, `the pod ${name} ${outcome} before the first step. Check it against its node`, `Pod ${name}`)
  }
}

/** @throws SceneInputError if the API server refuses a manifest, or a command fails */
export async function recordLab(input: LabInput): Promise<RecordedLab> {
  const warnings = [...input.warnings]
  const warn: InputWarn = (...warning) => warnings.push(warning)
  const cluster = startNodes(input.nodes, warn)
  const runCommand = await createCommandRunner(cluster, input.files)
  const observer = observeScheduler(cluster)
  const recorder: Recorder = { cluster, observer, runCommand, warn, refusedWorkloads: new Set() }

  const nodes = input.nodes.map(({ object }) => object)
  const empty = readState(recorder, nodes)
  await applyObjects(recorder, input.existing)
  const setup = finishChange(recorder, empty, 'pods')
  warnAboutLostPods(input, setup.after, warn)

  await applyObjects(recorder, input.first)
  const changes = [finishChange(recorder, setup.after, 'pod')]

  for (const command of input.commands) changes.push(await recordCommand(recorder, command, changes.at(-1)!.after))

  return { setup, changes, warnings }
}
