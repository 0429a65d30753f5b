/** Turns nodes, files and commands into one record per command. Scene blocks, watches and labs all draw from it. */
import type { KnownValues } from '#cluster/privacy'
import type { Simulation } from '#cluster/simulation'
import type { ClusterRun } from '../cluster-run.ts'
import type { Observer } from './observe-revisions.ts'
import type { PodNames } from './pod-names.ts'
import type {
  CommandEffects,
  CommandRecord,
  CommandResult,
  Revision,
  SchedulingCycle,
  ScriptCommand,
} from './recording.ts'
import { createKnownValues } from '#cluster/privacy'
import { createTerminalState, diffTerminalStates } from '#cluster/terminal'
import { advanceRun, createForwardRun, performAction } from '../cluster-run.ts'
import { INITIAL_TERMINAL_STATE } from '../terminal-state.ts'
import { checkResult } from './check-result.ts'
import { lookAhead } from './look-ahead.ts'
import { observeRevisions } from './observe-revisions.ts'
import { observeScheduler } from './observe-scheduler.ts'
import { addPods, letterGeneratedPods, listShortNames, resetLetters } from './pod-names.ts'
import { addCommand, addEffects, addFiles } from './private-values.ts'
import { showCommand } from './public-view.ts'
import { readClusterState } from './read-cluster-state.ts'
import { tryCommand } from './run-command.ts'

export interface RecorderOptions {
  /** What the commands can read, by name. */
  files?: Readonly<Record<string, string>>
  /** The Service that gets visitors. */
  service?: string
  /** Stops a runaway script early. */
  maxPods?: number
  /** The letter of the first pod. */
  firstLetter?: string
  /** Any command may fail, as when it is typed during a talk. */
  allowsFailures?: boolean
  /** The article shows the commands as code, so they and their output are published as they are. */
  isVerbatim?: boolean
  /** The picture is about the data that its commands write, so their lines show it. A Secret's is masked anyway. */
  showsData?: boolean
  /** Explains why a command couldn't read a file. Returns undefined if that isn't its problem. */
  explainUnreadFile?: (command: ScriptCommand, output: string) => string | undefined
}

export interface Recorder {
  /** It only moves forward, so a picture can keep clients on its cluster between commands. */
  run: ClusterRun
  names: PodNames
  options: RecorderOptions
  values: KnownValues
  /** The setup's too. */
  records: CommandRecord[]
  /** The time from which a `sleep` counts. */
  commandEnd: number
  revisions: Observer<Revision>
  cycles: Observer<SchedulingCycle>
}

export const DEFAULT_MAX_PODS = 100
/** Even with `sleep 0`, a record has the command's own effect. The controllers take longer to react. */
const OWN_EFFECT_MS = 15
const NO_RESULT: CommandResult = { output: '', isError: false, requests: [], hasActed: false }

/** Takes over a cluster, usually one from `startRecordedCluster`. */
export function createRecorder(cluster: Simulation, options: RecorderOptions = {}): Recorder {
  const run = createForwardRun('scene', cluster)
  const revisions = observeRevisions(cluster)
  const cycles = observeScheduler(cluster)
  const names: PodNames = { pods: new Map(), nextLetter: 0 }
  resetLetters(names, options.firstLetter)

  // This also removes the terminal's sample manifest, which would hide a missing file.
  const terminal = diffTerminalStates(INITIAL_TERMINAL_STATE, createTerminalState(options.files))
  if (terminal) performAction(run, { does: { terminal } })

  addPods(names, readClusterState(cluster).pods)
  const values = createKnownValues()
  if (!options.isVerbatim) addFiles(values, options.files)

  return { run, names, options, values, records: [], commandEnd: cluster.now, revisions, cycles }
}

/** Advances the recorder's own cluster. */
function advanceTo({ run, revisions, cycles }: Recorder, end: number): Pick<CommandEffects, 'revisions' | 'cycles'> {
  function observe(): boolean {
    revisions.update()
    cycles.update()
    return false
  }

  observe()
  advanceRun(run, end, observe)
  return { revisions: revisions.take(), cycles: cycles.take() }
}

/** Adds a command's actions to the history, without advancing the cluster. @throws {CommandError} */
async function planCommand(recorder: Recorder, command: ScriptCommand): Promise<CommandResult> {
  const { run, names } = recorder
  letterGeneratedPods(names, Object.keys(readClusterState(run.cluster).pods))

  const { result, history, commandEnd } = await tryCommand(run, command, listShortNames(names))
  addCommand(recorder, command)
  checkResult(recorder, command, result)

  run.history = history
  recorder.commandEnd = commandEnd
  return result
}

function findDeadline(
  { run, commandEnd }: Recorder,
  command: ScriptCommand,
  result: CommandResult,
): number | undefined {
  const earliest = result.hasActed ? commandEnd + OWN_EFFECT_MS : run.cluster.now
  if (command.seconds !== undefined) return Math.max(earliest, commandEnd + command.seconds * 1_000)

  // A read shows the cluster as it is, even in the middle of a rollout.
  return command.text && !result.hasActed ? commandEnd : undefined
}

/**
 * Runs a command, and the cluster until its effects are over. Pods that the picture hasn't given a letter get one before
 * the next command.
 * @throws {CommandError} if its result isn't the expected one, or the cluster doesn't settle
 */
export async function recordCommand(recorder: Recorder, command: ScriptCommand): Promise<CommandRecord> {
  const { run, names, options } = recorder
  const { service, maxPods = DEFAULT_MAX_PODS } = options
  const result = command.text ? await planCommand(recorder, command) : NO_RESULT

  const { end, states, facts, writes } = lookAhead(run, {
    commandEnd: Math.max(recorder.commandEnd, run.cluster.now),
    deadline: findDeadline(recorder, command, result),
    endsAtPause: command.endsAtPause,
    service,
    maxPods,
  })
  const observed = advanceTo(recorder, end)
  states.push(readClusterState(run.cluster, service))
  for (const { pods } of states) addPods(names, pods)

  const effects = { ...result, ...observed, command, states, facts, writes }
  addEffects(recorder, effects)

  const record = { ...effects, shown: showCommand(recorder, effects) }
  recorder.records.push(record)
  return record
}

/** Ends the commands that the audience doesn't see: letters start again, and a `sleep` counts from now. */
export function endSetup(recorder: Recorder): void {
  resetLetters(recorder.names, recorder.options.firstLetter)
  recorder.values.shownWords.clear()
  recorder.commandEnd = recorder.run.cluster.now
}
