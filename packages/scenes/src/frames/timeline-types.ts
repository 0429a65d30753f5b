/** The chart of a watch with its own input: a column for each thing that happened, and a lane for each client. */
import type { Writer } from './program-by-writer.ts'
import type { Text } from './text-types.ts'
import type { PodAppearance } from './workload-chart-types.ts'

/** The watchers of one name. */
export interface TimelineLane {
  name: string
  /** Set if it is one of the cluster's own components, whose colour it takes. */
  program?: Writer
  /** One for each watcher: `{ subject: 'pods', selector: 'app=web' }`, `{ subject: 'prefix', selector: '/jobs/' }`. */
  watches: readonly { subject: Text; selector?: string }[]
}

export interface TimelineEvent {
  /** `ADDED`, `MODIFIED` or `DELETED` from the API server, and `PUT` or `DELETE` from etcd. */
  type: string
  revision: number
  /** The index of the lane's watch that receives it. */
  watch: number
  /** That watch's selector has changed its type. */
  isConverted?: boolean
  /** What a replayed event is about, since its column has no card: `pod A`, `a = 1`. */
  detail?: Text
}

export interface TimelineCacheItem {
  /** Empty for a pod whose name may not be published. */
  name: string
  /** Set for a pod. */
  appearance?: PodAppearance
  /** From 0, for the latest to change. The highest are the first to become "+N". */
  rank: number
  /** The ReplicaSet controller doesn't count it as a replica. */
  isUncounted?: boolean
}

/** What a client knows, from its lists and events alone. */
export interface TimelineCache {
  /** The oldest first. It may leave some out. */
  items: readonly TimelineCacheItem[]
  size: number
  /** The ReplicaSet controller's count. */
  replicas?: { current: number; desired: number; uncounted: number }
  /** Set while the client is offline, and after its lists if it ever is. */
  revision?: number
  /** It has missed a change. */
  isStale?: boolean
}

/** What a lane receives in a column. */
export interface TimelineCell {
  /** In order. The picture groups those of one type. */
  events: readonly TimelineEvent[]
  /** Why it receives nothing, unless it doesn't watch the column's resource. */
  missReason?: 'no-match' | 'other-namespace' | 'offline' | 'canceled'
  /** Why its watch was refused. */
  error?: Text
  /** Set if it receives a list: the number of objects. */
  listSize?: number
  /** After the column. Missing for a stopped component, and with more than two lanes. */
  cache?: TimelineCache
}

export interface TimelineRequest {
  /** The index of the lane in which it starts, or a client without a lane. */
  from: number | { name: Text; program?: Writer }
  /** `patch`, `bind`, `resume after 95`. */
  verb: Text
}

export interface TimelineColumn {
  /** A `resume` also starts a watch from an earlier revision. A `command` or a `failure` makes no revision. */
  kind: 'revision' | 'list' | 'resume' | 'command' | 'failure'
  /** The list with which the watchers start. It is no step's own column, and the first to give way. */
  isOpening?: boolean
  /** In order. There are several if one writer does the same to several objects. */
  revisions: readonly number[]
  /** Revisions between the previous column's and these have no column. */
  followsGap?: boolean
  /** Its card: `{ subject: 'pod A', change: 'label app removed' }`, for each object or key. Empty for a resume. */
  changes: readonly { subject: Text; change: Text }[]
  /** What happens to the API server itself, instead of a card. */
  serverChange?: Text
  /** The index of the column that removes its revision from etcd's history. */
  compactedBy?: number
  /** Empty if no client asked, as when a lease expires. Several lanes can resume at once. */
  requests: readonly TimelineRequest[]
  /** One for each lane. */
  cells: readonly TimelineCell[]
}

export interface WatchTimelineChart {
  type: 'watch-timeline'
  /** What the clients talk to. */
  server: 'api' | 'etcd'
  command: string
  lanes: readonly TimelineLane[]
  /** Those of all steps, so that the layout stays the same. */
  columns: readonly TimelineColumn[]
  /** The indexes of this step's first and last column. Later columns aren't drawn. */
  current: { first: number; last: number }
  /** The indexes of the columns that stay when others scroll away: the command's own, then others if they fit. */
  causes?: readonly number[]
  /** Says what isn't modelled. Every step has it, so every page of the PDF has it too. */
  banner?: Text
  /** Set if a column takes two steps: etcd stores it, and then the lanes receive it. */
  phase?: 'stored' | 'delivered'
}
