/** Views and charts that only scenes of earlier releases show. */
import type { ActorId } from '../frames/actors.ts'
import type { EtcdChange } from '../frames/detail-views.ts'
import type { Card, Id, Node } from '../frames/frame-parts.ts'
import type { Writer } from '../frames/program-by-writer.ts'
import type { Text } from '../frames/text-types.ts'

/**
 * A change travelling from its writer through etcd to the watchers. Ids: the card's, the writer's, the watchers',
 * `etcd/75`, `api`, and `api/node-2` for the start of a watch.
 */
export interface WatchFlowView {
  program: 'news'
  /** The object in the API server. */
  card: Card
  /** The latest revisions. For those of this object, `label` is its new field value. */
  changes: readonly (EtcdChange & { label?: Text })[]
  /** Who creates the object. */
  writer: Writer
  /**
   * The scheduler and the kubelets (by node), with the revisions they have received. `wakes`: the watcher has work to
   * do.
   */
  watchers: readonly { id: Id; heard: readonly number[]; wakes?: boolean }[]
  nodes: readonly Node[]
}

/** The scheduler's scores: one row per rule, in order, and the total. */
export interface ScoreTable {
  nodes: readonly Id[]
  /** Feasible nodes left out of the comparison: `node-4 fits too`. */
  others?: Text
  rows: readonly {
    id: Id
    rule: Text
    points: readonly number[]
    /** Highlighted in this step. */
    now?: boolean
    sum?: boolean
  }[]
}

export type PanelMark = 'yes' | 'no' | 'wait' | 'chosen' | 'stopped'

export interface PanelCell {
  id: string
  /** In px of the view. */
  box: { x: number; y: number; w: number; h: number }
  text?: Text
  /** A second, smaller line. */
  under?: Text
  mark?: PanelMark
  /** Fractions of the cell's width. */
  bar?: { total: number; used: number; added: number }
  tone?: 'strong' | 'quiet'
  align?: 'start' | 'center' | 'end'
  mono?: boolean
  border?: 'top' | 'all'
  /** Differs from the previous step. */
  isChanged?: boolean
}

export interface Panel {
  id: string
  box: PanelCell['box']
  /** Gives the panel its colour. */
  actor?: ActorId
  /** The panel represents the actor itself, and shows its symbol. */
  isActor?: boolean
  cells: readonly PanelCell[]
}

/** Boxes of text at fixed positions, for the tables and logs of scenes from fae557f. Ids: `panel`, `panel/cell`. */
export interface PanelChart {
  type: 'panels'
  panels: readonly Panel[]
}
