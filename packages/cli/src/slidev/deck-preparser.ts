import type { SlidevPreparserExtension } from '@slidev/types'
import { borrowCaptions } from './borrow-captions.ts'
import { ignoreAddonMentions } from './optional-addons.ts'
import { restoreDeck } from './restore-deck.ts'

/** Completes a deck while Slidev parses it. */
export function createDeckPreparser(path: string): SlidevPreparserExtension {
  let deckLanguage: string | undefined
  return {
    name: 'podium:deck',
    async transformRawLines(lines) {
      await ignoreAddonMentions()

      const text = lines.join('\n')
      const restored = await restoreDeck(text, path)
      if (restored !== text) lines.splice(0, lines.length, ...restored.split('\n'))
    },
    async transformSlide(content, frontmatter) {
      const isHeadmatter = deckLanguage === undefined
      // Preloading would fetch the subset of every script, in each font.
      if (isHeadmatter) frontmatter.fonts = { preload: false, ...frontmatter.fonts }

      deckLanguage ??= frontmatter.htmlAttrs?.lang ?? frontmatter.lang ?? 'en'
      borrowCaptions(content, frontmatter, deckLanguage)
      return undefined
    },
  }
}
