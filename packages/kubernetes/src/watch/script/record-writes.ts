/** Runs kubectl commands on the example cluster, and records what etcd stores and what each watcher receives. */
import type { Simulation } from '#cluster/simulation'
import type { WatchInput } from '../input/watch-input.ts'
import type { NoRevision } from './describe-command.ts'
import type { Revision } from './list-revisions.ts'
import type { WatchClient } from './watch-client.ts'
import type { CommandRunner, CommandWarning } from './watch-commands.ts'
import { getApiServer } from '#cluster/apiserver'
import { pass } from '#cluster/simulation'
import { createExampleCluster } from '../../scenes/example-cluster.ts'
import { SceneInputError } from '../../scenes/scene.ts'
import { expandPodLetters, startExample } from './continue-example.ts'
import { checkResult, describeNoRevision, formatCommand, isReadOnly } from './describe-command.ts'
import { getCachedResource, getCurrentRevision, hasKubectlWritten, listRevisions } from './list-revisions.ts'
import { startWatchClient } from './watch-client.ts'
import { createCommandRunner } from './watch-commands.ts'

/** A watcher during one command. */
export interface RecordedWatcher extends Pick<WatchClient, 'kind' | 'isNamespaced' | 'component'> {
  /** The type of every event that it receives in the whole recording, by revision. */
  events: ReadonlyMap<number, string>
  /** If it is offline, the last `resourceVersion` that it has seen. */
  offlineSince?: number
  /** Whether it watches again after the command. */
  resumes: boolean
}

export interface RecordedWrite {
  /** As the chart shows it. Empty for the start of the talk's pod. */
  command: string
  /** In the input's `writes`. */
  index?: number
  /** What etcd has from the talk's earlier steps. */
  earlierRevisions?: Revision[]
  /** Set if it fails or changes nothing. One that fails halfway has revisions too. */
  noRevision?: NoRevision
  /** Those of the watched resources, and all that kubectl wrote, in order. */
  revisions: Revision[]
  /** In the input's order. */
  watchers: RecordedWatcher[]
  /** The first write also has those of the setup. */
  warnings: CommandWarning[]
  /** Simulation time in ms. */
  time: number
}

interface Recorder {
  cluster: Simulation
  input: WatchInput
  runCommand: CommandRunner
  clients: readonly WatchClient[]
}

/** A command's effects are over when nothing has changed for this long. A crash loop never ends, hence the limit. */
const QUIET_MS = 10_000
const MAX_WAIT_MS = 120_000
/** Long enough for an event to reach its watcher. */
const DELIVERY_MS = 100
/** As in a scene block, it marks a command that must fail. */
const RE_FAILURE_MARK = /^\s*!\s+/

function listWatchedCaches(cluster: Simulation, { watchers }: WatchInput) {
  const isWatched = (name: string) => watchers.some(({ resource }) => resource === getCachedResource(name))
  return Object.values(getApiServer(cluster).server.caches).filter(({ resource }) => isWatched(resource))
}

function waitUntilQuiet(cluster: Simulation, input: WatchInput): void {
  for (let waited = 0; waited < MAX_WAIT_MS; waited += QUIET_MS) {
    const revision = getCurrentRevision(cluster)
    pass(cluster, QUIET_MS)

    const isBusy = listWatchedCaches(cluster, input).some(
      ({ events, objects }) =>
        (events.at(-1)?.revision ?? 0) > revision ||
        [...objects.values()].some(({ metadata }) => metadata.deletionTimestamp),
    )
    if (!isBusy) return
  }
}

/** Waits for a change to each watched resource: a CronJob or the pod garbage collector reacts only after a minute. */
function waitForEffects(cluster: Simulation, input: WatchInput, afterRevision: number): void {
  const deadline = cluster.now + MAX_WAIT_MS
  const isUnchanged = () =>
    listWatchedCaches(cluster, input).some(({ events }) => (events.at(-1)?.revision ?? 0) <= afterRevision)

  do waitUntilQuiet(cluster, input)
  while (isUnchanged() && cluster.now < deadline)
}

const isDirect = ({ request }: Revision) => request.client === 'kubectl'

