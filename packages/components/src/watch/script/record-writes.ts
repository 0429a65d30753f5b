/** Runs kubectl commands on the example cluster, and records what etcd stores and what each watcher receives. */
import type { Unstructured } from '#cluster/apiserver'
import type { ReplicaSet, Stored } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { ShortNames } from '#live/actions'
import type { CommandRunner, CommandWarning } from '../../commands/command-runner.ts'
import type { NoRevision } from '../../commands/describe-command.ts'
import type { WatchInput } from '../input/watch-input.ts'
import type { Stall } from '../input/watch-notices.ts'
import type { WatchAction } from './cluster-actions.ts'
import type { Revision } from './list-revisions.ts'
import type { WatchClient } from './watch-client.ts'
import { getApiServer } from '#cluster/apiserver'
import { list, pass } from '#cluster/simulation'
import { SceneInputError } from '#scenes/input'
import { createExampleCluster } from '#scenes/script'
import { createCommandRunner } from '../../commands/command-runner.ts'
import {
  checkResult,
  describeNoRevision,
  findUser,
  formatCommand,
  isReadOnly,
} from '../../commands/describe-command.ts'
import { API_SERVER, isStoppedBy, parseAction, runBuiltin, waitForAction } from './cluster-actions.ts'
import { expandPodLetters, mapPodLetters, startExample } from './continue-example.ts'
import { findStalls } from './find-stalls.ts'
import { findSwitchId } from './identify-clients.ts'
import { isKind } from './is-kind.ts'
import { assignLetters, expandLetters } from './letter-pods.ts'
import { getCachedResource, getCurrentRevision, hasKubectlWritten, listRevisions } from './list-revisions.ts'
import { startWatchClient } from './watch-client.ts'

/** A watcher during one command. */
export interface RecordedWatcher extends Pick<
  WatchClient,
  'kind' | 'isNamespaced' | 'component' | 'responses' | 'selects'
> {
  /** How many of its `responses` it has before the command, and after it. */
  received: { before: number; after: number }
  /** The type of every event that it receives in the whole recording, by revision. */
  events: ReadonlyMap<number, string>
  /** If it is offline, the last `resourceVersion` that it has seen. */
  offlineSince?: number
  /** Whether it watches again after the command. */
  resumes: boolean
  /** Its program isn't running. */
  isStopped?: boolean
  /** When it watches again, it gets 410 Gone and lists. */
  isExpired?: boolean
}

export interface RecordedWrite {
  /** As the chart shows it. Empty for the start of the talk's pod. */
  command: string
  /** In the input's `writes`. */
  index?: number
  /** Set if the command is no write. */
  action?: WatchAction
  /** The value of `--as`. */
  user?: string
  /** The generated names of the whole recording, by letter. */
  podNames?: ShortNames
  /** What etcd has from the talk's earlier steps. */
  earlierRevisions?: Revision[]
  /** Set if it fails or changes nothing. One that fails halfway has revisions too. */
  noRevision?: NoRevision
  /** Those of the watched resources, and all that kubectl wrote, in order. */
  revisions: Revision[]
  /** The ReplicaSets before the command, then their changes, whether or not they are watched. */
  replicaSets?: Pick<Revision<Stored<ReplicaSet>>, 'number' | 'type' | 'object'>[]
  /** The pods and CustomResourceDefinitions before and after the command, to which other objects refer. */
  related?: Unstructured[]
  /** In the input's order. */
  watchers: RecordedWatcher[]
  /** The first write also has those of the setup. */
  warnings: CommandWarning[]
  /** What its effects wait for in vain. */
  stalls?: Stall[]
  /** Simulation time in ms. */
  time: number
}

interface Recorder {
  cluster: Simulation
  input: WatchInput
  runCommand: CommandRunner
  clients: readonly WatchClient[]
  podNames: Map<string, string>
}

