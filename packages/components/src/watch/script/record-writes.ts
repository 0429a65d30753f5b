/** Keeps a watch's clients on the recorder's cluster, and records what each receives. It loads kubectl. */
import type { Unstructured } from '#cluster/apiserver'
import type { ReplicaSet, Stored } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { Recorder, UnmodelledFeature } from '#live/record'
import type { CommandRecord, Revision } from '#live/records'
import type { WatchInput } from '../input/watch-input.ts'
import type { ConnectedWatcher } from './connect-watcher.ts'
import type { RecordedWrite } from './recorded-write.ts'
import { list, pass } from '#cluster/simulation'
import {
  createRecorder,
  endSetup,
  listUnmodelled,
  readListedCommand,
  recordCommand,
  startRecordedCluster,
} from '#live/record'
import { letterGeneratedPods } from '#live/records'
import { SceneInputError } from '#scenes/input'
import { createExampleCluster, EXAMPLE_NODES } from '#scenes/script'
import { blameCommand } from '../../commands/blame-command.ts'
import { findAction, findNoRevision, isDirect } from './classify-command.ts'
import { finishWatcher, isDown, prepareWatcher } from './connect-watcher.ts'
import { letterExamplePods, startExample } from './continue-example.ts'
import { findStalls } from './find-stalls.ts'
import { findSwitchId } from './identify-clients.ts'
import { isKind } from './is-kind.ts'
import { API_SERVER } from './recorded-write.ts'
import { startWatchClient } from './watch-client.ts'

interface Watch {
  input: WatchInput
  recorder: Recorder
  watchers: readonly ConnectedWatcher[]
}

/** Long enough for an event to reach its watcher. */
const DELIVERY_MS = 100
const RE_PROMPT = /^\s*(?:\$\s+)?/

const readSwitches = ({ records }: Recorder) => records.at(-1)?.states.at(-1)!.switches ?? {}

/** @throws SceneInputError */
function recordItem(
  recorder: Recorder,
  input: WatchInput,
  field: 'setup' | 'writes',
  index: number,
): Promise<CommandRecord> {
  return blameCommand(`${field}[${index}]`, () => recordCommand(recorder, readListedCommand(input[field], index)))
}

function listRelated(cluster: Simulation): Unstructured[] {
  return [...list(cluster, 'pods'), ...list(cluster, 'customresourcedefinitions')]
}

function listReplicaSetChanges({ revisions }: CommandRecord): RecordedWrite['replicaSets'] {
  return revisions.flatMap(({ number, type, object }) => (isKind(object, 'ReplicaSet') ? { number, type, object } : []))
}

/** Time passes only if a watch is new or an event is under way, so that the cluster stays that of a scene block. */
function deliverEvents({ recorder, watchers }: Watch, record: CommandRecord, hasNewWatch: boolean): void {
  const { cluster } = recorder.run
  const lastSent = hasNewWatch ? cluster.now : (record.revisions.at(-1)?.time ?? -Infinity)
  if (lastSent + DELIVERY_MS > cluster.now) pass(cluster, lastSent + DELIVERY_MS - cluster.now)

  for (const { client } of watchers) client.receive(record.revisions)
}

