// @module-tag full
/** What a watcher knows: its list and its count, and how it recovers from 410 Gone. */
import type { StepDrawing } from '#scenes/shapes'
import { describe, expect, it } from 'vitest'
import { prepareAndPlay } from '#scenes/play'
import scene from '../../src/watch/etcd-watch.ts'
import { isWatchNotice } from '../../src/watch/input/watch-notices.ts'
import { drawInEnglish } from '../chart-timing.ts'
import { formatRows, getWatchCaptions, listCharts, playCards, playRows } from './play-watch-steps.ts'

const HEALING = {
  watchers: [{ name: 'ReplicaSet controller' }],
  setup: ['kubectl create deployment shop --image=nginx --replicas=3'],
  writes: ['kubectl delete pod A'],
}
const RESTART = ['stop api-server', 'start api-server']

async function drawSteps(input: object): Promise<StepDrawing[]> {
  return drawInEnglish(await prepareAndPlay(scene, input))
}

describe('the opening list', () => {
  const input = {
    resource: 'configmaps',
    watchers: [{ name: 'kubectl get -w' }],
    setup: ['kubectl create configmap old'],
    writes: ['kubectl create configmap new'],
  }

  it('is in the first step, with the objects that exist', async () => {
    const [first, second, ...others] = (await listCharts(input)).map(({ panels }) => formatRows(panels[0]!).join('; '))

    expect(first).toMatch(/^listed old \+1; no events$/)
    expect(second).toMatch(/^listed old \+1; > ADDED new$/)
    expect(others).toEqual([])
  })

  it('is left out if it is empty', async () => {
    const [chart] = await listCharts({ watchers: [{ name: 'audit' }], writes: ['kubectl run a --image=nginx'] })

    expect(chart!.panels[0]!.rows.map(({ kind }) => kind)).toEqual(['event'])
  })
})

describe('a panel', () => {
  it('has the ReplicaSet controller’s count on the only printed page, in the row that the caption is about', async () => {
    const printed = (await drawSteps(HEALING)).filter(({ isPrinted }) => isPrinted)
    const rows = (await playRows(HEALING))[0]!

    expect(printed.map(({ caption }) => caption)).toEqual([expect.stringContaining('counts 2 of 3 pods')])
    expect(rows[0]).toBe('listed A, B, C Running 3 of 3')
    expect(rows.filter(row => row.startsWith('>'))).toEqual([
      expect.stringMatching(/MODIFIED A \[Terminating\].*\[2 of 3\]$/),
    ])
    expect(rows[2]).toMatch(/^ADDED D Pending.*\[3 of 3\]$/)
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
    expect(caption).toMatch(/The ReplicaSet controller creates [DE] as a replacement\./)
  })

  it('counts the listed pods that don’t fit, and keeps the one that changes', async () => {
    const input = {
      watchers: [{ name: 'audit' }],
      setup: ['kubectl create deployment shop --image=nginx --replicas=50'],
      writes: ['kubectl label pod C a=1'],
    }
    const { rows, fold = '' } = (await listCharts(input)).at(-1)!.panels[0]!
    const names = rows.filter(({ kind }) => kind === 'list').flatMap(({ text }) => text.split(', '))
    const folds = [fold, ...rows.map(({ label }) => label)].join().match(/\d+/g)!

    expect(names).toContain('C')
    expect(folds.reduce((total, count) => total + Number(count), names.length)).toBe(50)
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
    expect(drawInEnglish(frames).at(-1)!.altText).toMatch(/vault .*listed shown.*\naudit .*listed 1 pod, Running/)
  })
})