function createUnwatchedError({ watchers }: WatchInput, command: string, inputPath: string): SceneInputError {
  const resources = [...new Set(watchers.map(({ resource }) => resource))].join(' or ')
  return new SceneInputError(`${inputPath}: "${command}" changes no ${resources}. Move it to setup, or set resource`)
}

/** Runs one of the input's writes, and returns its revisions once its effects are over. */
async function runWrite(
  { cluster, input, runCommand, clients }: Recorder,
  index: number,
  afterRevision: number,
): Promise<Omit<RecordedWrite, 'watchers' | 'time'>> {
  const inputPath = `writes[${index}]`
  const text = input.writes[index]!.replace(RE_FAILURE_MARK, '')
  const mustFail = text !== input.writes[index]
  const command = formatCommand(text)

  const result = await runCommand(input.continues ? expandPodLetters(cluster, text) : text, inputPath, mustFail)
  if (!input.continues) checkResult(text, result, inputPath, mustFail)

  const write = { command, index, warnings: result.warnings }
  const noRevision = describeNoRevision(text, result)
  if (!hasKubectlWritten(cluster, afterRevision)) {
    if (!input.continues && !result.error && isReadOnly(text)) throw createUnwatchedError(input, command, inputPath)
    return { ...write, revisions: [], noRevision }
  }

  waitForEffects(cluster, input, afterRevision)
  const isWatched = ({ object }: Revision) => clients.some(({ kind }) => kind === object.kind)
  const revisions = listRevisions(cluster, afterRevision, inputPath).filter(item => isWatched(item) || isDirect(item))
  if (!input.continues && !mustFail && !revisions.some(isWatched)) throw createUnwatchedError(input, command, inputPath)

  return { ...write, revisions, noRevision: noRevision.isFailure || revisions.length === 0 ? noRevision : undefined }
}

async function recordWrite(recorder: Recorder, index: number, afterRevision: number): Promise<RecordedWrite> {
  const { cluster, input, clients } = recorder
  const watchers = clients.map(({ kind, isNamespaced, component, events, disconnect }, watcher): RecordedWatcher => {
    const { offline } = input.watchers[watcher]!
    const isOffline = offline.includes(index + 1)
    const resumes = isOffline && !offline.includes(index + 2)
    return { kind, isNamespaced, component, events, offlineSince: isOffline ? disconnect() : undefined, resumes }
  })

  const write = await runWrite(recorder, index, afterRevision)

  for (const [watcher, client] of clients.entries()) if (watchers[watcher]!.resumes) client.resume()
  pass(cluster, DELIVERY_MS)
  for (const client of clients) client.receive()

  return { ...write, watchers, time: Math.round(cluster.now) }
}

async function runSetup(cluster: Simulation, input: WatchInput, runCommand: CommandRunner): Promise<CommandWarning[]> {
  // The nodes of a new cluster still report their registration, which no command has caused.
  if (input.watchers.some(({ resource }) => resource === 'events')) waitUntilQuiet(cluster, input)

  const warnings: CommandWarning[] = []
  for (const [index, command] of input.setup.entries()) {
    const result = await runCommand(command, `setup[${index}]`)
    checkResult(command, result, `setup[${index}]`)
    warnings.push(...result.warnings)
    waitUntilQuiet(cluster, input)
  }

  return warnings
}

/** @throws SceneInputError if a command fails unexpectedly, a write changes no watched resource or a watch is refused */
export async function recordWrites(
  input: WatchInput,
  cluster = createExampleCluster({ serviceType: 'none' }),
): Promise<RecordedWrite[]> {
  const runCommand = await createCommandRunner(cluster, input.files)
  const setupWarnings = await runSetup(cluster, input, runCommand)

  const example = input.continues ? startExample(cluster) : undefined
  const clients =
    example?.clients ?? input.watchers.map((watcher, index) => startWatchClient(cluster, watcher, `watchers[${index}]`))
  const recorder = { cluster, input, runCommand, clients }

  const recording = example ? [example.start] : []
  let afterRevision = getCurrentRevision(cluster)
  for (const index of input.writes.keys()) {
    const write = await recordWrite(recorder, index, afterRevision)
    recording.push(write)
    afterRevision = write.revisions.at(-1)?.number ?? afterRevision
  }

  recording[0]!.warnings.unshift(...setupWarnings)
  return recording
}
