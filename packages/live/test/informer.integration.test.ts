/** Runs the official JavaScript client's informer against the generated kubeconfig. */
import type { KubernetesListObject, V1ConfigMap } from '@kubernetes/client-node'
import type { Simulation } from '#cluster/simulation'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CoreV1Api, KubeConfig, makeInformer } from '@kubernetes/client-node'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { writeKubeconfig } from '../src/server/kubeconfig.ts'
import { serveCluster } from '../src/server/serve.ts'
import { createTestCluster, onDemandClock } from './kubectl-session.ts'

let folder: string
let cluster: Simulation
let close: () => Promise<void>

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'podium-informer-'))
  cluster = createTestCluster()
  const served = await serveCluster(cluster, { clock: onDemandClock })
  close = served.close
  writeKubeconfig(join(folder, 'config'), served)
})
afterAll(async () => {
  await close()
  rmSync(folder, { recursive: true })
})

it('delivers every change to an informer exactly once', async () => {
  const config = new KubeConfig()
  config.loadFromFile(join(folder, 'config'))
  const api = config.makeApiClient(CoreV1Api)
  const namespace = 'default'
  const write = (name: string, color: string) =>
    api.replaceNamespacedConfigMap({ name, namespace, body: { metadata: { name }, data: { color } } })
  await api.createNamespacedConfigMap({ namespace, body: { metadata: { name: 'before' }, data: { color: 'red' } } })

  const seen: string[] = []
  const informer = makeInformer<V1ConfigMap>(
    config,
    `/api/v1/namespaces/${namespace}/configmaps`,
    () => api.listNamespacedConfigMap({ namespace }) as Promise<KubernetesListObject<V1ConfigMap>>,
  )
  for (const event of ['add', 'update', 'delete'] as const)
    informer.on(event, ({ metadata, data }) => seen.push([event, metadata!.name, data?.color].join(' ')))
  await informer.start()
  await expect.poll(() => seen).toContain('add before red')
  seen.length = 0

  const expected: string[] = []
  for (const name of ['a', 'b', 'c']) {
    await api.createNamespacedConfigMap({ namespace, body: { metadata: { name }, data: { color: 'red' } } })
    await write(name, 'blue')
    await write('before', `like ${name}`)
    await api.deleteNamespacedConfigMap({ name, namespace })
    expected.push(`add ${name} red`, `update ${name} blue`, `update before like ${name}`, `delete ${name} blue`)
  }
  await expect.poll(() => seen.length).toBeGreaterThanOrEqual(expected.length)
  await informer.stop()
  expect(seen).toEqual(expected)
})
