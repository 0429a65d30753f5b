// @module-tag slow
/** What a watcher knows: its list, its cache and its count, and how it recovers from 410 Gone. */
import type { StepDrawing } from '#scenes/shapes'
import { describe, expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { prepareAndPlay } from '#scenes/play'
import { drawPortraitScene, drawScene } from '../../src/draw-scene.ts'
import scene from '../../src/watch/etcd-watch.ts'
import { isWatchNotice } from '../../src/watch/input/watch-notices.ts'
import { drawInEnglish } from '../chart-timing.ts'
import { getWatchCaptions, listCharts, playColumns } from './play-watch-steps.ts'
import { listTexts } from './watch-texts.ts'

const HEALING = {
  watchers: [{ name: 'ReplicaSet controller' }],
  setup: ['kubectl create deployment shop --image=nginx --replicas=3'],
  writes: ['kubectl delete pod A'],
}
const RESTART = ['stop api-server', 'start api-server']

async function drawSteps(input: object): Promise<StepDrawing[]> {
  return drawInEnglish(await prepareAndPlay(scene, input))
}

/** The text of each part whose ID ends with `name`. */
function readParts({ parts }: StepDrawing, name: string): string[] {
  return parts
    .filter(({ id }) => id.endsWith(name))
    .map(part =>
      listTexts(part)
        .map(({ text }) => text.replaceAll('\u00A0', ' '))
        .join(' '),
    )
}

describe('the opening list', () => {
  const input = {
    resource: 'configmaps',
    watchers: [{ name: 'kubectl get -w' }],
    setup: ['kubectl create configmap old'],
    writes: ['kubectl create configmap new'],
  }

  it('is a column of the first step, with the objects that exist', async () => {
    const steps = await drawSteps(input)

    expect(steps).toHaveLength(2)
    expect(readParts(steps[0]!, 'column/0/card')).toEqual(['before 2 configmaps'])
    expect(readParts(steps[0]!, '/cache/0')).toEqual(['kube-root-ca.crt old'])
    expect(readParts(steps[1]!, '/cache/0')).toEqual(['kube-root-ca.crt old', 'kube-root-ca.crt old new'])
  })

  it('is left out if it is empty', async () => {
    const [chart] = await listCharts({ watchers: [{ name: 'audit' }], writes: ['kubectl run a --image=nginx'] })

    expect(chart!.columns.map(({ kind }) => kind)).not.toContain('list')
  })
})

describe('a cache', () => {
  it('has the ReplicaSet controller’s count on the only printed page', async () => {
    const printed = (await drawSteps(HEALING)).filter(({ isPrinted }) => isPrinted)

    expect(printed).toHaveLength(1)
    expect(readParts(printed[0]!, '/cache/0')).toEqual([
      'A B C 3 of 3',
      'B C A not counted 2 of 3',
      'B C D A not counted 3 of 3',
      'B C D A not counted 3 of 3',
      'B C D A not counted 3 of 3',
      'B C D 3 of 3',
    ])
    expect(readParts(printed[0]!, '/verb').slice(1, 4)).toEqual([
      'kubectl delete',
      'controller create',
      'scheduler bind',
    ])
    expect(printed[0]!.caption).toBe('The controller counted 2 of 3 pods, so it created D to replace A.')
    expect(printed[0]!.altText).toContain('A Terminating not counted, B Running, C Running, D Pending (3 of 3)')
  })

  it('is on a phone too, in French', async () => {
    const french = createTranslator('fr', readMessages('fr'))
    const frames = await prepareAndPlay(scene, HEALING)

    expect(readParts(drawScene(frames, french).at(-1)!, '/cache/0')).toContain('B C A non compté 2 sur 3')
    expect(readParts(drawPortraitScene(frames, french).drawings.at(-1)!, '/cache/0')).toContain(
      'son cache A B C 2 sur 3',
    )
  })

  it.each([
    ['two ReplicaSets', { ...HEALING, setup: [...HEALING.setup, 'kubectl create deployment blog --image=nginx'] }],
    [
      'a narrower watch',
      { ...HEALING, watchers: [{ name: 'ReplicaSet controller', fieldSelector: 'spec.nodeName=node-2' }] },
    ],
  ])('has no count with %s', async (_, input) => {
    const { altText, caption } = (await drawSteps(input)).at(-1)!

    expect(altText).not.toMatch(/\d of \d/)
    expect(caption).toMatch(/^The ReplicaSet controller created [DE] to replace A\.$/)
  })

  it('counts what doesn’t fit, and keeps what has changed', async () => {
    const steps = await drawSteps({
      watchers: [{ name: 'audit' }],
      setup: ['kubectl create deployment shop --image=nginx --replicas=20'],
      writes: ['kubectl label pod C a=1'],
    })
    const words = readParts(steps.at(-1)!, '/cache/0').at(-1)!.split(' ')

    expect(words).toContain('C')
    expect(words.at(-1)).toBe(`+${20 - (words.length - 1)}`)
  })

  it('is left out with three lanes', async () => {
    const steps = await drawSteps({ ...HEALING, watchers: ['a', 'b', 'c'].map(name => ({ name })) })

    expect(steps.flatMap(step => readParts(step, '/cache/0'))).toEqual([])
  })

  it('names only what is on a card if there are files, also after a new list', async () => {
    const createSecret = (name: string) =>
      JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData: { password: 'hunter2' } })
    const frames = await prepareAndPlay(scene, {
      watchers: [{ name: 'vault', resource: 'secrets', offline: [1] }, { name: 'audit' }],
      files: { 'a.json': createSecret('private-secret'), 'b.json': createSecret('shown') },
      setup: ['kubectl apply -f a.json', 'kubectl run private-pod --image=nginx'],
      writes: ['kubectl apply -f b.json', ...RESTART],
    })

    expect(JSON.stringify(frames)).not.toMatch(/private|hunter2/)
    expect(drawInEnglish(frames).at(-1)!.altText).toMatch(/Cache of audit: Running.*Cache of vault: shown, \+1/s)
  })
})

