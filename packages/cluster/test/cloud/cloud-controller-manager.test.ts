import type { Cloud } from '../../src/cloud/cloud-provider.ts'
import type { Service } from '../../src/objects.ts'
import type { KubeletTestCluster } from '../kubelet/test-cluster.ts'
import { describe, expect, it } from 'vitest'
import { addCloudControllerManager, cloudHandlers } from '../../src/cloud/cloud-controller-manager.ts'
import { addCloud, createMachine, deleteMachine } from '../../src/cloud/cloud-provider.ts'
import {
  addKubeControllerManager,
  kubeControllerManagerHandlers,
} from '../../src/controllers/kube-controller-manager.ts'
import { addVisitor, connectAsVisitor, getVisitor, handleVisitor } from '../../src/kube-proxy/external-client.ts'
import { switchNode } from '../../src/kubelet/node-actors.ts'
import { applyOperations, createPod, epoch, getEventMessages, startTestCluster } from '../kubelet/test-cluster.ts'

function startInCloud(nodes = 2): KubeletTestCluster {
  const world = startTestCluster({
    nodes,
    kubelet: { cloudProvider: 'external' },
    handlers: { ...cloudHandlers, ...kubeControllerManagerHandlers, visitor: handleVisitor },
  })
  const { simulation } = world
  const machines = Array.from({ length: nodes }, (_, i) => [`node-${i + 1}`, createMachine(i + 1)])
  addCloud(simulation, Object.fromEntries(machines))
  addVisitor(simulation)
  addCloudControllerManager(simulation, { epoch })
  addKubeControllerManager(simulation, { epoch })
  return world
}

const services = '/api/v1/namespaces/default/services'

function createService({ ask }: KubeletTestCluster): void {
  ask('POST', services, {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web' },
    spec: { type: 'LoadBalancer', selector: { app: 'web' }, ports: [{ port: 80 }] },
  })
}

const getService = ({ ask }: KubeletTestCluster): Service => ask('GET', `${services}/web`)
const listNodeNames = ({ ask }: KubeletTestCluster) =>
  ask('GET', '/api/v1/nodes').items.map(({ metadata }: Service) => metadata.name)

describe('cloud-controller-manager', () => {
  it('initializes a new node from the cloud and removes its taint', () => {
    const world = startInCloud()
    const getTaintKeys = () =>
      (world.ask('GET', '/api/v1/nodes/node-2').spec.taints ?? []).map(({ key }: { key: string }) => key)
    expect(getTaintKeys()).toContain('node.cloudprovider.kubernetes.io/uninitialized')
    world.pass(15_000)
    const { metadata, spec, status } = world.ask('GET', '/api/v1/nodes/node-2')
    expect(metadata.labels).toMatchObject({
      'node.kubernetes.io/instance-type': 'standard-4',
      'topology.kubernetes.io/region': 'europe-1',
      'topology.kubernetes.io/zone': 'europe-1b',
    })
    expect(spec).toMatchObject({ providerID: 'pretend:///europe-1b/i-0002', podCIDR: '10.244.2.0/24' })
    expect(status.conditions).toContainEqual(
      expect.objectContaining({ type: 'NetworkUnavailable', status: 'False', reason: 'RouteCreated' }),
    )
    expect(getTaintKeys()).toEqual([])
    expect(getEventMessages(world, 'node-2')).toContain('Synced Node synced successfully')
  })

  it('creates a load balancer that reaches the pods, and deletes it with the Service', () => {
    const world = startInCloud()
    world.pass(15_000)
    createPod(world, 'web', { labels: { app: 'web' } })
    createService(world)
    world.pass(10_000)
    expect(getService(world).status!.loadBalancer).toEqual({})
    world.pass(15_000)
    const { status, metadata } = getService(world)
    const ip = status!.loadBalancer!.ingress![0]!.ip!
    expect(metadata.finalizers).toEqual(['service.kubernetes.io/load-balancer-cleanup'])
    applyOperations(world, connectAsVisitor('cloud', ip, 80))
    world.pass(100)
    expect(getVisitor(world.simulation).visits[0]!.pod).toBe('default/web')
    world.ask('DELETE', `${services}/web`)
    world.pass(12_000)
    expect(getEventMessages(world, 'web').filter(text => text.includes('LoadBalancer'))).toEqual([
      'EnsuringLoadBalancer Ensuring load balancer',
      'EnsuredLoadBalancer Ensured load balancer',
      'DeletingLoadBalancer Deleting load balancer',
      'DeletedLoadBalancer Deleted load balancer',
    ])
    expect(world.ask('GET', services).items.map((each: Service) => each.metadata.name)).toEqual(['kubernetes'])
  })

  it('retries with backoff while the cloud returns errors', () => {
    const world = startInCloud()
    const cloud = world.simulation.actors.cloud!.state as Cloud
    cloud.refuses = { EnsureLoadBalancer: 'quota exceeded' }
    world.pass(15_000)
    createService(world)
    const findFailure = () => getEventMessages(world, 'web').find(text => text.startsWith('SyncLoadBalancerFailed'))
    world.pass(4_000)
    expect(findFailure()).toBe(
      'SyncLoadBalancerFailed Error syncing load balancer: failed to ensure load balancer: quota exceeded',
    )
    // Retries after 5, 10 and 20 s.
    world.pass(36_000)
    expect(findFailure()).toMatch(/×4$/)
    cloud.refuses = {}
    world.pass(70_000)
    expect(getService(world).status!.loadBalancer!.ingress).toHaveLength(1)
  })

  it('deletes the node of a deleted machine after 40 to 65 s, but keeps that of a stopped one', () => {
    const world = startInCloud(3)
    world.pass(15_000)
    applyOperations(
      world,
      ...switchNode(world.simulation, 'node-2', 'stop'),
      ...switchNode(world.simulation, 'node-3', 'stop'),
      deleteMachine('node-3'),
    )
    world.pass(40_000)
    expect(listNodeNames(world)).toHaveLength(3)
    world.pass(25_000)
    expect(listNodeNames(world)).toEqual(['node-1', 'node-2'])
    const isShutDown = () =>
      world
        .ask('GET', '/api/v1/nodes/node-2')
        .spec.taints?.some(({ key }: { key: string }) => key === 'node.cloudprovider.kubernetes.io/shutdown') ?? false
    expect(isShutDown()).toBe(true)
    applyOperations(world, ...switchNode(world.simulation, 'node-2', 'start'))
    world.pass(30_000)
    expect(isShutDown()).toBe(false)
    expect(getEventMessages(world, 'node-3')).toContain(
      'DeletingNode Deleting node node-3 because it does not exist in the cloud provider',
    )
  })
})
