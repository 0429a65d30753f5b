/** Runs a lab on the recorder, and adds the whole objects that its picture reads. */
import type { Node, Pod, PodDisruptionBudget } from '#cluster/objects'
import type { Recorder } from '#live/record'
import type { CachedPod, ClusterState, CommandRecord, PodNames, ScriptCommand } from '#live/records'
import type { InputWarn } from '../../input/input-warn.ts'
import type { LabInput, LabObject } from '../input/lab-input.ts'
import type { LabAttempt } from './describe-cycle.ts'
import type { ObservedPod } from './lab-pods.ts'
import { list } from '#cluster/simulation'
import {
  addManifest,
  applyUnseen,
  createRecorder,
  endSetup,
  listUnmodelled,
  readListedCommand,
  recordCommand,
  runUnseen,
} from '#live/record'
import { blameCommand } from '../../../commands/blame-command.ts'
import { isFinishedPod, MAX_RUNNING_PODS } from '../../input/scheduling-fields.ts'
import { toAttempt } from './describe-cycle.ts'
import { prepareManifest, startNodes } from './start-lab.ts'

export interface LabState {
  nodes: Node[]
  /** Those that run or wait. */
  pods: ObservedPod[]
  /** Those that have completed, or that their kubelet has rejected. */
  finished: ObservedPod[]
  budgets: PodDisruptionBudget[]
}

/** A command, or the creation of `pod` or `pods`, with all its effects. */
export interface RecordedChange {
  record: CommandRecord
  /** The command as it is shown. Missing for `pod` and `pods`. */
  line?: string
  attempts: LabAttempt[]
  before: LabState
  after: LabState
}

export interface RecordedLab {
  /** Places `pods`, before the first step. */
  setup: RecordedChange
  /** The first one creates `pod`, and is empty without that prop. Then there is one for each command. */
  changes: RecordedChange[]
  names: PodNames
  /** After the last command. */
  state: ClusterState
  warnings: Parameters<InputWarn>[]
}

interface LabRun {
  /** Where the input has each command. */
  paths: Map<CommandRecord, string>
  recorder: Recorder
  warn: InputWarn
  /** After the latest change. */
  state: LabState
}

const APPLY = 'kubectl apply -f -'
const WAIT: ScriptCommand = { text: '' }

function addName({ names }: Recorder, cached: CachedPod): ObservedPod {
  return { ...cached, name: names.pods.get(cached.uid)?.numbered ?? cached.pod.metadata.name! }
}

function readState(recorder: Recorder, nodeOrder: readonly Node[]): LabState {
  const { cluster } = recorder.run
  const getRank = ({ metadata }: Node) => {
    const index = nodeOrder.findIndex(node => node.metadata.name === metadata.name)
    return index < 0 ? nodeOrder.length : index
  }
  const pods = list<Pod>(cluster, 'pods').map(pod =>
    addName(recorder, { uid: pod.metadata.uid!, pod, nodeName: pod.spec.nodeName }),
  )

  return {
    nodes: list<Node>(cluster, 'nodes').sort((a, b) => getRank(a) - getRank(b)),
    pods: pods.filter(({ pod }) => !isFinishedPod(pod)),
    finished: pods.filter(({ pod }) => isFinishedPod(pod)),
    budgets: list<PodDisruptionBudget>(cluster, 'poddisruptionbudgets'),
  }
}

function warnAboutUnmodelled({ recorder, paths, warn }: LabRun, changes: readonly RecordedChange[]): void {
  const shown = changes.map(({ record }) => record)

  for (const { type, record, message, isVisible, field } of listUnmodelled(recorder, shown)) {
    // A workload whose pods the API server refuses has no pod, and so no decision that could say why.
    const advice = type === 'refused-pods' ? '. Add what it needs to "pods"' : ''
    if (isVisible) warn(paths.get(record) ?? 'pods', message + advice, field)
  }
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

/** @throws SceneInputError */
async function recordChange(run: LabRun, command: ScriptCommand, path: string): Promise<RecordedChange> {
  const { recorder, state: before } = run
  const record = await blameCommand(path, () => recordCommand(recorder, command))
  run.paths.set(record, path)

  run.state = readState(recorder, before.nodes)
  const attempts = record.cycles.map(cycle => toAttempt(cycle, pod => addName(recorder, pod)))
  return { record, attempts, before, after: run.state }
}

/** @throws SceneInputError */
async function recordExistingObjects(run: LabRun, objects: readonly LabObject[]): Promise<RecordedChange> {
  const { recorder, warn } = run

  for (const item of objects) {
    const manifest = prepareManifest(recorder.run.cluster, item)
    const warnings = await blameCommand(item.path, () => applyUnseen(recorder, manifest))
    for (const { message, field } of warnings.filter(({ isVisible }) => isVisible)) warn(item.path, message, field)
  }

  runUnseen(recorder)
  return recordChange(run, WAIT, 'pods')
}

function recordFirstPods(run: LabRun, objects: readonly LabObject[]): Promise<RecordedChange> {
  const manifests = objects.map(item => JSON.stringify(prepareManifest(run.recorder.run.cluster, item)))
  const command = objects.length > 0 ? { text: `${APPLY}\n${manifests.join('\n---\n')}` } : { ...WAIT, seconds: 0 }
  return recordChange(run, command, objects.length === 1 ? objects[0]!.path : 'pod')
}

async function recordListedCommand(run: LabRun, texts: readonly string[], index: number): Promise<RecordedChange> {
  const path = `commands[${index}]`
  const command = await blameCommand(path, async () => readListedCommand(texts, index))
  const change = await recordChange(run, command, path)

  return { ...change, line: command.text ? change.record.shown.line : texts[index]!.replace('$', '').trim() }
}

/** @throws SceneInputError if the API server refuses a manifest, or a command fails */
export async function recordLab(input: LabInput): Promise<RecordedLab> {
  const warnings = [...input.warnings]
  const warn: InputWarn = (...warning) => warnings.push(warning)
  const recorder = createRecorder(startNodes(input.nodes, warn), { files: input.files, maxPods: MAX_RUNNING_PODS })
  const nodes = input.nodes.map(({ object }) => object)
  for (const node of nodes) addManifest(recorder, { apiVersion: 'v1', kind: 'Node', ...node })

  const run: LabRun = { recorder, warn, paths: new Map(), state: readState(recorder, nodes) }

  const setup = await recordExistingObjects(run, input.existing)
  warnAboutLostPods(input, setup.after, warn)
  endSetup(recorder)

  const changes = [await recordFirstPods(run, input.first)]
  endSetup(recorder)
  for (const index of input.commands.keys()) changes.push(await recordListedCommand(run, input.commands, index))
  warnAboutUnmodelled(run, changes)

  return { setup, changes, names: recorder.names, state: changes.at(-1)!.record.states.at(-1)!, warnings }
}
