/** Adapts a driver's cluster to the API that the built-in kubectl uses. */
import type { WatchEvent } from '#cluster/apiserver'
import type { KubectlApi } from '#cluster/kubectl'
import type { ClusterDriver } from './playback-driver.ts'
import { getApiServer } from '#cluster/apiserver'
import { connect } from '#cluster/simulation'
import { isWrite } from './cluster-run.ts'

/** Wall-clock interval at which watches are polled for events. */
const POLL_INTERVAL_MS = 60

const delay = (ms: number) => new Promise<void>(resolve => setTimeout(resolve, ms))

/**
 * @param driver runs the cluster
 * @param name timeline label for the changes made through this API
 * @param interrupt ends a sleep early
 */
export function createKubectlApi(driver: ClusterDriver, name: string, interrupt?: AbortSignal): KubectlApi {
  // A command that sends several requests appears on the timeline once.
  let isNamed = false
  return {
    async ask(request) {
      const isChange = isWrite(request)
      const response = driver.request(request, isChange && !isNamed ? name : undefined)
      isNamed ||= isChange
      if (!response)
        throw new Error('The connection to the server was refused - did you specify the right host or port?')
      return response
    },
    async *watch(request, signal) {
      driver.wake()
      const { cluster } = driver.run
      const connection = connect(cluster)
      const events: WatchEvent[] = []
      let isEnded = false
      const close = connection.open(request, {
        answer: ({ watch }) => (isEnded = !watch),
        event: event => events.push(event),
        end: () => (isEnded = true),
      })
      // Seeking replaces the cluster, which ends its watches.
      while (!signal.aborted && driver.run.cluster === cluster) {
        connection.deliver()
        yield* events.splice(0)
        if (isEnded) return
        await delay(POLL_INTERVAL_MS)
      }
      close()
    },
    now: () => getApiServer(driver.run.cluster).epoch + driver.run.cluster.now,
    async sleep(ms) {
      driver.wake()
      const { cluster } = driver.run
      const end = cluster.now + ms
      while (driver.run.cluster === cluster && cluster.now < end && !interrupt?.aborted) await delay(POLL_INTERVAL_MS)
    },
  }
}
