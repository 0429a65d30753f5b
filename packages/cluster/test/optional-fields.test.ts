/** kubectl prints every object that the API server accepts, whichever optional fields it lacks. */
import { expect, it } from 'vitest'
import { startCluster } from '../src/index.ts'

const base = startCluster({ nodes: 1 })

/** Creates an object named `web`, then runs a command. */
async function runWithObject(object: object, command: string) {
  const cluster = base.checkpoint()
  const manifest = JSON.stringify({ apiVersion: 'v1', metadata: { name: 'web' }, ...object })
  expect(await cluster.kubectl('create -f -', manifest)).toMatchObject({ code: 0 })

  return cluster.kubectl(command)
}

it.each([
  { env: [{ name: 'MODE', valueFrom: { fileKeyRef: { volumeName: 'config', path: 'env', key: 'MODE' } } }] },
  { envFrom: [{ prefix: 'APP_' }] },
])('describes a container with %j', async fields => {
  const spec = {
    containers: [{ name: 'web', image: 'nginx:1.29', ...fields }],
    volumes: [{ name: 'config', emptyDir: {} }],
  }
  const { output, errors } = await runWithObject({ kind: 'Pod', spec }, 'describe pod web')

  expect(errors).toBe('')
  expect(output).toContain('Mounts:')
})

it('lists an autoscaler whose Resource metric names no resource', async () => {
  const spec = { maxReplicas: 2, scaleTargetRef: { kind: 'Deployment', name: 'web' }, metrics: [{ type: 'Resource' }] }
  const autoscaler = { apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', spec }
  const { output, errors } = await runWithObject(autoscaler, 'get hpa')

  expect(errors).toBe('')
  expect(output).toMatch(/Deployment\/web +<unknown> /)
})

it('leaves an event without a type out of --types', async () => {
  const event = { kind: 'Event', involvedObject: { kind: 'Pod', name: 'web', namespace: 'default' } }
  const { output, code } = await runWithObject(event, 'events --types=Normal,Warning')

  expect(code).toBe(0)
  expect(output).not.toContain('Pod/web')
})

it.each([
  [{ kind: 'Pod' }, 'get events', / pod +Hello/],
  [{ name: 'web' }, 'get events', / \/web +Hello/],
  [{ kind: 'Pod' }, 'get events -o wide', / pod +, node-1 +Hello/],
  [{ kind: 'Pod' }, 'events', / Pod\/ +Hello/],
])('prints an event about %j with "%s"', async (involvedObject, command, row) => {
  const event = { kind: 'Event', involvedObject, source: { host: 'node-1' }, message: 'Hello' }
  const { output } = await runWithObject(event, command)

  expect(output).toMatch(row)
})

it.each([
  [{ type: 'Pods', pods: { metric: { name: 'rps' }, target: { type: 'AverageValue', averageValue: '1k' } } }, '1k '],
  [{ type: 'External', external: { metric: { name: 'jobs' }, target: { type: 'Value', value: '30' } } }, '30 '],
  [
    {
      type: 'ContainerResource',
      containerResource: { name: 'cpu', container: 'web', target: { type: 'Utilization', averageUtilization: 60 } },
    },
    '60% ',
  ],
])('lists the target of the metric %j', async (metric, target) => {
  const spec = { maxReplicas: 2, scaleTargetRef: { kind: 'Deployment', name: 'web' }, metrics: [metric] }
  const autoscaler = { apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', spec }

  expect((await runWithObject(autoscaler, 'get hpa')).output).toContain(` <unknown>/${target}`)
})

it('lists a volume whose claim has no namespace', async () => {
  const spec = {
    capacity: { storage: '1Gi' },
    accessModes: ['ReadWriteOnce'],
    hostPath: { path: '/data' },
    claimRef: { name: 'other' },
  }

  expect((await runWithObject({ kind: 'PersistentVolume', spec }, 'get pv')).output).toContain(' /other ')
})

it('describes the variables and volumes of the downward API', async () => {
  const env = [
    { name: 'BYTES', valueFrom: { resourceFieldRef: { resource: 'limits.memory' } } },
    { name: 'MEBIBYTES', valueFrom: { resourceFieldRef: { resource: 'limits.memory', divisor: '1Mi' } } },
    { name: 'CORES', valueFrom: { resourceFieldRef: { resource: 'limits.cpu' } } },
  ]
  const spec = {
    containers: [{ name: 'web', image: 'nginx:1.29', env, resources: { limits: { memory: '64Mi' } } }],
    volumes: [
      { name: 'info', downwardAPI: { items: [{ path: 'labels', fieldRef: { fieldPath: 'metadata.labels' } }] } },
    ],
  }
  const { output } = await runWithObject({ kind: 'Pod', spec }, 'describe pod web')

  expect(output).toMatch(/BYTES: +67108864 \(limits.memory\)\n +MEBIBYTES: +64 .*\n +CORES: +node allocatable /)
  expect(output).toMatch(/Type: +DownwardAPI .*\n {4}Items:\n {6}metadata.labels -> labels\n/)
})
