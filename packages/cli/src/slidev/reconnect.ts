import type { HtmlTagDescriptor, Plugin } from 'vite'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { DROPPED_REQUEST_KEY, LAST_SLIDE_KEY, loadWithRetry } from '#client/slidev'

const WORKER_URL = '/podium-steady.js'
const RE_ENTRY_SCRIPT = /<script type="module" src="([^"]+)"><\/script>/

const AFTER_LOADER_ID = 'after-loader'
/** A busy browser paints while it parses, so the audience would see the loading screen before the last slide is back. */
const WAIT_FOR_LOADER: HtmlTagDescriptor = {
  tag: 'link',
  attrs: { rel: 'expect', href: `#${AFTER_LOADER_ID}`, blocking: 'render' },
  injectTo: 'head',
}

function renderLoader(entry: string): string {
  const scriptArguments = JSON.stringify([entry, WORKER_URL, LAST_SLIDE_KEY, DROPPED_REQUEST_KEY])
  return `<script>(${loadWithRetry})(...${scriptArguments})</script><template id="${AFTER_LOADER_ID}"></template>`
}

/** Keeps a talk running through network changes by retrying dropped requests. */
export function createReconnectPlugin(): Plugin {
  return {
    name: 'podium:reconnect',
    apply: 'serve',
    configureServer({ middlewares }) {
      const worker = readFileSync(
        fileURLToPath(new URL('../../../client/src/slidev/reconnect/retry-worker.js', import.meta.url)),
      )
      middlewares.use((request, response, next) => {
        response.setHeader('Podium-Talk', '1')
        if (request.url === WORKER_URL) response.setHeader('Content-Type', 'text/javascript').end(worker)
        else next()
      })
    },
    transformIndexHtml: {
      // Before Vite adds a script of its own.
      order: 'pre',
      handler: html => ({
        html: html.replace(RE_ENTRY_SCRIPT, (_, entry: string) => renderLoader(entry)),
        tags: [WAIT_FOR_LOADER],
      }),
    },
  }
}
