import type { Deck } from '#compiler'
import type { DeckSources } from './load-deck-sources.ts'
import type { ArticleOptions } from './types.ts'
import { isImported } from '#formats/files'
import { quoteArgument } from '../format-shell-command.ts'
import { formatCount } from '../log/log.ts'

type DeckText = Pick<Deck, 'omitted' | 'density'>

const SETTING = '"density: reading"'
const KEY_TIP = 'To show a sentence, mark it with "slide: key"'

/** Returns the lines that say what a draft leaves out, and how to get a finished talk. */
export function summarizeText(
  deck: DeckText,
  { article, config, outline }: Pick<DeckSources, 'article' | 'config' | 'outline'>,
  { minutes }: Pick<ArticleOptions, 'minutes'>,
): string[] {
  // In these, the author has chosen the text.
  if (config || outline) return []

  const limit = minutes === undefined ? '' : ` --minutes ${minutes}`
  const args = `${quoteArgument(article)}${limit}`
  // An imported document has no front matter.
  const canSetDensity = minutes === undefined && !isImported(article)

  return [
    ...summarizeOmitted(deck, args, canSetDensity),
    `To have a model write the talk, run "podium outline ${args} --with COMMAND"`,
  ]
}

/** Says how many passages are left out, and how to list and show them. */
function summarizeOmitted({ omitted, density }: DeckText, args: string, canSetDensity: boolean): string[] {
  if (omitted.length === 0) return density ? ['All of the text is on slides'] : []

  const count = `${formatCount(omitted.length, 'passage')} ${omitted.length === 1 ? 'is' : 'are'} left out or shortened`
  const summary = `${count}. For a list, run "podium check ${args} --omitted"`
  if (density) return [summary]
  if (!canSetDensity) return [summary, KEY_TIP]

  return [summary, `${KEY_TIP}. To show all text, add ${SETTING} to the front matter`]
}
