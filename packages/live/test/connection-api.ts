import type { ApiResponse, WatchEvent } from '#cluster/apiserver'
import type { KubectlApi } from '#cluster/kubectl'
/** Connects the built-in kubectl to a test cluster. */
import type { ClusterConnection } from '#cluster/simulation'
import { ApiStatusError } from '#cluster/kubectl'

/** `wake` is called after each request to advance the cluster. `sleep` waits in simulated ms. */
export function createConnectionApi(
  connection: ClusterConnection,
  { now, sleep, wake = () => {} }: Pick<KubectlApi, 'now' | 'sleep'> & { wake?: () => void },
): KubectlApi {
  return {
    now,
    sleep,
    ask: request =>
      new Promise((answer, reject) => {
        let answered = false
        connection.open(request, {
          answer(response) {
            answered = true
            answer(response)
          },
          end: () => answered || reject(new Error('The connection to the server was lost')),
        })
        wake()
      }),
    async *watch(request, signal) {
      const events: WatchEvent[] = []
      let isEnded = false
      let errorResponse: ApiResponse | undefined
      let resume = () => {}
      const close = connection.open(request, {
        answer(response) {
          errorResponse = response.watch ? undefined : response
          resume()
        },
        event(event) {
          events.push(event)
          resume()
        },
        end() {
          isEnded = true
          resume()
        },
      })
      const stop = () => resume()
      signal.addEventListener('abort', stop)
      wake()
      try {
        while (!signal.aborted) {
          yield* events.splice(0)
          if (errorResponse) throw new ApiStatusError(errorResponse)
          if (isEnded) return
          if (!events.length && !signal.aborted) {
            await new Promise<void>(resolve => {
              resume = resolve
            })
          }
        }
      } finally {
        signal.removeEventListener('abort', stop)
        close()
        wake()
      }
    },
  }
}
