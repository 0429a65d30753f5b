import type { Statement } from '../../narrate.ts'
import { expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { createStatement, narrate, toCaption } from '../../narrate.ts'
import { createRecorder, listUnmodelled, recordCommand, startRecordedCluster } from '../../record.ts'

function format(statements: readonly Statement[], language = 'en'): string {
  const caption = JSON.parse(JSON.stringify(toCaption(statements)))
  return createTranslator(language, readMessages(language))(caption).replace(/\s/g, ' ')
}

async function record(...commands: string[]) {
  const recorder = createRecorder(startRecordedCluster({ nodes: 2 }))
  for (const text of commands) await recordCommand(recorder, { text })

  const last = recorder.records.at(-1)!
  const getLabel = (uid: string) => recorder.names.pods.get(uid)!.numbered
  return { recorder, input: { record: last, before: last.states[0], after: last.states.at(-1)!, getLabel } }
}

const apply = (object: object) => `kubectl apply -f - <<EOF\n${JSON.stringify(object)}\nEOF`

it.each([
  ['en', 'The ReplicaSet controller creates a, b and c. a is Ready.'],
  ['fr', 'Le contrôleur de ReplicaSet crée a, b et c. a est Ready.'],
])('formats lists in %s, and capitalizes an article but no name', (language, expected) => {
  const statements = [
    createStatement(0, 'create', { actor: 'replicaset-controller', pods: ['a', 'b', 'c'] }),
    createStatement(1, 'ready', { pods: ['a'] }),
    createStatement(3, 'dots'),
  ]
  expect(format(statements, language)).toBe(expected)
})

it('says where the pods of a whole command run', async () => {
  const { input } = await record('kubectl create deployment web --image=nginx --replicas=2')
  expect(format(narrate(input))).toMatch(/web-1 runs on node-\d and web-2 runs on node-\d\.$/)
})

it('keeps private words out of the JSON too', async () => {
  const { input } = await record(
    'kubectl create deployment web --image=nginx',
    'kubectl set image deployment/web nginx=example.com/private',
  )
  const statements = narrate({ ...input, isPublic: (_, param) => param !== 'image' })

  expect(JSON.stringify(toCaption(narrate(input)))).toContain('private')
  expect(JSON.stringify(toCaption(statements))).not.toContain('private')
  expect(format(statements)).toContain('The rollout is complete.')
})

it("says that a cordon doesn't stop a DaemonSet", async () => {
  const labels = { app: 'logs' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'logs', image: 'nginx' }] } }
  const spec = { selector: { matchLabels: labels }, template }
  const daemonSet = { apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: { name: 'logs' }, spec }

  const { input } = await record(apply(daemonSet), 'kubectl cordon node-2')
  expect(format(narrate(input))).toContain('except for DaemonSet pods')
})

it('lists a missing provisioner at the command that created the claim, even once it is deleted', async () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec }
  const { recorder } = await record('kubectl get nodes', apply(claim), 'kubectl delete pvc data')

  const features = listUnmodelled(recorder, recorder.records)
  expect(features.map(({ type, record }) => [type, recorder.records.indexOf(record)])).toEqual([['provisioner', 1]])
})
