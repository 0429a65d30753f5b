// @module-tag slow
/** The last step, which `--no-steps` prints, shows the outcome and its cause. */
import { describe, expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { drawPortraitScene, drawScene } from '../../../packages/components/src/draw-scene.ts'
import { withCaptionsProp } from '../../../packages/components/src/scene-tags.ts'
import scene from '../../../packages/components/src/watch/etcd-watch.ts'
import { drawInEnglish } from '../../../packages/components/test/chart-timing.ts'
import { playCards } from '../../../packages/components/test/watch/play-watch-steps.ts'
import { findTextProblems } from '../../../packages/components/test/watch/watch-texts.ts'
import { listSceneWarnings } from '../../../packages/kubernetes/src/deck/list-scene-warnings.ts'
import { parseSceneTags } from '../../../packages/kubernetes/src/vite/parse-scene-tags.ts'
import { VIEW_SIZE } from '../../../packages/scenes/src/draw/view-size.ts'
import { prepareAndPlay } from '../../../packages/scenes/src/frames/play.ts'

const french = createTranslator('fr', readMessages('fr'))

const watch = (...resources: string[]) => resources.map(resource => ({ name: resource, resource }))

function applyStatefulSet(claim?: object) {
  const labels = { app: 'queue' }
  const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...claim }
  const spec = {
    replicas: 2,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'broker', image: 'nginx' }] } },
    volumeClaimTemplates: claim && [{ metadata: { name: 'data' }, spec: claimSpec }],
  }
  const manifest = JSON.stringify({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'queue' }, spec })

  return { watchers: watch('pods'), files: { 'queue.json': manifest }, writes: ['kubectl apply -f queue.json'] }
}

const CREATE_WEB = 'kubectl create deployment web --image=nginx'

const createManifest = (kind: string, name: string, spec: object) =>
  JSON.stringify({ apiVersion: 'v1', kind, metadata: { name }, spec })

function createPod(name: string, spec: object) {
  const containers = [{ name, image: 'nginx', resources: { requests: { cpu: '4' } } }]
  return createManifest('Pod', name, { containers, ...spec })
}

function apply(...manifests: string[]) {
  return {
    watchers: watch('pods'),
    files: { 'a.yaml': manifests.join('\n---\n') },
    writes: ['kubectl apply -f a.yaml'],
  }
}

async function playToEnd(input: object) {
  const frames = await prepareAndPlay(scene, input)
  const problems = listSceneWarnings({ warnings: frames[0]!.warnings, stepCount: frames.length, captions: undefined })
  const { altText, caption } = drawInEnglish(frames).at(-1)!

  return { frames, problems, altText, caption }
}

it('shows the Ready pod for which the next one has waited', async () => {
  const { altText, caption } = await playToEnd(applyStatefulSet())

  expect(altText).toMatch(/MODIFIED queue-0, Running.*ADDED queue-1, Pending/)
  expect(caption).toBe(
    'The StatefulSet controller creates queue-0 and queue-1. queue-0 runs on node-2 and queue-1 runs on node-1.',
  )
})

it('keeps the command’s revision in every step, on a slide and on a phone', async () => {
  const { frames, altText } = await playToEnd({
    watchers: [...watch('deployments', 'replicasets'), { name: 'scheduler', fieldSelector: 'spec.nodeName=' }],
    setup: ['kubectl create deployment shop --image=nginx'],
    writes: ['kubectl scale deployment shop --replicas=5'],
  })

  expect(altText).toContain('Deployment shop, replicas: 1 → 5')
  for (const { parts } of [...drawScene(frames, french), ...drawPortraitScene(frames, french).drawings])
    expect(parts.map(({ id }) => id)).toContain('card/0')
})

it('ends with the replica that fits nowhere, and the reason', async () => {
  const { altText, caption, problems } = await playToEnd({
    watchers: watch('pods'),
    setup: [
      'kubectl create deployment a --image=nginx --replicas=0',
      'kubectl set resources deployment a --requests=cpu=4',
    ],
    writes: ['kubectl scale deployment a --replicas=5'],
  })

  expect(altText).toMatch(/MODIFIED [A-E], Pending, Unschedulable/)
  expect(caption).toMatch(/No node fits pod [A-E]: “4 Insufficient cpu/)
  expect(problems).toEqual([])
})

it('says why the kubelet rejects a pod', async () => {
  const { altText, caption } = await playToEnd(apply(createPod('p', { os: { name: 'windows' } })))

  expect(altText).toContain('MODIFIED p, PodOSNotSupported')
  expect(caption).toBe('The kubelet rejects pod p: “PodOSNotSupported”. pods gets MODIFIED.')
})

it('traces a replacement back to its node', async () => {
  const { altText } = await playToEnd({
    watchers: watch('nodes', 'pods'),
    setup: [`${CREATE_WEB} --replicas=4`],
    writes: ['stop node-1', 'sleep 400'],
  })

  expect(altText).toMatch(/stop node-1.*NoExecute.*Terminating.*ADDED E, Pending.*MODIFIED E, Running/s)
})

