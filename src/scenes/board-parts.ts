import type { Text } from './text.ts'
import type { Writer } from './writers.ts'

/**
 * What a message or a card's `by` points at, unique in the frame:
 * - a card: kind and name, `Pod/fvqk5`, `Node/node-2`
 * - a node as a machine: `node-2`; a pod as a process: `fvqk5`; a program on a node:
 *   `node-2/kube-proxy`, and the kernel's rules `node-2/kernel`
 * - who works: its `Writer`, `kube-scheduler`, `deployment-controller`
 * - `visitor`, `cloud`, `load-balancer`; what stands inside a program: see `inside.ts`
 */
export type Id = string

/** An object, as far as it matters: kind, short name, and the one field that this scene is about. */
export interface Card {
  id: Id
  kind: string
  /** Without what all of them have in common: `fvqk5`, not `web-5cc9cc9585-fvqk5`. */
  name: string
  /** `wants 3`, `no node`, `node-2`, `Ready`. */
  field?: Text
  /** Who changed the field in this step: it is set in that colour, and a message must lead there. */
  by?: Writer
  /** Marked, still there. */
  state?: 'deleting'
  /**
   * A second value beside the field, such as an image; `named`: the one that counts now, framed; `differs`:
   * this card is passed over for it.
   */
  also?: { text: Text, named?: boolean, differs?: boolean }
  /**
   * Pods that hang under this card, where the nodes don't matter: a ReplicaSet's.
   * Each keeps its place while the others come and go.
   */
  pods?: readonly Pod[]
  /** What a pod asks for, drawn beside its card on the nodes' scale: CPU in cores, memory in GiB. */
  asks?: Amounts
  /** Its number on etcd's tape. */
  version?: number
  /**
   * Not for scripts: the picture makes a stack of cards for which there is no room side by side.
   * How many of them say what.
   */
  says?: readonly string[]
}

export interface Amounts { cpu: number, memory?: number }

/**
 * A pod as a process; one that is only a card isn't drawn in a node. `tried`, `promised`:
 * the scheduler's, before anything runs; `over`: tried, and it doesn't fit; `kept-out`: a taint keeps it out.
 * `unready`: it runs, and no visitor is sent to it yet.
 */
export interface Pod {
  id: Id
  name: string
  state: 'starting' | 'unready' | 'running' | 'leaving' | 'dead' | 'tried' | 'promised' | 'over' | 'kept-out'
  /** Where capacity matters. */
  asks?: Amounts
  /** Why it doesn't serve: the kubelet's own word, such as `ImagePullBackOff`, or `not ready`. */
  reason?: Text
}

/** A machine: an open vessel. */
export interface Node {
  id: Id
  /** In place of its id. */
  name?: string
  /** `out`: the scheduler has ruled it out. Whether its kubelet does something is seen from the messages. */
  state?: 'stopped' | 'out'
  pods?: readonly Pod[]
  /**
   * With it, the vessel is as high as its CPU, pods are blocks in it, and `used` is promised to pods that aren't named.
   */
  capacity?: Amounts & {
    used?: Amounts
    /** What stands in the used part: `promised`. */
    usedAs?: Text
    /** Opens memory beside CPU, with what the pod leaves free; `change`: and what was free before. */
    shows?: 'memory' | 'change'
  }
  /** A taint: the vessel's lid. */
  taint?: string
  /** It has no room for what is to be placed: a cross beside its name. */
  refuses?: boolean
  /** A word or two under its name: `fits`, `Insufficient cpu`. */
  note?: { text: Text, state?: 'good' | 'bad' }
  /**
   * What the kernel's rules say; with it, kube-proxy is drawn in the node. `to`:
   * the pods to which they lead, drawn in place of the words.
   */
  kernel?: { rule: Text, to?: readonly { id: Id, name: string }[] }
  /** Programs of this node that don't run. */
  stopped?: readonly ('kube-proxy' | 'kubelet')[]
}
