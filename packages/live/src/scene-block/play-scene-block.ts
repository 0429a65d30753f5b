/** Runs a scene block's commands on the simulator and derives its clicks. */
import type { CoreEvent } from '#cluster/objects'
import type { SceneCommand, SceneScript } from '#compiler'
import type { ClusterAction } from '../action-history.ts'
import type { PodNames } from '../record/pod-names.ts'
import type { Recorder } from '../record/recorder.ts'
import type { ClusterState } from '../record/cluster-state.ts'
import type { ExecutedCommand, UnmodelledFeature } from './find-unmodelled.ts'
import type { Topic } from './group-clicks.ts'
import type { PodLabel } from './pod-labels.ts'
import type { CommandRecord } from '../record/recording.ts'
import type { ClickContext, Statement } from '../narrate/statement.ts'
import { resourceTypes } from '#cluster/apiserver'
import { list } from '#cluster/simulation'
import { SceneBlockError } from '#compiler'
import { MAX_CLICKS } from '#scenes/slide'
import { getErrorRate } from '../record/cluster-state.ts'
import { describeClick, describeStart, describeState, findActor } from '../narrate/describe-click.ts'
import { diffStates } from '../record/diff-states.ts'
import { explainUnreadFile } from './embed-files.ts'
import { findUnmodelledFeatures, listObjects } from './find-unmodelled.ts'
import { groupClicks } from './group-clicks.ts'
import { assignPodLabels } from './pod-labels.ts'
import { readClusterState, WORKLOAD_RESOURCES } from '../record/read-cluster-state.ts'
import { quoteCommand } from '../record/check-result.ts'
import { getErrorText, RE_NOT_MODELLED_WARNING } from '../record/public-view.ts'
import { createRecorder, endSetup, recordCommand } from '../record/recorder.ts'
import { CommandError } from '../record/recording.ts'
import { startRecordedCluster } from '../record/start-cluster.ts'
import { createStatement } from '../narrate/statement.ts'

/** The start of a scene, or one click. */
export interface SceneStep {
  state: ClusterState
  statements: Statement[]
  /** Undefined at the start. `click` counts from 1 to `total`, and `elapsed` is in ms from the command to the event. */
  command?: { index: number; click: number; total: number; elapsed: number; hasLateEnd: boolean }
  /** Who acts, by its name in the trace. */
  actor?: string
  /** The workloads and pods that the click changes. */
  changed: string[]
  /** What the command printed, if the picture can't show it. */
  output?: {
    text: string
    isError: boolean
    /** Only the warnings of a command whose effect is in the picture. */
    isWarning?: boolean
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
  unmodelled: UnmodelledFeature[]
}

const MAX_PODS_PER_NODE = 6
const MAX_WORKLOADS = 3
const RE_NOTABLE_WARNING = /^Warning: (?!resource \S+ (?:is missing|was previously)|ignoring DaemonSet|deleting Pods)/

/** @throws {SceneBlockError} if the state doesn't fit on a slide */
function checkSize({ pods, nodes, workloads }: ClusterState, line: number): void {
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

const PICTURED_RESOURCES = new Set(['pods', 'nodes', ...Object.values(WORKLOAD_RESOURCES)])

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

function createSteps(command: SceneCommand, index: number, record: CommandRecord, scene: SceneContext): SceneStep[] {
  const { states, facts, hasActed, output, isError } = record
  const [start] = states
  const getLabel = (id: string) => scene.labels.get(id)?.label ?? ''
  const clicks = groupClicks(record, scene.explained, scene.showsLateEnds)
  const hasLateEnd = clicks.some(({ isLateEnd }) => isLateEnd)
  const steps = clicks.map(({ state: after, isMerged }, click): SceneStep & { eventTime: number } => {
    assignPodLabels(after, scene.labels, scene.names)
    const before = clicks[click - 1]?.state ?? start
    const changes = diffStates(before, after).flatMap(change => {
      const fact = facts.findLast(
        ({ type, id, time }) => type === change.type && id === change.id && time <= after.time,
      )
      // A finalizer can keep a workload beyond the click that deleted it.
      const isFinalized = change.type === 'workload-deleted' && (fact?.write?.time ?? Infinity) <= before.time
      return fact?.isRepeat && command.seconds === undefined
        ? []
        : [{ ...change, write: isFinalized ? undefined : fact?.write, time: fact?.time ?? after.time }]
    })
    const context = {
      ...scene,
      before,
      after,
      changes,
      record,
      isMerged,
      isLast: click === clicks.length - 1,
      getLabel,
    }
    const statements = describeClick(context)
    return {
      state: after,
      eventTime: getEventTime(context, statements),
      statements,
      actor: click === 0 && record.writes.length > 0 ? 'kubectl' : findActor(context),
      service: scene.service ?? scene.lastService,
      changed: changes.filter(({ type }) => /^(?:workload|pod)-/.test(type)).map(({ id }) => id),
    }
  })

  const [first] = steps
  const text = (isError ? getErrorText(output) : output)
    .split('\n')
    .filter(line => !RE_NOT_MODELLED_WARNING.test(line))
    .join('\n')
    .trimEnd()
  const [, pod, program] =
    /^(?:kubectl|k) exec (?:-\w+ )*(?:pods?\/)?([\w.-]+) (?:[^|;&]* )?-- (\S+)/.exec(command.text) ?? []
  if (first && program && !isError) {
    first.statements.unshift(createStatement(0, 'exec', { program, target: pod }))
    first.actor = 'kubectl'
  }
  const isWait = /^(?:kubectl |k )?(?:rollout status|wait)\b/.test(command.text)
  const isExplained = hasActed && !program && facts.some(({ write }) => write?.by === 'kubectl')
  if (first && text && (isError || !isExplained)) first.output = { text, isError, changed: scene.changed }
  if (!first?.output) steps.forEach(step => (step.written = listUnpicturedWrites(record, step.service)))
  const warnings = text.split('\n').filter(line => RE_NOTABLE_WARNING.test(line))
  if (first && warnings.length > 0) first.output ??= { text: warnings.join('\n'), isError: false, isWarning: true }
  if (isError) first?.statements.push(createStatement(0, first.statements.length > 0 ? 'then-fails' : 'fails'))
  const isIdle = !hasActed && !program && !isError && !command.captions && first?.statements.length === 0
  if (isIdle && (isWait || !text)) steps.shift()

  return steps.map(({ eventTime, ...step }, click) => ({
    ...step,
    statements: step.statements.length > 0 || step.output ? step.statements : describeState(step.state),
    command: { index, click: click + 1, total: steps.length, elapsed: eventTime - start.time, hasLateEnd },
  }))
}

/** @throws {SceneBlockError} if the command fails, or it or its effect isn't modelled */
async function recordBlockCommand(recorder: Recorder, command: SceneCommand): Promise<CommandRecord> {
  const record = await recordCommand(recorder, command).catch(error => {
    throw error instanceof CommandError ? new SceneBlockError(command.line, error.message) : error
  })

  const messages = list<CoreEvent>(recorder.run.cluster, 'events').map(({ message = '' }) => message)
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
  const executed: ExecutedCommand[] = []

  async function execute(command: SceneCommand): Promise<CommandRecord> {
    const record = await recordBlockCommand(recorder, command)
    const isSetup = script.begin.includes(command)
    if (isSetup) endSetup(recorder)
    executed.push({ command, record, isSetup, hasVisitors: Boolean(script.visitors), ...listObjects(run.cluster) })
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
    unmodelled: findUnmodelledFeatures(executed),
  }
}
