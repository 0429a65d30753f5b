// @module-tag slow
/** With `files`, the frames are all that a site publishes of a watch. */
import { expect, it } from 'vitest'
import { tablePrinters } from '#cluster/apiserver'
import { prepareAndPlay } from '#scenes/play'
import scene from '../../src/watch/etcd-watch.ts'
import { readWatchInput } from '../../src/watch/input/watch-input.ts'
import { createObjectPrinter } from '../../src/watch/script/print-objects.ts'
import { recordWrites } from '../../src/watch/script/record-writes.ts'
import { createMarkedWatch, MARKED_RESOURCES, RE_MARKER } from './marked-manifests.ts'

async function publish(input: object): Promise<string> {
  // A site leaves out the warnings, which are for the author.
  const frames = await prepareAndPlay(scene, input)
  return JSON.stringify(frames.map(frame => ({ ...frame, warnings: undefined })))
}

function createPod(name: string, labels: object, ...images: string[]): string {
  const containers = images.map((image, index) => ({ name: `c${index}`, image }))
  return JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name, labels }, spec: { containers } })
}

/** The setup applies the manifests. */
function publishWrite(resource: string, manifests: readonly string[], write: string): Promise<string> {
  const files = { 'all.yaml': manifests.join('\n---\n') }
  return publish({
    watchers: [{ name: 'audit', resource }],
    files,
    setup: ['kubectl apply -f all.yaml'],
    writes: [write],
  })
}

function createDeployment(name: string, ...images: string[]): string {
  const { metadata, spec } = JSON.parse(createPod(name, { app: name }, ...images))
  const template = { metadata: { labels: metadata.labels }, spec }
  const selector = { matchLabels: metadata.labels }
  return JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector, template } })
}

it('has a marked manifest for every table printer', () => {
  expect(MARKED_RESOURCES).toEqual(expect.arrayContaining(Object.keys(tablePrinters)))
})

it.each(MARKED_RESOURCES)('publishes no marker of %s', async resource => {
  const input = createMarkedWatch([resource])

  for (const writes of [input.writes, [...input.writes, 'kubectl delete -f second.yaml --wait=false']]) {
    const frames = await publish({ ...input, writes })

    expect(frames).toContain('public')
    expect(frames).not.toMatch(RE_MARKER)
  }
})

it('shows the same cells if the manifest is in the command, which is published anyway', async () => {
  const { watchers, files } = createMarkedWatch(['ingresses'])
  const frames = await publish({ watchers, writes: [`kubectl apply -f -\n${files['first.yaml']}`] })

  expect(frames).toContain('quokka1.example.com')
})

it('hides a state that the simulator doesn’t have, and an address outside its networks', async () => {
  const input = readWatchInput(createMarkedWatch(['pods']))!
  const recording = await recordWrites(input)
  const { getCells } = createObjectPrinter(input, recording)
  const pod = recording[0]!.revisions.at(-1)!.object
  const status = { ...pod.status, containerStatuses: [], reason: 'Quokka', podIPs: [{ ip: '192.0.2.77' }] }

  expect(getCells(pod)).toMatchObject({ STATUS: 'Running', IP: expect.stringMatching(/^10\.244\./) })
  expect(getCells({ ...pod, status })).toMatchObject({ STATUS: '***', IP: '***' })
})

it('doesn’t name the extended resource that no node has', async () => {
  const containers = [{ name: 'a', image: 'nginx', resources: { limits: { 'example.com/quokka': 1 } } }]
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'public' }, spec: { containers } }
  const files = { 'pod.yaml': JSON.stringify(pod) }
  const frames = await publish({ watchers: [{ name: 'audit' }], files, writes: ['kubectl apply -f pod.yaml'] })

  expect(frames).toContain('Insufficient ***')
  expect(frames).not.toMatch(RE_MARKER)
})

it('shows a changed label, but not its value on other objects', async () => {
  const pods = [createPod('public', { team: 'shop' }, 'nginx'), createPod('quokka', { team: 'quokka' }, 'nginx')]
  const frames = await publishWrite('pods', pods, 'kubectl label pod public team-')

  expect(frames).toContain('team=shop')
  expect(frames).not.toMatch(RE_MARKER)
})

it('shows a changed image, but not those of other containers', async () => {
  const deployments = [createDeployment('web', 'nginx:1.27', 'quokka'), createDeployment('quokka', 'quokka:2')]
  const frames = await publishWrite('deployments', deployments, 'kubectl set image deployment/web c0=nginx:1.28')

  expect(frames).toContain('nginx:1.28,***')
  expect(frames).not.toMatch(RE_MARKER)
})

it('shows only the keys of taints', async () => {
  const spec = { taints: [{ key: 'dedicated', value: 'quokka', effect: 'NoSchedule' }] }
  const node = JSON.stringify({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'node-1' }, spec })
  const frames = await publishWrite('nodes', [node], 'kubectl taint node node-1 maintenance:NoSchedule')

  expect(frames).toContain('dedicated')
  expect(frames).not.toMatch(RE_MARKER)
})

it('tells pods apart only by the values of a switched selector', async () => {
  const spec = { selector: { app: 'blue' }, ports: [{ port: 80 }] }
  const service = JSON.stringify({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'shop' }, spec })
  const files = {
    'all.yaml': [service, ...['blue', 'green', 'quokka'].map(name => createDeployment(name, 'nginx'))].join('\n---\n'),
  }
  const frames = await publish({
    watchers: ['endpointslices', 'pods'].map(resource => ({ name: resource, resource })),
    files,
    setup: ['kubectl apply -f all.yaml'],
    writes: ['kubectl set selector service shop app=green'],
  })

  expect(frames).toContain('(blue)')
  expect(frames).not.toMatch(RE_MARKER)
})

it('doesn’t name an earlier ReplicaSet that no step changes', async () => {
  const frames = await publish({
    watchers: [{ name: 'audit', resource: 'replicasets' }],
    files: { 'web.yaml': createDeployment('web', 'nginx:1.27') },
    setup: ['kubectl apply -f web.yaml', 'kubectl set image deployment/web c0=nginx:1.28'],
    writes: ['kubectl scale deployment web --replicas=2'],
  })

  expect(frames).toContain('web v2')
  expect(frames).not.toContain('web v1')
})

it('has no value of a Secret, even without files', async () => {
  const frames = await publish({
    watchers: [{ name: 'vault', resource: 'secrets' }],
    setup: ['kubectl create secret generic db --from-literal=password=quokka'],
    writes: [
      `kubectl patch secret db -p '{"stringData": {"password": "quokka2"}}'`,
      `kubectl patch secret db -p '{"metadata": {"annotations": {"copy": "quokka2"}}}'`,
    ],
  })

  expect(frames).toContain('data.password')
  expect(frames).not.toMatch(RE_MARKER)
})
