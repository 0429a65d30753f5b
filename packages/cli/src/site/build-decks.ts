import type { BuiltDeck } from './build-deck.ts'
import type { Site, SiteDeck, SiteFolders } from './site.ts'
import { resolve } from 'node:path'
import { ArticleError } from '#compiler/utils'
import { logWarning } from '../log/log.ts'
import { buildDeck } from './build-deck.ts'
import { getDeckFolder } from './site.ts'

/** Messages about a deck's output don't say which lesson it is. */
async function buildLesson(deck: SiteDeck, site: Site, out: SiteFolders): Promise<BuiltDeck> {
  const { article = deck.title } = deck
  const locate = (message: string) => (message.startsWith(article) ? message : `${article}: ${message}`)
  const onWarning = (warning: string) => (site.onWarning ?? logWarning)(locate(warning))
  try {
    return await buildDeck(deck, { ...site, onWarning }, out)
  } catch (error) {
    if (error instanceof Error && !(error instanceof ArticleError)) error.message = locate(error.message)
    throw error
  }
}

/** Builds one deck at a time, so that memory doesn't grow with their number. */
export async function buildDecks(site: Site, { slides, pages }: SiteFolders): Promise<BuiltDeck[]> {
  const built: BuiltDeck[] = []
  for (const [at, deck] of site.decks.entries()) {
    const folder = getDeckFolder(deck, site)
    const out = { slides: resolve(slides, folder), pages: resolve(pages, folder) }
    // A lesson links to the playground only if it uses it, so that it doesn't depend on the other lessons.
    const hasPlayground = site.playgrounds?.[at]?.isNeeded ?? false
    const building = deck.lesson ? buildLesson(deck, { ...site, hasPlayground }, out) : buildDeck(deck, site, out)
    built.push(await building)
  }
  return built
}
