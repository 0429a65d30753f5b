/** Runs a scene block's commands on the simulator and derives its clicks. */
import type { CoreEvent } from '#cluster/objects'
import type { SceneCommand, SceneScript } from '#compiler'
import type { ClusterAction } from '../action-history.ts'
import type { ClickContext, Statement, Topic } from '../narrate/statement.ts'
import type { ClusterState } from '../record/cluster-state.ts'
import type { PodNames } from '../record/pod-names.ts'
import type { Recorder } from '../record/recorder.ts'
import type { CommandRecord, ScriptCommand, ShownOutput } from '../record/recording.ts'
import type { BlockLimit } from './list-block-limits.ts'
import type { PodLabel } from './pod-labels.ts'
import { resourceTypes } from '#cluster/apiserver'
import { list } from '#cluster/simulation'
import { SceneBlockError } from '#compiler'
import { parseScriptLine } from '#compiler/script-line'
import { MAX_CLICKS } from '#scenes/slide'
import { createContext } from '../narrate/create-context.ts'
import { describeClick, describeStart, describeState } from '../narrate/describe-click.ts'
import { findActor } from '../narrate/find-actor.ts'
import { quoteCommand } from '../record/check-result.ts'
import { getErrorRate, listNodeNames } from '../record/cluster-state.ts'
import { readClusterState, WORKLOAD_RESOURCES } from '../record/read-cluster-state.ts'
import { createRecorder, endSetup, recordCommand } from '../record/recorder.ts'
import { CommandError } from '../record/recording.ts'
import { startRecordedCluster } from '../record/start-cluster.ts'
import { explainUnreadFile } from './embed-files.ts'
import { groupClicks } from './group-clicks.ts'
import { listBlockLimits } from './list-block-limits.ts'
import { assignPodLabels } from './pod-labels.ts'

/** The start of a scene, or one click. */
export interface SceneStep {
  state: ClusterState
  statements: Statement[]
  /** Undefined at the start. `click` counts from 1 to `total`, and `elapsed` is in ms from the command to the event. */
  command?: { index: number; click: number; total: number; elapsed: number; hasLateEnd: boolean }
  /** The seconds of the `sleep` during which this happens, if the command before it has caused nothing. */
  sleep?: number
  /** Who acts, by its name in the trace. */
  actor?: string
  /** The workloads and pods that the click changes. */
  changed: string[]
  /** What the command printed, if the picture can't show it. */
  output?: ShownOutput & {
    /** The names of the objects that the latest change affected. */
    changed?: string[]
  }
  /** The Service to draw: the one with visitors, or else the one that kubectl wrote last. */
  service?: string
  /** The other objects that the command wrote, and that have no place in the picture. */
  written?: { kind: string; name: string }[]
}

/** A simulated block, as JSON and in no particular language. */
export interface PlayedBlock {
  steps: SceneStep[]
  /** By UID, in order of creation. */
  labels: Record<string, PodLabel>
  /** Each change of the share of visitors who get an error. */
  errorRates: [time: number, rate: number][]
  /** Replaying these on the empty cluster gives the cluster at any click. */
  actions: readonly ClusterAction[]
  unmodelled: BlockLimit[]
}

const MAX_NODES = 5
const MAX_PODS_PER_NODE = 6
const MAX_WORKLOADS = 3

/** @throws {SceneBlockError} if the state doesn't fit on a slide */
function checkSize(state: ClusterState, line: number): void {
  const { pods, nodes, workloads } = state
  const nodeCount = listNodeNames(state).length
  if (nodeCount > MAX_NODES)
    throw new SceneBlockError(line, `there are ${nodeCount} nodes, and ${MAX_NODES} fit. Start with fewer nodes`)

  for (const node of Object.keys(nodes)) {
    const count = Object.values(pods).filter(pod => pod.node === node).length
    if (count > MAX_PODS_PER_NODE)
      throw new SceneBlockError(
        line,
        `${node} has ${count} pods, and ${MAX_PODS_PER_NODE} fit. Use fewer replicas or more nodes`,
      )
  }
  const count = Object.values(workloads).filter(({ owner }) => !owner).length
  if (count > MAX_WORKLOADS)
    throw new SceneBlockError(line, `there are ${count} workloads, and ${MAX_WORKLOADS} fit. Split the scene`)
}

