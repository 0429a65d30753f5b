import type { Page } from 'playwright-core'
import type { PrintServer } from '../../slidev/print-server.ts'
import type { RendererVariant } from './prebuilt/build-renderer.ts'
import { AsyncResource } from 'node:async_hooks'
import { dirname, resolve } from 'node:path'
import process from 'node:process'
import pLimit from 'p-limit'
import { rethrowUnlessSystemError, UserError } from '#base/errors'
import { resolveProjectPath, toViteFsUrl } from '#base/paths'
import { READERS_FILE, STATE_ATTRIBUTE } from '#client/slidev'
import { withProgress } from '../../log/progress.ts'
import { serveFolder } from '../../site/serve-folder.ts'
import { getPrintInfo } from '../../slidev/print-info.ts'
import { loadPrintInfo, startPrintServer } from '../../slidev/print-server.ts'
import { readSlides } from '../../slidev/restore-deck.ts'
import { omitPresenterData } from '../../slidev/strip-notes.ts'
import { createPrintDeck } from './prebuilt/create-print-deck.ts'
import { getRendererFolder } from './prebuilt/renderer-folder.ts'
import { hashPrintPage, servePrintPage } from './prebuilt/serve-print-page.ts'
import { waitForSlides } from './prepare-for-print.ts'

/** A served print view, from the prebuilt renderer or from Slidev. */
export interface PrintSource extends Omit<PrintServer, 'close'>, AsyncDisposable {
  renderer: 'prebuilt' | 'slidev'
  /** Has no timeout of its own, so wrap it in `withIdleTimeout`. */
  waitUntilRendered: (page: Page) => Promise<unknown>
  /** The URL of packages/client/src/renderer/print/readers.ts. A built site doesn't have it. */
  readersUrl: string
  /** Hashes everything that the slides are printed from. Slidev may load any file, so its source has none. */
  hashInputs?: () => string
}

export interface PrintSourceOptions {
  /** Path of the deck. */
  entry: string
  /** A built site that includes Slidev's print view. It is awaited, and replaces the dev server, if the deck needs Slidev. */
  site?: string | Promise<string>
  /** Uses Slidev even for a deck that the prebuilt renderer supports. */
  forceSlidev?: boolean
}

/** Decks that are exported at once wait for one build, which is reported once. */
const waitInTurn = pLimit(1)

function findRenderer(variant: RendererVariant): Promise<string | undefined> {
  const build = () => withProgress('Building the renderer (first export only)', () => getRendererFolder(variant))
  return waitInTurn(build).catch(ignoreUnwritableCache)
}

/** `waitForSelector` would look only twice a second. */
function waitForRenderer(page: Page): Promise<unknown> {
  return page.waitForFunction(name => document.documentElement?.hasAttribute(name), STATE_ATTRIBUTE, { polling: 10 })
}

/** Returns undefined if the deck needs Slidev, or if the renderer can't be cached. */
async function startPrebuiltSource(entry: string): Promise<PrintSource | undefined> {
  const deck = await createPrintDeck(await readSlides(entry), dirname(entry))
  if (!deck) return undefined
  const variant = deck.components.every(name => name === 'Diagram') ? 'core' : 'full'
  const folder = await findRenderer(variant)
  if (!folder) return undefined
  // Otherwise an edit of a note would change the PDF's cache key.
  const slides = deck.slides.map(slide => ({ ...slide, frontmatter: omitPresenterData(slide.frontmatter) }))
  const content = { json: JSON.stringify({ ...deck, slides }), deckFolder: dirname(entry) }
  const { url, close } = await servePrintPage(folder, content)
  return {
    ...getPrintInfo(deck.slides),
    renderer: 'prebuilt',
    errors: [],
    url: query => `${url}?${query}`,
    waitUntilRendered: waitForRenderer,
    readersUrl: url + READERS_FILE,
    hashInputs: () => hashPrintPage(content),
    [Symbol.asyncDispose]: close,
  }
}

function ignoreUnwritableCache(error: unknown): undefined {
  return rethrowUnlessSystemError(error instanceof UserError ? (error.cause ?? error) : error)
}

async function startSlidevSource(entry: string, site?: string): Promise<PrintSource> {
  const serveSite = async (folder: string): Promise<PrintServer> => {
    const [deck, { url, close }] = [await loadPrintInfo(entry), await serveFolder(folder)]
    return { ...deck, errors: [], url: query => `${url}?${query}#/print`, close }
  }
  const server = await (site === undefined ? startPrintServer(entry) : serveSite(site))
  return {
    ...server,
    renderer: 'slidev',
    [Symbol.asyncDispose]: server.close,
    waitUntilRendered: page => waitForSlides(page, server.slides),
    readersUrl: toViteFsUrl(resolveProjectPath('packages/client/src/renderer/print/readers.ts')),
  }
}

/** The translations in one folder share Vite's cache, which two dev servers would overwrite. */
const runAlone = pLimit(1)

/**
 * Serves a deck's print view for the duration of `work`. It uses the prebuilt renderer if it can, because Slidev
 * compiles its whole app first.
 */
export async function withPrintSource<T>(
  { entry, site, forceSlidev = process.env.PODIUM_RENDERER === 'slidev' }: PrintSourceOptions,
  work: (source: PrintSource) => Promise<T>,
): Promise<T> {
  const path = resolve(entry)
  await using prebuilt = forceSlidev ? undefined : await startPrebuiltSource(path)
  if (prebuilt) return await work(prebuilt)

  const useSlidev = async () => {
    await using source = await startSlidevSource(path, await site)
    return await work(source)
  }
  return site === undefined ? runAlone(AsyncResource.bind(useSlidev)) : useSlidev()
}
