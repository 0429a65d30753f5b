/** Runs the cluster that all windows of a deck share in the dev server, and serves it to a real kubectl. */
import type { RemoteConnection } from '#cluster/simulation'
import type { HostMessage, HostRequest } from './protocol.ts'
import { readMessages } from '#client/catalogs'
import { createStatusError, getRequestInfo } from '#cluster/apiserver'
import { running } from '#scenes/script'
import { DEFAULT_CHECKPOINT } from '#scenes/slide'
import { createDriver } from '../playback-driver.ts'
import { connectToDriver } from '../server/driver-connection.ts'
import { prepareKubectlInstructions } from '../server/kubeconfig.ts'
import { serveConnection } from '../server/serve.ts'
import { createClusterHost } from './host.ts'

/** The error that kubectl shows while no scene is interactive. It lists the slides that have one. */
function formatNoClusterMessage(slides: readonly number[]): string {
  if (!slides.length)
    return 'no slide of this talk has a scene or an exercise to show it: podium cluster serves one without slides'
  const list = slides.length > 6 ? `${slides.slice(0, 5).join(', ')} … ${slides.at(-1)}` : slides.join(', ')
  return `the slides show no cluster yet: open one with a scene or an exercise (${list}) and press t there`
}

/**
 * @param kubeconfig the file to add the cluster to
 * @param broadcast sends a message to every window
 * @param getSceneSlides returns the current numbers of the slides with a scene
 */
export async function serveDeckCluster(
  kubeconfig: string,
  broadcast: (message: HostMessage) => void,
  getSceneSlides: () => readonly number[],
) {
  const host = createClusterHost(
    view => broadcast({ view }),
    async language => readMessages(language),
  )
  // Only answers discovery requests. Its objects aren't served, because changes to them would be invisible.
  const idleDriver = createDriver(running(), DEFAULT_CHECKPOINT, undefined, () => {})
  const connection = connectToDriver(() => host.driver() ?? idleDriver)
  const open: RemoteConnection['open'] = (request, listener) => {
    if (host.driver() || !getRequestInfo(request).isResource) return connection.open(request, listener)
    listener.answer(createStatusError(503, formatNoClusterMessage(getSceneSlides()), 'ServiceUnavailable').response)
    listener.end?.()
    return () => {}
  }
  const served = await serveConnection({ ...connection, open })
  return {
    answer: (request: HostRequest, send: (message: HostMessage) => void) => host.answer(request, send),
    /** Instructions to print in the terminal. */
    invitation:
      'To use kubectl with the cluster of interactive mode (key t), run this in another terminal:\n\n' +
      `${prepareKubectlInstructions(kubeconfig, served)}\n`,
    async close() {
      host.driver()?.end()
      idleDriver.end()
      await served.close()
    },
  }
}
