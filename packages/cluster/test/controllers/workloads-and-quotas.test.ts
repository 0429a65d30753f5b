import type { CronJob, Deployment, Job, KubernetesObject, Pod, StatefulSet } from '../../src/objects.ts'
import { describe, expect, it } from 'vitest'
import { getNextScheduleTime, parseCronSchedule } from '../../src/cron-schedule.ts'
import { buildTestDeployment, ControllerTestCluster } from './test-cluster.ts'

function buildStatefulSet(spec: object = {}): StatefulSet {
  return {
    ...buildTestDeployment('db', { replicas: 3, serviceName: 'db', ...spec }),
    kind: 'StatefulSet',
  } as StatefulSet
}

const listNames = (world: ControllerTestCluster, resource = 'pods') =>
  world
    .list(resource)
    .map(({ metadata }) => metadata.name)
    .sort()

describe('a StatefulSet', () => {
  it('creates pods in order, and updates and deletes them in reverse order', () => {
    const world = new ControllerTestCluster()
    world.create('statefulsets', buildStatefulSet())
    world.advance(500)
    expect(listNames(world)).toEqual(['db-0'])
    world.runKubelets()
    expect(listNames(world)).toEqual(['db-0', 'db-1'])
    world.runKubelets()
    world.runKubelets()
    const path = '/apis/apps/v1/namespaces/default/statefulsets/db'
    expect(world.get<StatefulSet>('statefulsets', 'db').status).toMatchObject({
      replicas: 3,
      readyReplicas: 3,
      currentReplicas: 3,
    })
    const { spec } = world.get<StatefulSet>('statefulsets', 'db')
    world.request('PATCH', path, {
      spec: { template: { spec: { containers: [{ ...spec.template.spec.containers[0], image: 'nginx:1.29' }] } } },
    })
    world.advance(500)
    const listTerminating = () =>
      world
        .list<Pod>('pods')
        .filter(({ metadata }) => metadata.deletionTimestamp)
        .map(({ metadata }) => metadata.name)
    expect(listTerminating()).toEqual(['db-2'])
    for (let i = 0; i < 8; i++) world.runKubelets()
    expect(world.list<Pod>('pods').map(pod => pod.spec.containers[0]!.image)).toEqual([
      'nginx:1.29',
      'nginx:1.29',
      'nginx:1.29',
    ])
    world.request('PATCH', path, { spec: { replicas: 1 } })
    for (let i = 0; i < 3; i++) world.runKubelets()
    expect(listNames(world)).toEqual(['db-0'])
    expect(world.getEvents('db')).toContain('Delete Pod db-1 in StatefulSet db successful (2)')
  })

  it('adopts its orphaned pods and revisions, and rejects changes to immutable fields', () => {
    const world = new ControllerTestCluster()
    world.create('statefulsets', buildStatefulSet({ replicas: 1 }))
    world.runKubelets()
    world.request('DELETE', '/apis/apps/v1/namespaces/default/statefulsets/db', { propagationPolicy: 'Orphan' })
    world.advance(1_000)
    expect(world.get('pods', 'db-0').metadata.ownerReferences).toBeUndefined()
    world.create('statefulsets', buildStatefulSet({ replicas: 1 }))
    world.advance(1_000)
    expect(world.get('pods', 'db-0').metadata.ownerReferences).toMatchObject([{ name: 'db' }])
    expect(world.get<StatefulSet>('statefulsets', 'db').status).toMatchObject({ replicas: 1, observedGeneration: 1 })
    expect(() =>
      world.request('PATCH', '/apis/apps/v1/namespaces/default/statefulsets/db', { spec: { serviceName: 'other' } }),
    ).toThrow(/Forbidden: updates to statefulset spec for fields other than 'replicas'/)
  })

  it('creates a claim per pod, which binds to a volume or reports why it cannot', () => {
    const world = new ControllerTestCluster()
    const claim = {
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    }
    world.create('persistentvolumes', {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'disk' },
      spec: { capacity: { storage: '2Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/data' } },
    } as KubernetesObject)
    const { template } = buildStatefulSet().spec
    const mounting = {
      ...template,
      spec: { containers: [{ ...template.spec.containers[0], volumeMounts: [{ name: 'data', mountPath: '/data' }] }] },
    }
    world.create(
      'statefulsets',
      buildStatefulSet({
        podManagementPolicy: 'Parallel',
        replicas: 2,
        volumeClaimTemplates: [claim],
        template: mounting,
      }),
    )
    world.advance(1_000)
    expect(listNames(world)).toEqual(['db-0', 'db-1'])
    expect(listNames(world, 'persistentvolumeclaims')).toEqual(['data-db-0', 'data-db-1'])
    expect(
      world
        .list<Pod>('persistentvolumeclaims')
        .map(({ status }) => status!.phase)
        .sort(),
    ).toEqual(['Bound', 'Pending'])
    expect(world.get<Pod>('persistentvolumes', 'disk', '').status!.phase).toBe('Bound')
    expect(['data-db-0', 'data-db-1'].flatMap(name => world.getEvents(name))).toEqual([
      'no persistent volumes available for this claim and no storage class is set',
    ])
  })
})

