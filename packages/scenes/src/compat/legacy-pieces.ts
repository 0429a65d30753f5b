/** What a scene written for fae557f shows in a frame. Positions are in px on a stage of 868 × 308. */
import type { Position } from '#base/geometry'
import type { ActorId } from '../frames/actors.ts'
import type { Text } from '../frames/text-types.ts'
import type { PanelMark } from './legacy-views.ts'

export interface ActorPiece {
  kind: 'actor'
  id: string
  actor: ActorId
  /** Its name, if there are several of its kind. */
  instance?: string
  place?: Position
  role?: Text
  mark?: PanelMark
}

interface PlacedPiece {
  id: string
  at: Position
  width: number
  title?: Text
  footnote?: Text
  actor?: ActorId
}

export interface ResourceBar {
  /** `cpu` is in millicores and `memory` in bytes. */
  unit: 'cpu' | 'memory' | 'count'
  allocatable: number
  requested: number
  adding?: number
  /** The amount that a full-width bar represents. */
  scale: number
}

interface TableCell {
  text?: Text
  under?: Text
  bar?: ResourceBar
  mark?: PanelMark
  tone?: 'strong' | 'quiet'
}

export interface TablePiece extends PlacedPiece {
  kind: 'table'
  columns: readonly { id: string; text: Text; width?: number; align?: 'start' | 'end' | 'center'; mono?: boolean }[]
  rows: readonly {
    id: string
    cells: Readonly<Record<string, TableCell>>
    faded?: boolean
    mark?: PanelMark
    /** Replaces the cells that the row doesn't have. */
    remark?: Text
  }[]
  rowHeight?: number
  headerHeight?: number
}

interface ListItem {
  id: string
  text: Text
  revision?: number
  mark?: PanelMark
  faded?: boolean
}

export interface ListPiece extends PlacedPiece {
  kind: 'list'
  items: readonly ListItem[]
  mono?: boolean
  empty?: Text
  /** Minimum height. */
  lines?: number
}

interface StreamPiece extends PlacedPiece {
  kind: 'stream'
  events: readonly ListItem[]
  /** How many of the latest events are shown. */
  lines: number
  empty?: Text
}

interface TextPiece extends PlacedPiece {
  kind: 'text'
  text: Text
  lines: number
  mark?: PanelMark
}

export interface LogsPiece extends PlacedPiece {
  kind: 'logs'
  members: readonly {
    id: string
    name: string
    role: Text
    mark?: PanelMark
    leader: boolean
    entries: readonly { index: number; term: number; text: string; committed: boolean }[]
  }[]
  /** The first index shown. */
  from: number
  slots: number
  memberHeight?: number
}

export interface StagesPiece extends PlacedPiece {
  kind: 'stages'
  steps: readonly { id: string; text: Text; state: 'ahead' | 'now' | 'passed' | 'refused'; detail?: Text }[]
}

export type Piece = ActorPiece | TablePiece | ListPiece | StreamPiece | TextPiece | LogsPiece | StagesPiece

export interface PieceMessage {
  id: string
  /** A piece's ID, or `piece/row`. */
  from: string
  to: string
  label: Text
  kind: 'request' | 'response' | 'event'
  failed?: boolean
}
