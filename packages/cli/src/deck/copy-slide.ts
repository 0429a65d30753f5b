import type { Deck } from '#compiler'
import type { DeckSourceOptions } from './with-decks.ts'
import { closestMatch } from 'leven'
import { UserError } from '#base/errors'
import { createSectionCopier } from '#compiler'
import { compileSources } from './compile-sources.ts'
import { createTextLookup } from './include-lookup.ts'
import { loadDeckSources } from './load-deck-sources.ts'
import { parseLanguage } from './parse-options.ts'
import { getDeckOutputPath, loadBuiltInProject, resolveArticle, selectDecks } from './project-config.ts'

/** Returns the language of the translation that a file extends. */
async function readBaseLanguage(article: string, language?: string): Promise<string> {
  const { extended } = await loadDeckSources(await resolveArticle(article), language)
  if (extended) return extended.config.language

  throw new UserError(
    `${article}: --copy prints a slide of the talk, which this file doesn't extend. Leave out the file`,
  )
}

/** Prefers an ID that has this word, then the first slide of a chapter with this ID. */
function suggestSlide(id: string, { slides, linkTargets }: Deck): string {
  const ids = slides.map(({ alias }) => alias)
  const closest =
    ids.find(other => other.split('-').includes(id)) ??
    linkTargets.get(id)?.slide ??
    closestMatch(id, ids, { maxDistance: Math.ceil(id.length / 3) })

  return closest && closest !== id ? `Did you mean "${closest}"?` : 'Run "podium slides" to list the IDs'
}

/** Compiles the built-in talk. The returned function throws a UserError for an ID that isn't a slide's. */
export async function loadSlideCopier({ article, lang }: DeckSourceOptions): Promise<(id: string) => string> {
  const project = await loadBuiltInProject()
  if (!project) throw new UserError('this installation has no talk to copy a slide from')

  const requested = parseLanguage(lang)
  const language = article === undefined ? requested : await readBaseLanguage(article, requested)
  const talk = selectDecks(project, language)[0]!
  const sources = await loadDeckSources(talk)
  const options = { outDir: project.root }
  const { deck, resolved } = await compileSources(sources, getDeckOutputPath(talk.config, options), options)

  const copySection = createSectionCopier(
    { source: sources.source, file: talk.article, findText: createTextLookup(talk.path) },
    { language: deck.language, illustrations: resolved.illustrations },
  )

  return id => {
    const slide = deck.slides.find(({ alias }) => alias === id)
    const section = slide && copySection(slide)
    if (!section) throw new UserError(`--copy: the talk has no slide with the ID "${id}". ${suggestSlide(id, deck)}`)
    return section
  }
}