it('keeps a creation rather than routine writes', async () => {
  const { altText } = await playToEnd({
    watchers: watch('pods', 'jobs'),
    writes: ['kubectl create job hello --image=busybox -- echo hello', 'sleep 30'],
  })

  expect(altText).toMatch(/ADDED A, Pending.*MODIFIED A, Completed.*MODIFIED hello, Complete/s)
})

it('ends with the quota that blocks a replica', async () => {
  const { altText, caption } = await playToEnd({
    watchers: watch('replicasets', 'pods'),
    setup: ['kubectl create quota demo --hard=pods=2', CREATE_WEB],
    writes: ['kubectl scale deployment web --replicas=3'],
  })

  expect(altText).toContain('FailedCreate')
  expect(caption).toContain('exceeded quota')
})

it('names the pod of a new endpoint if pods aren’t watched', async () => {
  const { caption } = await playToEnd({
    watchers: watch('endpointslices'),
    setup: [CREATE_WEB, 'kubectl expose deployment web --port=80'],
    writes: ['kubectl scale deployment web --replicas=2'],
  })

  expect(caption).toBe('kubectl scales Deployment web up to 2. EndpointSlice web now also lists B.')
})

it('has a long name in full', async () => {
  const name = 'invoice-export-nightly-for-accounting'
  const { altText, caption } = await playToEnd({
    watchers: watch('pods'),
    writes: [`kubectl run ${name} --image=nginx`],
  })

  expect(altText).toContain(`MODIFIED ${name}, Running`)
  expect(caption).toContain(name)
})

it.each([
  ['kube-system', false, false],
  ['kube-node-lease', false, true],
  ['kube-system', true, true],
])('shows node Leases to a watcher of %s, with captions %s: %s', async (namespace, hasCaptions, isShown) => {
  const watchers = [{ name: 'audit', resource: 'leases', namespace }]
  const cards = await playCards({ watchers, writes: ['sleep 15'], hasCaptions })

  expect(cards.join().includes('renewTime')).toBe(isShown)
})

describe('a story that stalls', () => {
  it.each([
    ['a provisioner', { ...applyStatefulSet({}), watchers: watch('pods', 'statefulsets', 'nodes', 'secrets') }],
    [
      'leader election',
      { watchers: [{ name: 'a', resource: 'leases', namespace: '*' }], writes: ['stop scheduler', 'sleep 1'] },
    ],
    ['a load balancer', { watchers: watch('services'), writes: ['kubectl create service loadbalancer a --tcp=80'] }],
  ])('has a banner and a notice for %s', async (name, input) => {
    const { frames, altText, problems } = await playToEnd(input)
    const last = drawScene(frames, french).at(-1)!

    expect(altText).toContain(`Not modelled: ${name}`)
    expect(problems).toMatchObject([{ severity: 'notice' }])
    expect(last.parts.find(({ id }) => id === 'banner')!.marks).not.toContain('…')
    expect(findTextProblems(last, [VIEW_SIZE.width, VIEW_SIZE.height])).toEqual([])
  })

  it('has both for a critical pod that needs an eviction', async () => {
    const critical = createPod('b', { nodeName: 'node-1', priorityClassName: 'system-node-critical' })
    const { altText, problems } = await playToEnd(apply(createPod('a', { nodeName: 'node-1' }), critical))

    expect(altText).toContain('Not modelled: part of the kubelet’s admission')
    expect(problems.at(-1)).toMatchObject({ severity: 'notice', message: expect.stringContaining('stays Pending') })
  })

  it('has neither if a real cluster would stall too', async () => {
    const { altText, caption, problems } = await playToEnd(applyStatefulSet({ storageClassName: '' }))

    expect(altText).toMatch(/^kubectl.*Unschedulable/s)
    expect(caption).toContain('unbound immediate PersistentVolumeClaims')
    expect(problems).toEqual([])
  })
})

describe('an author’s captions', () => {
  it('get no added last step', async () => {
    const { caption, problems } = await playToEnd({ ...applyStatefulSet(), hasCaptions: true })

    expect(caption).toContain('binds pod queue-1')
    expect(problems).toEqual([])
  })

  it('reach the script from a tag and from a directive', () => {
    const tags = parseSceneTags(
      `<EtcdWatch :writes="[]" :captions="['a']" />\n\n<Scene name="etcd-watch" :input="{ writes: [] }" :captions="['a']" />`,
    )
    const { input } = withCaptionsProp({ scene: 'etcd-watch', input: { writes: [], captions: ['a'] } })

    expect(input).toEqual({ writes: [], hasCaptions: true })
    expect(tags.map(({ request }) => request?.input)).toEqual([JSON.stringify(input), JSON.stringify(input)])
  })
})