describe('a CronJob', () => {
  it.each([
    ['*/15 9-17 * * mon-fri', '2026-11-20T17:50:00Z', '2026-11-23T09:00:00.000Z'],
    ['@monthly', '2026-11-20T17:50:00Z', '2026-12-01T00:00:00.000Z'],
    ['0 0 13 * 5', '2026-11-10T00:00:00Z', '2026-11-13T00:00:00.000Z'],
    ['5 4 29 2 *', '2026-11-10T00:00:00Z', '2028-02-29T04:05:00.000Z'],
  ])('%s after %s: %s', (schedule, after, next) => {
    expect(new Date(getNextScheduleTime(parseCronSchedule(schedule)!, Date.parse(after))!).toISOString()).toBe(next)
  })

  it.each(['* * * *', '60 * * * *', '*/0 * * * *', 'every day', '@often'])('rejects the schedule %s', schedule => {
    expect(parseCronSchedule(schedule)).toBeUndefined()
  })

  it('creates a Job at each scheduled time', () => {
    const world = new ControllerTestCluster()
    const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'tick', image: 'busybox' }] } }
    world.create('cronjobs', {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata: { name: 'tick', namespace: 'default' },
      spec: { schedule: '* * * * *', concurrencyPolicy: 'Forbid', jobTemplate: { spec: { template } } },
    } as CronJob)
    world.advanceWithHeartbeats(61)
    expect(world.list<Job>('jobs').map(({ metadata }) => metadata.ownerReferences![0]!.kind)).toEqual(['CronJob'])
    expect(world.get<CronJob>('cronjobs', 'tick').status).toMatchObject({
      active: [{ kind: 'Job' }],
      lastScheduleTime: expect.any(String),
    })
    world.advanceWithHeartbeats(60)
    expect(world.list('jobs')).toHaveLength(1)
    expect(world.getEvents('tick').join()).toContain('concurrency policy is Forbid')
  })

  it('does not count a manually created Job as active', () => {
    const world = new ControllerTestCluster()
    const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'date', image: 'busybox' }] } }
    const metadata = { name: 'tick', namespace: 'default' }
    const jobTemplate = { spec: { template } }
    const spec = { schedule: '* * * * *', suspend: true, jobTemplate }
    world.create('cronjobs', { apiVersion: 'batch/v1', kind: 'CronJob', metadata, spec } as CronJob)
    const { uid } = world.get<CronJob>('cronjobs', 'tick').metadata
    const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'CronJob', name: 'tick', uid, controller: true }]
    const now = { name: 'now', namespace: 'default', ownerReferences }
    world.create('jobs', { apiVersion: 'batch/v1', kind: 'Job', metadata: now, spec: { template } } as Job)
    world.advanceWithHeartbeats(2)
    expect(world.get<CronJob>('cronjobs', 'tick').status?.active).toBeUndefined()
    expect(world.getEvents('tick').join()).toContain('Saw a job that the controller did not create or forgot: now')
  })
})

