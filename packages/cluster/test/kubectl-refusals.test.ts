/** Commands that end with an error, instead of waiting or running. */
import { expect, it } from 'vitest'
import { startCluster } from '../src/index.ts'

it('stops retrying an eviction when --timeout expires', async () => {
  const cluster = startCluster({ nodes: 1 })
  await cluster.kubectl('create deployment web --image=nginx:1.29')
  await cluster.kubectl('rollout status deployment/web')
  const spec = { minAvailable: 1, selector: { matchLabels: { app: 'web' } } }
  const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'web' }, spec }
  await cluster.kubectl('create -f -', JSON.stringify(budget))

  const { code, errors } = await cluster.kubectl(
    'drain node-1 --ignore-daemonsets --pod-selector=app=web --timeout=10s',
  )

  expect(code).toBe(1)
  expect(errors.match(/will retry after 5s/g)).toHaveLength(2)
  expect(errors).toMatch(/unable to drain node "node-1" .* -n "default": global timeout reached: 10s/)
})

it('refuses to exec in a completed pod', async () => {
  const cluster = startCluster({ nodes: 1 })
  await cluster.kubectl('run once --image=busybox --restart=Never -- true')
  await cluster.kubectl('wait pod/once --for=jsonpath={.status.phase}=Succeeded')

  expect(await cluster.kubectl('exec once -- ls')).toMatchObject({
    code: 1,
    errors: expect.stringContaining('cannot exec into a container in a completed pod; current phase is Succeeded'),
  })
})
