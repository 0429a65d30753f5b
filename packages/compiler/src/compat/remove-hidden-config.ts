import type { DeckContext } from '../layout/slides/create-slide.ts'
import type { DeckEntry } from '../model/deck-config.ts'
import type { HiddenParts } from '../model/hidden-parts.ts'

type ConfiguredContent = Pick<DeckContext, 'deckConfig' | 'illustrations'>

/** Removes what the deck config gives to hidden slides, which would otherwise pass to the next one of their section. */
export function removeHiddenConfig(content: ConfiguredContent, parts: HiddenParts | undefined): ConfiguredContent {
  if (!parts) return content

  const { deckConfig, illustrations } = content
  const entries = Object.entries(deckConfig?.slides ?? {})
    .filter(([key]) => !parts.configKeys.includes(key))
    .map(([key, config]) => {
      const { ask, notes, ...rest } = config
      return [key, parts.openingKeys.includes(key) ? rest : config] as const
    })

  return {
    deckConfig: deckConfig && { ...deckConfig, slides: Object.fromEntries(entries) },
    illustrations: new Map([...illustrations].filter(([key]) => !parts.openingKeys.includes(key))),
  }
}

/** The reading view takes only a section's illustration and question from the deck config, which its first slide has. */
export function removeHiddenOpenings(
  config: DeckEntry | undefined,
  parts: HiddenParts | undefined,
): DeckEntry | undefined {
  if (!config?.slides || !parts) return config

  const entries = Object.entries(config.slides).filter(([key]) => !parts.openingKeys.includes(key))
  return { ...config, slides: Object.fromEntries(entries) }
}