describe('an autoscaler', () => {
  it('keeps a Deployment within its bounds and reports missing metrics', () => {
    const world = new ControllerTestCluster()
    world.create('deployments', buildTestDeployment('web', { replicas: 1 }))
    const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }
    // The API version that an older kubectl sends.
    const scaler = {
      apiVersion: 'autoscaling/v1',
      kind: 'HorizontalPodAutoscaler',
      metadata: { name: 'web' },
      spec: { minReplicas: 2, maxReplicas: 3, targetCPUUtilizationPercentage: 50, scaleTargetRef },
    }
    expect(
      world.request('POST', '/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers', scaler).spec,
    ).toMatchObject(scaler.spec)
    const getReplicas = () => world.get<Deployment>('deployments', 'web').spec!.replicas
    world.advance(16_000)
    expect(getReplicas()).toBe(2)
    world.advance(15_000)
    world.request('PATCH', '/apis/apps/v1/namespaces/default/deployments/web', { spec: { replicas: 9 } })
    world.advance(15_000)
    expect(getReplicas()).toBe(3)
    expect(world.getEvents('web').join()).toMatch(
      /New size: 2; reason: Current number of replicas below Spec.MinReplicas.*unable to get metrics for resource cpu/,
    )
  })
})

it('an Indexed Job runs one pod per index and tracks completed indexes', () => {
  const world = new ControllerTestCluster()
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'sum', image: 'busybox' }] } }
  world.create('jobs', {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'parts', namespace: 'default' },
    spec: { completionMode: 'Indexed', completions: 3, parallelism: 2, template },
  } as Job)
  world.advance(1_000)
  const pods = world.list<Pod>('pods')
  expect(pods.map(({ metadata, spec }) => [metadata.name!.replace(/-[^-]+$/, ''), spec.hostname])).toEqual([
    ['parts-0', 'parts-0'],
    ['parts-1', 'parts-1'],
  ])
  world.request('PATCH', `/api/v1/namespaces/default/pods/${pods[1]!.metadata.name}/status`, {
    status: { phase: 'Succeeded' },
  })
  world.advance(3_000)
  expect(world.get<Job>('jobs', 'parts').status).toMatchObject({ succeeded: 1, completedIndexes: '1', active: 2 })
  expect(listNames(world).map(name => name!.slice(0, 7))).toEqual(['parts-0', 'parts-1', 'parts-2'])
})

it('a pod stays unscheduled until its claim exists and is bound', () => {
  const world = new ControllerTestCluster()
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'reader', namespace: 'default' },
    spec: {
      containers: [{ name: 'app', image: 'nginx' }],
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
    },
  }
  world.create('pods', pod as unknown as Pod)
  world.runKubelets()
  expect(world.get<Pod>('pods', 'reader').spec.nodeName).toBeUndefined()
  expect(world.getEvents('reader').join()).toContain('nodes are available: persistentvolumeclaim "data" not found.')
  // A volume needs a capacity, and a claim needs a storage request.
  const buildWithoutSize = (kind: string, namespace?: string) =>
    ({
      apiVersion: 'v1',
      kind,
      metadata: { name: 'data', namespace },
      spec: { accessModes: ['ReadWriteOnce'] },
    }) as KubernetesObject
  expect(() => world.create('persistentvolumeclaims', buildWithoutSize('PersistentVolumeClaim', 'default'))).toThrow(
    /spec\.resources\[storage\]: Required value/,
  )
  expect(() => world.create('persistentvolumes', buildWithoutSize('PersistentVolume'))).toThrow(
    /spec\.capacity: Required value/,
  )
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  world.create('persistentvolumeclaims', {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data', namespace: 'default' },
    spec,
  } as KubernetesObject)
  world.runKubelets()
  expect(world.getEvents('reader').join()).toContain('pod has unbound immediate PersistentVolumeClaims')
  world.create('persistentvolumes', {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'disk' },
    spec: { capacity: { storage: '2Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/data' } },
  } as KubernetesObject)
  for (let i = 0; i < 3; i++) world.runKubelets()
  expect(world.get<Pod>('pods', 'reader').status!.phase).toBe('Running')
  // The claim is protected while the pod uses it.
  world.request('DELETE', '/api/v1/namespaces/default/persistentvolumeclaims/data')
  world.advance(1_000)
  expect(listNames(world, 'persistentvolumeclaims')).toEqual(['data'])
  world.request('DELETE', '/api/v1/namespaces/default/pods/reader', { gracePeriodSeconds: 0 })
  world.advance(1_000)
  expect(listNames(world, 'persistentvolumeclaims')).toEqual([])
})

