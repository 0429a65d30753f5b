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

it('drains the other nodes after one fails, and lists the pending ones', async () => {
  const cluster = startCluster({ nodes: 3 })
  for (const nodeName of ['node-1', 'node-3']) {
    const container = { name: 'job', image: 'busybox', command: ['sleep', '9999'] }
    const spec = { nodeName, terminationGracePeriodSeconds: 600, containers: [container] }
    await cluster.kubectl(
      'create -f -',
      JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: nodeName }, spec }),
    )
    await cluster.kubectl(`wait pod/${nodeName} --for=condition=Ready`)
  }

  const { code, output, errors } = await cluster.kubectl(
    'drain node-1 node-2 node-3 --ignore-daemonsets --force --timeout=60s',
  )

  expect(code).toBe(1)
  expect(output.match(/\S+ drained/g)).toEqual(['node/node-2 drained'])
  expect(errors).toContain('for pod "node-3" in namespace "default" to terminate: global timeout reached: 1m0s')
  expect(errors).toContain('There are pending nodes to be drained:\n node-1\n node-3\n')
})

it('prints the variables that are set, and fails if printenv names another', async () => {
  const cluster = startCluster({ nodes: 1 })
  await cluster.kubectl('run web --image=nginx:1.29 --env=A=1 --env=B=2')
  await cluster.kubectl('wait pod/web --for=condition=Ready')

  const { code, output } = await cluster.kubectl('exec web -- printenv A C B')

  expect({ code, output: output.trim() }).toEqual({ code: 1, output: '1\n2' })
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

it('restarts the Deployments that are not paused, but only once in a second', async () => {
  const cluster = startCluster({ nodes: 1 })
  await cluster.kubectl('create deployment api --image=nginx')
  await cluster.kubectl('create deployment web --image=nginx')
  await cluster.kubectl('rollout pause deployment/api')
  const paused = `error: deployments.apps "api" can't restart paused deployment (run rollout resume first)\n`
  const tooSoon =
    'failed to create patch for web: if restart has already been triggered within the past second, ' +
    'please wait before attempting to trigger another\n'

  expect(await cluster.kubectl('rollout restart deployment')).toMatchObject({
    code: 1,
    output: 'deployment.apps/web restarted\n',
    errors: paused,
  })
  expect((await cluster.kubectl('rollout restart deployment')).errors).toBe(paused + tooSoon)
  expect((await cluster.kubectl('rollout restart deployment/web')).errors).toBe(`error: ${tooSoon}`)

  cluster.pass(1_000)
  expect((await cluster.kubectl('rollout restart deployment/web')).code).toBe(0)
})
