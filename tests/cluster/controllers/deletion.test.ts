import type { Deployment, Namespace, Pod, ReplicaSet } from '../../../cluster/objects.ts'
import { describe, expect, it } from 'vitest'
import { deployment, World } from './world.ts'

const path = '/apis/apps/v1/namespaces/default/deployments/web'

function running(): World {
  const world = new World()
  world.create('deployments', deployment('web'))
  world.pass(500)
  world.run()
  return world
}

describe('deleting a Deployment', () => {
  it('takes its ReplicaSet and its pods along, the owner first', () => {
    const world = running()
    world.ask('DELETE', path)
    world.pass(300)
    expect(world.list('deployments')).toEqual([])
    expect(world.list('replicasets')).toEqual([])
    expect(world.list<Pod>('pods').every(({ metadata }) => metadata.deletionTimestamp)).toBe(true)
    world.run()
    expect(world.list('pods')).toEqual([])
  })

  it('in the foreground waits for the last pod', () => {
    const world = running()
    world.ask('DELETE', `${path}?propagationPolicy=Foreground`)
    world.pass(300)
    expect(world.get<Deployment>('deployments', 'web').metadata.finalizers).toEqual(['foregroundDeletion'])
    expect(world.list<ReplicaSet>('replicasets').map(({ metadata }) => metadata.finalizers)).toEqual([
      ['foregroundDeletion'],
    ])
    expect(world.list<Pod>('pods').map(({ metadata }) => metadata.deletionTimestamp !== undefined)).toEqual([
      true,
      true,
      true,
    ])
    world.run()
    expect([world.list('deployments'), world.list('replicasets'), world.list('pods')]).toEqual([[], [], []])
  })

  it('alone leaves the others without an owner', () => {
    const world = running()
    world.ask('DELETE', `${path}?propagationPolicy=Orphan`)
    world.pass(300)
    expect(world.list('deployments')).toEqual([])
    const [replicaSet] = world.list<ReplicaSet>('replicasets')
    expect(replicaSet!.metadata.ownerReferences).toBeUndefined()
    expect(world.list('pods')).toHaveLength(3)
    // A Deployment of the same template takes the orphan in.
    world.create('deployments', deployment('web'))
    world.pass(500)
    expect(
      world.list<ReplicaSet>('replicasets').map(({ metadata }) => [metadata.uid, metadata.ownerReferences?.[0]?.kind]),
    ).toEqual([[replicaSet!.metadata.uid, 'Deployment']])
    expect(world.list('pods')).toHaveLength(3)
  })
})

describe('a namespace', () => {
  it('has a ServiceAccount and the certificate that pods mount, again when they are deleted', () => {
    const world = new World()
    world.create('namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } })
    world.pass(300)
    expect(world.get('serviceaccounts', 'default', 'shop').metadata.name).toBe('default')
    const { uid } = world.get('configmaps', 'kube-root-ca.crt', 'shop').metadata
    world.ask('DELETE', '/api/v1/namespaces/shop/configmaps/kube-root-ca.crt')
    world.ask('DELETE', '/api/v1/namespaces/shop/serviceaccounts/default')
    world.pass(300)
    expect(world.get('configmaps', 'kube-root-ca.crt', 'shop').metadata.uid).not.toBe(uid)
    expect(world.get('serviceaccounts', 'default', 'shop').metadata.name).toBe('default')
  })

  it('goes when its pods have ended and the rest is deleted', () => {
    const world = new World()
    world.create('namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } })
    world.pass(300)
    const web = deployment('web')
    world.create('deployments', { ...web, metadata: { ...web.metadata, namespace: 'shop' } })
    world.pass(500)
    world.run()
    world.ask('DELETE', '/api/v1/namespaces/shop')
    world.pass(6000)
    const namespace = world.ask<Namespace>('GET', '/api/v1/namespaces/shop')
    expect(
      namespace.status!.conditions!.filter(({ status }) => status === 'True').map(({ message }) => message),
    ).toEqual(['Some resources are remaining: pods. has 3 resource instances'])
    world.run()
    world.pass(20_000)
    expect(world.list('namespaces').map(({ metadata }) => metadata.name)).not.toContain('shop')
    for (const resource of ['deployments', 'replicasets', 'pods', 'serviceaccounts', 'configmaps'])
      expect(world.list(resource).filter(({ metadata }) => metadata.namespace === 'shop'), resource).toEqual([])
  })
})
