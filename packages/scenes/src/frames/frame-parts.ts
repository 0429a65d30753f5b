import type { Writer } from './program-by-writer.ts'
import type { Text } from './text-types.ts'

/**
 * Identifies an element of a frame, for messages to point at:
 * - an object: kind and name, `Pod/fvqk5`, `Node/node-2`
 * - a machine: `node-2`; a running pod: `fvqk5`
 * - a program on a node: `node-2/kube-proxy`; its kernel rules: `node-2/kernel`
 * - a component or controller (`Writer`): `kube-scheduler`, `deployment-controller`
 * - `visitor`, `cloud`, `load-balancer`, or an element of a detail view (`detail-views.ts`)
 */
export type Id = string

/** Summary of an API object: kind, short name, and the one field that the scene is about. */
export interface Card {
  id: Id
  kind: string
  /** Without the owner's prefix: `fvqk5`, not `web-5cc9cc9585-fvqk5`. */
  name: string
  /** `replicas: 3`, `Pending`, `node-2`, `Ready`. */
  field?: Text
  /** Who changed the field in this step. The field takes that colour, and a message must point at the object. */
  by?: Writer
  /** Has a deletion timestamp but still exists. */
  state?: 'deleting'
  /**
   * A second value next to the field, such as an image. `named` frames it as the current one. `differs` marks it as the
   * reason why this object doesn't match.
   */
  also?: { text: Text; named?: boolean; differs?: boolean }
  /**
   * Pods drawn below the object, such as a ReplicaSet's, when nodes don't matter. Each keeps its position as others
   * come and go.
   */
  pods?: readonly Pod[]
  /** The resourceVersion. */
  version?: number
  /** Set by the layout, not by scripts: when objects are stacked for lack of space, how many have each field value. */
  label?: readonly string[]
}

export interface Amounts {
  /** In cores. */
  cpu: number
}

/** A pod drawn inside a node. `promised` is bound but not started. `unready` runs but receives no traffic yet. */
export interface Pod {
  id: Id
  name: string
  state: 'starting' | 'unready' | 'running' | 'leaving' | 'dead' | 'promised'
  /** Resource requests, for scenes about capacity. */
  asks?: Amounts
  /** Tells old pods from new ones during a rollout: `v2`. */
  version?: string
  /** Why it isn't serving: the kubelet's reason, such as `ImagePullBackOff`, or `not ready`. */
  reason?: Text
}

/** A machine, drawn as an open container. */
export interface Node {
  id: Id
  /** Label to show instead of the id. */
  name?: string
  /** `out`: filtered out by the scheduler. Kubelet activity is derived from the messages. */
  state?: 'stopped' | 'out'
  pods?: readonly Pod[]
  /** If set, the node's height shows its CPU and pods are drawn as blocks. */
  capacity?: Amounts
  /** A taint, drawn as a lid. */
  taint?: string
  /** The pod being scheduled doesn't fit. Drawn as a cross next to the name. */
  refuses?: boolean
  /**
   * The kernel's Service rules. If set, kube-proxy is drawn in the node. `to` lists the backend pods, drawn instead of
   * the text.
   */
  kernel?: { rule: Text; to?: readonly { id: Id; name: string }[] }
  /** Programs on this node that are not running. */
  stopped?: readonly ('kube-proxy' | 'kubelet')[]
}
