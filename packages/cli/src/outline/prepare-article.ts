import type { LoadedArticle } from '../deck/cited-article.ts'
import type { ArticleSource } from '../deck/project-config.ts'
import type { Problem } from '../log/format-problems.ts'
import type { OutlineOptions } from './outline-target.ts'
import { createOutlinePrompt } from '#compiler/outline'
import { isLeak } from '#compiler/utils'
import extension from '#extension'
import { loadCitedArticle } from '../deck/cited-article.ts'
import { listMessages, toProblems } from '../deck/deck-problems.ts'
import { formatCount, logProgress, logWarning } from '../log/log.ts'
import { assertPublishable } from '../log/publication-gate.ts'
import { downloadImages } from '../remote-images/compile-with-downloads.ts'

function locateWarnings({ article, text }: LoadedArticle, warnings: LoadedArticle['cited']['warnings']): Problem[] {
  return toProblems('warning', warnings, new Map([[article, { name: article, text }]]))
}

function logProblems(problems: Problem[]): void {
  listMessages(problems, 'warning').forEach(logWarning)
}

/** Lists the other warnings about what a prompt would contain or lack. */
function listPromptWarnings(article: LoadedArticle): Problem[] {
  const { warnings, missingImages } = article.cited
  const others = warnings.filter(warning => warning.code !== 'remote-image' && !isLeak(warning))
  return locateWarnings(article, [...others, ...missingImages])
}

function reportRemoteImages({ cited }: LoadedArticle): void {
  const urls = new Set(cited.remoteImages.map(({ url }) => url))
  if (urls.size > 0)
    logProgress(`The talk can't use ${formatCount(urls.size, 'remote image')} without --download-images`)
}

/** @throws BlockedError if one of the problems is a possible leak, unless `--allow-leaks` makes it a warning */
export function reportLeaks(problems: Problem[], { allowsLeaks }: OutlineOptions): void {
  const leaks = problems.filter(isLeak)
  assertPublishable(leaks, { allowLeaks: allowsLeaks })
  logProblems(leaks)
}

/** Loads an article with its images, and prints its warnings. */
export async function prepareArticle(source: ArticleSource, options: OutlineOptions): Promise<LoadedArticle> {
  const isForModel = Boolean(options.command || options.printsPrompt)
  const load = () => loadCitedArticle(source, { language: options.language, withDiagrams: !isForModel })
  const article = await load()

  article.sourceWarnings.forEach(logWarning)
  reportLeaks(locateWarnings(article, article.cited.warnings), options)
  if (isForModel) logProblems(listPromptWarnings(article))

  if (!options.downloadsImages) {
    reportRemoteImages(article)
    return article
  }
  logProblems(locateWarnings(article, await downloadImages(article.path, article.cited.remoteImages)))
  return load()
}

export async function createPrompt(
  { cited }: LoadedArticle,
  source: string,
  { minutes, command }: OutlineOptions,
): Promise<string> {
  const section = (await extension.loadOutline?.())?.getPromptSection(cited)
  return createOutlinePrompt(cited, source, minutes, {
    section,
    isPrinted: Boolean(command),
    isBlind: command && !command.attach,
  })
}
