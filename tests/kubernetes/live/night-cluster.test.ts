// @module-tag full
import type { HostRequest, RequestName, RequestPayload } from '../../../packages/live/src/ui/protocol.ts'
import type { Scene } from '../../../packages/scenes/src/frames/scene.ts'
import { gzipSync } from 'node:zlib'
import { expect, it, onTestFinished } from 'vitest'
import { checkpoint, deserializeSimulation } from '#cluster/checkpoint'
import { readMessages } from '../../../packages/client/src/locales/read.ts'
import { advanceRun } from '../../../packages/live/src/cluster-run.ts'
import { createClusterHost } from '../../../packages/live/src/ui/host.ts'
import { playWithCheckpoints } from '../../../packages/scenes/src/frames/play.ts'
import { jars, shop } from '../../../talk/components/illustrations/node-jars/story.ts'
import { getBalancerIp } from '../../../talk/scenes/helpers/cloud-story.ts'
import { tryVisit } from '../../../talk/scenes/helpers/visitor-requests.ts'
import nodeLost from '../../../talk/scenes/node-lost.ts'
import nodeSilent from '../../../talk/scenes/node-silent.ts'

const OPTIONS = { language: 'en', isTall: false } as const
const playedScenes = new Map<Scene<null>, ReturnType<typeof playWithCheckpoints>>(
  [nodeSilent, nodeLost].map(scene => [scene, playWithCheckpoints(scene)]),
)

function createWindow() {
  const host = createClusterHost(
    () => {},
    async language => readMessages(language),
  )
  onTestFinished(() => host.driver()?.end())

  let output: string[] = []

  async function ask<N extends RequestName>(name: N, payload: RequestPayload<N>): Promise<unknown> {
    let answer: unknown
    await host.answer({ call: 0, name, payload } as HostRequest, message => {
      if ('printed' in message) output.push(message.printed)
      if ('answer' in message) answer = message.answer
    })
    return answer
  }

  async function type(line: string): Promise<string> {
    output = []
    await ask('type', line)
    return output.join('\n')
  }

  function wait(seconds: number): void {
    const { run } = host.driver()!
    advanceRun(run, run.cluster.now + seconds * 1_000)
  }

  return { ask, type, wait }
}

/** As the T key does. */
async function openStep(scene: Scene<null>, step: number) {
  const { frames, clusters } = playedScenes.get(scene)!
  const cluster = gzipSync(clusters[step]!).toString('base64')
  const window = createWindow()

  await window.ask('begin', { beginning: { name: `${scene.name}/${step}`, cluster, frames, step }, ...OPTIONS })
  await window.ask('pace', 0)
  return window
}

const findRow = (table: string, name: string) => table.split('\n').find(row => row.includes(name))

it('has run B for nine hours behind a load balancer, without an incident', async () => {
  const { type } = await openStep(nodeSilent, 0)

  expect(await type('kubectl get pod B')).toMatch(/fvqk5 +1\/1 +Running +0 +9h$/)
  expect(await type('kubectl get svc web')).toMatch(/LoadBalancer .* 198\.51\.100\.1 +80:30080/)
  expect(await type('kubectl get events -A')).toMatch(/^No resources found/)
  expect(await type('curl 198.51.100.1')).toContain('Welcome to nginx!')
})

it('has the nodes that the earlier slides draw', async () => {
  const { type } = await openStep(nodeSilent, 0)
  const readRequestedCpu = async (node: string) =>
    /^ +cpu +(\d+) \(/m.exec(await type(`kubectl describe node ${node}`))![1]

  for (const { name, cpu } of jars.filter(({ name, lid }) => !lid && name !== 'node-2'))
    expect(await readRequestedCpu(name), name).toBe(String(cpu))
  expect(await readRequestedCpu(shop.node)).toBe(String(shop.asks))
  expect(await readRequestedCpu('node-2')).toBe('2')
  expect(await type('kubectl describe node gpu-1')).toContain('gpu:NoSchedule')
})

it('has room for only one more pod once node-2 is lost', async () => {
  const { type, wait } = await openStep(nodeSilent, 4)
  await type('kubectl scale deploy web --replicas=5')
  wait(5)
  const pods = await type('kubectl get pods -o wide')

  expect(findRow(pods, 'node-3')).toBeUndefined()
  expect(findRow(pods, 'node-5')).toContain('Running')
  expect(pods.match(/Pending/g)).toHaveLength(1)
})

it('keeps node-2 and B, because the machine is only switched off', async () => {
  const { type, wait } = await openStep(nodeLost, 5)
  wait(120)

  expect(await type('kubectl get node node-2')).toContain('NotReady')
  expect(await type('kubectl get pod B')).toContain('Terminating')
})

/** Visits the load balancer, each time in a new copy of a step's cluster. Returns the pods that answered. */
function visitBalancer(scene: Scene<null>, step: number, count: number) {
  const original = deserializeSimulation(playedScenes.get(scene)!.clusters[step]!)

  return Array.from({ length: count }, (_, visit) => {
    const cluster = Object.assign(checkpoint(original), { random: visit })
    return tryVisit(cluster, 'cloud', getBalancerIp(cluster)!, 80).pod
  })
}

it('fails about one visitor in three until the rules change, and then none', () => {
  const failures = visitBalancer(nodeSilent, 1, 60).filter(pod => !pod)

  expect(failures.length).toBeGreaterThan(12)
  expect(failures.length).toBeLessThan(28)
  expect(visitBalancer(nodeLost, 0, 30)).not.toContain(undefined)
})

it.each([
  ['node-silent', nodeSilent, 0],
  ['node-lost', nodeLost, 5],
])('shares %s in a link that is short enough for a QR code', async (_, scene, step) => {
  const { ask, type, wait } = await openStep(scene, step)
  await type('kubectl scale deploy web --replicas=2')
  wait(5)
  const link = (await ask('link', true)) as string
  expect(link.length).toBeLessThan(1_500)

  const other = createWindow()
  expect(await other.ask('open', { link, ...OPTIONS })).toBeUndefined()
  for (const command of ['kubectl get pods -A -o name', 'kubectl get svc web'])
    expect(await other.type(command)).toBe(await type(command))
})