describe('a restart of the API server', () => {
  const input = {
    resource: 'configmaps',
    watchers: [{ name: 'client', offline: [2, 3, 4, 5] }],
    writes: ['kubectl create configmap a', 'kubectl create configmap b', 'kubectl delete configmap a', ...RESTART],
  }

  it('gives a watcher that is behind 410 Gone, then a list and a new watch', async () => {
    const { columns } = (await listCharts({ ...input, writes: [...input.writes, 'kubectl create configmap c'] })).at(
      -1,
    )!
    const states = columns.slice(1).map(({ kind, cells }) => {
      const { events, error, missReason, cache } = cells[0]!
      const names = cache!.items.map(({ name }) => name).filter(name => name.length === 1)
      return `${error ?? missReason ?? events[0]?.type ?? kind}: ${names.join(' ')}${cache!.isStale ? ' (stale)' : ''}`
    })

    expect(states).toEqual([
      'ADDED: a',
      ...Array.from({ length: 4 }).fill('offline: a (stale)'),
      '410 Gone: a (stale)',
      'list: b',
      'ADDED: b c',
    ])
  })

  it('ends with what the list changes', async () => {
    const { caption, altText } = (await drawSteps(input)).at(-1)!
    const [, revision] = /resume after (\d+)/.exec(altText)!

    expect(caption).toBe(`The events after ${revision} are gone, so client lists again, drops a and finds b.`)
    expect(altText).toMatch(/a deleted.*kube-apiserver starts.*410 Gone → client.*full list → client/s)
  })

  it('says only of the watcher that was behind what it drops', async () => {
    const captions = await getWatchCaptions({ ...input, watchers: [{ name: 'live' }, ...input.watchers] }, 'en')

    expect(captions.at(-1)).toMatch(/so client lists again, drops a and finds b\.$/)
  })

  it('refuses writes meanwhile, and lets a watcher resume that isn’t behind', async () => {
    const outage = { watchers: [{ name: 'audit' }], writes: [RESTART[0], '! kubectl run a --image=nginx', RESTART[1]] }
    const { altText, caption } = (await drawSteps(outage)).at(-1)!

    expect((await playColumns(outage))[1]).toContain('refused | offline')
    expect(altText).not.toContain('stale')
    expect(caption).toMatch(/^audit resumes from resourceVersion \d+\./)
  })

  it.each([
    [
      { writes: ['kubectl run a --image=nginx', 'etcdctl compact 70'] },
      /^writes\[1\]: not modelled.*"stop api-server"/,
    ],
    [{ writes: [RESTART[0], 'kubectl run a --image=nginx'] }, /^writes\[1\]: .*start the command with "! "/],
    [{ setup: [RESTART[0]], writes: [RESTART[1]] }, /^setup: .*Move "stop api-server" to writes/],
    [{ writes: ['stop scheduler', RESTART[0], 'start scheduler'] }, /^writes\[2\]: .*Start api-server first/],
  ])('reports %j', async (commands, message) => {
    await expect(playColumns({ watchers: [{ name: 'scheduler' }], ...commands })).rejects.toThrow(message)
  })
})

