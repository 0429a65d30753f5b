/** What a watch adds to the recorder's record of a command. */
import type { Unstructured } from '#cluster/apiserver'
import type { ReplicaSet, Stored } from '#cluster/objects'
import type { CommandRecord, PodNames, Revision, ShownOutcome } from '#live/records'
import type { Stall } from '../input/watch-notices.ts'
import type { WatchClient } from './watch-client.ts'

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

/** A command that changes the cluster without a write. */
export interface WatchAction {
  verb: 'sleep' | 'stop' | 'start' | 'cut' | 'heal' | 'exec' | 'other'
  /** The seconds, the node or component, or the container's command. */
  target: string
}

export interface RecordedWrite {
  /** It has private values, except in `shown`. Its last state is the cluster's. */
  record: CommandRecord
  /** As the chart shows it. Empty for the start of the talk's pod. */
  command: string
  /** In the input's `writes`. */
  index?: number
  action?: WatchAction
  /** Those of the whole recording. */
  podNames: PodNames
  /** What etcd has from the talk's earlier steps. */
  earlierRevisions?: Revision[]
  /** Set if it fails or changes nothing. One that fails halfway has revisions too. */
  noRevision?: ShownOutcome
  /** Those of the watched resources, and all that kubectl wrote, in order. */
  revisions: Revision[]
  /** The ReplicaSets before the command, then their changes, whether or not they are watched. */
  replicaSets: Pick<Revision<Stored<ReplicaSet>>, 'number' | 'type' | 'object'>[]
  /** The pods and CustomResourceDefinitions before and after the command, to which other objects refer. */
  related: Unstructured[]
  /** In the input's order. */
  watchers: RecordedWatcher[]
  /** The first write has all of them. `path` is a field of the input. */
  warnings?: { path: string; message: string }[]
  /** What its effects wait for in vain. */
  stalls?: Stall[]
}

/** As `stop` and `start` call it. */
export const API_SERVER = 'api-server'
