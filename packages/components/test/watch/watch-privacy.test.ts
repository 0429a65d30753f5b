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
