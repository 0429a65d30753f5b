/** The chart of a watch with its own input: etcd's revisions, the API server, and a panel of rows for each client. */
import type { Writer } from './program-by-writer.ts'
import type { Text } from './text-types.ts'

interface WatchItem {
  /** The same in all steps. */
  id: string
  /** It appears in this step. */
  isNew?: boolean
  /** The caption is about it. */
  isHighlighted?: boolean
}

/** An entry in etcd's column. */
export interface WatchCard extends WatchItem {
  /** Only a `revision` changes a key. */
  kind: 'revision' | 'command' | 'failure'
  /** There are several if one writer does the same to several objects. */
  revisions: readonly number[]
  subject: Text
  details: readonly Text[]
  /** The client that asked for it. `panel` is an index, if that client is a watcher. */
  writer?: { name: Text; program: Writer; panel?: number }
  isCompacted?: boolean
}

export interface WatchCell {
  text: Text
  isChanged?: boolean
  /** Follows a number in a panel without headers: `ready`. */
  unit?: string
}

export interface WatchRow extends WatchItem {
  /** An `event` or a `list` names objects. The others have a sentence instead, and no cells. */
  kind: 'event' | 'list' | 'notice' | 'error' | 'fold'
  /** `ADDED`, `listed`, `410 Gone`. */
  label: Text
  text: Text
  cells: readonly WatchCell[]
  revision?: number
  note?: Text
  /** The note has a line of its own. */
  isNoteBelow?: boolean
  /** Changes after it are left out, and are counted elsewhere in the panel. */
  precedesGap?: boolean
}

/** The watchers of one name. */
export interface WatchPanel {
  name: string
  /** Set if it is one of the cluster's own components, whose colour it takes. */
  program?: Writer
  /** What it watches: `pods, app=web`. */
  watches: Text
  /** Of the names and the cells. Empty if there is no room for them. */
  headers: readonly Text[]
  /** The lines that it has for its title and for its rows, in all steps. */
  titleLines: number
  rowLines: number
  rows: readonly WatchRow[]
  /** Counts the rows that are left out, beside the headers or else in the title, if no rows do. */
  fold?: Text
  isOffline?: boolean
}

export interface WatchPanelsChart {
  type: 'watch-panels'
  /** Missing for a watch on etcd itself. */
  apiServer?: 'running' | 'stopped'
  /** Empty for a step that no command has caused. */
  command: string
  /** What the command printed, unless that only repeats its effect. */
  output?: { lines: readonly string[]; isError: boolean }
  /** The command's index in `writes`. The PDF has each command's last step. */
  writeIndex?: number
  cards: readonly WatchCard[]
  panels: readonly WatchPanel[]
  /** Says what isn't modelled. Every step has it, so every page of the PDF has it too. */
  banner?: Text
  /** Set if a revision takes two steps: etcd stores it, and then the watchers receive it. */
  phase?: 'stored' | 'delivered'
}
