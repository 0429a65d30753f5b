import type { Id } from './frame-parts.ts'
import type { Text } from './text-types.ts'

/**
 * A message, drawn as a labelled arrow. Arrows are animated in list order; those with the same `turn` run together.
 * - `wakes`: a watch event, from an object to a watcher (dotted, in the API server's colour); `notifies` in scripts
 * - `writes`: a write to an object, or by kube-proxy to its kernel (solid, in the writer's colour)
 * - `delivers`: a watch delivers a change
 * - `asks`, `answers`: a direct request and its response
 * - `visits`: a visitor's connection
 */
export interface Message {
  /** Unique within the scene: `m12`, from the id in the trace. */
  id: Id
  kind: 'wakes' | 'writes' | 'delivers' | 'asks' | 'answers' | 'visits'
  /** Several ids make one branching arrow. */
  from: Id | readonly Id[]
  to: Id | readonly Id[]
  /** Replaces the default label (wakes, writes): `deletes`, `fvqk5 gone`, an IP address. Empty for no label. */
  word?: Text
  /** Animation order, from 1. Defaults to after the previous message. */
  turn?: number
  /** Rejected or lost. Drawn in red and ending in a cross. */
  failed?: boolean
  /** The sender also reads from the target. Drawn with arrowheads at both ends. */
  both?: boolean
}
