import type { CommandWatchChart } from '../../../src/kubernetes/scenes/chart-types.ts'
import type { Scene } from '../../../src/kubernetes/scenes/scene.ts'
import { describe, expect, it } from 'vitest'
import { playInput } from '../../../src/kubernetes/scenes/play-input.ts'
import { playScene, prepareAndPlay } from '../../../src/kubernetes/scenes/play.ts'
import { getSceneCaptions } from '../../../src/kubernetes/scenes/presenter-cues.ts'
import { getTagInput } from '../../../src/kubernetes/scenes/scene-tags.ts'
import { drawPortraitScene } from '../../../src/kubernetes/view/draw/portrait/scene.ts'
import { drawScene } from '../../../src/kubernetes/view/draw/scene.ts'
import { measureText } from '../../../src/kubernetes/view/draw/text-metrics.ts'
import { VIEW_SIZE } from '../../../src/kubernetes/view/draw/view-size.ts'
import { readMessages } from '../../../src/locales/read.ts'
import { createTranslator } from '../../../src/locales/translate.ts'
import scene from '../../../talk/scenes/etcd-watch.ts'
import { drawInEnglish } from './chart-timing.ts'
import { OWN_WATCHES } from './own-watches.ts'

const RE_TAG_OR_SPACE = /<[^<>]*>|\s/g

async function playDeliveries(input: unknown): Promise<CommandWatchChart[]> {
  const frames = await prepareAndPlay(scene, input)
  return frames.filter(({ index }) => index % 2 === 1).map(({ chart }) => chart as CommandWatchChart)
}

const listTypes = ({ watchers }: CommandWatchChart) => watchers.map(({ event }) => event?.type)

it('stores a removed label as a PUT, and says why one watcher gets DELETED', async () => {
  const [chart] = await playDeliveries(getTagInput('EtcdWatch', OWN_WATCHES.label))
  expect(chart!.revisions).toMatchObject([{ operation: 'PUT', type: 'MODIFIED', name: 'a' }])
  expect(listTypes(chart!)).toEqual(['DELETED', 'MODIFIED'])

  const captions = await getSceneCaptions('etcd-watch', OWN_WATCHES.label, 'en')
  expect(captions[1]).toBe(
    'frontend gets DELETED: pod/a no longer matches the selector. audit gets MODIFIED: the object has changed.',
  )
})

it('gives each watcher its own revision: the first, or the last of a deletion', async () => {
  const [created, deleted] = await playDeliveries(OWN_WATCHES.kubelets)
  expect(listTypes(created!)).toEqual(['ADDED', undefined, 'ADDED', 'ADDED'])
  expect(created!.watchers.flatMap(({ event }) => event?.revision ?? [])).toEqual(
    created!.revisions.map(({ revision }) => revision),
  )

  expect(listTypes(deleted!)).toEqual([undefined, undefined, 'DELETED', 'DELETED'])
  expect(deleted!.revisions.at(-1)).toMatchObject({ ...deleted!.watchers[2]!.event, operation: 'DELETE' })
})

it('counts the objects of a write, and credits kubectl only with its own', async () => {
  const drawings = drawInEnglish(await prepareAndPlay(scene, OWN_WATCHES.replicas))
  expect(drawings[0]!.caption).toContain('Then the cluster creates pod/shop-')
  expect(drawings[2]!.caption).toContain('kubectl changes pod/shop-')
  expect(drawings[2]!.caption).toContain('3 revisions change 3 objects')
  expect(drawings.filter(({ isPrinted }) => isPrinted).map(({ index }) => index)).toEqual([1, 3, 5])
})

it.each([
  ['secrets', 'kubectl create secret generic a --from-literal=k=v'],
  ['services', 'kubectl create service clusterip a --tcp=80'],
  ['deployments', 'kubectl create deployment a --image=nginx'],
  ['configmaps', 'kubectl apply -f -\n{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }'],
  ['pods', 'kubectl run a --image=busybox -- false'],
])('watches %s', async (resource, command) => {
  const [chart] = await playDeliveries({ resource, watchers: [{ name: 'all' }], writes: [command] })
  expect(chart!.watchers[0]!.event).toMatchObject({ type: 'ADDED', name: 'a' })
})

