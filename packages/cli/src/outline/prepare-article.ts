import type { LoadedArticle } from '../deck/cited-article.ts'
import type { ArticleSource } from '../deck/project-config.ts'
import type { OutlineOptions } from './outline-target.ts'
import { UserError } from '#base/errors'
import { createOutlinePrompt, mayLeakToModel } from '#compiler/outline'
import extension from '#extension'
import { loadCitedArticle } from '../deck/cited-article.ts'
import { listMessages, toProblems } from '../deck/deck-problems.ts'
import { formatCount, logProgress, logWarning } from '../log/log.ts'
import { downloadImages } from '../remote-images/compile-with-downloads.ts'

function logArticleWarnings({ article, text }: LoadedArticle, warnings: LoadedArticle['cited']['warnings']): void {
  const problems = toProblems('warning', warnings, new Map([[article, { name: article, text }]]))
  listMessages(problems, 'warning').forEach(logWarning)
}

/** Prints the warnings about what a prompt would contain or lack. Returns whether one is about a possible leak. */
function reportPromptWarnings(article: LoadedArticle): boolean {
  const { warnings, missingImages } = article.cited
  logArticleWarnings(article, [...warnings.filter(({ code }) => code !== 'remote-image'), ...missingImages])
  return warnings.some(mayLeakToModel)
}

function reportRemoteImages({ cited }: LoadedArticle): void {
  const urls = new Set(cited.remoteImages.filter(({ localMatch }) => !localMatch).map(({ url }) => url))
  if (urls.size > 0)
    logProgress(`The talk can't use ${formatCount(urls.size, 'remote image')} without --download-images`)
}

/** Call it after a warning about private content. A printed prompt goes nowhere by itself. */
export function assertLeaksAllowed({ command, allowsLeaks }: OutlineOptions): void {
  if (command && !allowsLeaks)
    throw new UserError('nothing was sent, because private content may leak. Fix the warnings, or add --allow-leaks')
}

/** Loads an article with its images, and prints its warnings. */
export async function prepareArticle(source: ArticleSource, options: OutlineOptions): Promise<LoadedArticle> {
  const isForModel = Boolean(options.command || options.printsPrompt)
  const load = () => loadCitedArticle(source, { language: options.language, withDiagrams: !isForModel })
  const article = await load()

  article.sourceWarnings.forEach(logWarning)
  if (isForModel && reportPromptWarnings(article)) assertLeaksAllowed(options)

  if (!options.downloadsImages) {
    reportRemoteImages(article)
    return article
  }
  logArticleWarnings(article, await downloadImages(article.path, article.cited.remoteImages))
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
