import type { Card, Id, Pod } from './frame-parts.ts'
import type { Writer } from './program-by-writer.ts'
import type { Phrase, Text } from './text-types.ts'

/** Detail views of a single program. Each type lists the ids of its elements; `api` is the API server. */

/** An object with its relevant fields, one per line. */
export interface ObjectDetail {
  /** Same format as a card's id. */
  id: Id
  kind: string
  name?: string
  /**
   * A line has no `text` until it has been decoded. `by`: who changed it in this step. `wrong`: it caused the
   * rejection. `kept`: an earlier change was preserved.
   */
  lines: readonly { id: Id; text?: Text; by?: Writer | 'user'; wrong?: boolean; kept?: boolean }[]
  /** The resourceVersion. */
  version?: number
  /** `new`: written or read in this step. `stale`: a newer version exists. `done`: no longer relevant. */
  state?: 'new' | 'stale' | 'done'
}

/** One etcd revision. Id: `etcd/211`. */
export interface EtcdChange {
  number: number
  /** A short name as in kubectl: `pod`, `deploy`. */
  kind?: string
  name: string
  /** `new`: written in this step. `erased`: compacted, so only its number is drawn. */
  state?: 'new' | 'erased'
}

/** etcd's revisions in sequence, with the API server's watches. */
export interface EtcdLogView {
  program: 'tape'
  changes: readonly EtcdChange[]
  /** Id: `watch/pods`. `has`: the revisions received so far. `got`: those received in this step. */
  watches: readonly { id: Id; on: string; has: readonly number[]; got?: readonly number[]; broken?: boolean }[]
  /** The object that the API server is writing. */
  card?: { id: Id; kind: string; name: string; field: Text; number: number }
}

/**
 * An entry of a member's Raft log. `noted`: not committed, so its revision is provisional. `new`: committed in this
 * step.
 */
export interface RaftEntry {
  number: number
  name: string
  state?: 'noted' | 'new'
}

/** The etcd members, each with its Raft log. Ids: `etcd-1`, and `etcd-1/212` for an entry. */
export interface RaftView {
  program: 'members'
  members: readonly {
    id: Id
    role: 'leads' | 'follows' | 'alone' | 'stopped'
    log: readonly RaftEntry[]
    /** Election timer in seconds: `seconds` have elapsed out of `of`. */
    waits?: { seconds: number; of: number }
  }[]
  /** The quorum count of this step: how many of the three members have the entry, or voted. */
  count?: { of: 'entry' | 'votes'; number?: number; have: number }
  /** The results of the API server's writes. `unknown`: neither confirmed nor rejected. */
  responses: readonly { name: string; answer: 'written' | 'unknown'; now?: boolean }[]
}

/**
 * An object passing through the API server's request stages. Ids: `gate/authorization`, `api`, `etcd`, and the
 * object's.
 */
export interface RequestStagesView {
  program: 'gates'
  gates: readonly {
    id: Id
    name: Phrase | string
    state: 'ahead' | 'now' | 'passed' | 'refuses'
    /** The stage's result. */
    finds?: Text
  }[]
  paper: ObjectDetail
  /** What the current stage did, if the object doesn't show it. */
  outcome?: Text
}

/** A stored object and two users' copies of it. Ids: the objects' and the users'. */
export interface ConflictView {
  program: 'copies'
  paper: ObjectDetail
  people: readonly { id: Id; name: string; paper: ObjectDetail }[]
}

/** One watch on etcd fanned out to thousands of clients. Ids: `etcd`, `api`, `crowd`, the watchers', and the node's. */
export interface FanoutView {
  program: 'fanout'
  /** The latest changes, oldest first. */
  cache: readonly EtcdChange[]
  watchers: readonly Writer[]
  /** Drawn as `count` dots. Example `who`: `1,000 nodes: kubelet and kube-proxy`. */
  crowd: { count: number; who: Text }
  /** A close-up of the last node, with at most four changes that it has received. */
  near: { id: Id; has?: readonly EtcdChange[] }
  /** The revision delivered in this step, and to how many watchers. */
  delivery?: { number: number; times: number }
}

/**
 * A close-up of one node: the kubelet, the container runtime and the pod. Ids: the node's (for its kubelet),
 * `node-2/containerd`, the card's, and `registry`.
 */
export interface NodeDetailView {
  program: 'machine'
  node: Id
  card: Card
  /** The sandbox gets its IP address before any container starts. */
  pod?: { name: string; address: string; container?: { name: string; state: Pod['state'] } }
}