async function recordWrite(watch: Watch, index: number): Promise<RecordedWrite> {
  const { input, recorder, watchers } = watch
  const { run, names, records } = recorder
  const related = listRelated(run.cluster)
  const replicaSets = list<Stored<ReplicaSet>>(run.cluster, 'replicasets')
  const previous = index > 0 ? records.at(-1) : undefined
  const mayRestart = watchers.some(({ needsList }) => needsList)

  const pending = watchers.map(watcher => prepareWatcher(watcher, index + 1, readSwitches(recorder)))
  const record = await recordItem(recorder, input, 'writes', index)
  const recorded = pending.map(update => update(readSwitches(recorder)))

  for (const [position, { client }] of watchers.entries()) if (recorded[position]!.resumes) client.resume()
  deliverEvents(watch, record, mayRestart || recorded.some(({ resumes }) => resumes))

  if (input.continues) letterExamplePods(names)
  else for (const { pods } of record.states) letterGeneratedPods(names, Object.keys(pods))

  const action = findAction(record, previous)
  const { user, line } = record.shown
  const isWatched = ({ object }: Revision) => recorded.some(({ kind }) => kind === object.kind)
  const revisions = record.revisions
    .filter(revision => isWatched(revision) || isDirect(revision))
    .map(revision => (isDirect(revision) ? { ...revision, request: { ...revision.request, user } } : revision))

  return {
    record,
    command: action?.verb === 'sleep' ? input.writes[index]!.replace(RE_PROMPT, '') : line,
    index,
    action,
    podNames: names,
    noRevision: action ? undefined : findNoRevision(record),
    revisions,
    replicaSets: [
      ...replicaSets.map(object => ({ number: 0, type: 'ADDED', object })),
      ...listReplicaSetChanges(record),
    ],
    related: [...related, ...listRelated(run.cluster)],
    watchers: recorded.map(finishWatcher),
  }
}

async function runSetup(recorder: Recorder, input: WatchInput): Promise<void> {
  // The nodes of a new cluster still report their registration, which no command has caused.
  if (input.watchers.some(({ resource }) => resource === 'events'))
    await recordCommand(recorder, { text: '', seconds: 10 })

  for (const index of input.setup.keys()) {
    await recordItem(recorder, input, 'setup', index)
    endSetup(recorder)
  }

  if (isDown(readSwitches(recorder), API_SERVER))
    throw new SceneInputError(`setup: the watchers need the API server to list. Move "stop ${API_SERVER}" to writes`)

  letterGeneratedPods(recorder.names, Object.keys(recorder.records.at(-1)?.states.at(-1)!.pods ?? {}))
}

function connectWatchers(recorder: Recorder, { watchers }: WatchInput): ConnectedWatcher[] {
  return watchers.map((watcher, index) => {
    const client = startWatchClient(recorder.run.cluster, watcher, `watchers[${index}]`)
    const switchId = findSwitchId(watcher.name, watchers)
    return { client, offline: watcher.offline, switchId, needsList: isDown(readSwitches(recorder), switchId) }
  })
}

/** A warning points into the file if its command names only one. */
function listWarnings({ input, recorder }: Watch, unmodelled: readonly UnmodelledFeature[]): RecordedWrite['warnings'] {
  const paths = (['setup', 'writes'] as const).flatMap(field => input[field].map((_, index) => `${field}[${index}]`))

  return unmodelled
    .filter(({ type, isVisible }) => type === 'field' && isVisible)
    .map(({ record, message, field, file }) => {
      const path = paths.at(recorder.records.indexOf(record) - recorder.records.length)!
      return { path: file ? `files.${file}.${field}` : path, message }
    })
}

function startWatchCluster({ continues }: WatchInput): Simulation {
  return continues ? createExampleCluster({ serviceType: 'none' }) : startRecordedCluster({ nodes: EXAMPLE_NODES })
}

/** @throws SceneInputError if a command has an unexpected result, or a watch is refused */
export async function recordWrites(input: WatchInput, cluster = startWatchCluster(input)): Promise<RecordedWrite[]> {
  const recorder = createRecorder(cluster, { files: input.files, allowsFailures: input.continues, showsData: true })
  await runSetup(recorder, input)

  const example = input.continues ? await startExample(recorder) : undefined
  const watch = { input, recorder, watchers: example?.watchers ?? connectWatchers(recorder, input) }

  const recording = example ? [example.start] : []
  for (const index of input.writes.keys()) recording.push(await recordWrite(watch, index))

  const unmodelled = listUnmodelled(
    recorder,
    recording.map(({ record }) => record),
  )
  return recording.map((write, position) => ({
    ...write,
    warnings: position === 0 ? listWarnings(watch, unmodelled) : [],
    stalls: findStalls(cluster, input, write, unmodelled),
  }))
}
