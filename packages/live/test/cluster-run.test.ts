import type { ClusterRun } from '../src/cluster-run.ts'
import { beforeAll, describe, expect, it } from 'vitest'
import { deserializeSimulation, serializeSimulation } from '#cluster/checkpoint'
import { connect, list } from '#cluster/simulation'
import { running } from '#scenes/script'
import { advanceRun, createRun, performAction, seekRun, sendRunRequest, syncRun } from '../src/cluster-run.ts'
import { getSwitches } from '../src/switches.ts'

function createScaleRequest(replicas: number) {
  return {
    method: 'PATCH',
    path: '/apis/apps/v1/namespaces/default/deployments/web',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { spec: { replicas } },
  }
}
const getPodNames = ({ cluster }: ClusterRun) => list(cluster, 'pods').map(({ metadata }) => metadata.name)
const advanceBy = (run: ClusterRun, ms: number) => advanceRun(run, run.cluster.now + ms)

describe('a running cluster', () => {
  let start: string
  const createFreshRun = () => createRun('test', deserializeSimulation(start))
  beforeAll(() => {
    start = serializeSimulation(running())
  })

  /** Stops a node, reads, scales and waits. */
  function createSampleRun(): ClusterRun {
    const run = createFreshRun()
    advanceBy(run, 1_234)
    performAction(run, { name: 'stop node-2', does: { verb: 'stop', id: 'node-2' } })
    advanceBy(run, 45_678)
    expect(sendRunRequest(run, { method: 'GET', path: '/api/v1/nodes' })?.status).toBe(200)
    expect(sendRunRequest(run, createScaleRequest(5), 'scale to 5')?.status).toBe(200)
    advanceBy(run, 3_000)
    performAction(run, { name: 'start node-2', does: { verb: 'start', id: 'node-2' } })
    advanceBy(run, 20_000)
    return run
  }

  it('reaches the same state when its history is replayed', () => {
    const run = createSampleRun()
    const other = createFreshRun()
    syncRun(other, JSON.parse(JSON.stringify({ history: run.history, now: run.cluster.now })))
    expect(getPodNames(run)).toHaveLength(5)
    expect(serializeSimulation(other.cluster)).toBe(serializeSimulation(run.cluster))
  })

  it('rewinds to any time and returns to the same state', () => {
    const run = createSampleRun()
    const [end, text] = [run.cluster.now, serializeSimulation(run.cluster)]
    seekRun(run, run.history.actions[1]!.at - 1)
    expect(getPodNames(run)).toHaveLength(3)
    expect(run.history.actions).toHaveLength(3)
    seekRun(run, end)
    expect(serializeSimulation(run.cluster)).toBe(text)
  })

  it('can rewind to each of two simultaneous actions', () => {
    const run = createFreshRun()
    performAction(run, { name: 'stop node-2', does: { verb: 'stop', id: 'node-2' } })
    performAction(run, { name: 'stop node-1', does: { verb: 'stop', id: 'node-1' } })
    const getStoppedIds = () =>
      getSwitches(run.cluster)
        .filter(({ state }) => state === 'off')
        .map(({ id }) => id)
    expect(getStoppedIds()).toEqual(['node-1', 'node-2'])
    seekRun(run, run.history.actions[0]!.at + 12)
    expect(getStoppedIds()).toEqual(['node-2'])
  })

  it('can rewind to before an action performed at the start', () => {
    const run = createFreshRun()
    const beginning = run.cluster.now
    sendRunRequest(run, createScaleRequest(5), 'scale to 5')
    seekRun(run, beginning)
    expect(run.done).toBe(0)
  })

  it('branches from an earlier time, and a follower takes the same branch', { tags: 'slow' }, () => {
    const run = createSampleRun()
    const other = createFreshRun()
    syncRun(other, { history: run.history, now: run.cluster.now })
    seekRun(run, run.history.actions[1]!.at - 1)
    sendRunRequest(run, createScaleRequest(1), 'scale to 1')
    advanceBy(run, 60_000)
    expect(run.history.actions.map(({ name }) => name)).toEqual(['stop node-2', 'scale to 1'])
    expect(getPodNames(run).length).toBeLessThan(3)
    syncRun(other, { history: run.history, now: run.cluster.now })
    expect(serializeSimulation(other.cluster)).toBe(serializeSimulation(run.cluster))
  })

  it('is unaffected by a watcher that disconnects', () => {
    const run = createFreshRun()
    const close = connect(run.cluster).open({ method: 'GET', path: '/api/v1/pods?watch=1' }, { answer: () => {} })
    advanceBy(run, 1_000)
    close()
    expect(sendRunRequest(run, createScaleRequest(5), 'scale to 5')?.status).toBe(200)
    advanceBy(run, 10_000)
    const other = createFreshRun()
    syncRun(other, { history: run.history, now: run.cluster.now })
    expect(list(other.cluster, 'pods')).toEqual(list(run.cluster, 'pods'))
  })

  it('returns no response while the API server is stopped', () => {
    const run = createFreshRun()
    performAction(run, { does: { verb: 'stop', id: 'api-server' } })
    expect(sendRunRequest(run, createScaleRequest(5))).toBeUndefined()
    expect(sendRunRequest(run, { method: 'GET', path: '/api/v1/nodes' })).toBeUndefined()
  })
})
