// @module-tag full
import type { Scene } from '#scenes/input'
import { describe, expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { playInput, playScene, prepareAndPlay } from '#scenes/play'
import { measureText } from '#scenes/shapes'
import { VIEW_SIZE } from '#scenes/size'
import { drawPortraitScene, drawScene } from '../../src/draw-scene.ts'
import scene from '../../src/watch/etcd-watch.ts'
import { drawInEnglish } from '../chart-timing.ts'
import { OWN_WATCHES } from './own-watches.ts'
import { getWatchCaptions, playCards } from './play-watch-steps.ts'
import { findTextProblems, listTexts } from './watch-texts.ts'

const RE_TAG_OR_SPACE = /<[^<>]*>|\s/g

const WEB_YAML = `
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: a }
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: b }
`
const CRD_YAML = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: backups.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: backups, kind: Backup }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
`
const patchFinalizers = (value: unknown) =>
  `kubectl patch pod db -p '${JSON.stringify({ metadata: { finalizers: value } })}'`
const BACKUP_WATCH = {
  watchers: [{ name: 'operator', resource: 'backups' }],
  files: { 'crd.yaml': CRD_YAML, 'a.yaml': '{ apiVersion: example.com/v1, kind: Backup, metadata: { name: a } }' },
  setup: ['kubectl apply -f crd.yaml'],
}

it('gives a status update its own step if it changes what a watcher sees', async () => {
  const cards = await playCards(OWN_WATCHES.kubelets)
  expect(cards).toContain('[kubelet 2] | pod web: Running | - | - | MODIFIED | ADDED')
})

it('starts with kubectl’s own write, and folds the repeats for other replicas', async () => {
  const cards = await playCards({ ...OWN_WATCHES.replicas, writes: OWN_WATCHES.replicas.writes.slice(0, 2) })

  expect(cards[0]).toBe('kubectl | Deployment shop: replicas: 1 → 3 | - | - | -')
  expect(cards.at(-1)).toMatch(/^kubectl \| pod [ABC], [ABC], [ABC]: label track=canary .* ADDED, ADDED, ADDED$/)
})

it('keeps a pod with a finalizer while kubectl waits, and deletes it with the finalizer', async () => {
  const input = {
    watchers: [{ name: 'operator' }],
    setup: ['kubectl run db --image=nginx', patchFinalizers(['example.com/backup'])],
    writes: ['kubectl delete pod db', patchFinalizers(null)],
  }
  const captions = drawInEnglish(await prepareAndPlay(scene, input)).map(({ caption }) => caption)

  expect(captions[2]).toContain('asks to delete pod db, but the finalizer example.com/backup keeps it')
  expect(captions[3]).toMatch(/^kubectl removes the last finalizer, .* is a DELETE/)
})

it('gives each watcher its own resource and namespace', async () => {
  const cards = await playCards({
    resource: 'configmaps',
    watchers: [
      { name: 'dev', namespace: 'dev' },
      { name: 'admin', namespace: '*' },
      { name: 'default' },
      { name: 'vault', resource: 'secrets', namespace: 'dev' },
    ],
    setup: ['kubectl create namespace dev'],
    writes: ['kubectl create configmap a -n dev'],
  })

  expect(cards[0]).toBe('kubectl | ConfigMap a (dev): created | ADDED | ADDED | - | -')
})

it.each(['manifests/web.yaml', './manifests/web.yaml', 'manifests'])('applies the files at %s', async path => {
  const files = { 'manifests/web.yaml': WEB_YAML }
  const cards = await playCards({
    resource: 'configmaps',
    watchers: [{ name: 'all' }],
    files,
    writes: [`kubectl apply -f ${path}`],
  })
  expect(cards).toEqual(['kubectl | ConfigMap a, b: created | ADDED, ADDED'])
})

it('watches a custom resource', async () => {
  const cards = await playCards({ ...BACKUP_WATCH, writes: ['kubectl apply -f a.yaml'] })
  expect(cards).toEqual(['kubectl | Backup a: created | ADDED'])
})

it('credits the API server with what a request makes it write elsewhere', async () => {
  const quota = await playCards({
    watchers: [{ name: 'quota', resource: 'resourcequotas' }],
    setup: ['kubectl create quota q --hard=pods=1'],
    writes: ['kubectl run a --image=nginx'],
  })
  expect(quota).toEqual(['API server | ResourceQuota q: request: pods: 1/1 | MODIFIED', 'kubectl | pod a: created | -'])

  const backups = await playCards({
    ...BACKUP_WATCH,
    writes: ['kubectl apply -f a.yaml', 'kubectl delete -f crd.yaml'],
  })
  expect(backups.at(-1)).toBe('API server | Backup a: deleted | DELETED')
})

it('shows that a rollout scales the old ReplicaSet down', async () => {
  const cards = await playCards({
    watchers: [{ name: 'all', resource: 'replicasets' }],
    setup: ['kubectl create deployment web --image=nginx:1.27', 'kubectl set image deployment/web nginx=nginx:1.28'],
    writes: ['kubectl rollout undo deployment/web'],
  })
  expect(cards).toContainEqual(expect.stringContaining('ReplicaSet web v2: replicas: 1 → 0'))
})

it.each([
  ['--image=nginx:nope', /pod a: (?:ErrImagePull|ImagePullBackOff)/],
  ['--image=busybox -- false', /pod a: CrashLoopBackOff/],
])('says why a container with %s waits', async (flags, reason) => {
  const cards = await playCards({ watchers: [{ name: 'all' }], writes: [`kubectl run a ${flags}`] })
  expect(cards.at(-1)).toMatch(reason)
})

it('names observedGeneration if nothing else changes', async () => {
  const cards = await playCards({
    watchers: [{ name: 'all', resource: 'deployments' }],
    setup: ['kubectl create deployment web --image=nginx'],
    writes: [`kubectl patch deployment web -p '{"spec": {"revisionHistoryLimit": 5}}'`],
  })
  expect(cards[1]).toContain('observedGeneration: 2')
})

it('leaves out the Events of the cluster’s start', async () => {
  const cards = await playCards({
    resource: 'events',
    watchers: [{ name: 'all' }],
    writes: ['kubectl run a --image=nginx'],
  })
  expect(cards.map(step => step.split(' | ')[0])).toEqual(['kubectl', 'scheduler', 'kubelet'])
})

it('names both watchers between which a binding moves a pod', async () => {
  const captions = await getWatchCaptions(OWN_WATCHES.kubelets, 'en')
  expect(captions[1]).toMatch(/scheduler gets DELETED: .* kubelet 2 gets ADDED\.$/)
})

it('names the disruption controller', async () => {
  const spec = { minAvailable: 1, selector: { matchLabels: { run: 'a' } } }
  const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'a' }, spec }
  const cards = await playCards({
    watchers: [{ name: 'all', resource: 'poddisruptionbudgets' }],
    files: { 'a.yaml': JSON.stringify(budget) },
    writes: ['kubectl apply -f a.yaml'],
  })
  expect(cards[1]).toMatch(/^disruption controller /)
})

it('names the only writer of different changes', async () => {
  const input = {
    watchers: [{ name: 'all' }],
    setup: ['kubectl run a --image=nginx', 'kubectl create configmap a'],
    writes: ['kubectl delete pod/a configmap/a'],
  }
  const [first] = await getWatchCaptions(input, 'en')
  expect(first).toContain('kubectl changes 2 objects, and one is deleted.')
})

it('words a controller that has no name of its own', async () => {
  const input = {
    watchers: [{ name: 'all', resource: 'endpoints' }],
    setup: ['kubectl run a --image=nginx'],
    writes: ['kubectl expose pod a --port=80'],
  }
  expect((await getWatchCaptions({ ...input, hasCaptions: true }, 'fr'))[1]).toContain('Le contrôleur endpoint crée')
})

it('gives no single resourceVersion for watchers that resume from different ones', async () => {
  const input = {
    resource: 'configmaps',
    watchers: [
      { name: 'a', offline: [1, 2] },
      { name: 'b', offline: [2] },
    ],
    writes: ['kubectl create configmap a', 'kubectl create configmap b'],
  }
  expect((await getWatchCaptions(input, 'en')).at(-1)).toContain('from their last resourceVersion.')
})

it('names a Secret’s changed key without its value', async () => {
  const secret = (password: string) =>
    `{ apiVersion: v1, kind: Secret, metadata: { name: db }, stringData: { password: ${password} } }`
  const cards = await playCards({
    resource: 'secrets',
    watchers: [{ name: 'all' }],
    files: { old: secret('one'), new: secret('two') },
    setup: ['kubectl apply -f old'],
    writes: ['kubectl apply -f new'],
  })
  expect(cards[0]).toBe('kubectl | Secret db: data.password | MODIFIED')
})

it('warns about an unmodelled field only if it would change the revisions', async () => {
  const spec = {
    activeDeadlineSeconds: 5,
    securityContext: { runAsUser: 1 },
    containers: [{ name: 'a', image: 'nginx' }],
  }
  const files = { 'a.yaml': JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec }) }
  const [first] = await prepareAndPlay(scene, {
    watchers: [{ name: 'all' }],
    files,
    writes: ['kubectl apply -f a.yaml'],
  })

  expect(first!.warnings).toEqual([expect.stringMatching(/^files.a.yaml.spec.activeDeadlineSeconds: not modelled/)])
})

it.each([
  ['secrets', 'kubectl create secret generic a --from-literal=k=v'],
  ['services', 'kubectl create service clusterip a --tcp=80'],
  ['deployments', 'kubectl create deployment a --image=nginx'],
  ['namespaces', 'kubectl create namespace a'],
  ['configmaps', 'kubectl apply -f -\n{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }'],
  ['configmaps', 'kubectl apply -f a.yaml\n{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }'],
  ['pods', 'kubectl run a --image=busybox -- false'],
])('watches %s', async (resource, command) => {
  const cards = await playCards({ resource, watchers: [{ name: 'all' }], writes: [command] })
  expect(cards[0]!.toLowerCase()).toBe(`kubectl | ${resource.slice(0, -1)} a: created | added`)
})

it.each([
  ['kubectl delete pod -l app=web', 'pod C, A, B: deleted'],
  ['kubectl delete node node-1', 'DELETED'],
  ['kubectl create cronjob c --image=busybox --schedule="* * * * *" -- date', 'ADDED'],
])('waits for the effect of %s', async (command, events) => {
  const cards = await playCards({
    watchers: [{ name: 'audit' }],
    setup: ['kubectl create deployment web --image=nginx --replicas=3'],
    writes: [command],
  })
  expect(cards.join('\n')).toContain(events)
})

it.each([undefined, null, {}, { part: true }])('plays the talk’s example for %j', async input => {
  expect(await prepareAndPlay(scene, input)).toEqual(playScene(scene))
})

it.each([
  [{ writes: ['kubectl delete pod b'] }, 'writes[0]: "kubectl delete pod b" fails: pods "b" not found'],
  [{ setup: ['kubectl rnu a'] }, 'setup[0]: "kubectl rnu a" fails: unknown command'],
  [{ writes: ['kubectl wait pod a --for=condition=Ready'] }, 'writes: these commands only wait'],
  [{ writes: ['kubectl run a --image=nginx'] }, 'already exists. To show the failure, start the line with "! "'],
  [{ writes: ['! kubectl label pod a app-'] }, 'writes[0]: "kubectl label pod a app-" succeeds. Remove the "! "'],
  [{ writes: ['! helm install tea'] }, 'only kubectl is supported, not helm'],
  [{ writes: ['kubectl apply -f web.yaml'] }, 'the path "web.yaml" does not exist. Add it to files'],
  [{ files: { 'web.yaml': 1 } }, 'files.web.yaml: expected a string'],
  [{ watchers: [{ name: 'a', offline: [2] }] }, 'watchers[0].offline[0]: expected a whole number from 1 to 1'],
  [{ watchers: [{ name: 'a', namespace: 'a/b' }] }, 'watchers[0].namespace: "a/b" is not a namespace'],
  [{ watchers: [{ name: 'a', resource: 'job' }] }, 'watchers[0].resource: unknown value "job". Did you mean "jobs"?'],
  [{ watchers: [{ name: 'a', fieldSelector: 'spec.image=x' }] }, 'watchers[0]: the API server refuses the selector'],
  [{ watchers: [{ name: 'a', labelSelector: 'app in web' }] }, 'watchers[0]: the API server refuses the selector'],
  [
    { watchers: [{ name: 'a', labelSelecter: 'app' }] },
    'watchers[0].labelSelecter: unknown field. Did you mean "labelSelector"?',
  ],
  [{ writes: undefined }, 'writes: missing'],
  [{ resource: 'pod' }, 'resource: unknown value "pod". Did you mean "pods"?'],
])('reports %j in one line', async (change, message) => {
  const { problem } = await playInput(scene as Scene, { ...OWN_WATCHES.label, ...change })
  expect(problem).toContain(message)
  expect(problem).not.toContain('\n')
})

describe.each(['en', 'fr'])('the chart (%s)', language => {
  const translate = createTranslator(language, readMessages(language))

  // At 18 px, a slide has room for only two such names and selectors. Among four, they are shortened.
  const long = { ...OWN_WATCHES.long, watchers: OWN_WATCHES.long.watchers.slice(0, 2) }

  it('keeps four long watchers readable', async () => {
    const drawings = drawScene(await prepareAndPlay(scene, OWN_WATCHES.long), translate)
    expect(drawings.flatMap(drawing => findTextProblems(drawing, [VIEW_SIZE.width, VIEW_SIZE.height]))).toEqual([])
  })

  it.each(Object.entries({ ...OWN_WATCHES, long }))('has room for every watcher and caption: %s', async (_, input) => {
    const frames = await prepareAndPlay(scene, input)
    const wide = { drawings: drawScene(frames, translate), size: [VIEW_SIZE.width, VIEW_SIZE.height] }

    for (const { drawings, size } of [wide, drawPortraitScene(frames, translate)]) {
      for (const { parts, caption } of drawings) {
        expect(parts.filter(({ x, y, w, h }) => x + w > size[0]! || y + h > size[1]!)).toEqual([])
        expect(new Set(parts.map(({ id }) => id)).size).toBe(parts.length)
        expect(measureText(caption, 24, 500), caption).toBeLessThan(1.9 * VIEW_SIZE.width)

        // A closed panel has only its name.
        const closed = parts.filter(({ id }) => id.endsWith('/closed')).flatMap(listTexts)
        const open = input.watchers.filter(({ name }) => !closed.some(({ text }) => text === name))
        const texts = open.flatMap(watcher => Object.values(watcher) as string[])
        const drawn = parts.map(({ marks }) => marks.replace(RE_TAG_OR_SPACE, '')).join('')
        for (const text of texts) expect(drawn).toContain(text.replaceAll(' ', ''))
      }
    }
  })
})
