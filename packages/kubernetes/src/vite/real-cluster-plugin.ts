import type { Plugin } from 'vite'
import process from 'node:process'
import { STEPS_PATH } from '#live/protocol'

/**
 * Implements `dev --context`: interactive mode shows a real cluster. The dev server reads it, and `guard/plugin.ts`
 * restricts the data to the talk's own pages.
 */
export function createRealClusterPlugin(): Plugin {
  const { VITE_PODIUM_CONTEXT: context, PODIUM_NAMESPACE: namespace } = process.env
  return {
    name: 'podium:real-cluster',
    apply: 'serve',
    async configureServer({ middlewares, httpServer }) {
      if (context === undefined || !httpServer) return
      const { startStepServer } = await import('#live/step-server')
      const { answer, ended, end } = startStepServer({ context, ...(namespace !== undefined && { namespace }) }, line =>
        console.error(line),
      )
      // The talk continues without the cluster.
      ended.catch((error: Error) => console.error(error.message))
      middlewares.use(`/${STEPS_PATH}`, answer)
      httpServer.once('listening', () =>
        setTimeout(
          () =>
            console.log(
              `\nInteractive mode (key t) shows ${context}, ` +
                `${namespace === undefined ? 'all namespaces' : `namespace ${namespace}`}. ` +
                'It is read-only: run kubectl in another terminal.\n',
            ),
          1_500,
        ),
      )
      httpServer.once('close', end)
    },
  }
}
