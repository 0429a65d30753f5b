import type { Deck } from '#compiler'
import type { DeckSources } from './load-deck-sources.ts'
import type { ArticleOptions } from './types.ts'
import { isImported } from '#formats/files'

/** With less of its text on slides, an article makes a better talk as an outline. */
const MIN_SHARE_WITHOUT_OUTLINE = 0.8

const SETTING = '"density: reading"'

/** Returns the lines that say how much of an article is on its slides, and how to show more. */
export function summarizeText(
  { textShare, density, hiddenParts }: Pick<Deck, 'textShare' | 'density' | 'hiddenParts'>,
  { article, config, outline }: Pick<DeckSources, 'article' | 'config' | 'outline'>,
  { minutes }: Pick<ArticleOptions, 'minutes'>,
): string[] {
  // In these, the author has chosen the text.
  if (config || outline) return []

  const share = `${Math.floor(textShare * 100)}% of the text is on slides`
  if (density) return [share]
  if (textShare === 1) return []
  if (minutes !== undefined) return [share]

  const tip = textShare < MIN_SHARE_WITHOUT_OUTLINE ? ['To write your own slides, run "podium outline"'] : []
  // An imported document has no front matter.
  if (isImported(article)) return [share, ...tip]

  // The setting moves slide breaks, and so changes what these directives hide.
  const fix = hiddenParts
    ? `first replace each "slide: this, hide" with "slide: hide start" and "slide: hide end", or hidden text can ` +
      `become public. Then add ${SETTING} to the front matter`
    : `add ${SETTING} to the front matter`
  return [`${share}. To show all of it, ${fix}`, ...tip]
}
