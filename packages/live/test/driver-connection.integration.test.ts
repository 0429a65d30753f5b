import type { WatchEvent } from '#cluster/apiserver'
import { execFile, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { serializeSimulation } from '#cluster/checkpoint'
import { running } from '#scenes/script'
import { createDriver } from '../src/playback-driver.ts'
import { connectToDriver } from '../src/server/driver-connection.ts'
import { serveDeckCluster } from '../src/ui/serve-deck-cluster.ts'
import { createKubectlEnv, KUBECTL_PATH } from './real-kubectl.ts'

const driver = createDriver(running(), 'test', undefined, () => {})
const connection = connectToDriver(() => driver)
afterAll(() => {
  connection.stop()
  driver.end()
})

const deployment = '/apis/apps/v1/namespaces/default/deployments/web'
function createScaleRequest(replicas: number) {
  return {
    method: 'PATCH',
    path: `${deployment}?fieldManager=kubectl`,
    headers: {
      'content-type': 'application/merge-patch+json',
      'kubectl-command': 'kubectl scale',
      'kubectl-session': 'x',
    },
    body: JSON.stringify({ spec: { replicas } }),
  }
}

function sendRequest(request: Parameters<typeof connection.open>[0]) {
  let status = 0
  connection.open(request, { answer: answer => (status = answer.status) })
  return status
}

it("adds writes to the timeline under the kubectl command's name, but not reads or rejected writes", () => {
  expect(sendRequest({ method: 'GET', path: deployment })).toBe(200)
  expect(sendRequest(createScaleRequest(-1))).toBe(422)
  expect(sendRequest(createScaleRequest(4))).toBe(200)
  expect(driver.run.history.actions.map(({ name }) => name)).toEqual(['scale deployments web'])
  // The history must survive JSON, because links contain it.
  expect(JSON.parse(JSON.stringify(driver.run.history))).toEqual(driver.run.history)
})

it('ends a watch on rewind, since its events are undone', async () => {
  const events: WatchEvent[] = []
  let isEnded = false
  driver.setPace(10)
  connection.open(
    { method: 'GET', path: '/api/v1/namespaces/default/pods?watch=true' },
    { answer: () => {}, event: event => events.push(event), end: () => (isEnded = true) },
  )
  await expect.poll(() => events.length).toBeGreaterThanOrEqual(3)
  expect(isEnded).toBe(false)
  driver.goTo(driver.run.history.actions[0]!.at - 1)
  await expect.poll(() => isEnded).toBe(true)
})

it('starts a new cluster for a watch, but not a rewound one for a client that reconnects', () => {
  const paused = createDriver(running(), 'test', undefined, () => {})
  const { open, stop } = connectToDriver(() => paused)
  onTestFinished(stop)
  onTestFinished(paused.end)
  const readPods = (query = '') => open({ method: 'GET', path: `/api/v1/pods${query}` }, { answer: () => {} })
  paused.startOnAction()

  readPods()
  expect(paused.pace).toBe(0)
  readPods('?watch=true')
  expect(paused.pace).toBe(1)

  paused.goTo(paused.run.cluster.now)
  readPods('?watch=true')
  expect(paused.pace).toBe(0)
})

it('skips to the next change: a stopped node is NotReady after about 40 s, and its pods are evicted after 5 min', async () => {
  const changeTimes: number[] = []
  const other = createDriver(
    running(),
    'test',
    undefined,
    ({ run }, isNews) => isNews && changeTimes.push(run.cluster.now),
  )
  try {
    other.toggle({ verb: 'stop', id: 'node-2' })
    const stopped = other.run.cluster.now
    const getSecondsSinceStop = () => (changeTimes.at(-1)! - stopped) / 1000
    changeTimes.length = 0
    other.skipAhead()
    await expect.poll(getSecondsSinceStop).toBeGreaterThan(30)
    expect(getSecondsSinceStop()).toBeLessThan(60)
    while (getSecondsSinceStop() < 60) {
      const { length } = changeTimes
      other.skipAhead()
      await expect.poll(() => changeTimes.length).toBeGreaterThan(length)
    }
    expect(getSecondsSinceStop()).toBeGreaterThan(300)
    expect(getSecondsSinceStop()).toBeLessThan(400)
  } finally {
    other.end()
  }
})

it.skipIf(spawnSync(KUBECTL_PATH, ['version', '--client']).status !== 0)(
  'tells kubectl which slides to open while no scene is interactive (needs kubectl)',
  { tags: 'full' },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'podium-slides-'))
    const kubeconfig = join(folder, 'config')
    const { answer, close } = await serveDeckCluster(
      kubeconfig,
      () => {},
      () => [4, 8],
    )
    const getNodes = () =>
      new Promise<string>(resolve =>
        execFile(
          KUBECTL_PATH,
          ['get', 'nodes', '-o', 'name'],
          { env: createKubectlEnv(folder, kubeconfig) },
          (_, output, errors) => resolve(output + errors),
        ),
      )
    const expectedError =
      'Error from server (ServiceUnavailable): the slides show no cluster yet: ' +
      'open one with a scene or an exercise (4, 8) and press t there\n'
    try {
      expect(await getNodes()).toBe(expectedError)
      const cluster = gzipSync(serializeSimulation(running())).toString('base64')
      await answer(
        {
          call: 1,
          name: 'begin',
          payload: { beginning: { name: 'the-board/2', cluster, frames: [], step: 2 }, language: 'en', isTall: false },
        },
        () => {},
      )
      expect(await getNodes()).toContain('node/node-1')
      await answer({ call: 2, name: 'leave', payload: 'the-board/2' }, () => {})
      expect(await getNodes()).toBe(expectedError)
    } finally {
      await close()
      rmSync(folder, { recursive: true })
    }
  },
)
