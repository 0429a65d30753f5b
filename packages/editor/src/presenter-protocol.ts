import type { EditorDeck } from './worker/types.ts'

/** The state that the presentation sends to the presenter window. */
export interface PresenterState {
  deck: EditorDeck
  /** By name in the deck. Sent as files, because a `file:` page can't open another page's object URLs. */
  pictures: Record<string, File>
  /** The branding style sheet. */
  look: string
  place: { no: number; click: number }
  /** Start time in ms since the epoch; 0 before the first step. */
  started: number
}

/** A request from the presenter window: send the whole state, step forward, or step back. */
export type PresenterRequest = 'all' | 'on' | 'back'

/** The origin for `postMessage` between the editor's windows and frames. A `file:` page has none. */
export const targetOrigin = location.protocol.startsWith('http') ? location.origin : '*'

const STEP_KEYS: Record<string, PresenterRequest> = {
  'ArrowRight': 'on',
  'ArrowDown': 'on',
  ' ': 'on',
  'PageDown': 'on',
  'Enter': 'on',
  'ArrowLeft': 'back',
  'ArrowUp': 'back',
  'PageUp': 'back',
  'Backspace': 'back',
}
/** Maps a key or a clicker button to a step. */
export const getStepForKey = (key: string): PresenterRequest | undefined => STEP_KEYS[key]
