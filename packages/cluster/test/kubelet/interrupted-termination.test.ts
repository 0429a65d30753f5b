import type { KubeletTestCluster } from './test-cluster.ts'
import { describe, expect, it } from 'vitest'
import { getContainerdName, getContainerdState, killProgram } from '../../src/kubelet/containerd.ts'
import { cutNode } from '../../src/kubelet/node-actors.ts'
import { applyOperations, createPod, getPod, hasPod, startTestCluster } from './test-cluster.ts'

const runtime = getContainerdName('node-1')
const sidecar = { name: 'logs', image: 'busybox:1.37', command: ['sleep', '3600'], restartPolicy: 'Always' as const }

const deletePod = ({ ask }: KubeletTestCluster) => ask('DELETE', '/api/v1/namespaces/default/pods/web')

function expectPodRemoved(world: KubeletTestCluster) {
  world.pass(90_000)

  const { containers, sandboxes } = getContainerdState(world.simulation, 'node-1')
  expect(hasPod(world, 'web')).toBe(false)
  expect({ containers, sandboxes }).toEqual({ containers: {}, sandboxes: {} })
}

describe.each([0, 5_000])('when the runtime is stopped for %i ms', downtime => {
  it.each([
    ['is creating its sandbox', 144, 'nginx:1.29'],
    ['is pulling its image', 500, 'nginx:1.29'],
    ['cannot pull its image', 5_000, 'nginx:missing'],
    ['is running', 5_000, 'nginx:1.29'],
  ])('deletes a pod that %s', (_, age, image) => {
    const world = startTestCluster()
    createPod(world, 'web', { image })
    world.pass(age)

    applyOperations(world, { op: 'stop', actor: runtime })
    deletePod(world)
    world.pass(downtime)
    applyOperations(world, { op: 'start', actor: runtime })

    expectPodRemoved(world)
  })

  it('deletes a pod whose sidecar was stopping', () => {
    const world = startTestCluster()
    createPod(world, 'web', { initContainers: [sidecar] })
    world.pass(10_000)
    deletePod(world)
    world.pass(5_000)
    expect(hasPod(world, 'web')).toBe(true)

    applyOperations(world, { op: 'stop', actor: runtime })
    world.pass(downtime)
    applyOperations(world, { op: 'start', actor: runtime })

    expectPodRemoved(world)
  })
})

it('deletes a pod that finished while its node was unreachable', () => {
  const world = startTestCluster()
  createPod(world, 'web', { restartPolicy: 'Never' })
  world.pass(5_000)

  applyOperations(world, ...cutNode(world.simulation, 'node-1', 'cut'), killProgram('node-1', 'default/web'))
  world.pass(5_000)
  deletePod(world)
  applyOperations(world, ...cutNode(world.simulation, 'node-1', 'heal'))

  expectPodRemoved(world)
})

it('deletes a pod whose container exits during its preStop hook', () => {
  const world = startTestCluster()
  createPod(world, 'web', { container: { lifecycle: { preStop: { sleep: { seconds: 10 } } } } })
  world.pass(5_000)
  deletePod(world)
  world.pass(1_000)

  applyOperations(world, killProgram('node-1', 'default/web'))

  expectPodRemoved(world)
})

it('does not delay a deletion when the relist reports an earlier exit', () => {
  const world = startTestCluster()
  createPod(world, 'web')
  world.pass(5_100)

  applyOperations(world, killProgram('node-1', 'default/web'))
  deletePod(world)
  world.pass(1_200)

  expect(hasPod(world, 'web')).toBe(false)
})

it('leaves a finished pod unchanged when the runtime restarts', () => {
  const world = startTestCluster()
  createPod(world, 'web', { restartPolicy: 'Never', initContainers: [sidecar] })
  world.pass(10_000)
  applyOperations(world, killProgram('node-1', 'default/web', { container: 'web' }))
  world.pass(60_000)
  const finished = getPod(world, 'web')
  expect(finished.status!.phase).toBe('Failed')

  applyOperations(world, { op: 'stop', actor: runtime }, { op: 'start', actor: runtime })
  world.pass(60_000)

  expect(getPod(world, 'web')).toEqual(finished)
})
