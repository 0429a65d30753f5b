import type { Unstructured } from '#cluster/apiserver'
import { expect, it } from 'vitest'
import { compareResourceVersions, createWriterTracker } from '../src/attribution/writer-tracker.ts'

function createManagedFieldsEntry(manager: string, subresource?: string, time = '2026-01-01T00:00:09Z'): Unstructured {
  return {
    manager,
    operation: 'Update',
    time,
    ...(subresource && { subresource }),
  }
}
const createOwnerMetadata = (kind: string, name: string) => ({
  ownerReferences: [{ kind, name, uid: name, controller: true }],
})
function createObject(name: string, more: Unstructured = {}): Unstructured {
  return {
    spec: {},
    status: {},
    ...more,
    metadata: { name, namespace: 'default', uid: name, ...more.metadata },
  }
}

/** Returns the inferred writer of a change, given the other objects in the cluster. */
function getWriter(
  resource: string,
  before: Unstructured | undefined,
  after: Unstructured | undefined,
  others: Record<string, Unstructured[]> = {},
): string | undefined {
  const tracker = createWriterTracker()
  Object.entries({ ...others, [resource]: [...(others[resource] ?? []), ...(before ? [before] : [])] }).forEach(
    ([name, objects]) => tracker.list(name, objects),
  )
  return tracker.track({
    type: before ? (after ? 'MODIFIED' : 'DELETED') : 'ADDED',
    resource,
    object: (after ?? before)!,
  }).by
}

it('names no writer if it is ambiguous', () => {
  const web = createObject('web', { spec: { replicas: 1 } })
  expect(getWriter('deployments', web, createObject('web', { spec: { replicas: 2 } }))).toBeUndefined()
  expect(
    getWriter('pods', createObject('a'), createObject('a', { spec: { nodeName: 'n' }, status: { phase: 'Running' } })),
  ).toBeUndefined()
  expect(
    getWriter('pods', createObject('a'), createObject('a', { metadata: { labels: { app: 'web' } } })),
  ).toBeUndefined()
  expect(
    getWriter(
      'pods',
      createObject('a'),
      createObject('a', { status: { conditions: [{ type: 'example.com/gate', status: 'True' }] } }),
    ),
  ).toBeUndefined()
  expect(
    getWriter(
      'services',
      createObject('a'),
      createObject('a', { status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } } }),
    ),
  ).toBeUndefined()
  const taint = (...keys: string[]) =>
    createObject('n', { spec: { taints: keys.map(key => ({ key, effect: 'NoSchedule' })) } })
  expect(getWriter('nodes', taint(), taint('node.kubernetes.io/not-ready', 'mine'))).toBeUndefined()
  expect(getWriter('nodes', createObject('n', { spec: { providerID: 'aws:///i-1' } }), undefined)).toBeUndefined()
})

it('uses managedFields for client names only', () => {
  const scaled = (fields: Unstructured[]) =>
    createObject('web', { spec: { replicas: fields.length }, metadata: { managedFields: fields } })
  const first = createManagedFieldsEntry('kubectl-create', undefined, '2026-01-01T00:00:00Z')
  const after = (...more: Unstructured[]) => getWriter('deployments', scaled([first]), scaled([first, ...more]))
  expect(after(createManagedFieldsEntry('kubectl', 'scale'))).toBe('kubectl')
  expect(after(createManagedFieldsEntry('kube-controller-manager', 'scale'))).toBe(
    'horizontal-pod-autoscaler-controller',
  )
  expect(after(createManagedFieldsEntry('helm'))).toBe('Helm')
  expect(after(createManagedFieldsEntry('k3s', 'scale'))).toBeUndefined()
  expect(after(createManagedFieldsEntry('helm'), createManagedFieldsEntry('kubectl', 'scale'))).toBeUndefined()
  expect(getWriter('deployments', undefined, scaled([createManagedFieldsEntry('my-tool')]))).toBe('my-tool')
  expect(getWriter('deployments', undefined, scaled([]))).toBe('client')
  expect(
    getWriter(
      'pods',
      createObject('a'),
      createObject('a', {
        status: { phase: 'Running' },
        metadata: { managedFields: [createManagedFieldsEntry('k3s', 'status')] },
      }),
    ),
  ).toBe('kubelet')
})

it('attributes a pod deletion only if its owner is known', () => {
  const pod = (kind: string, name: string) => createObject('a', { metadata: createOwnerMetadata(kind, name) })
  const set = (replicas: number, metadata: Unstructured = {}) => ({
    replicasets: [createObject('web', { spec: { replicas }, metadata })],
  })
  expect(getWriter('pods', createObject('a'), undefined)).toBe('client')
  expect(getWriter('pods', pod('ReplicaSet', 'web'), undefined)).toBeUndefined()
  expect(getWriter('pods', pod('DaemonSet', 'web'), undefined)).toBeUndefined()
  expect(getWriter('pods', pod('ReplicaSet', 'web'), undefined, set(1))).toBe('client')
  expect(getWriter('pods', pod('ReplicaSet', 'web'), undefined, set(0))).toBe('replicaset-controller')
  expect(getWriter('pods', pod('ReplicaSet', 'web'), undefined, { replicasets: [] })).toBe(
    'garbage-collector-controller',
  )
  expect(
    getWriter('pods', pod('ReplicaSet', 'web'), undefined, {
      ...set(1),
      namespaces: [{ metadata: { name: 'default', deletionTimestamp: 'now' } }],
    }),
  ).toBe('namespace-controller')
})

it("doesn't attribute changes that were missed between lists", () => {
  const tracker = createWriterTracker()
  const terminating = createObject('a', { metadata: { deletionTimestamp: 'now', deletionGracePeriodSeconds: 0 } })
  tracker.list('pods', [createObject('a')])
  tracker.list('pods', [terminating])
  expect(tracker.track({ type: 'DELETED', resource: 'pods', object: terminating }).by).toBeUndefined()
})

it('orders resourceVersions as integers of any length', () => {
  const events = ['100000000000000000001', '9', '10', '100000000000000000000'].map(resourceVersion => ({
    type: 'ADDED' as const,
    resource: 'pods',
    object: { metadata: { resourceVersion } },
  }))
  expect(events.sort(compareResourceVersions).map(({ object }) => object.metadata.resourceVersion)).toEqual([
    '9',
    '10',
    '100000000000000000000',
    '100000000000000000001',
  ])
})
