/** What Node and the browser both know about Slidev and its print page. */
export type { PrintDeck } from './src/renderer/print/protocol.ts'
export { PROGRESS_MESSAGE, READERS_FILE, STATE_ATTRIBUTE } from './src/renderer/print/protocol.ts'
export type { DeckMessage } from './src/shared/deck-message.ts'
export { holdStepKey } from './src/shared/hold-step-key.ts'
export { DROPPED_REQUEST_KEY, LAST_SLIDE_KEY, loadWithRetry } from './src/shared/load-with-retry.ts'
export { LOADING_SCREEN_ID, startLoadingScreen } from './src/shared/loading-screen.ts'
export {
  LOADING_CLASS,
  RE_COMPILED_SLIDE_MODULE,
  RE_NON_SLIDEV_PACKAGE,
  RE_UNOCSS_MODULE,
  SLIDE_SELECTOR,
  SLIDEV_SELECTORS,
} from './src/shared/slidev-internals.ts'
export { SLIDEV_LAYOUTS } from './src/shared/slidev-layouts.ts'
export type {
  JoinRequest,
  PositionUpdate,
  ScreenState,
  SlidePosition,
  StepUpdate,
  VideoState,
} from './src/shared/talk-position.ts'
export { mapPositionAfterEdit } from './src/shared/talk-position.ts'
export { findMissingFont, formatMissingFontWarning } from './src/slidev/missing-font.ts'

/** The functions that read a rendered print page. They are imported into it by URL. */
export type Readers = typeof import('./src/renderer/print/readers.ts')
