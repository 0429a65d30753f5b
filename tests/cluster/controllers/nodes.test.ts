import type { Node, Pod } from '../../../cluster/objects.ts'
import { describe, expect, it } from 'vitest'
import { readyStatus } from '../../../cluster/controllers/nodelifecycle/taints.ts'
import { deployment, World } from './world.ts'

function taintsOf(world: World, name: string) {
  return world
    .ask<Node>('GET', `/api/v1/nodes/${name}`)
    .spec!
    .taints
    ?.map(({ key, effect }) => `${key.split('/')[1]}:${effect}`) ?? []
}
const names = (count: number, from = 1) => Array.from({ length: count }, (_, index) => `node-${from + index}`)
function driven(world: World, nodes: string[]) {
  return nodes.filter(name => taintsOf(world, name).includes('unreachable:NoExecute'))
}

describe('a node whose kubelet falls silent', () => {
  it('is Unknown after 50 s, tainted at once, and its pods are not ready', () => {
    const world = new World({ nodes: 3 })
    world.create('deployments', deployment('web'))
    world.pass(500)
    world.run()
    world.live(40, ['node-1', 'node-2'])
    expect(readyStatus(world.ask<Node>('GET', '/api/v1/nodes/node-3'))).toBe('True')
    world.live(20, ['node-1', 'node-2'])
    expect(readyStatus(world.ask<Node>('GET', '/api/v1/nodes/node-3'))).toBe('Unknown')
    expect(taintsOf(world, 'node-3')).toEqual(['unreachable:NoSchedule', 'unreachable:NoExecute'])
    expect(world.events('node-3')).toContain('Node node-3 status is now: NodeNotReady')
    const [lost] = world.list<Pod>('pods').filter(({ spec }) => spec.nodeName === 'node-3')
    expect(lost!.status!.conditions!.find(({ type }) => type === 'Ready')).toMatchObject({ status: 'False' })
    expect(world.events(lost!.metadata.name!)).toContain('Node is not ready')
  })

  it('loses its taints when the kubelet is back', () => {
    const world = new World()
    world.live(60, ['node-1'])
    expect(driven(world, ['node-2'])).toEqual(['node-2'])
    const node = world.ask<Node>('GET', '/api/v1/nodes/node-2')
    world.ask('PATCH', '/api/v1/nodes/node-2/status', {
      status: {
        conditions: node.status!.conditions!.map(each => ({
          ...each,
          status: each.type === 'Ready' ? 'True' : 'False',
        })),
      },
    })
    world.live(10)
    expect(taintsOf(world, 'node-2')).toEqual([])
  })
})

describe('many nodes lost at once', () => {
  it('are tainted one each 10 s while fewer than three are lost', () => {
    const world = new World({ nodes: 4 })
    world.live(56, names(2))
    expect(driven(world, names(4))).toHaveLength(1)
    world.live(12, names(2))
    expect(driven(world, names(4))).toHaveLength(2)
  })

  it('are not tainted further when more than half of a small zone is gone', () => {
    const world = new World({ nodes: 5 })
    world.live(120, names(2))
    expect(driven(world, names(5)).length).toBeLessThanOrEqual(1)
  })

  it('keep their pods when nobody is left', () => {
    const world = new World({ nodes: 2 })
    world.live(120, [])
    expect(names(2).map(name => taintsOf(world, name))).toEqual([
      ['unreachable:NoSchedule'],
      ['unreachable:NoSchedule'],
    ])
  })
})

it('a cordoned node takes no new pods', () => {
  const world = new World()
  world.ask('PATCH', '/api/v1/nodes/node-1', { spec: { unschedulable: true } })
  world.pass(300)
  expect(taintsOf(world, 'node-1')).toEqual(['unschedulable:NoSchedule'])
  world.ask('PATCH', '/api/v1/nodes/node-1', { spec: { unschedulable: false } })
  world.pass(300)
  expect(taintsOf(world, 'node-1')).toEqual([])
})

describe('pods on a lost node', () => {
  it('are evicted after five minutes, and others run elsewhere', () => {
    const world = new World({ nodes: 3 })
    world.create('deployments', deployment('web'))
    world.pass(500)
    world.run()
    const [lost] = world.list<Pod>('pods').filter(({ spec }) => spec.nodeName === 'node-3')
    const { name } = lost!.metadata
    world.live(300, names(2))
    expect(world.list('pods')).toHaveLength(3)
    world.live(60, names(2))
    const evicted = world.get<Pod>('pods', name!)
    expect(evicted.metadata.deletionTimestamp).toBeDefined()
    expect(evicted.status!.conditions).toContainEqual(
      expect.objectContaining({ type: 'DisruptionTarget', reason: 'DeletionByTaintManager' }),
    )
    expect(world.events(name!)).toContain(`Marking for deletion Pod default/${name}`)
    expect(world.list<Pod>('pods').filter(({ spec }) => spec.nodeName !== 'node-3')).toHaveLength(3)
  })

  it('stay when the node is back in time', () => {
    const world = new World({ nodes: 2 })
    world.create('deployments', deployment('web'))
    world.pass(500)
    world.run()
    world.live(100, ['node-1'])
    const node = world.ask<Node>('GET', '/api/v1/nodes/node-2')
    world.ask('PATCH', '/api/v1/nodes/node-2/status', {
      status: {
        conditions: node.status!.conditions!.map(each => ({
          ...each,
          status: each.type === 'Ready' ? 'True' : 'False',
        })),
      },
    })
    world.live(400)
    const pods = world.list<Pod>('pods')
    expect(pods).toHaveLength(3)
    expect(pods.every(({ metadata }) => !metadata.deletionTimestamp)).toBe(true)
    const { name } = pods.find(({ spec }) => spec.nodeName === 'node-2')!.metadata
    expect(world.events(name!)).toContain(`Cancelling deletion of Pod default/${name}`)
  })

  it('are taken away when the node itself is deleted', () => {
    const world = new World({ nodes: 3 })
    world.create('deployments', deployment('web'))
    world.pass(500)
    world.run()
    world.ask('DELETE', '/api/v1/nodes/node-3')
    world.live(90, names(2))
    expect(world.list<Pod>('pods').map(({ spec }) => spec.nodeName).sort()).toEqual(['node-1', 'node-1', 'node-2'])
    expect(world.events('node-3')).toContain('Node node-3 event: Removing Node node-3 from Controller')
  })
})

it('every node has a range of addresses of its own', () => {
  const world = new World({ nodes: 3 })
  expect(
    world
      .list<Node>('nodes')
      .map(({ spec }) => spec!.podCIDR)
      .sort(),
  ).toEqual(['10.244.1.0/24', '10.244.2.0/24', '10.244.3.0/24'])
})
