import type { Deck } from '#compiler'
import type { DeckSources } from './load-deck-sources.ts'
import type { ArticleOptions } from './types.ts'
import { isImported } from '#formats/files'
import { quoteArgument } from '../../format-shell-command.ts'
import { formatCount } from '../log.ts'

/** With less of its text on slides, an article makes a better talk as an outline. */
const MIN_SHARE_WITHOUT_OUTLINE = 0.8

const SETTING = '"density: reading"'
const KEY_TIP = 'To show a sentence, mark it with "slide: key"'

/** Returns the lines that say how many passages are left out, and how to list and show them. */
export function summarizeText(
  { omitted, textShare, density, hiddenParts }: Pick<Deck, 'omitted' | 'textShare' | 'density' | 'hiddenParts'>,
  { article, config, outline }: Pick<DeckSources, 'article' | 'config' | 'outline'>,
  { minutes }: Pick<ArticleOptions, 'minutes'>,
): string[] {
  // In these, the author has chosen the text.
  if (config || outline) return []

  if (omitted.length === 0) return density ? ['All of the text is on slides'] : []

  const count = `${formatCount(omitted.length, 'passage')} ${omitted.length === 1 ? 'is' : 'are'} left out or shortened`
  const limit = minutes === undefined ? '' : ` --minutes ${minutes}`
  const summary = `${count}. For a list, run "podium check ${quoteArgument(article)}${limit} --omitted"`
  if (density) return [summary]

  const needsOutline = minutes === undefined && textShare < MIN_SHARE_WITHOUT_OUTLINE
  const tip = needsOutline ? ['To write your own slides, run "podium outline"'] : []
  // An imported document has no front matter.
  if (minutes !== undefined || isImported(article)) return [summary, KEY_TIP, ...tip]

  // The setting moves slide breaks, and so changes what these directives hide.
  const fix = hiddenParts
    ? `first replace each "slide: this, hide" with "slide: hide start" and "slide: hide end", or hidden text can ` +
      `become public. Then add ${SETTING} to the front matter`
    : `add ${SETTING} to the front matter`
  return [summary, `${KEY_TIP}. To show all text, ${fix}`, ...tip]
}
