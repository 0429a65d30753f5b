import { setTimeout as pause } from 'node:timers/promises'
import { expect, it, vi } from 'vitest'
import { getApiServer } from '#cluster/apiserver'
import { connect, kubectl, startCluster } from '#cluster/simulation'
import { followWallClock } from '../src/run-in-real-time.ts'

it('follows the wall clock, and stays stopped after stop()', async () => {
  const cluster = startCluster({ epoch: Date.now() - 10_000 })
  const clock = followWallClock(cluster, connect(cluster))
  await expect.poll(() => Math.abs(getApiServer(cluster).epoch + cluster.now - Date.now())).toBeLessThan(1_500)
  clock.stop()
  const { now } = cluster
  // Connections that close later still call `wake`.
  clock.wake()
  await pause(50)
  expect(cluster.now).toBe(now)
})

it('handles requests while the simulation lags behind', async () => {
  const cluster = startCluster({ epoch: Date.now() - 60_000 })
  kubectl(cluster, {
    method: 'POST',
    path: '/apis/apps/v1/namespaces/default/deployments',
    body: {
      metadata: { name: 'many' },
      spec: {
        replicas: 300,
        selector: { matchLabels: { app: 'many' } },
        template: { metadata: { labels: { app: 'many' } }, spec: { containers: [{ name: 'one', image: 'nginx' }] } },
      },
    },
  })
  // Make each event take one millisecond of CPU time.
  let time = 0
  vi.spyOn(performance, 'now').mockImplementation(() => (time += 1))
  const events: number[] = []
  const clock = followWallClock(cluster, { ...connect(cluster), deliver: () => void events.push(cluster.events) })
  await expect.poll(() => events.length).toBeGreaterThan(50)
  clock.stop()
  vi.restoreAllMocks()
  expect(Math.max(...events.slice(1).map((count, at) => count - events[at]!))).toBeLessThan(50)
})
