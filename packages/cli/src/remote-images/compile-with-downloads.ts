import type { Deck, Diagnostic, RemoteImage } from '#compiler'
import { dirname, join, relative } from 'node:path'
import { UserError } from '#base/errors'
import { truncateUrl } from '#compiler'
import { COPY_FOLDER, getCopyStem } from '#formats/downloads'
import { formatCount, logProgress } from '../log/log.ts'
import { withProgress } from '../log/progress.ts'
import { isCopy, resolveCopyPaths } from './copies.ts'
import { createRetryQueue } from './retry-queue.ts'

const CONCURRENCY = 6

/** Reasons by copy. `podium present` would otherwise wait for a dead server on every save. */
const failures = new Map<string, string>()

function getCopyKey(article: string, url: string): string {
  return join(dirname(article), getCopyStem(url))
}

function listPendingUrls(article: string, images: RemoteImage[]): string[] {
  const urls = new Map(images.map(({ url }) => [getCopyKey(article, url), url]))
  return [...urls]
    .filter(([key, url]) => !failures.has(key) && !resolveCopyPaths(article, url).some(isCopy))
    .map(([, url]) => url)
}

async function downloadAll(article: string, urls: string[], setStatus: (status: string) => void): Promise<void> {
  // Only this option loads code that can make a request.
  const { downloadImage } = await import('./download-image.ts')
  const queue = urls.values()
  const withRetries = createRetryQueue()
  let saved = 0

  async function drainQueue(): Promise<void> {
    for (const url of queue) {
      try {
        await downloadImage(article, url, withRetries)
        setStatus(`${++saved} of ${urls.length}`)
      } catch (error) {
        if (!(error instanceof UserError)) throw error
        failures.set(getCopyKey(article, url), error.message)
      }
    }
  }
  await Promise.all(Array.from({ length: CONCURRENCY }, drainQueue))

  const folder = relative('.', join(dirname(article), COPY_FOLDER))
  if (saved > 0) logProgress(`Saved ${formatCount(saved, 'image')} in ${folder}/. Commit it with the article`)
}

function suggestsDownload({ code, message }: Diagnostic): boolean {
  return (code === 'remote-image' || code === 'image-not-loaded') && message.includes('--download-images')
}

function describeFailure(article: string, { url, file, line }: RemoteImage): Diagnostic {
  const reason =
    failures.get(getCopyKey(article, url)) ?? `${getCopyStem(url)}.* is not a readable image. Delete it, and try again`
  const message = `remote image ${truncateUrl(url)} wasn't downloaded: ${reason}`
  return { code: 'remote-image', file, line, message }
}

/** Downloads the images that have no copy yet. Returns a warning for each failure. */
export async function downloadImages(article: string, images: RemoteImage[]): Promise<Diagnostic[]> {
  const urls = listPendingUrls(article, images)
  await withProgress('Downloading images', setStatus => downloadAll(article, urls, setStatus))

  return images
    .filter(({ url }) => failures.has(getCopyKey(article, url)))
    .map(image => describeFailure(article, image))
}

/**
 * Downloads the remote images that a deck would show, and compiles it again. Each failure is a warning with its reason.
 * @param article the path of the article that gets the copies
 * @param draft the result without them
 * @param recompile must look for the images again
 */
export async function compileWithDownloads<T extends { deck: Deck }>(
  article: string,
  draft: T,
  recompile: () => T | Promise<T>,
): Promise<T> {
  if (draft.deck.remoteImages.length === 0) return draft

  const urls = listPendingUrls(article, draft.deck.remoteImages)
  await downloadImages(article, draft.deck.remoteImages)

  const result = await recompile()
  const { deck } = result
  // The article may have been saved in the meantime.
  if (listPendingUrls(article, deck.remoteImages).some(url => !urls.includes(url)))
    return compileWithDownloads(article, result, recompile)

  const warnings = [
    ...deck.warnings.filter(warning => !suggestsDownload(warning)),
    ...deck.remoteImages.map(image => describeFailure(article, image)),
  ]
  const notices = deck.notices.filter(notice => !suggestsDownload(notice))
  return { ...result, deck: { ...deck, warnings, notices } }
}
