import type { SlidevPreparserExtension } from '@slidev/types'
import { borrowCaptions } from './borrow-captions.ts'
import { ignoreAddonMentions } from './optional-addons.ts'
import { restoreDeck } from './restore-deck.ts'
import { stripNotes } from './strip-notes.ts'

/** Completes a deck while Slidev parses it. */
export function createDeckPreparser(path: string, { withoutNotes = false } = {}): SlidevPreparserExtension {
  let deckLanguage: string | undefined
  return {
    name: 'podium:deck',
    async transformRawLines(lines) {
      await ignoreAddonMentions()

      const text = lines.join('\n')
      const restored = await restoreDeck(text, path)
      const completed = withoutNotes ? stripNotes(restored, path) : restored
      if (completed !== text) lines.splice(0, lines.length, ...completed.split('\n'))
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
