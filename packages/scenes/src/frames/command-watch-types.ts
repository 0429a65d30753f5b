/** The chart of a command that a viewer sends to the talk's watch. */
import type { Writer } from './program-by-writer.ts'
import type { Text } from './text-types.ts'

/** How many events have a type: `ADDED`, `MODIFIED` or `DELETED`. */
export interface EventCount {
  type: string
  count: number
}

/** One watch event, or the events of several revisions. */
export interface EventGroup {
  /** For one object, in the order in which each type first occurs. */
  counts: readonly EventCount[]
  firstRevision: number
  lastRevision: number
  /** Their object, or how many there are: `pod/web`, `3 pods`. */
  label: Text
  /** The same for a card, which has less room. */
  shortLabel: Text
}

/** All the events of a step. */
export interface StepEvents extends EventGroup {
  /** Those that the step is about, if there are others. The chart only counts the others. */
  main?: EventGroup
}

/** A client of the API server, and how many of a step's main revisions it asked for. */
export interface Sender {
  name: Text
  program: Writer
  count: number
  /** The name of the watcher that it is, if any. */
  watcher?: string
}

export interface CommandWatcher {
  name: string
  /** Set if it is one of the cluster's own components. */
  program?: Writer
  /** The letter of the pod that a kubelet hears of. */
  pod?: string
  /** Its resource and selectors, or a description of what it selects. */
  selectors: readonly Text[]
  /** What it receives in this step. `isConverted`: its selector gave them another type than they have in the cache. */
  events?: StepEvents & { isConverted: boolean }
  /** Why it receives nothing, unless the step has no event for its resource. */
  missReason?: 'no-match'
}

/** A step of a kubectl command's effects. Ids: the senders' names, `api`, `etcd` and `watcher/NAME`. */
export interface CommandWatchChart {
  type: 'command-watch'
  /** Empty for a step that no command has caused. */
  command: string
  /** The command's index in `writes`. */
  writeIndex?: number
  /** The writers and what they changed. */
  request: { senders: readonly Sender[]; text: Text }
  /** The watch cache's latest events, oldest first: one group per step. `note` is the object's state. */
  history: readonly (StepEvents & { isNew: boolean; note?: Text })[]
  watchers: readonly CommandWatcher[]
  /** The key of the step's object. */
  etcdKey?: string
  /** The API server's watches on etcd, one per resource, and whether each has an event in this step. */
  etcdWatches?: readonly { resource: string; isActive: boolean }[]
  /** Set if the step has no revision, because the command fails or changes nothing. */
  noRevision?: { isFailure: boolean; text: Text }
}
