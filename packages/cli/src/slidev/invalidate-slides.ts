import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'

/**
 * Makes the last of two quick saves win. Vite discards an in-flight transform only if the module's own file changes
 * (`lastInvalidationTimestamp` in its `transformRequest.ts`). Slides are virtual modules, so the first save's result
 * would stay cached, even across reloads.
 */
export function createInvalidateSlidesPlugin({
  data,
}: {
  data: Pick<ResolvedSlidevOptions['data'], 'watchFiles'>
}): Plugin {
  return {
    name: 'podium:invalidate-slides',
    apply: 'serve',
    hotUpdate: {
      // Run after Slidev has listed the changed slides.
      order: 'post',
      handler({ file, modules }) {
        if (data.watchFiles[file]) modules.forEach(module => this.environment.moduleGraph.invalidateModule(module))
      },
    },
  }
}
