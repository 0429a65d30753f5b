/**
 * The board: one picture of the cluster. Above, who works;
 * in the middle the API server, on which every object is a card; below, the nodes, where pods are processes.
 * A script (or a running cluster) says what there is and what was sent. It never says where:
 * the picture finds the places, and keeps them from step to step.
 */
import type { Card, Id, Node } from './board-parts.ts'
import type { Copies, Fanout, Gates, Machine, Members, News, Points, Tape } from './inside.ts'
import type { Phrase, Text } from './text.ts'
import type { Writer } from './writers.ts'

/** One step, as plain JSON. */
export interface BoardFrame extends Board {
  /** 0 for the first. */
  index: number
  /** The simulation's clock, ms. */
  time: number
  /** Its cluster is kept: the step can be taken over, and goes on running. */
  runs?: true
  /** Paper shows this step, and others of its kind: they tell the scene again. */
  onPaper?: true
  /** What happened and why, one or two short sentences: `scenes.<scene>.captions.<key>`. */
  caption: Phrase
  /** On the last frame, or where a script gives one: what the scene leaves out. */
  simplified?: Phrase
}

/** What a script gives `show`: only what the step needs. */
export interface Board {
  /** Who works in this scene; whoever has nothing to do in this step is drawn pale. */
  actors?: readonly Actor[]
  cards?: readonly Card[]
  nodes?: readonly Node[]
  /** What was sent in this step, in the order in which it arrived: at most three. */
  messages?: readonly Message[]
  /** Where waiting is the point. */
  clock?: Clock
  /** One or two numbers that hold a rule. */
  figures?: readonly Figure[]
  /** Somebody who wants a page, from outside. */
  visitor?: { name: Text }
  /** The cloud's own interface, and the load balancer that it made. Neither is a part of Kubernetes. */
  cloud?: { name: Text, balancer?: { name: Text, address: string } }
  /** What etcd does for the board: it then shows as a strip under it. */
  memory?: Text
  /** What runs on every node: named beside the nodes, and a sign of each on all of them. */
  programs?: readonly Writer[]
  /** The real words of a refusal. `code`: `409 Conflict`. */
  refusal?: { code?: string, words: string }
  /** A longer message that was written on cards, word for word; `important` parts of it are set off. */
  message?: { cards: readonly Id[], words: string, important?: string, by: Writer }
  /** The scheduler's points for the nodes that are left. */
  points?: Points
  /**
   * Of a question to the room: what is right, in the words of one of the answers that its slide offers.
   * It must come from the cluster, which is played on (in a copy) until it has answered.
   */
  answer?: Text
  /** Looks inside one program or machine, in place of the cards and the nodes. */
  inside?: Tape | News | Members | Gates | Copies | Fanout | Machine
}

export interface Actor {
  id: Writer
  /**
   * Whether it writes, or wrote earlier in the same step, is seen from the messages. `works`:
   * it is busy, and sends nothing.
   */
  state?: 'works' | 'stopped'
  /** What it does in this step, in its own words, below its name: “I give B up”. */
  says?: Text
}

/**
 * Something that was sent, drawn as a line with its word on it.
 * Lines are drawn in the list's order, each after the one before has arrived; those with the same `turn` go together.
 * - `wakes`: the API server tells a watcher of a card's change (dotted, the API server's blue); from a card
 * - `writes`: whoever woke writes on a card (solid, its own colour); to a card. Also kube-proxy into its kernel
 * - `delivers`: a watch carries a copy of a change
 * - `asks`, `answers`: the rare place where somebody does call somebody
 * - `visits`: a visitor's way
 */
export interface Message {
  /** The same in no other message of the scene: `m12`, the trace's own number. */
  id: Id
  kind: 'wakes' | 'writes' | 'delivers' | 'asks' | 'answers' | 'visits'
  /** Several: one line with branches. */
  from: Id | readonly Id[]
  to: Id | readonly Id[]
  /** In place of the kind's own word (wakes, writes): `deletes`, `fvqk5 gone`, an address. An empty one: no word. */
  word?: Text
  /** 1 for what comes first. Left out: after the message before it. */
  turn?: number
  /** It was refused or never arrived: red, with a cross at its end. */
  failed?: boolean
  /** Its sender has read there too: an arrow at both ends. */
  both?: boolean
}

/** Time that passed since something happened, as a large clock with a bar to scale. */
export interface Clock {
  /** What has lasted so long: `node-2 silent for`. */
  label: Text
  seconds: number
  /** Seconds at which something is due; the last one is the bar's end. */
  marks: readonly number[]
  /** What hasn't come in this time: `4 reports missing`. */
  note?: Text
}

/** A large number with the bound that it keeps: `ready 3, at least 3`. */
export interface Figure { id: Id, label: Text, value: number, bound: Text }
