/**
 * Caches rendered diagrams in memory and on disk. An entry is found only by its complete source, so one article can't
 * get another's diagram, or a hidden slide's.
 */
import type { Page } from 'playwright-core'
import process from 'node:process'
import { hashContent, pruneCache, readCache, touchCache, writeCache } from '#base/cache'
import { getFontStamp, getPathStamp } from '../browser/environment-stamp.ts'
import { explainCrash } from '../browser/explain-crash.ts'
import { withPage } from '../browser/shared-browser.ts'
import { TimeoutError, withTimeout } from '../browser/timeout.ts'
import { getInstallationHash } from '../installation-hash.ts'
import { formatCount } from '../log/log.ts'
import { withProgress } from '../log/progress.ts'
import { findChromium } from '../slidev/find-chromium.ts'

/** The drawing, or the message of the error that rendering threw. */
export interface RenderResult<T> {
  value?: T
  error?: string
}

interface CacheEntry {
  /** Path of the browser that rendered it. Finding the browser again would take longer than reading the entry. */
  browser: string
  result: RenderResult<unknown>
}

const FOLDER = 'diagrams'
const TIMEOUT_SECONDS = 120

/** An error that Mermaid threw in the page. Others, such as a crashed browser, may not happen again. */
const RE_PAGE_ERROR = /^page\.evaluate: \w*Error: /

const results = new Map<string, RenderResult<unknown>>()

const isRepeatable = ({ error }: RenderResult<unknown>) => error === undefined || RE_PAGE_ERROR.test(error)

let environment: string | undefined

/** Hashes an entry's inputs, and its content so that a damaged one doesn't match. */
function hashEntry(source: string, entry: CacheEntry): string {
  // Mermaid measures text that Inter lacks in the system's fonts.
  environment ??= getInstallationHash() + getFontStamp()
  // A Gantt chart marks today, and its dates are in the local time zone.
  const today = /\bgantt\b/.test(source) ? new Date(new Date().toDateString()).toString() : ''
  const browser = [process.env.PODIUM_CHROMIUM, getPathStamp(entry.browser)]
  return hashContent(JSON.stringify([source, today, environment, browser, entry]))
}

/**
 * Renders the diagrams that aren't cached, in the shared browser. If all are cached, it loads neither Playwright nor
 * Mermaid.
 * @param variant identifies `render`
 * @param sources Mermaid sources
 * @param render gets a page that `preparePage` has prepared, and returns JSON. It may read only its arguments
 * @param inputs what else a source's drawing depends on, as JSON
 * @returns the result for each source
 * @throws Error if the browser doesn't start
 */
export async function renderWithCache<T, Input>(
  variant: string,
  sources: readonly string[],
  render: (page: Page, source: string, input: Input | undefined) => Promise<T>,
  inputs?: ReadonlyMap<string, Input>,
): Promise<Map<string, RenderResult<T>>> {
  const describe = (source: string) => source + JSON.stringify(inputs?.get(source) ?? '')
  const getKey = (source: string) => `${FOLDER}/${variant}-${hashContent(describe(source))}.json`

  function loadResult(source: string): boolean {
    const key = getKey(source)
    const known = results.get(key)
    if (known && isRepeatable(known)) return true
    const entry = readCache<CacheEntry>(key, stored => hashEntry(describe(source), stored))
    if (!entry) return false
    touchCache(key)
    results.set(key, entry.result)
    return true
  }

  const pending = [...new Set(sources)].filter(source => !loadResult(source))
  const total = pending.length

  /** Stops after a time-out, because that diagram keeps the page busy. */
  async function renderPending(page: Page, setStatus: (status: string) => void): Promise<void> {
    const { preparePage } = await import('#diagrams/browser')
    await withTimeout(preparePage(page), TIMEOUT_SECONDS, 'loading Mermaid', 'Try again when the machine is less busy')
    const browser = findChromium() ?? ''

    let isPageBusy = false
    while (pending.length > 0 && !isPageBusy) {
      const source = pending.shift()!
      const rendering = render(page, source, inputs?.get(source))
      let result: RenderResult<T>
      try {
        result = { value: await withTimeout(rendering, TIMEOUT_SECONDS, 'its layout', 'Split it, or use fewer edges') }
      } catch (error) {
        result = { error: explainCrash(error as Error).message }
        isPageBusy = error instanceof TimeoutError
      }

      results.set(getKey(source), result)
      if (isRepeatable(result))
        writeCache(getKey(source), hashEntry(describe(source), { browser, result }), { browser, result })
      setStatus(`${total - pending.length} of ${total}`)
    }
  }

  if (total > 0) {
    await withProgress(`Rendering ${formatCount(total, 'diagram')}`, async setStatus => {
      // Offline, so that a diagram can't fetch anything.
      while (pending.length > 0) await withPage({ offline: true }, page => renderPending(page, setStatus))
    })
    pruneCache(FOLDER)
  }
  return new Map(sources.map(source => [source, results.get(getKey(source)) as RenderResult<T>]))
}
