import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import type { ToHost } from '../components/live/protocol.ts'
import process from 'node:process'
import { channel } from '../components/live/protocol.ts'

/**
 * `dev --cluster`: the cluster that the slides show runs here, and a real kubectl reaches it.
 * The pages talk to it over Vite's own socket, which the guard (`guard/plugin.ts`) opens to the talk's pages alone.
 */
export function servedCluster({ data }: Pick<ResolvedSlidevOptions, 'data'>): Plugin {
  const kubeconfig = process.env.VITE_PODIUM_SERVED
  return {
    name: 'podium:served-cluster',
    apply: 'serve',
    async configureServer({ ws, httpServer }) {
      if (!kubeconfig || !httpServer)
        return
      // The whole model, which no other talk needs here.
      const { serveSlides } = await import('../components/live/serveSlides.ts')
      const { answer, invitation, close } = await serveSlides(
        kubeconfig,
        message => ws.send(channel, message),
        () => data.slides.flatMap(({ content }, at) => (/<(?:Scene|PracticeTask)\b/.test(content) ? [at + 1] : [])),
      )
      ws.on(channel, (asked: ToHost, client) => {
        // What goes wrong in the cluster doesn't end the talk.
        answer(asked, message => client.send(channel, message)).catch(error => console.error(error))
      })
      // After Slidev's own lines.
      httpServer.once('listening', () => setTimeout(() => console.log(`\n${invitation}`), 1_500))
      httpServer.once('close', () => void close())
    },
  }
}
