/** All that happens in a watch, before it is folded to fit its steps. */
import type { Phrase, Text, WatchCard, WatchPanel, WatchPanelsChart, WatchRow } from '#scenes/frames'
import { sum } from '#compiler/sum'
import { PRIORITY } from './fold-items.ts'

interface Placed {
  /** The step in which it appears, or `BEFORE`. */
  step: number
  priority: number
}

export interface StoryCard extends Placed, Pick<WatchCard, 'kind' | 'revisions' | 'subject' | 'details' | 'writer'> {
  /** The step that removes its revision from etcd's history. */
  compactedAt?: number
}

export interface StoryRow extends Placed, Pick<WatchRow, 'kind' | 'label' | 'text' | 'cells' | 'revision' | 'note'> {
  /** How many objects it stands for in a fold. */
  count?: number
  /** It answers the watcher's own request, which is what its step is about. */
  isResponse?: boolean
  /** Neighbours with the same key share a row, whose message lists their items. */
  run?: { key: 'silence' | 'missed'; items: readonly string[] }
}

export interface StoryPanel extends Pick<WatchPanel, 'name' | 'program' | 'watches' | 'headers'> {
  rows: readonly StoryRow[]
  /** By step. */
  isOffline: readonly boolean[]
}

export interface StoryStep extends Pick<WatchPanelsChart, 'apiServer' | 'command' | 'output' | 'writeIndex' | 'phase'> {
  /** The revisions that its caption is about. */
  focus: readonly number[]
  /** Those of its other sentences. */
  mentioned?: readonly number[]
}

export interface WatchStory {
  steps: readonly StoryStep[]
  cards: readonly StoryCard[]
  panels: readonly StoryPanel[]
  banner?: Text
}

/** The step of what is there from the start. */
export const BEFORE = -1

/** The text of a row whose object's name is private. */
export const UNNAMED = '…'

/** In characters: a message without its parameters. */
const MESSAGE_LENGTH = 6

export const createPanelPhrase = (key: string, params?: Phrase['params']): Phrase => ({
  key: `scene.timeline.${key}`,
  params,
})

/** A row that has a sentence instead of an object. */
export function createNotice(step: number, label: Text, text: Text, fields?: Partial<StoryRow>): StoryRow {
  return { kind: 'notice', step, priority: PRIORITY.essential, label, text, cells: [], ...fields }
}

/** For a command that has caused nothing in a panel. */
export function createSilence(step: number, command: string): StoryRow {
  return createNotice(step, '', '', { run: { key: 'silence', items: [command] } })
}

/** In characters, whatever the language. */
export function estimateText(text: Text | number | readonly Text[]): number {
  if (typeof text !== 'object') return String(text).length
  if (!('key' in text)) return sum(text.map(estimateText))

  return MESSAGE_LENGTH + sum(Object.values(text.params ?? {}).map(estimateText))
}
