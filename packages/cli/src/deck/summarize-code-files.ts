import type { Deck } from '#compiler'
import type { DeckSources } from './load-deck-sources.ts'
import type { ArticleSource } from './project-config.ts'
import { dirname, resolve } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import content from '#extension/content'
import { formatCount } from '../log/log.ts'

const TALK_SNIPPETS = new Set(content.codeFiles?.map(resolveProjectPath))

function formatCodeFiles(source: Pick<ArticleSource, 'article' | 'path'>, codeFiles: Deck['codeFiles']): string[] {
  const isFromTalk = (path: string): boolean => TALK_SNIPPETS.has(resolve(dirname(source.path), path))
  const fromTalk = new Set(codeFiles.map(({ path }) => path).filter(isFromTalk))
  const own = codeFiles.filter(({ path }) => !fromTalk.has(path))
  const names = new Set(own.map(({ path, isPart }) => (isPart ? `part of ${path}` : path)))

  return [
    ...(fromTalk.size > 0 ? [`Code from the talk: ${formatCount(fromTalk.size, 'file')} in snippets/`] : []),
    ...(names.size > 0 ? [`Code in ${source.article}: ${[...names].join(', ')}`] : []),
  ]
}

/**
 * Names each file that a code block publishes, and counts the talk's own. An outline that publishes its article also has
 * that article's.
 */
export function summarizeCodeFiles(deck: Deck, sources: DeckSources): string[] {
  const { cited, citedArticle } = sources
  const isStandalone = 'standalone' in deck && deck.standalone !== undefined
  const fromArticle = cited && citedArticle && !isStandalone ? formatCodeFiles(citedArticle, cited.cited.codeFiles) : []
  return [...formatCodeFiles(sources, deck.codeFiles), ...fromArticle]
}

/** Lists the lines of several decks. Translations share the line about the talk's snippets. */
export function mergeCodeSummaries(decks: readonly { codeSummary?: string[] }[]): string[] {
  return [...new Set(decks.flatMap(({ codeSummary = [] }) => codeSummary))]
}
