import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import type { HostRequest } from '#live/protocol'
import process from 'node:process'
import { HMR_CHANNEL } from '#live/protocol'

/**
 * Implements `dev --cluster`: runs the slides' cluster in the dev server, where a real kubectl can reach it. Pages use
 * Vite's WebSocket, which `guard/plugin.ts` restricts to the talk's own pages.
 */
export function createServedClusterPlugin({ data }: Pick<ResolvedSlidevOptions, 'data'>): Plugin {
  const kubeconfig = process.env.VITE_PODIUM_SERVED
  return {
    name: 'podium:served-cluster',
    apply: 'serve',
    async configureServer({ ws, httpServer }) {
      if (!kubeconfig || !httpServer) return
      // Imported lazily, because it loads the whole simulator.
      const { serveDeckCluster } = await import('#live/deck-server')
      const { answer, invitation, close } = await serveDeckCluster(
        kubeconfig,
        message => ws.send(HMR_CHANNEL, message),
        () => data.slides.flatMap(({ content }, at) => (/<(?:Scene|PracticeTask)\b/.test(content) ? [at + 1] : [])),
      )
      ws.on(HMR_CHANNEL, (request: HostRequest, client) => {
        // A cluster error must not stop the talk.
        answer(request, message => client.send(HMR_CHANNEL, message)).catch(error => console.error(error))
      })
      // Print after Slidev's startup output.
      httpServer.once('listening', () => setTimeout(() => console.log(`\n${invitation}`), 1_500))
      httpServer.once('close', () => void close())
    },
  }
}
