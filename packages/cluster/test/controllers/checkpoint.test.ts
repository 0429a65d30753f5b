// @module-tag slow
import { expect, it } from 'vitest'
import { checkpoint } from '../../src/checkpoint.ts'
import { clusterHandlers, kubectl } from '../../src/cluster.ts'
import { runTo, step } from '../../src/simulation.ts'
import { buildDeployment, createSettledCluster } from './fault-injection.ts'

it('a checkpoint taken while controllers are syncing continues exactly like the original', () => {
  const cluster = createSettledCluster()
  kubectl(cluster, {
    method: 'POST',
    path: '/apis/apps/v1/namespaces/default/deployments',
    body: buildDeployment('web', 'nginx:1.28', 5),
  })
  const end = cluster.now + 1000
  const copies = [checkpoint(cluster)]
  while (cluster.now < end && step(cluster, clusterHandlers)) {
    if (cluster.events % 7 === 0) copies.push(checkpoint(cluster))
  }
  runTo(cluster, clusterHandlers, end)
  const trace = JSON.stringify(cluster.trace)
  expect(copies.length).toBeGreaterThan(30)
  for (const copy of copies) {
    runTo(copy, clusterHandlers, end)
    expect(JSON.stringify(copy.trace) === trace).toBe(true)
  }
})