it('shows each event of a replay from etcd, the keys’ values and the compacted revisions', async () => {
  const steps = await drawSteps({
    watchers: [{ name: 'late', key: 'a', offline: [1, 2, 3], fromRevision: 2 }],
    writes: ['etcdctl put a 1', 'etcdctl put b 2', 'etcdctl put a 3', 'etcdctl compact 4'],
  })
  const last = steps.at(-1)!

  expect(readParts(last, 'column/3/cell/0')).toEqual(['PUT 2 a = 1 PUT 4 a = 3'])
  expect(readParts(last, '/cache/0').slice(2)).toEqual(['empty stale', 'a = 3', 'a = 3'])
  expect(last.altText!.match(/rev \d(?=, [^,]*, compacted)/g)).toEqual(['rev 2', 'rev 3'])
  expect(steps.at(-2)!.altText).not.toContain('compacted')
})

it.each([
  [{ fieldSelector: 'spec.nodeName=node-1' }, 'the pods are on node-2'],
  [{ namespace: 'dev' }, 'the changes are in the namespace default'],
  [{ labelSelector: 'app=wbe' }, 'no changed object matches'],
])('has a notice if the only watcher gets nothing because of %j', async (fields, reason) => {
  const writes = ['kubectl create deployment web --image=nginx']
  const [frame] = await prepareAndPlay(scene, { watchers: [{ name: 'audit', ...fields }], writes })

  expect(frame!.warnings).toEqual([expect.stringContaining(reason)])
  expect(isWatchNotice(frame!.warnings![0]!)).toBe(true)
})

it('has a notice if a component writes while its lane is offline', async () => {
  const watchers = [{ name: 'ReplicaSet controller', offline: [1] }]
  const [frame] = await prepareAndPlay(scene, { ...HEALING, watchers })

  expect(frame!.warnings).toEqual([expect.stringContaining('its component keeps writing')])
  expect(isWatchNotice(frame!.warnings![0]!)).toBe(true)
})

it('shows no replayed MODIFIED before the ADDED of its pod', async () => {
  const steps = await drawSteps({
    watchers: [{ name: 'laptop', offline: [1, 2, 3] }],
    setup: ['kubectl run db --image=redis', 'kubectl run cache --image=redis'],
    writes: ['kubectl label pod db tier=data', 'kubectl delete pod cache', 'kubectl run queue --image=redis'],
  })

  expect(readParts(steps.at(-1)!, '/cell/0').at(-1)).toMatch(/^DELETED.*ADDED.*MODIFIED/)
})

it('keeps the kind of a listed custom resource in its file', async () => {
  const names = { plural: 'widgets', kind: 'Unannounced' }
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }]
  const files = {
    'crd.json': JSON.stringify({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'widgets.example.com' },
      spec: { group: 'example.com', scope: 'Namespaced', names, versions },
    }),
    'widget.json': JSON.stringify({ apiVersion: 'example.com/v1', kind: names.kind, metadata: { name: 'a' } }),
  }
  const frames = await prepareAndPlay(scene, {
    watchers: [
      { name: 'operator', resource: 'widgets' },
      { name: 'audit', resource: 'configmaps' },
    ],
    files,
    setup: ['kubectl apply -f crd.json', 'kubectl apply -f widget.json'],
    writes: ['kubectl create configmap a'],
  })

  expect(JSON.stringify(frames)).toContain('1 widgets')
  expect(JSON.stringify(frames)).not.toMatch(/unannounced/i)
})
