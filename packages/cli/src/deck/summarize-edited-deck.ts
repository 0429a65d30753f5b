import type { CompiledDeck } from './types.ts'
import { parseSync } from '@slidev/parser'
import { cleanText } from '#client/prerender'
import { formatDuration } from '#compiler/timing'
import { listSlideTimings, restoreDeck } from '../slidev/restore-deck.ts'

type DeckSummary = Partial<Pick<CompiledDeck, 'title' | 'slides' | 'minutes' | 'duration'>>

/** Returns what the edits of a committed deck may have changed. */
export async function summarizeEditedDeck(text: string, path: string): Promise<DeckSummary> {
  const { slides } = parseSync(await restoreDeck(text, path), path)
  const keys = slides.map(({ frontmatter }) => frontmatter)
  const title = cleanText(String(slides[0]?.title ?? ''))
  const [timing] = await listSlideTimings(keys)

  return {
    ...(title && { title }),
    slides: keys.filter(({ hide, disabled }) => !hide && !disabled).length,
    ...(timing && { minutes: Math.round(timing.total / 30) / 2, duration: formatDuration(timing.total) }),
  }
}
