import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'

/**
 * Lets the last of two quick saves count. Vite throws away what it is just making of a module only if that module's
 * own file changes (`lastInvalidationTimestamp` in its `transformRequest.ts`). A slide has no file: it would stay
 * what the first save made it, in all windows and after a reload too.
 */
export function freshSlides({ data }: { data: Pick<ResolvedSlidevOptions['data'], 'watchFiles'> }): Plugin {
  return {
    name: 'podium:fresh-slides',
    apply: 'serve',
    hotUpdate: {
      // Slidev has named the slides that differ by now.
      order: 'post',
      handler({ file, modules }) {
        if (data.watchFiles[file])
          modules.forEach(module => this.environment.moduleGraph.invalidateModule(module))
      },
    },
  }
}
