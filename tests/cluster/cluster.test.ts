import type { Deployment, Pod } from '../../cluster/objects.ts'
import { isIPv4 } from 'node:net'
import { describe, expect, it } from 'vitest'
import { balancerAddress, machineAddress, podRange } from '../../cluster/addresses.ts'
import { fromText, toText } from '../../cluster/checkpoint.ts'
import { create, kubectl, list, pass, startCluster } from '../../cluster/cluster.ts'

const manifests = `
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Service
  metadata: { name: web }
  spec: { selector: { app: web }, ports: [{ port: 80 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: nginx }] }
`
function ready(cluster: ReturnType<typeof startCluster>) {
  return list<Deployment>(cluster, 'deployments')[0]?.status?.readyReplicas ?? 0
}

describe('a whole cluster', () => {
  it('brings a Deployment from a manifest to ready pods', () => {
    const cluster = startCluster({ nodes: 2 })
    create(cluster, manifests)
    pass(cluster, 10_000)
    expect(ready(cluster)).toBe(2)
    expect(list<Pod>(cluster, 'pods').map(({ spec }) => spec.nodeName).sort()).toEqual(['node-1', 'node-2'])
  })

  it('goes on from a text as it would have, whenever that was written', () => {
    const cluster = startCluster({ nodes: 2 })
    create(cluster, manifests)
    for (let i = 0; i < 8; i++) {
      // In the middle of things: requests, syncs and image pulls are under way.
      const copy = fromText(toText(cluster))
      const before = cluster.trace.at(-1)!.id
      const sent = (each: typeof cluster) => each.trace.filter(({ id }) => id > before)
      pass(cluster, 37)
      pass(copy, 37)
      expect(sent(copy)).toEqual(sent(cluster))
      expect(list(copy, 'pods')).toEqual(list(cluster, 'pods'))
    }
  })

  it('has an address for each of its nodes, and a range for their pods, however many there are', () => {
    const numbers = Array.from({ length: 1_000 }, (_, index) => index + 1)
    for (const addresses of [
      numbers.map(machineAddress),
      numbers.map(n => podRange(n).replace('.0/24', '.1')),
      numbers.map(balancerAddress),
    ]) {
      expect(addresses.filter(isIPv4)).toHaveLength(1_000)
      expect(new Set(addresses).size).toBe(1_000)
    }
    expect([machineAddress(1), podRange(1)]).toEqual(['10.0.0.11', '10.244.1.0/24'])
  })

  it('refuses in the API server\'s words', () => {
    const cluster = startCluster({ nodes: 1 })
    expect(() => kubectl(cluster, { method: 'GET', path: '/api/v1/namespaces/default/pods/web' })).toThrow(
      'pods "web" not found',
    )
    expect(() => create(cluster, 'kind: Pod')).toThrow('line 1: apiVersion is missing')
  })
})
