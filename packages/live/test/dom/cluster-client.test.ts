import { flushPromises } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { createClusterClient } from '../../src/ui/cluster-client.ts'

let arrive: (beginning: unknown) => void
vi.mock('../../src/ui/load-scene-step.ts', () => ({
  loadSceneStep: () => new Promise(resolve => (arrive = resolve)),
}))

afterEach(() => vi.unstubAllGlobals())

/** Returns the names of the requests that the worker gets. */
function stubWorker(): string[] {
  const requests: string[] = []
  vi.stubGlobal(
    'Worker',
    class {
      private listen = (_: { data: unknown }) => {}
      addEventListener(type: string, listen: typeof this.listen) {
        if (type === 'message') this.listen = listen
      }

      postMessage({ call, name }: { call: number; name: string }) {
        requests.push(name)
        this.listen({ data: { call, answer: name === 'type' ? name : undefined } })
      }
    },
  )
  return requests
}

it('queues requests until the cluster has loaded', async () => {
  const requests = stubWorker()
  const cluster = createClusterClient()
  void cluster.begin('node-lost/0', { language: 'en', isTall: false })
  const answer = cluster.ask('type', 'kubectl get pods')
  await flushPromises()
  expect(requests).toEqual([])
  arrive({})
  expect(await answer).toBe('type')
  expect(requests).toEqual(['begin', 'type'])
})

it('runs a command only after saved work is restored', async () => {
  const requests = stubWorker()
  const cluster = createClusterClient()
  void cluster.begin('node-lost/0', { language: 'en', isTall: false })
  void cluster.restore({ history: { beginning: 'node-lost/0', actions: [] }, now: 0 }, ['*'])
  const answer = cluster.ask('type', 'kubectl delete deploy old')
  arrive({})
  await answer
  expect(requests).toEqual(['begin', 'start', 'inspect', 'type'])
})
