import type { Pod } from '../../src/objects.ts'
import { expect, it } from 'vitest'
import { startCluster } from '../../src/index.ts'

it.each(['OrderedReady', 'Parallel'])("spreads a StatefulSet's pods without a Service (%s)", async policy => {
  const cluster = startCluster({ nodes: 2 })
  // By resources alone, every pod would go to the emptier node.
  const busy = { name: 'busy', image: 'nginx', resources: { requests: { cpu: '1' } } }
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'busy' } }
  await cluster.kubectl('create -f -', JSON.stringify({ ...pod, spec: { nodeName: 'node-1', containers: [busy] } }))

  const labels = { app: 'db' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'db', image: 'nginx' }] } }
  const spec = { replicas: 2, podManagementPolicy: policy, selector: { matchLabels: labels }, template }
  const set = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec }
  await cluster.kubectl('create -f -', JSON.stringify(set))
  cluster.pass(30_000)

  const pods = cluster.list('pods') as unknown as Pod[]
  const replicas = pods.filter(({ metadata }) => metadata.labels?.app === 'db')
  expect(replicas.map(replica => replica.spec.nodeName)).toEqual(['node-2', 'node-1'])
})