/** A command's effects are over when nothing has changed for this long. A crash loop never ends, hence the limit. */
const QUIET_MS = 10_000
const MAX_WAIT_MS = 120_000
/** Long enough for an event to reach its watcher. */
const DELIVERY_MS = 100
/** As in a scene block, it marks a command that must fail. */
const RE_FAILURE_MARK = /^\s*!\s+/
/** A simulated container ignores `kill`, so the slide would claim that it has no effect. */
const RE_KILL = /(?:^|-c +['"]?|[;&|] *)(?:\S*bin\/)?kill /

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

type WriteResult = Omit<RecordedWrite, 'watchers' | 'time'>

const isWatchedBy = (clients: readonly WatchClient[], { object }: Revision) =>
  clients.some(({ kind }) => kind === object.kind)

async function runAction(
  { cluster, input, runCommand, clients, podNames }: Recorder,
  action: WatchAction,
  index: number,
  afterRevision: number,
): Promise<WriteResult> {
  const inputPath = `writes[${index}]`
  const text = input.writes[index]!
  const command = formatCommand(text)

  if (action.verb === 'exec' && RE_KILL.test(action.target))
    throw new SceneInputError(
      `${inputPath}: not modelled: kill in a container. To restart one, make its liveness probe fail`,
    )

  if (action.verb === 'exec')
    checkResult(text, await runCommand(expandLetters(text, podNames), inputPath), inputPath, false)
  else runBuiltin(cluster, action.verb, action.target, inputPath)
  await waitForAction(cluster, action, input.writes[index + 1], inputPath)

  const revisions = listRevisions(cluster, afterRevision, inputPath).filter(item => isWatchedBy(clients, item))
  return { command, index, action, user: findUser(command), revisions, warnings: [] }
}

/** Runs one of the input's writes, and returns its revisions once its effects are over. */
async function runWrite(
  { cluster, input, runCommand, clients, podNames }: Recorder,
  index: number,
  afterRevision: number,
): Promise<WriteResult> {
  const inputPath = `writes[${index}]`
  const text = input.writes[index]!.replace(RE_FAILURE_MARK, '')
  const mustFail = text !== input.writes[index]
  const command = formatCommand(text)

  if (!input.continues && (parseAction(text)?.verb ?? 'exec') !== 'exec')
    throw new SceneInputError(`${inputPath}: "${command}" can't be shown as a failure. Remove the "! "`)

  const expanded = input.continues ? expandPodLetters(cluster, text) : expandLetters(text, podNames)
  const result = await runCommand(expanded, inputPath, mustFail)
  if (!input.continues) checkResult(text, result, inputPath, mustFail)

  const user = findUser(command)
  const write = { command, index, user, warnings: result.warnings }
  const noRevision = describeNoRevision(text, result)
  if (!hasKubectlWritten(cluster, afterRevision)) {
    if (!input.continues && !result.error && isReadOnly(text)) throw createUnwatchedError(input, command, inputPath)
    return { ...write, revisions: [], noRevision }
  }

  waitForEffects(cluster, input, afterRevision)
  const revisions = listRevisions(cluster, afterRevision, inputPath)
    .filter(item => isWatchedBy(clients, item) || isDirect(item))
    .map(item => (isDirect(item) ? { ...item, request: { ...item.request, user } } : item))

  // A write may take effect only after a `sleep`, or once a component starts again.
  const mayBeUnwatched = input.continues || mustFail || input.writes.some(other => parseAction(other))
  if (!mayBeUnwatched && !revisions.some(item => isWatchedBy(clients, item)))
    throw createUnwatchedError(input, command, inputPath)

  return { ...write, revisions, noRevision: noRevision.isFailure || revisions.length === 0 ? noRevision : undefined }
}

function isStoppedAfter({ setup, writes }: WatchInput, writeCount: number, switchId: string | undefined): boolean {
  return isStoppedBy([...setup, ...writes.slice(0, writeCount)], switchId)
}

/** Disconnects a watcher that is offline during a write, or whose component or API server is stopped. */
function prepareWatcher({ input, clients }: Recorder, watcher: number, index: number): RecordedWatcher {
  const { kind, isNamespaced, component, events, responses, selects, disconnect, restart } = clients[watcher]!
  const { name, offline } = input.watchers[watcher]!
  const switchId = component ? undefined : findSwitchId(name, input.watchers)
  const wasServerDown = !component && isStoppedAfter(input, index, API_SERVER)
  const isServerDown = !component && isStoppedAfter(input, index + 1, API_SERVER)

  const isStopped = isStoppedAfter(input, index + 1, switchId)
  if (!isStopped && isStoppedAfter(input, index, switchId)) {
    if (isServerDown) throw new SceneInputError(`writes[${index}]: ${name} can't list. Start ${API_SERVER} first`)
    restart()
  }

  const isOffline = isStopped || wasServerDown || isServerDown || offline.includes(index + 1)
  const resumes = isOffline && !isStopped && !isServerDown && !offline.includes(index + 2)
  const offlineSince = isOffline ? disconnect() : undefined
  const received = { before: responses.length, after: responses.length }
  return { kind, isNamespaced, component, events, responses, selects, received, offlineSince, resumes, isStopped }
}

function finishWatcher(watcher: RecordedWatcher): RecordedWatcher {
  const { responses, received } = watcher
  const isExpired = responses.slice(received.before).some(({ type }) => type === 'LIST')
  return { ...watcher, isExpired, received: { ...received, after: responses.length } }
}

function listReplicaSetChanges(cluster: Simulation): NonNullable<RecordedWrite['replicaSets']> {
  const events = getApiServer(cluster).server.caches.replicasets?.events ?? []
  return events.flatMap(({ revision, type, object }) =>
    isKind(object, 'ReplicaSet') ? [{ number: revision, type, object }] : [],
  )
}

function listRelated(cluster: Simulation): Unstructured[] {
  return [...list(cluster, 'pods'), ...list(cluster, 'customresourcedefinitions')]
}

async function recordWrite(recorder: Recorder, index: number, afterRevision: number): Promise<RecordedWrite> {
  const { cluster, input, clients, podNames } = recorder
  const watchers = clients.map((_, watcher) => prepareWatcher(recorder, watcher, index))
  const startRevision = getCurrentRevision(cluster)
  const related = listRelated(cluster)
  const existing = list<Stored<ReplicaSet>>(cluster, 'replicasets').map(object => ({
    number: 0,
    type: 'ADDED',
    object,
  }))

  const action = input.continues ? undefined : parseAction(input.writes[index])
  const write = await (action
    ? runAction(recorder, action, index, afterRevision)
    : runWrite(recorder, index, afterRevision))
  assignLetters(cluster, afterRevision, podNames)

  for (const [watcher, client] of clients.entries()) if (watchers[watcher]!.resumes) client.resume()
  pass(cluster, DELIVERY_MS)
  for (const client of clients) client.receive()

  const replicaSets = [...existing, ...listReplicaSetChanges(cluster).filter(({ number }) => number > startRevision)]
  related.push(...listRelated(cluster))
  const time = Math.round(cluster.now)
  return { ...write, watchers: watchers.map(finishWatcher), replicaSets, related, podNames, time }
}

/** The pods that the setup has replaced take no letters, so the slide starts with A. */
function letterLivingPods(cluster: Simulation): Map<string, string> {
  const podNames = new Map<string, string>()
  assignLetters(cluster, Infinity, podNames)
  return podNames
}

async function runSetup(cluster: Simulation, input: WatchInput, runCommand: CommandRunner): Promise<CommandWarning[]> {
  // The nodes of a new cluster still report their registration, which no command has caused.
  if (input.watchers.some(({ resource }) => resource === 'events')) waitUntilQuiet(cluster, input)

  const warnings: CommandWarning[] = []
  for (const [index, command] of input.setup.entries()) {
    const inputPath = `setup[${index}]`
    const action = parseAction(command)
    if (action && action.verb !== 'exec') {
      runBuiltin(cluster, action.verb, action.target, inputPath)
      await waitForAction(cluster, action, input.setup[index + 1], inputPath)
      continue
    }

    const result = await runCommand(expandLetters(command, letterLivingPods(cluster)), inputPath)
    checkResult(command, result, inputPath)
    warnings.push(...result.warnings)
    waitUntilQuiet(cluster, input)
  }

  if (isStoppedBy(input.setup, API_SERVER))
    throw new SceneInputError(`setup: the watchers need the API server to list. Move "stop ${API_SERVER}" to writes`)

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
  const recorder = { cluster, input, runCommand, clients, podNames: letterLivingPods(cluster) }

  const recording = example ? [example.start] : []
  let afterRevision = getCurrentRevision(cluster)
  for (const index of input.writes.keys()) {
    const write = await recordWrite(recorder, index, afterRevision)
    recording.push(write)
    afterRevision = write.revisions.at(-1)?.number ?? afterRevision
  }

  recording[0]!.warnings.unshift(...setupWarnings)
  return recording.map(write => ({
    ...write,
    podNames: input.continues ? mapPodLetters(cluster) : write.podNames,
    stalls: findStalls(cluster, input, write),
  }))
}
