import type { DeckEntry } from '#compiler/config'
import type { CaptionSources } from '../extension.ts'
import legacy from '#extension/captions'

/** Returns the config with the pictures that the user's captions were written for. */
export function matchPictures(config: DeckEntry, sources: CaptionSources): DeckEntry {
  return legacy.restoreFormerSlides?.(config, sources) ?? config
}
