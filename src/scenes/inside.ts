import type { Card, Id, Node, Pod } from './board-parts.ts'
import type { Phrase, Text } from './text.ts'
import type { Writer } from './writers.ts'

/**
 * What the board shows of the inside of one program. Ids of its parts are said at each of them;
 * `api` is the API server itself.
 */

/** An object laid open: all the lines that matter. */
export interface Paper {
  /** As a card's. */
  id: Id
  kind: string
  name?: string
  /**
   * A line that nobody has read yet has no text; `by` changed it in this step; `wrong` is why it is refused; `kept`:
   * somebody's earlier change is still there.
   */
  lines: readonly { id: Id, text?: Text, by?: Writer | 'user', wrong?: boolean, kept?: boolean }[]
  /** The number of the change that it comes from. */
  version?: number
  /** `new`: it was numbered or read in this step; `stale`: there is a newer one; `done`: no longer of interest. */
  state?: 'new' | 'stale' | 'done'
}

/** One of etcd's numbered changes. Its id: `etcd/211`. */
export interface Change {
  number: number
  /** `pod`, `deploy`: as short as kubectl's. */
  kind?: string
  name: string
  /** `new`: written in this step; `erased`: only its number is left, over an empty place. */
  state?: 'new' | 'erased'
}

/** etcd as one numbered tape, and the API server's watches on it. */
export interface Tape {
  program: 'tape'
  changes: readonly Change[]
  /** Id: `watch/pods`. `has`: numbers that it has received and keeps; `got`: those of them that came in this step. */
  watches: readonly { id: Id, on: string, has: readonly number[], got?: readonly number[], broken?: boolean }[]
  /** The object that is being written, in the API server. */
  card?: { id: Id, kind: string, name: string, field: Text, number: number }
}

/**
 * A change on its way: from who writes it into etcd, and from there to whoever watches. Ids:
 * the card's, `etcd/75`, `api`, who writes it, the watchers', and `api/node-2`, where the watch of one of them begins.
 */
export interface News {
  program: 'news'
  /** The object, on the API server's board. */
  card: Card
  /** etcd's newest changes; of the object's own, what it says from then on. */
  changes: readonly (Change & { says?: Text })[]
  /** Who writes the object first. */
  writer: Writer
  /**
   * Who watches, and the numbers that they have heard of: the scheduler, and nodes for their kubelets. `wakes`:
   * it has something to do now.
   */
  watchers: readonly { id: Id, heard: readonly number[], wakes?: boolean }[]
  nodes: readonly Node[]
}

/**
 * One entry of a member's log. `noted`: it isn't written yet, and has no number that counts. `new`:
 * numbered in this step.
 */
export interface Entry { number: number, name: string, state?: 'noted' | 'new' }

/** etcd's members, each with its copy of the log (Raft). Ids: `etcd-1`, and `etcd-1/212` for an entry. */
export interface Members {
  program: 'members'
  members: readonly {
    id: Id
    role: 'leads' | 'follows' | 'alone' | 'stopped'
    log: readonly Entry[]
    /** Its own time without a leader, and how much of it is over: s. */
    waits?: { seconds: number, of: number }
  }[]
  /** What is counted in this step: how many members have it, of three. */
  count?: { of: 'entry' | 'votes', number?: number, have: number }
  /** What the API server was told of its writes; `unknown`: neither yes nor no. */
  told: readonly { name: string, answer: 'written' | 'unknown', now?: boolean }[]
}

/**
 * The API server's gates, and the object on its way through them. Ids:
 * `gate/authorization`, `api`, `etcd`, and the paper's own.
 */
export interface Gates {
  program: 'gates'
  gates: readonly {
    id: Id
    name: Phrase | string
    state: 'ahead' | 'now' | 'passed' | 'refuses'
    /** What it has found. */
    finds?: Text
  }[]
  paper: Paper
  /** What the gate at hand did to the object, where that can't be seen on it. */
  outcome?: Text
}

/** One object on the board, and what two people hold of it. Ids: the papers' and the people's. */
export interface Copies {
  program: 'copies'
  paper: Paper
  people: readonly { id: Id, name: string, paper: Paper }[]
}

/** One watch from etcd, thousands from the API server. Ids: `etcd`, `api`, `crowd`, the watchers', and the node's. */
export interface Fanout {
  program: 'fanout'
  /** The newest changes, oldest first. */
  cache: readonly Change[]
  watchers: readonly Writer[]
  /** As many dots, alike. `who`: `1,000 nodes: kubelet and kube-proxy`. */
  crowd: { count: number, who: Text }
  /** The last of them from near, with what it has: at most four. */
  near: { id: Id, has?: readonly Change[] }
  /** Who hears of which change in this step. */
  told?: { number: number, times: number }
}

/**
 * One node from near: the kubelet, the container runtime that it asks, and what that makes. Ids:
 * the node's for its kubelet, `node-2/containerd`, the card's, and `registry`, where images come from.
 */
export interface Machine {
  program: 'machine'
  node: Id
  card: Card
  /** A pod is an address first; then programs run in it. */
  pod?: { name: string, address: string, container?: { name: string, state: Pod['state'] } }
  /** What the kubelet does by itself, without being told. */
  habit?: Text
}

/** The scheduler's points: a row for each rule, in the order in which they are given, and their sum. */
export interface Points {
  nodes: readonly Id[]
  /** Who would do as well and isn't compared: `node-4 fits too`. */
  others?: Text
  rows: readonly {
    id: Id
    rule: Text
    points: readonly number[]
    /** The row of this step. */
    now?: boolean
    sum?: boolean
  }[]
}
