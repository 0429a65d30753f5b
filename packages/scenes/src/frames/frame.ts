/**
 * Data model of the cluster view: components at the top, the API server's objects in the middle, nodes and their pods
 * below. A script or a running cluster describes state and messages. The renderer computes positions and keeps them
 * stable between steps.
 */
import type { Chart } from './chart-types.ts'
import type {
  ConflictView,
  EtcdLogView,
  FanoutView,
  NodeDetailView,
  RaftView,
  RequestStagesView,
} from './detail-views.ts'
import type { Card, Id, Node } from './frame-parts.ts'
import type { Message } from './message-types.ts'
import type { Writer } from './program-by-writer.ts'
import type { Phrase, Text } from './text-types.ts'

/** One step of a scene, as plain JSON. */
export interface SceneFrame extends FrameContent {
  /** Zero-based. */
  index: number
  /** Simulation time in ms. */
  time: number
  /** The step has a checkpoint, so interactive mode can continue from it. */
  runs?: true
  /** One or two short sentences on what happened and why: `scenes.<scene>.captions.<key>`. */
  caption: Phrase
  /** What the scene simplifies. Set on the last frame, or wherever the script provides it. */
  simplified?: Phrase
  /** What the script passed to `warn`, as `path: message`. Set on the first frame. */
  warnings?: readonly string[]
  /** For interactive mode in a scene block: the letters of its pods, by name suffix. */
  podLetters?: readonly (readonly [suffix: string, letter: string])[]
  /** For interactive mode in a scene block: its files and variables, as `TerminalChanges` in JSON. */
  terminal?: string
}

/** The state that a script passes to `show`. Include only what the step needs. */
export interface FrameContent {
  /** The step to show where there are no clicks, as in the overview. Defaults to the last. */
  isStill?: boolean
  /** The step is part of the printed summary of the scene, like those in `printedSteps`. */
  isPrinted?: true
  /** The components in this scene. Those idle in this step are grey. */
  actors?: readonly Actor[]
  cards?: readonly Card[]
  nodes?: readonly Node[]
  /** At most three messages sent in this step, in order of arrival. */
  messages?: readonly Message[]
  /** The timer that interactive mode continues. */
  clock?: Clock
  /** One or two numbers with their bounds. */
  figures?: readonly Figure[]
  /** An external client that requests a page. */
  visitor?: { name: Text }
  /** The cloud provider's API and the load balancer it created. Neither is part of Kubernetes. */
  cloud?: { name: Text; balancer?: { name: Text; address: string } }
  /** If set, etcd is drawn as a strip below the API server, with this label. */
  memory?: Text
  /** Programs that run on every node. They are listed next to the nodes, with a symbol on each node. */
  programs?: readonly Writer[]
  /** The actual text of an error response. Example `code`: `409 Conflict`. */
  refusal?: { code?: string; words: string }
  /** A long status message on some objects, verbatim. The `important` part is highlighted. */
  message?: { cards: readonly Id[]; words: string; important?: string; by: Writer }
  /**
   * For an audience question, the correct answer, worded like one of the slide's choices. The script must derive it by
   * running a copy of the cluster.
   */
  answer?: Text
  /** A detail view of one program or machine, drawn instead of the objects and nodes. */
  inside?: EtcdLogView | RaftView | RequestStagesView | ConflictView | FanoutView | NodeDetailView
  /** Drawn instead of everything above, which then only describes the view that interactive mode starts with. */
  chart?: Chart
}

export interface Actor {
  id: Writer
  /** `works`: busy without sending anything. Writes are derived from the messages. */
  state?: 'works' | 'stopped'
}

export type { Message }

/** How long a node has been silent. */
export interface Clock {
  node: Id
  seconds: number
  /** Deadlines in seconds. The last one is the end of the bar. */
  marks: readonly number[]
}

/** A large number with its bound: `ready 3, at least 3`. */
export interface Figure {
  id: Id
  label: Text
  value: number
  bound: Text
}
