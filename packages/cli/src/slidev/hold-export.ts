import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import process from 'node:process'

const HOLD_URL = '/__podium/print'

/**
 * Keeps a request open until every slide has rendered and the DOM has stopped changing. Must be self-contained: it is
 * inlined in the print page.
 */
function holdPrint(url: string): void {
  if (!new URLSearchParams(location.search).has('print')) return
  const controller = new AbortController()
  fetch(url, { signal: controller.signal }).catch(() => {})
  let [elements, since] = [0, 0]
  const pollTimer = setInterval(() => {
    const count = document.getElementsByTagName('*').length
    const isRendered =
      document.querySelector('.print-slide-container') && !document.querySelector('.slidev-slide-loading')
    if (!isRendered || count !== elements) [elements, since] = [count, performance.now()]
    else if (performance.now() - since > 1000) controller.abort(clearInterval(pollTimer))
  }, 100)
}

/**
 * Delays a plain `slidev export`, which prints after 500 ms of network idle. On a busy machine, or while Vite
 * pre-bundles dependencies, that is too early and gives blank pages. An open request makes it wait.
 */
export function createHoldExportPlugin({ mode, utils }: ResolvedSlidevOptions): Plugin {
  // A site that offers a PDF needs the print view, because the PDF is printed from it.
  if (mode === 'build' && process.env.VITE_PODIUM_PDF) utils.define.__SLIDEV_FEATURE_PRINT__ = 'true'
  return {
    name: 'podium:hold-export',
    apply: () => mode === 'export',
    configureServer({ middlewares }) {
      // Never responds. The page aborts the request.
      middlewares.use(HOLD_URL, () => {})
    },
    transformIndexHtml: () => [{ tag: 'script', children: `(${holdPrint})(${JSON.stringify(HOLD_URL)})` }],
  }
}