it.each([
  ['kubectl delete pod -l app=web', 'DELETED'],
  ['kubectl delete node node-1', 'DELETED'],
  ['kubectl create cronjob c --image=busybox --schedule="* * * * *" -- date', 'ADDED'],
])('waits for the effect of %s', async (command, type) => {
  const [chart] = await playDeliveries({
    watchers: [{ name: 'audit' }, { name: 'scheduler', fieldSelector: 'spec.nodeName=' }],
    setup: ['kubectl create deployment web --image=nginx --replicas=3'],
    writes: [command],
  })
  expect(listTypes(chart!)).toEqual([type, 'ADDED'])
})

it.each([undefined, null, {}, { part: true }, { deployment: 'shop' }])(
  'plays the talk’s example for %j',
  async input => {
    expect(await prepareAndPlay(scene, input)).toEqual(playScene(scene))
  },
)

it.each([
  [{ writes: ['kubectl delete pod b'] }, 'writes[0]: "kubectl delete pod b" failed: Error from server (NotFound)'],
  [{ setup: ['kubectl rnu a'] }, 'setup[0]: "kubectl rnu a" failed: error: unknown command'],
  [{ writes: ['kubectl get pods'] }, 'writes[0]: "kubectl get pods" changes no pods'],
  [{ writes: ['kubectl label pod a app=web --overwrite'] }, 'changes no pods'],
  [{ writes: ['kubectl run b --image=nginx -n kube-system'] }, 'changes no pods in the default namespace'],
  [{ watchers: [{ name: 'a', fieldSelector: 'spec.image=x' }] }, 'watchers[0]: the API server refuses the selector'],
  [{ watchers: [{ name: 'a', labelSelector: 'app in web' }] }, 'watchers[0]: the API server refuses the selector'],
  [
    { watchers: [{ name: 'a', labelSelecter: 'app' }] },
    'watchers[0].labelSelecter: unknown field. Did you mean "labelSelector"?',
  ],
  [{ watchers: [{ name: 'a' }, { name: 'a' }] }, 'watchers[1].name: two watchers are named "a"'],
  [{ writes: undefined }, 'writes: missing'],
  [{ resource: 'pod' }, 'resource: unknown value "pod". Did you mean "pods"?'],
])('reports %j in one line', async (change, message) => {
  const { problem } = await playInput(scene as Scene, { ...OWN_WATCHES.label, ...change })
  expect(problem).toContain(message)
  expect(problem).not.toContain('\n')
})

describe.each(['en', 'fr'])('the chart (%s)', language => {
  const translate = createTranslator(language, readMessages(language))

  it.each(Object.entries(OWN_WATCHES))('has room for every watcher and caption: %s', async (_, input) => {
    const frames = await prepareAndPlay(scene, input)
    const wide = { drawings: drawScene(frames, translate), size: [VIEW_SIZE.width, VIEW_SIZE.height] }
    const texts = input.watchers.flatMap(watcher => Object.values(watcher) as string[])

    for (const { drawings, size } of [wide, drawPortraitScene(frames, translate)]) {
      for (const { parts, caption } of drawings) {
        expect(parts.filter(({ x, y, w, h }) => x + w > size[0]! || y + h > size[1]!)).toEqual([])
        expect(new Set(parts.map(({ id }) => id)).size).toBe(parts.length)
        expect(measureText(caption, 24, 500), caption).toBeLessThan(1.9 * VIEW_SIZE.width)

        const drawn = parts.map(({ marks }) => marks.replace(RE_TAG_OR_SPACE, '')).join('')
        for (const text of texts) expect(drawn).toContain(text.replaceAll(' ', ''))
      }
    }
  })
})
