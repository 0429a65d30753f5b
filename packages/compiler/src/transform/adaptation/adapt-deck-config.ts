import type { DeckEntry } from '../../model/deck-config.ts'
import type { NamedPart } from './split-into-parts.ts'
import { adaptClocks } from './adapt-clocks.ts'
import { getSlideId } from './split-into-parts.ts'

interface Adaptation {
  /** The base article's sections, in their original order. */
  stock: NamedPart[]
  /** All sections, in their final order. */
  placed: NamedPart[]
  hiddenIds: ReadonlySet<string>
}

export function getRedirects(deckConfig?: DeckEntry): Record<string, string> {
  return (deckConfig?.headmatter?.moved ?? {}) as Record<string, string>
}

/** Leaves out the entries and redirects of hidden slides, and the times that the new order contradicts. */
export function adaptDeckConfig(deckConfig: DeckEntry, { stock, placed, hiddenIds }: Adaptation): DeckEntry {
  const redirects = Object.entries(getRedirects(deckConfig)).filter(([, to]) => !hiddenIds.has(to.split('?')[0]!))
  const entries = Object.entries(deckConfig.slides ?? {}).filter(([key]) => !hiddenIds.has(key.split('/')[0]!))
  const slides = Object.fromEntries(entries)

  const hasClock = (part: NamedPart) => !part.isAdded && slides[getSlideId(part)]?.clock !== undefined
  const story = stock.filter(hasClock)
  const timed = placed.filter(hasClock).map(part => ({
    id: getSlideId(part),
    config: slides[getSlideId(part)]!,
    storyIndex: story.indexOf(part),
    isMoved: part.isMoved === true,
  }))

  return {
    ...deckConfig,
    headmatter: { ...deckConfig.headmatter, moved: Object.fromEntries(redirects) },
    slides: { ...slides, ...adaptClocks(timed) },
  }
}
