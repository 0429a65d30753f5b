import type { Cluster } from '../../src/public.d.ts'
import { expect, it } from 'vitest'
import { startCluster } from '../../src/index.ts'
import { createGatedPod, GATE_CASES, runSimulatedGateCase } from './scheduling-gate-cases.ts'

const REMOVE_FIRST_GATE = `--type=json -p '[{"op":"remove","path":"/spec/schedulingGates/0"}]'`

async function read(cluster: Cluster, command: string): Promise<string> {
  const { output, errors } = await cluster.kubectl(command)
  return output || errors
}

const sharedCluster = startCluster({ nodes: 1 })

it.each(GATE_CASES)('validates the write $name', async gateCase => {
  const errors = await runSimulatedGateCase(gateCase, sharedCluster)

  if (gateCase.error) expect(errors).toContain(gateCase.error)
  else expect(errors).toBe('')
})

it('schedules a pod only after its last gate is removed', async () => {
  const cluster = startCluster({ nodes: 2 })
  await cluster.kubectl('apply -f -', JSON.stringify(createGatedPod('report')))

  for (let gate = 0; gate < 2; gate++) {
    cluster.pass(20_000)
    expect(await read(cluster, 'get pod report')).toMatch(/report +0\/1 +SchedulingGated/)
    expect(await read(cluster, 'describe pod report')).toMatch(
      /Status: +Pending.*PodScheduled +False.*Events: +<none>/s,
    )

    await cluster.kubectl(`patch pod report ${REMOVE_FIRST_GATE}`)
  }

  await cluster.kubectl('wait pod/report --for=condition=Ready')
  expect(await read(cluster, 'get pod report')).toMatch(/report +1\/1 +Running/)
  expect(await read(cluster, 'get events')).not.toContain('FailedScheduling')
})

it('removes the gates that an applied manifest no longer has, and reports why the pod still waits', async () => {
  const cluster = startCluster({ nodes: 1 })
  const ungated = createGatedPod('report', { schedulingGates: undefined, nodeSelector: { disk: 'tape' } })
  await cluster.kubectl('apply -f -', JSON.stringify(createGatedPod('report')))

  expect(await cluster.kubectl('apply -f -', JSON.stringify(ungated))).toMatchObject({ errors: '' })
  cluster.pass(5000)

  expect(await read(cluster, 'get pod report')).toMatch(/report +0\/1 +Pending/)
  expect(await read(cluster, 'get events')).toContain('FailedScheduling')
})

it.each(['Deployment', 'StatefulSet', 'DaemonSet'])('gates the pods of a %s', async kind => {
  const cluster = startCluster({ nodes: 1 })
  const { metadata, spec } = createGatedPod('web', { schedulingGates: [{ name: 'quota' }] })
  const template = { metadata: { labels: metadata.labels }, spec }
  const workload = {
    apiVersion: 'apps/v1',
    kind,
    metadata,
    spec: { selector: { matchLabels: metadata.labels }, template },
  }

  await cluster.kubectl('create -f -', JSON.stringify(workload))
  cluster.pass(20_000)
  expect(await read(cluster, 'get pods')).toContain('SchedulingGated')

  const pod = (await read(cluster, 'get pods -o name')).trim()
  await cluster.kubectl(`patch ${pod} ${REMOVE_FIRST_GATE}`)
  expect(await cluster.kubectl(`wait ${pod} --for=condition=Ready --timeout=60s`)).toMatchObject({ code: 0 })
})
