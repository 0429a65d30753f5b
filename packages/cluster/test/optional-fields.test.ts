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