describe('a restart of the API server', () => {
  const input = {
    resource: 'configmaps',
    watchers: [{ name: 'client', offline: [2, 3, 4, 5] }],
    writes: ['kubectl create configmap a', 'kubectl create configmap b', 'kubectl delete configmap a', ...RESTART],
  }

  it('gives a watcher that is behind 410 Gone, then a list and a new watch', async () => {
    const rows = (await playRows({ ...input, writes: [...input.writes, 'kubectl create configmap c'] }))[0]!

    expect(rows.join('; ')).toMatch(
      /ADDED a.*; offline misses revisions \d+, \d+; 410 Gone revision 70 is too old \(the API server restarted, and has no older events\).*\(a is gone\); > ADDED c/,
    )
  })

  it('ends with what the list changes, and no arrow from the missed revisions', async () => {
    const { caption, altText, parts } = (await drawSteps(input)).at(-1)!
    const [, revision] = /revision (\d+) is too old/.exec(altText!)!
    const ids = parts.map(({ id }) => id).join()

    expect(caption).toBe(`The events after ${revision} are gone, so client lists again, drops a and finds b.`)
    expect(ids).toContain('event/0/')
    expect(ids).not.toContain('report/')
  })

  it('says only of the watcher that was behind what it drops', async () => {
    const captions = await getWatchCaptions({ ...input, watchers: [{ name: 'live' }, ...input.watchers] }, 'en')

    expect(captions.at(-1)).toMatch(/so client lists again, drops a and finds b\.$/)
  })

  it('refuses writes meanwhile, and lets a watcher resume that isn’t behind', async () => {
    const outage = { watchers: [{ name: 'audit' }], writes: [RESTART[0], '! kubectl run a --image=nginx', RESTART[1]] }
    const { altText, caption } = (await drawSteps(outage)).at(-1)!

    expect((await playCards(outage))[0]).toContain('refused | offline')
    expect(altText).toContain('offline no connection. resumed')
    expect(caption).toMatch(/^audit resumes from resourceVersion \d+\./)
  })

  it.each([
    [
      { writes: ['kubectl run a --image=nginx', 'etcdctl compact 70'] },
      /^writes\[1\]: not modelled.*"stop api-server"/,
    ],
    [{ writes: [RESTART[0], 'kubectl run a --image=nginx'] }, /^writes\[1\]: .*start the line with "! "/],
    [{ setup: [RESTART[0]], writes: [RESTART[1]] }, /^setup: .*Move "stop api-server" to writes/],
  ])('reports %j', async (commands, message) => {
    await expect(playCards({ watchers: [{ name: 'scheduler' }], ...commands })).rejects.toThrow(message)
  })
})

it('shows each event of a replay from etcd, the keys’ values and the compacted revisions', async () => {
  const steps = await drawSteps({
    watchers: [{ name: 'late', key: 'a', offline: [1, 2, 3], fromRevision: 2 }],
    writes: ['etcdctl put a 1', 'etcdctl put b 2', 'etcdctl put a 3', 'etcdctl compact 4'],
  })
  const last = steps.at(-1)!

  expect(last.altText).toContain('opened from revision 2. PUT a, 1, 2 (rev). PUT a, 3, 4 (rev).')
  expect(last.altText!.match(/revision \d(?=, \w, = \d, compacted)/g)).toEqual(['revision 2', 'revision 3'])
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

it('has a notice if a component writes while its watch is offline', async () => {
  const watchers = [{ name: 'ReplicaSet controller', offline: [1] }]
  const [frame] = await prepareAndPlay(scene, { ...HEALING, watchers })

  expect(frame!.warnings).toEqual([expect.stringContaining('its component keeps writing')])
  expect(isWatchNotice(frame!.warnings![0]!)).toBe(true)
})

it('shows no replayed MODIFIED before the ADDED of its pod', async () => {
  const [rows] = await playRows({
    watchers: [{ name: 'laptop', offline: [1, 2, 3] }],
    setup: ['kubectl run db --image=redis', 'kubectl run cache --image=redis'],
    writes: ['kubectl label pod db tier=data', 'kubectl delete pod cache', 'kubectl run queue --image=redis'],
  })

  expect(rows!.join()).toMatch(/DELETED cache.*ADDED queue.*MODIFIED queue/)
})

it('keeps the resume, the ADDED and the DELETED of a replay that doesn’t fit', async () => {
  const [rows] = await playRows({
    watchers: [{ name: 'dashboard', offline: [2, 3] }, { name: 'audit' }],
    writes: ['kubectl run one --image=nginx', 'kubectl run two --image=nginx', 'kubectl delete pod one'],
  })

  expect(rows!.join()).toMatch(/> resumed.*> ADDED two.*> DELETED one/)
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

  expect(JSON.stringify(frames)).toContain('widgets')
  expect(JSON.stringify(frames)).not.toMatch(/unannounced/i)
})
