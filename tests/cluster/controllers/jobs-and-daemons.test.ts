import type { DaemonSet, Job, Pod } from '../../../cluster/objects.ts'
import { describe, expect, it } from 'vitest'
import { timeIn, World } from './world.ts'

function job(spec: object = {}, restartPolicy = 'Never'): Job {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'sum', namespace: 'default' },
    spec: { template: { spec: { restartPolicy, containers: [{ name: 'sum', image: 'busybox' }] } }, ...spec },
  } as Job
}

/** The kubelets' part: pods that run end like this. */
function end(world: World, phase: 'Succeeded' | 'Failed'): void {
  for (const pod of world
    .list<Pod>('pods')
    .filter(({ status, spec }) => spec.nodeName && !['Succeeded', 'Failed'].includes(status!.phase!))) {
    const terminated = {
      exitCode: phase === 'Failed' ? 1 : 0,
      finishedAt: timeIn(world.sim),
      startedAt: timeIn(world.sim),
    }
    world.setStatus(
      pod,
      {
        phase,
        containerStatuses: [
          { name: 'sum', image: 'busybox', imageID: 'x', ready: false, restartCount: 0, state: { terminated } },
        ],
      },
      'False',
    )
  }
  world.pass(500)
}

function conditions(world: World) {
  return world.get<Job>('jobs', 'sum').status!.conditions?.map(({ type, reason }) => `${type} ${reason}`)
}
const running = (world: World) => world.list<Pod>('pods').filter(({ status }) => status!.phase === 'Pending').length

describe('a Job', () => {
  it('runs pods until as many have succeeded as it asks for, a few at a time', () => {
    const world = new World()
    world.create('jobs', job({ completions: 3, parallelism: 2 }))
    world.pass(500)
    expect(running(world)).toBe(2)
    end(world, 'Succeeded')
    expect(running(world)).toBe(1)
    end(world, 'Succeeded')
    expect(world.get<Job>('jobs', 'sum').status).toMatchObject({ succeeded: 3, completionTime: expect.any(String) })
    expect(conditions(world)).toEqual(['SuccessCriteriaMet CompletionsReached', 'Complete CompletionsReached'])
    expect(world.events('sum')).toContain('Job completed')
    expect(world.list<Pod>('pods').every(({ metadata }) => !metadata.finalizers)).toBe(true)
  })

  it('waits longer after each failure, and gives up in the end', () => {
    const world = new World()
    world.create('jobs', job({ backoffLimit: 2 }))
    world.pass(500)
    end(world, 'Failed')
    world.live(8)
    expect(running(world)).toBe(0)
    world.live(4)
    expect(running(world)).toBe(1)
    end(world, 'Failed')
    world.live(15)
    expect(running(world)).toBe(0)
    world.live(7)
    expect(running(world)).toBe(1)
    end(world, 'Failed')
    expect(conditions(world)).toEqual(['FailureTarget BackoffLimitExceeded', 'Failed BackoffLimitExceeded'])
    expect(world.events('sum')).toContain('Job has reached the specified backoff limit')
    expect(world.get<Job>('jobs', 'sum').status!.failed).toBe(3)
  })

  it('that takes too long is ended with its pods', () => {
    const world = new World()
    world.create('jobs', job({ activeDeadlineSeconds: 20 }))
    world.live(25)
    expect(conditions(world)).toEqual(['FailureTarget DeadlineExceeded'])
    world.run()
    world.pass(500)
    expect(conditions(world)).toEqual(['FailureTarget DeadlineExceeded', 'Failed DeadlineExceeded'])
  })

  it('goes by itself some time after its end, if it is told to', () => {
    const world = new World()
    world.create('jobs', job({ ttlSecondsAfterFinished: 10 }))
    world.pass(500)
    end(world, 'Succeeded')
    expect(world.list('jobs')).toHaveLength(1)
    world.live(12)
    expect([world.list('jobs'), world.list('pods')]).toEqual([[], []])
  })

  it('that is deleted takes its pods along', () => {
    const world = new World()
    world.create('jobs', job())
    world.pass(500)
    world.ask('DELETE', '/apis/batch/v1/namespaces/default/jobs/sum?propagationPolicy=Background')
    world.pass(500)
    world.run()
    expect([world.list('jobs'), world.list('pods')]).toEqual([[], []])
  })

  it('that is suspended has no pods until it goes on', () => {
    const world = new World()
    world.create('jobs', job({ suspend: true }))
    world.pass(500)
    expect(running(world)).toBe(0)
    world.ask('PATCH', '/apis/batch/v1/namespaces/default/jobs/sum', { spec: { suspend: false } })
    world.pass(500)
    expect(running(world)).toBe(1)
    expect(world.events('sum')).toContain('Job resumed')
  })
})

describe('a DaemonSet', () => {
  const labels = { app: 'agent' }
  const set = (spec: object = {}) =>
    ({
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: 'agent', namespace: 'default' },
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: [{ name: 'agent', image: 'agent:1' }], ...spec } },
      },
    }) as unknown as DaemonSet
  const places = (world: World) =>
    world
      .list<Pod>('pods')
      .filter(({ metadata }) => !metadata.deletionTimestamp)
      .map(({ spec }) => `${spec.nodeName} ${spec.containers[0]!.image}`)
      .sort()

  it('has a pod on every node, on new ones too, and on cordoned ones', () => {
    const world = new World({ nodes: 2 })
    world.ask('PATCH', '/api/v1/nodes/node-1', { spec: { unschedulable: true } })
    world.create('daemonsets', set())
    world.pass(500)
    expect(places(world)).toEqual(['node-1 agent:1', 'node-2 agent:1'])
    world.addNode()
    world.pass(500)
    world.run()
    expect(places(world)).toHaveLength(3)
    expect(world.get<DaemonSet>('daemonsets', 'agent').status).toMatchObject({
      desiredNumberScheduled: 3,
      currentNumberScheduled: 3,
      numberReady: 3,
      numberAvailable: 3,
    })
  })

  it('keeps to the nodes that it selects', () => {
    const world = new World({ nodes: 3 })
    world.create('daemonsets', set({ nodeSelector: { disk: 'ssd' } }))
    world.pass(500)
    expect(places(world)).toEqual([])
    world.ask('PATCH', '/api/v1/nodes/node-2', { metadata: { labels: { disk: 'ssd' } } })
    world.pass(500)
    expect(places(world)).toEqual(['node-2 agent:1'])
    world.ask('PATCH', '/api/v1/nodes/node-2', { metadata: { labels: { disk: null } } })
    world.pass(500)
    expect(places(world)).toEqual([])
  })

  it('is updated node by node', () => {
    const world = new World({ nodes: 3 })
    world.create('daemonsets', set())
    world.pass(500)
    world.run()
    world.ask('PATCH', '/apis/apps/v1/namespaces/default/daemonsets/agent', {
      spec: { template: { spec: { containers: [{ name: 'agent', image: 'agent:2' }] } } },
    })
    const old = () => places(world).filter(place => place.endsWith(':1')).length
    world.pass(500)
    const steps = [old()]
    for (let i = 0; i < 8 && old(); i++) {
      world.run()
      steps.push(old())
    }
    expect([...new Set(steps)]).toEqual([2, 1, 0])
    expect(world.list('controllerrevisions')).toHaveLength(2)
  })
})
