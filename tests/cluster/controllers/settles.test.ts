import type { Pod } from '../../../cluster/objects.ts'
import type { Simulation } from '../../../cluster/simulation.ts'
import type { Disturbance } from './disturbed.ts'
import process from 'node:process'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { clusterHandlers, kubectl, list, pass } from '../../../cluster/cluster.ts'
import { isReady } from '../../../cluster/controllers/pods.ts'
import { operate, step } from '../../../cluster/simulation.ts'
import { begin, calm, deploymentOf, disturb, disturbance, settle } from './disturbed.ts'

/** ms: five minutes that pods tolerate a lost node, and the longest of the waits that may follow. */
const limit = 15 * 60_000

function restartManager(cluster: Simulation): void {
  operate(cluster, { op: 'stop', actor: 'kube-controller-manager' })
  operate(cluster, { op: 'start', actor: 'kube-controller-manager' }, 50)
}

/**
 * Whether something belongs to an object whose name another one has now. If that came about while nobody could watch,
 * it looks like one object that changed: upstream's garbage collector, too, learns that the old one is gone only when
 * it begins anew (processGraphChanges in pkg/controller/garbagecollector/graph_builder.go).
 */
function isOwnerReplaced(cluster: Simulation): boolean {
  const [deployments, sets, pods] = ['deployments', 'replicasets', 'pods'].map(resource => list(cluster, resource))
  const owners = [...sets!, ...pods!].flatMap(({ metadata }) => metadata.ownerReferences ?? [])
  return owners.some(owner =>
    [...deployments!, ...sets!].some(
      ({ kind, metadata }) => kind === owner.kind && metadata.name === owner.name && metadata.uid !== owner.uid,
    ))
}

const server: Disturbance = { do: 'stop or start', program: 'kube-apiserver' }
const shop: Disturbance = { do: 'apply', name: 'shop', image: 'nginx:1.28', replicas: 1 }
const noShop: Disturbance = { do: 'delete', name: 'shop', policy: 'Background' }

it('whatever is done to a cluster, it settles when it is left alone', () => {
  const steps = fc.array(fc.tuple(disturbance, fc.constantFrom(20, 500, 5000, 70_000)), { minLength: 1, maxLength: 12 })
  fc.assert(fc.property(steps, (disturbances) => {
    const cluster = begin()
    for (const [what, ms] of disturbances) {
      disturb(cluster, what)
      pass(cluster, ms)
    }
    calm(cluster)
    if (
      settle(cluster, limit).length
      && isOwnerReplaced(cluster)
      && disturbances.some(([what]) => what.do === server.do && what.program === server.program)
    ) {
      restartManager(cluster)
    }
    expect(settle(cluster, limit)).toEqual([])
  }), {
    numRuns: Number(process.env.FC_RUNS ?? 15),
    examples: [
      // The kubelet learns of the deletion from the answer to a status, before its watch tells it.
      [[[shop, 20], [{ do: 'cut a node', node: 'node-1' }, 20], [noShop, 5000]]],
      [[[shop, 20], [server, 20], [server, 20], [noShop, 20], [shop, 20], [server, 20]]],
      // The API server begins anew while a node can't hear that its watches are gone.
      [
        [
          [{ do: 'stop or start', program: 'kube-controller-manager' }, 20],
          [shop, 20],
          [{ do: 'cut a node', node: 'node-1' }, 20],
          [server, 20],
        ],
      ],
    ],
  })
}, 3_600_000)

it('a rolling update never has fewer pods available than it promises', () => {
  const limits = fc
    .record({ maxSurge: fc.integer({ min: 0, max: 3 }), maxUnavailable: fc.integer({ min: 0, max: 3 }) })
    .filter(({ maxSurge, maxUnavailable }) => maxSurge + maxUnavailable > 0)
  const updates = fc.array(
    fc.record({
      image: fc.constantFrom('nginx:1.27', 'nginx:1.28', 'nginx:1.29', 'nginx:nonsense'),
      ms: fc.constantFrom(100, 1500, 6000),
      restart: fc.boolean(),
    }),
    { minLength: 1, maxLength: 5 },
  )
  fc.assert(fc.property(limits, fc.integer({ min: 1, max: 6 }), updates, (rollingUpdate, replicas, changes) => {
    const cluster = begin()
    const path = '/apis/apps/v1/namespaces/default/deployments'
    kubectl(cluster, {
      method: 'POST',
      path,
      body: deploymentOf('web', 'nginx:1.27', replicas, { strategy: { rollingUpdate } }),
    })
    expect(settle(cluster, 60_000)).toEqual([])
    const available = () =>
      list<Pod>(cluster, 'pods').filter(pod => isReady(pod) && !pod.metadata.deletionTimestamp).length
    for (const { image, ms, restart } of [...changes, { image: 'nginx:1.29', ms: 20_000, restart: false }]) {
      kubectl(cluster, {
        method: 'PATCH',
        path: `${path}/web`,
        headers: { 'content-type': 'application/strategic-merge-patch+json' },
        body: { spec: { template: { spec: { containers: [{ name: 'web', image }] } } } },
      })
      if (restart)
        restartManager(cluster)
      let least = replicas
      for (const end = cluster.now + ms; cluster.now < end;) {
        step(cluster, clusterHandlers)
        if (cluster.events % 10 === 0)
          least = Math.min(least, available())
      }
      expect(least).toBeGreaterThanOrEqual(replicas - rollingUpdate.maxUnavailable)
    }
    expect(settle(cluster, limit)).toEqual([])
  }), { numRuns: Number(process.env.FC_RUNS ?? 10) })
}, 3_600_000)
