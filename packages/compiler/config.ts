/** Types and the helper for deck.config.ts. */
export type { DeckConfig, DeckEntry, Json, SlideConfig } from './src/model/deck-config.ts'
export { defineDecks } from './src/model/deck-config.ts'
