import { describe, expect, it } from 'vitest'
import { startCluster } from '../../src/index.ts'

const base = startCluster({ nodes: 2 })

const STORAGE = `
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  accessModes: [ReadWriteOnce]
  capacity: { storage: 1Gi }
  local: { path: /data }
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: disk, operator: Exists }] }] } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`

describe('a pod with a local volume', () => {
  it.each([
    ['node-2', 'ContainerCreating', 'NodeAffinity check failed for volume "disk" : no matching NodeSelectorTerms'],
    [undefined, 'Pending', "2 node(s) didn't match PersistentVolume's node affinity"],
  ])('and nodeName %s is %s until a node matches', async (nodeName, status, event) => {
    const cluster = base.checkpoint()
    const spec = {
      nodeName,
      containers: [{ name: 'db', image: 'nginx', volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
    }
    await cluster.kubectl('apply -f -', STORAGE)
    await cluster.kubectl(
      'apply -f -',
      JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'db' }, spec }),
    )
    cluster.pass(10_000)
    expect((await cluster.kubectl('get pod db')).output).toContain(status)
    expect((await cluster.kubectl('describe pod db')).output).toContain(event)

    await cluster.kubectl('label node node-2 disk=ssd')
    cluster.pass(30_000)
    expect((await cluster.kubectl('get pod db -o wide')).output).toMatch(/Running.*node-2/)
  })
})
