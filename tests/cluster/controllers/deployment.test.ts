import type { Deployment, EndpointSlice, Pod, ReplicaSet } from '../../../cluster/objects.ts'
import { describe, expect, it } from 'vitest'
import { deployment, World } from './world.ts'

const path = '/apis/apps/v1/namespaces/default/deployments/web'
const image = (name: string) => ({ spec: { template: { spec: { containers: [{ name: 'web', image: name }] } } } })

/** Pods that aren't on their way out, by image. */
function pods(world: World): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const { spec } of world.list<Pod>('pods').filter(({ metadata }) => !metadata.deletionTimestamp))
    counts[spec.containers[0]!.image!] = (counts[spec.containers[0]!.image!] ?? 0) + 1
  return counts
}

function reasons(world: World): string[] {
  return world
    .get<Deployment>('deployments', 'web')
    .status!
    .conditions!
    .map(({ type, status, reason }) => `${type} ${status} ${reason}`)
    .sort()
}

function running(spec: object = {}): World {
  const world = new World()
  world.create('deployments', deployment('web', spec))
  world.pass(500)
  world.run()
  return world
}

const done = ['Available True MinimumReplicasAvailable', 'Progressing True NewReplicaSetAvailable']

describe('a Deployment', () => {
  it('becomes three bound pods behind a Service', () => {
    const world = new World()
    world.create('services', {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'web', namespace: 'default' },
      spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
    } as never)
    world.create('deployments', deployment('web'))
    world.pass(500)
    expect(world.list<Pod>('pods').map(({ spec }) => spec.nodeName).sort()).toEqual(['node-1', 'node-1', 'node-2'])
    world.run()
    const slice = world.list<EndpointSlice>('endpointslices').find(({ metadata }) => metadata.name !== 'kubernetes')
    expect(slice!.endpoints!.map(({ conditions }) => conditions!.ready)).toEqual([true, true, true])
    const { status, metadata } = world.get<Deployment>('deployments', 'web')
    expect(status).toMatchObject({
      replicas: 3,
      updatedReplicas: 3,
      readyReplicas: 3,
      availableReplicas: 3,
      observedGeneration: metadata.generation,
    })
    expect(reasons(world)).toEqual(done)
    const [replicaSet] = world.list<ReplicaSet>('replicasets')
    expect(world.events('web')).toEqual([`Scaled up replica set ${replicaSet!.metadata.name} from 0 to 3`])
  })

  it('rolls an update out one pod at a time, and goes back to the ReplicaSet that it had', () => {
    const world = running()
    world.ask('PATCH', path, image('nginx:2'), 'strategic-merge-patch')
    world.pass(500)
    const steps = [pods(world)]
    while (pods(world).nginx) {
      world.run()
      steps.push(pods(world))
    }
    expect(steps).toEqual([
      { 'nginx': 3, 'nginx:2': 1 },
      { 'nginx': 2, 'nginx:2': 2 },
      { 'nginx': 1, 'nginx:2': 3 },
      { 'nginx:2': 3 },
    ])
    world.run()
    expect(reasons(world)).toEqual(done)

    world.ask('PATCH', path, image('nginx'), 'strategic-merge-patch')
    for (let i = 0; i < 6; i++)
      world.run()
    expect(pods(world)).toEqual({ nginx: 3 })
    const revisions = world
      .list<ReplicaSet>('replicasets')
      .map(({ metadata, spec }) => [
        spec!.replicas,
        metadata.annotations!['deployment.kubernetes.io/revision'],
        metadata.annotations!['deployment.kubernetes.io/revision-history'],
      ])
    expect(revisions).toContainEqual([3, '3', '1'])
    expect(revisions).toContainEqual([0, '2', undefined])
  })

  it('stands still at a broken image with the old pods running, and says so when its time is over', () => {
    const world = running({ progressDeadlineSeconds: 60 })
    world.ask('PATCH', path, image('broken'), 'strategic-merge-patch')
    for (let i = 0; i < 4; i++)
      world.run()
    expect(pods(world)).toEqual({ nginx: 3, broken: 1 })
    expect(reasons(world)).toContain('Progressing True ReplicaSetUpdated')
    world.live(70)
    expect(pods(world)).toEqual({ nginx: 3, broken: 1 })
    expect(reasons(world)).toEqual([done[0], 'Progressing False ProgressDeadlineExceeded'])
  })

  it('ends all old pods first where it is told to recreate', () => {
    const world = running({ strategy: { type: 'Recreate' } })
    world.ask('PATCH', path, image('nginx:2'), 'strategic-merge-patch')
    world.pass(500)
    expect(pods(world)).toEqual({})
    expect(world.list('pods')).toHaveLength(3)
    world.run()
    expect(pods(world)).toEqual({ 'nginx:2': 3 })
  })

  it('scales amid a rollout that stands still, each ReplicaSet by its part', () => {
    const world = running({ replicas: 10 })
    world.ask('PATCH', path, image('broken'), 'strategic-merge-patch')
    for (let i = 0; i < 4; i++)
      world.run()
    expect(pods(world)).toEqual({ nginx: 8, broken: 5 })
    world.ask('PATCH', `${path}/scale`, { spec: { replicas: 15 } })
    world.pass(500)
    expect(pods(world)).toEqual({ nginx: 12, broken: 7 })
  })

  it('rolls nothing out while it is paused, but scales', () => {
    const world = running()
    world.ask('PATCH', path, { spec: { paused: true } })
    world.pass(300)
    expect(reasons(world)).toContain('Progressing Unknown DeploymentPaused')
    world.ask('PATCH', path, image('nginx:2'), 'strategic-merge-patch')
    world.ask('PATCH', `${path}/scale`, { spec: { replicas: 5 } })
    world.pass(500)
    expect(pods(world)).toEqual({ nginx: 5 })
    world.ask('PATCH', path, { spec: { paused: false } })
    world.pass(300)
    for (let i = 0; i < 8; i++)
      world.run()
    expect(pods(world)).toEqual({ 'nginx:2': 5 })
  })

  it('keeps as many old ReplicaSets as it may', () => {
    const world = running({ revisionHistoryLimit: 1 })
    for (const version of [2, 3, 4]) {
      world.ask('PATCH', path, image(`nginx:${version}`), 'strategic-merge-patch')
      for (let i = 0; i < 6; i++)
        world.run()
    }
    expect(
      world
        .list<ReplicaSet>('replicasets')
        .map(({ spec }) => spec!.template!.spec.containers[0]!.image)
        .sort(),
    ).toEqual(['nginx:3', 'nginx:4'])
  })

  it('loses no more pods to evictions than its budget allows', () => {
    const world = running()
    world.create('poddisruptionbudgets', {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'web', namespace: 'default' },
      spec: { minAvailable: 2, selector: { matchLabels: { app: 'web' } } },
    } as never)
    world.pass(300)
    const evict = ({ metadata: { name, namespace } }: Pod) =>
      world.ask('POST', `/api/v1/namespaces/default/pods/${name}/eviction`, {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name, namespace },
      })
    const [one, other] = world.list<Pod>('pods')
    evict(one!)
    world.pass(300)
    expect(() => evict(other!)).toThrow(/disruption budget/)
    for (let i = 0; i < 2; i++)
      world.run()
    evict(other!)
    expect(world.get<Pod>('pods', other!.metadata.name!).metadata.deletionTimestamp).toBeDefined()
  })
})
