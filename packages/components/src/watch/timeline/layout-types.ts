/** Where the timeline's elements are in one step, on a slide or on a phone. */
import type { Point } from '#base/geometry'
import type { Translate } from '#client/translate'
import type { Localized } from '#scenes/draw'
import type { TimelineColumn, TimelineLane, WatchTimelineChart } from '#scenes/frames'
import type { Box } from '#scenes/shapes'
import type { CacheLayout } from './cache-layout.ts'
import type { TextBox } from './text-block.ts'

export type LocalizedTimeline = Localized<WatchTimelineChart>
export type LocalizedLane = Localized<TimelineLane>
export type LocalizedColumn = Localized<TimelineColumn>

export interface TimelineContext {
  chart: LocalizedTimeline
  translate: Translate
}

/** A `note` says why there is no event. */
export type CellLabelKind = 'event' | 'converted' | 'list' | 'error' | 'note'

export interface CellLayout {
  /** The column's stretch of the lane. */
  track: Box
  /** From the server to the first label. */
  route: Point[]
  labels: (TextBox & { kind: CellLabelKind })[]
  cache?: CacheLayout
}

export interface ColumnLayout {
  /** In the chart's columns. */
  index: number
  /** The index of the next column. */
  end: number
  column: LocalizedColumn
  card: TextBox
  /** The place of the "…" before it. */
  gap: Box
  /** The name of a client without a lane, unless the API server's row has it. */
  writer?: TextBox
  /** One for each request, from its client to the server. Missing if the request has no arrow. */
  requestRoutes: (Point[] | undefined)[]
  api?: { verb: TextBox; toEtcd: Point[]; fromEtcd: Point[] }
  cells: CellLayout[]
}

/** The name of a server or a lane, and the band that runs from it through all columns. On a phone, it ends at the first. */
export interface HeaderLayout {
  header: TextBox
  band?: Box
  /** The panel behind a lane's caches, and its title. */
  cache?: { panel: Box; title: TextBox }
}

export interface TimelineLayout {
  banner?: TextBox
  command: TextBox
  etcd: HeaderLayout
  api?: HeaderLayout
  lanes: HeaderLayout[]
  /** The visible ones. */
  columns: ColumnLayout[]
}