/** @throws {SceneBlockError} if there are too many steps, or one doesn't fit on a slide */
function checkLimits(steps: readonly SceneStep[], line: number): void {
  steps.forEach(({ state }) => checkSize(state, line))
  if (steps.length - 1 > MAX_CLICKS)
    throw new SceneBlockError(line, `the scene has more than ${MAX_CLICKS} clicks. Split it, or move commands to begin`)
}

interface SceneContext {
  service?: string
  showsLateEnds: boolean
  explained: Set<Topic>
  labels: Map<string, PodLabel>
  names: PodNames
  /** The Service that kubectl wrote last. */
  lastService?: string
  /** The names of the objects that the latest command with an effect changed. */
  changed: string[]
}

const PICTURED_RESOURCES = new Set(['pods', 'nodes', 'horizontalpodautoscalers', ...Object.values(WORKLOAD_RESOURCES)])

function listUnpicturedWrites({ writes }: CommandRecord, service?: string): NonNullable<SceneStep['written']> {
  const objects = writes.flatMap(({ verb, resource, name }) => {
    const isPictured = PICTURED_RESOURCES.has(resource) || (resource === 'services' && name === service)
    if (isPictured || verb === 'delete' || resource.includes('/')) return []
    return [{ kind: resourceTypes.find(type => type.resource === resource)?.kind ?? resource, name }]
  })
  return [...new Map(objects.map(object => [`${object.kind} ${object.name}`, object])).values()]
}

function listChangedNames({ facts, writes, states }: CommandRecord): string[] {
  const { pods, workloads } = states.at(-1)!
  return [
    ...new Set([...facts.map(({ id }) => (pods[id] ?? workloads[id])?.name ?? id), ...writes.map(({ name }) => name)]),
  ]
}

/** When the last thing that a caption describes happened. The click's state can be much later, as after `sleep`. */
function getEventTime({ before, after, changes, record }: ClickContext, statements: readonly Statement[]): number {
  const others = changes.filter(({ type }) => type !== 'pod-gone')
  const described =
    others.length === 0 || statements.some(({ key }) => key === 'gone' || key === 'rollout-complete') ? changes : others
  const writes = record.writes.filter(({ time }) => time <= after.time)

  return Math.max(before.time, ...[...described, ...writes].map(({ time }) => time))
}

function createStep(context: ClickContext, scene: SceneContext): SceneStep & { eventTime: number } {
  const { after, changes, record, isFirst } = context
  const { output } = record.shown
  const statements = describeClick(context)
  const service = scene.service ?? scene.lastService
  const isByUser = isFirst && (record.writes.length > 0 || statements[0]?.key === 'exec')

  return {
    state: after,
    eventTime: getEventTime(context, statements),
    statements,
    actor: isByUser ? 'kubectl' : findActor(context),
    service,
    changed: changes.filter(({ type }) => /^(?:workload|pod|autoscaler)-/.test(type)).map(({ id }) => id),
    sleep: isFirst || record.hasActed ? undefined : record.command.seconds,
    output: isFirst && output ? { ...output, changed: scene.changed } : undefined,
    written: output && !output.isWarning ? undefined : listUnpicturedWrites(record, service),
  }
}

function createSteps(command: SceneCommand, index: number, record: CommandRecord, scene: SceneContext): SceneStep[] {
  const { service, explained, labels } = scene
  const [start] = record.states
  const getLabel = (id: string) => labels.get(id)?.label ?? ''
  const clicks = groupClicks(record, explained, scene.showsLateEnds)
  const hasLateEnd = clicks.some(({ isLateEnd }) => isLateEnd)

  const steps = clicks.map(({ state: after, isMerged }, click) => {
    assignPodLabels(after, labels, scene.names)

    const before = clicks[click - 1]?.state ?? start
    const position = { isFirst: click === 0, isLast: click === clicks.length - 1, isMerged }
    return createStep(createContext({ record, before, after, getLabel, service, explained, ...position }), scene)
  })

  const isSkipped = record.shown.isIdle && !command.captions && steps[0]?.statements.length === 0
  if (isSkipped) steps.shift()

  return steps.map(({ eventTime, ...step }, click) => ({
    ...step,
    statements: step.statements.length > 0 || step.output ? step.statements : describeState(step.state),
    command: { index, click: click + 1, total: steps.length, elapsed: eventTime - start.time, hasLateEnd },
  }))
}

