import type { KubernetesObject } from '../../../cluster/objects.ts'
import { beforeAll, describe, expect, it } from 'vitest'
import { World } from '../controllers/world.ts'

const rbac = '/apis/rbac.authorization.k8s.io/v1'

describe('the roles that a cluster starts with', () => {
  let world: World
  beforeAll(() => {
    world = new World({ nodes: 0 })
  })

  const may = (user: string, verb: string, resource: string, namespace = 'default') =>
    world.ask('POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', {
      spec: { user, resourceAttributes: { verb, resource, namespace } },
    }).status.allowed
  const bind = (role: string, name: string, path = `${rbac}/clusterrolebindings`) =>
    world.ask('POST', path, {
      metadata: { name },
      subjects: [{ kind: 'User', name }],
      roleRef: { kind: 'ClusterRole', name: role },
    })

  it('are there, one by one and in lists, and cost no write', () => {
    const names = world
      .ask<{ items: KubernetesObject[] }>('GET', `${rbac}/clusterroles`)
      .items
      .map(({ metadata }) => metadata.name)
    expect(names).toEqual(expect.arrayContaining(['admin', 'cluster-admin', 'edit', 'system:kube-scheduler', 'view']))
    expect(world.ask('GET', `${rbac}/clusterroles/view`).rules[0]).toMatchObject({
      verbs: ['get', 'list', 'watch'],
      apiGroups: [''],
    })
    expect(world.ask('GET', `${rbac}/clusterrolebindings/cluster-admin`).subjects).toMatchObject([
      { kind: 'Group', name: 'system:masters' },
    ])
    expect(
      world.sim.trace.filter(({ kind, summary }) => kind === 'Txn' && JSON.stringify(summary).includes('clusterrole')),
    ).toEqual([])
  })

  it('allow what they say to whoever is bound to them', () => {
    bind('edit', 'bob')
    bind('view', 'ann', `${rbac}/namespaces/default/rolebindings`)
    expect([may('bob', 'delete', 'pods'), may('bob', 'get', 'secrets'), may('bob', 'delete', 'nodes', '')]).toEqual([
      true,
      true,
      false,
    ])
    expect([
      may('ann', 'list', 'pods'),
      may('ann', 'list', 'secrets'),
      may('ann', 'list', 'pods', 'kube-system'),
    ]).toEqual([true, false, false])
  })

  it('can be changed, and not made a second time', () => {
    const path = `${rbac}/clusterroles/view`
    const { metadata, rules } = world.ask('PATCH', path, { metadata: { labels: { team: 'a' } } })
    expect(metadata.labels).toMatchObject({ 'team': 'a', 'kubernetes.io/bootstrapping': 'rbac-defaults' })
    expect(world.ask('GET', path)).toMatchObject({ metadata: { labels: { team: 'a' } }, rules })
    expect(world.ask('PATCH', path, { metadata: { labels: { team: 'a' } } }).metadata.resourceVersion).toBe(
      metadata.resourceVersion,
    )
    expect(() => world.ask('POST', `${rbac}/clusterroles`, { metadata: { name: 'edit' }, rules: [] })).toThrow(
      'already exists',
    )
    expect(() => world.ask('DELETE', `${rbac}/clusterroles/edit`)).toThrow('not modelled')
  })

  it('leave other names to other roles', () => {
    world.ask('POST', `${rbac}/clusterroles`, {
      metadata: { name: 'viewer' },
      rules: [{ verbs: ['get'], apiGroups: [''], resources: ['pods'] }],
    })
    expect(world.ask('GET', `${rbac}/clusterroles/viewer`).metadata.name).toBe('viewer')
  })

  it('are told to who asks for all that he may do', () => {
    const { status } = world.ask('POST', '/apis/authorization.k8s.io/v1/selfsubjectrulesreviews', {
      spec: { namespace: 'default' },
    })
    expect(status.incomplete).toBe(false)
    expect(status.resourceRules).toContainEqual({ verbs: ['*'], apiGroups: ['*'], resources: ['*'] })
    expect(status.nonResourceRules).toContainEqual({ verbs: ['*'], nonResourceURLs: ['*'] })
  })
})
