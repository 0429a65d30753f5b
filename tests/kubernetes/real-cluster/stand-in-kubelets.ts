import type { RealControlPlane } from './real-control-plane.ts'
import { setTimeout as sleep } from 'node:timers/promises'

const READY = { type: 'Ready', status: 'True' }

async function syncNodes({ send }: RealControlPlane): Promise<void> {
  const { items } = await send('GET', '/api/v1/nodes')

  for (const { metadata, status } of items) {
    if (!status.conditions)
      await send('PATCH', `/api/v1/nodes/${metadata.name}/status`, { status: { conditions: [READY] } })
  }
}

async function syncPods({ send }: RealControlPlane): Promise<void> {
  const { items } = await send('GET', '/api/v1/pods?fieldSelector=spec.nodeName!=')

  for (const { metadata, status } of items) {
    const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`
    if (metadata.deletionTimestamp)
      await send('DELETE', path, { gracePeriodSeconds: 0, preconditions: { uid: metadata.uid } })
    else if (status.phase === 'Pending')
      await send('PATCH', `${path}/status`, { status: { phase: 'Running', conditions: [READY] } })
  }
}

/** Reports nodes as Ready and bound pods as Running, and confirms deletions. Returns a function that stops them. */
export function startKubelets(controlPlane: RealControlPlane): () => Promise<void> {
  const controller = new AbortController()

  async function syncUntilStopped(): Promise<void> {
    while (!controller.signal.aborted) {
      await syncNodes(controlPlane)
      await syncPods(controlPlane)
      await sleep(200)
    }
  }

  const stopped = syncUntilStopped()
  return () => {
    controller.abort()
    return stopped
  }
}
