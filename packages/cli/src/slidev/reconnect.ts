import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { DROPPED_REQUEST_KEY, LAST_SLIDE_KEY, loadWithRetry } from '#client/slidev'

const WORKER_URL = '/podium-steady.js'
/**
 * The code in Vite's client that queues server messages. Each waits until the previous update's modules have loaded.
 */
export const VITE_HMR_CONNECT = 'transport.connect(createHMRHandler(handleMessage))'
/** The replacement, which lets window sync messages bypass the queue. */
const UNQUEUED_HMR_CONNECT =
  `transport.connect((queued => message => String(message.event).startsWith('podium:') ? ` +
  'handleMessage(message) : queued(message))(createHMRHandler(handleMessage)))'
const RE_ENTRY_SCRIPT = /<script type="module" src="([^"]+)"><\/script>/

/** Keeps a talk running through network changes by retrying dropped requests. */
export function createReconnectPlugin({ utils }: Pick<ResolvedSlidevOptions, 'utils'>): Plugin {
  return {
    name: 'podium:reconnect',
    apply: 'serve',
    transform: {
      filter: { id: /\/vite\/dist\/client\/client\.mjs$/ },
      order: 'pre',
      handler(code) {
        return code.includes(VITE_HMR_CONNECT)
          ? { code: code.replace(VITE_HMR_CONNECT, UNQUEUED_HMR_CONNECT), map: null }
          : this.error('Vite’s HMR client has changed: update the patch in packages/cli/src/slidev/reconnect.ts')
      },
    },
    configureServer({ middlewares }) {
      const worker = readFileSync(
        fileURLToPath(new URL('../../../client/src/slidev/reconnect/retry-worker.js', import.meta.url)),
      )
      middlewares.use((request, response, next) => {
        response.setHeader('Podium-Talk', '1')
        if (request.url === WORKER_URL) response.setHeader('Content-Type', 'text/javascript').end(worker)
        else next()
      })
      // Slidev serves this HTML without running `transformIndexHtml` hooks.
      utils.indexHtml = utils.indexHtml.replace(
        RE_ENTRY_SCRIPT,
        (_, entry: string) =>
          `<script>(${loadWithRetry})(...${JSON.stringify([entry, WORKER_URL, LAST_SLIDE_KEY, DROPPED_REQUEST_KEY])})</script>`,
      )
    },
  }
}
