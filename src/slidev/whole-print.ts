import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import process from 'node:process'

const HOLD = '/__podium/print'

/**
 * Runs in the page to be printed: keeps a request open until every slide is there and nothing is added any more.
 * It can use nothing from around it.
 */
function holdPrint(address: string): void {
  if (!new URLSearchParams(location.search).has('print'))
    return
  const open = new AbortController()
  fetch(address, { signal: open.signal }).catch(() => {})
  let [elements, since] = [0, 0]
  const looking = setInterval(() => {
    const count = document.getElementsByTagName('*').length
    const isWhole = document.querySelector('.print-slide-container') && !document.querySelector('.slidev-slide-loading')
    if (!isWhole || count !== elements)
      [elements, since] = [count, performance.now()]
    else if (performance.now() - since > 1000)
      open.abort(clearInterval(looking))
  }, 100)
}

/**
 * A plain `slidev export` prints as soon as the network has been quiet for half a second. On a busy machine, and
 * whenever Vite has to prepare its packages first, that is before the slides have been drawn, and its pages are white:
 * a request that stays open keeps it waiting.
 */
export function wholePrint({ mode, utils }: ResolvedSlidevOptions): Plugin {
  // A site that offers a PDF has the print view too: it is what is printed.
  if (mode === 'build' && process.env.VITE_PODIUM_PDF)
    utils.define.__SLIDEV_FEATURE_PRINT__ = 'true'
  return {
    name: 'podium:whole-print',
    apply: () => mode === 'export',
    configureServer({ middlewares }) {
      // Nobody answers: the page lets go.
      middlewares.use(HOLD, () => {})
      // Slidev serves this text as it is, without asking plugins.
      utils.indexHtml = utils.indexHtml.replace(
        '<head>',
        () => `<head><script>(${holdPrint})(${JSON.stringify(HOLD)})</script>`,
      )
    },
  }
}