/** Only a `sleep` that follows no command is a command of its own. */
function toScriptCommand(command: SceneCommand): ScriptCommand {
  const { seconds } = parseScriptLine(command.text)
  return seconds === undefined ? command : { text: '', seconds: seconds + (command.seconds ?? 0) }
}

/** @throws {SceneBlockError} if the command fails, or it or its effect isn't modelled */
async function recordBlockCommand(recorder: Recorder, command: SceneCommand): Promise<CommandRecord> {
  const record = await recordCommand(recorder, toScriptCommand(command)).catch(error => {
    throw error instanceof CommandError ? new SceneBlockError(command.line, error.message) : error
  })

  // An autoscaler without its metric may be beside the point, so `listUnmodelled` judges it.
  const messages = list<CoreEvent>(recorder.run.cluster, 'events')
    .filter(({ involvedObject }) => involvedObject.kind !== 'HorizontalPodAutoscaler')
    .map(({ message = '' }) => message)
  const unmodelled = messages.find(message => message.includes('not modelled'))?.replace(/.*(?=not modelled)/, '')
  if (unmodelled) throw new SceneBlockError(command.line, `${quoteCommand(command)} can't be simulated: ${unmodelled}`)

  return record
}

/** @throws {SceneBlockError} if a command fails, isn't modelled, or the result doesn't fit on a slide */
export async function playSceneBlock(script: SceneScript, showsLateEnds = true): Promise<PlayedBlock> {
  const recorder = createRecorder(startRecordedCluster({ nodes: script.nodes }), {
    files: script.files,
    service: script.visitors?.service,
    firstLetter: script.firstPod,
    isVerbatim: true,
    explainUnreadFile,
  })
  const { run } = recorder
  const scene: SceneContext = {
    service: script.visitors?.service,
    showsLateEnds,
    explained: new Set(),
    labels: new Map(),
    names: recorder.names,
    changed: [],
  }

  async function execute(command: SceneCommand): Promise<CommandRecord> {
    const record = await recordBlockCommand(recorder, command)
    if (script.begin.includes(command)) endSetup(recorder)
    if (record.hasActed) scene.changed = listChangedNames(record)
    scene.lastService =
      record.writes.findLast(({ verb, resource }) => resource === 'services' && verb !== 'delete')?.name ??
      scene.lastService
    return record
  }

  for (const command of script.begin) await execute(command)
  const start = readClusterState(run.cluster, scene.service)
  checkSize(start, script.begin.at(-1)?.line ?? 0)
  assignPodLabels(start, scene.labels, scene.names)
  const steps: SceneStep[] = [
    { state: start, statements: describeStart(start), changed: [], service: scene.service ?? scene.lastService },
  ]
  const states = [start]
  for (const [index, command] of script.commands.entries()) {
    const record = await execute(command)
    const added = createSteps(command, index, record, scene)
    steps.push(...added)
    states.push(...record.states)
    try {
      checkLimits(steps, command.line)
    } catch (error) {
      // A scene at its limits does without the optional clicks.
      if (steps.some(step => step.command?.hasLateEnd)) return playSceneBlock(script, false)
      throw error
    }
  }
  if (script.visitors && !states.some(({ endpoints }) => endpoints))
    throw new SceneBlockError(script.visitors.line, `there is no Service "${scene.service}". Create it in begin`)
  return {
    steps,
    labels: Object.fromEntries(scene.labels),
    errorRates: states
      .map((state): [number, number] => [state.time, getErrorRate(state)])
      .filter(([, rate], index, all) => rate !== all[index - 1]?.[1]),
    actions: run.history.actions,
    unmodelled: listBlockLimits(recorder, script.begin, script.commands),
  }
}