it('two quotas in a namespace are both enforced, and rejected pods count toward neither', () => {
  const world = new ControllerTestCluster()
  for (const [name, hard] of [
    ['pods', { pods: '5' }],
    ['maps', { 'pods': '2', 'count/configmaps': '9' }],
  ] as const) {
    world.create('resourcequotas', {
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: { name, namespace: 'default' },
      spec: { hard },
    } as KubernetesObject)
  }
  world.advance(500)
  world.create('deployments', buildTestDeployment('web', { replicas: 4 }))
  world.advance(1_000)
  expect(listNames(world)).toHaveLength(2)
  const getUsed = (name: string) =>
    world.get<KubernetesObject & { status: { used: object } }>('resourcequotas', name).status.used
  expect([getUsed('pods'), getUsed('maps')]).toMatchObject([{ pods: '2' }, { pods: '2' }])
})

it('a quota counts Services, claims and workloads too', () => {
  const world = new ControllerTestCluster()
  const hard = {
    'services': '3',
    'services.nodeports': '1',
    'persistentvolumeclaims': '2',
    'requests.storage': '2Gi',
    'count/deployments.apps': '1',
  }
  world.create('resourcequotas', {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'objects', namespace: 'default' },
    spec: { hard },
  } as KubernetesObject)
  world.advance(500)
  const getUsed = () =>
    world.get<KubernetesObject & { status: { used: object } }>('resourcequotas', 'objects').status.used
  // The kubernetes Service counts too.
  expect(getUsed()).toMatchObject({ 'services': '1', 'services.nodeports': '0' })
  const buildService = (name: string) =>
    ({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, namespace: 'default' },
      spec: { type: 'NodePort', selector: { app: 'web' }, ports: [{ port: 80 }] },
    }) as KubernetesObject
  const claim = (name: string) =>
    ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name, namespace: 'default' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1.5Gi' } } },
    }) as KubernetesObject
  world.create('services', buildService('web'))
  expect(() => world.create('services', buildService('api'))).toThrow(
    'exceeded quota: objects, requested: services.nodeports=1, used: ' +
      'services.nodeports=1, limited: services.nodeports=1',
  )
  world.create('persistentvolumeclaims', claim('a'))
  expect(() => world.create('persistentvolumeclaims', claim('b'))).toThrow(
    'exceeded quota: objects, requested: requests.storage=1536Mi',
  )
  world.create('deployments', buildTestDeployment('web'))
  expect(() => world.create('deployments', buildTestDeployment('api'))).toThrow('count/deployments.apps=1')
  world.request('DELETE', '/api/v1/namespaces/default/services/web')
  world.advance(1_000)
  expect(getUsed()).toMatchObject({ 'services': '1', 'services.nodeports': '0', 'count/deployments.apps': '1' })
})

it('a quota tracks usage and is enforced', () => {
  const world = new ControllerTestCluster()
  world.create('resourcequotas', {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'small', namespace: 'default' },
    spec: { hard: { pods: '2' } },
  } as KubernetesObject)
  world.advance(500)
  world.create('deployments', buildTestDeployment('web'))
  world.advance(1_000)
  expect(listNames(world)).toHaveLength(2)
  const getUsed = () =>
    world.get<KubernetesObject & { status: { used: object } }>('resourcequotas', 'small').status.used
  expect(getUsed()).toEqual({ pods: '2' })
  world.request('DELETE', '/apis/apps/v1/namespaces/default/deployments/web')
  for (let i = 0; i < 3; i++) world.runKubelets()
  expect(getUsed()).toEqual({ pods: '0' })
})
