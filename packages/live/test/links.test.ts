import type { ClusterRun } from '../src/cluster-run.ts'
import { hash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { list } from '#cluster/simulation'
import { DEFAULT_CHECKPOINT } from '#scenes/slide'
import { advanceRun, createRun, performAction, seekRun, sendRunRequest } from '../src/cluster-run.ts'
import { createLink, MAX_LINK_LENGTH } from '../src/create-link.ts'
import { applyJsonDiff, createJsonDiff } from '../src/json-diff.ts'
import { getBaseline, listBaselines } from '../src/link-baselines.ts'
import { openLink } from '../src/open-link.ts'
import { restoreSnapshot } from '../src/restore-snapshot.ts'
import { createSnapshot } from '../src/snapshot.ts'
import { expectBaselinesRestore } from './expect-baselines-restore.ts'

const seen = { cards: ['Deployment/web', 'Pod/fvqk5'], actors: ['kube-scheduler'] } as const
const cloneJson = (value: unknown) => JSON.parse(JSON.stringify(value))
const getPodNames = ({ cluster }: ClusterRun) => list(cluster, 'pods').map(({ metadata }) => metadata.name)

async function openValidLink(text: string) {
  const found = await openLink(text)
  if (typeof found === 'string') throw new TypeError(`The link is ${found}`)
  return found
}

function createScaleRequest(replicas: number) {
  return {
    method: 'PATCH',
    path: '/apis/apps/v1/namespaces/default/deployments/web',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { spec: { replicas } },
  }
}

/** The talk's cluster after stopping a node and scaling. */
async function createSampleRun(): Promise<ClusterRun> {
  const run = createRun(DEFAULT_CHECKPOINT, restoreSnapshot((await getBaseline(DEFAULT_CHECKPOINT)).cluster))
  advanceRun(run, run.cluster.now + 5_000)
  performAction(run, { name: 'stop node-2', does: { verb: 'stop', id: 'node-2' } })
  advanceRun(run, run.cluster.now + 60_000)
  sendRunRequest(run, createScaleRequest(5), 'scale to 5')
  advanceRun(run, run.cluster.now + 10_000)
  return run
}

it('opens a format 1 link with its original objects and replays its actions', async () => {
  const { run, frame } = await openValidLink(
    await readFile(join(import.meta.dirname, '../../../tests/fixtures/released/61ca5fd.link.txt'), 'utf8'),
  )
  expect(run.history.actions.map(({ name }) => name)).toEqual(['start node-2', 'scale deployment web --replicas=4'])
  // The first three pods existed before the link's initial step.
  expect(getPodNames(run)).toEqual(
    expect.arrayContaining(['web-5cc9cc9585-8xgrh', 'web-5cc9cc9585-bhr6v', 'web-5cc9cc9585-n4r6l']),
  )
  expect(getPodNames(run)).toHaveLength(4)
  expect(frame.cards!.map(({ id }) => id)).toContain('Node/node-2')
  seekRun(run, 0)
  const { cluster } = await getBaseline('node-lost/5')
  expect(cloneJson(createSnapshot(run.checkpoints[0]!.cluster))).toEqual(cluster)
})

it('restores the last baseline of every scene with the same objects and containers', { tags: 'slow' }, async () => {
  // `npm run test:full` checks all steps.
  const steps = await listBaselines()
  await expectBaselinesRestore(steps.filter((step, at) => step.split('/')[0] !== steps[at + 1]?.split('/')[0]))
})

it('stores the cluster and its history in a link', async () => {
  const run = await createSampleRun()
  const link = (await createLink(run, seen))!
  expect(link.length).toBeLessThan(3_000)
  const { run: other } = await openValidLink(link)
  expect(cloneJson(createSnapshot(other.cluster)).etcd.keys).toEqual(cloneJson(createSnapshot(run.cluster)).etcd.keys)
  expect(other.history).toEqual(run.history)
  seekRun(other, other.history.actions[0]!.at - 1)
  expect(getPodNames(other)).toHaveLength(3)
  seekRun(other, run.cluster.now)
  expect(getPodNames(other).sort()).toEqual(getPodNames(run).sort())
  expect((await createLink(run, seen, true))!.length).toBeLessThan(link.length * 0.8)
})

it('drops events, then the history, from a link that is too long, and finally gives up', { tags: 'slow' }, async () => {
  const run = await createSampleRun()
  const add = (name: string, length: number) => {
    // Digits of square roots don't repeat, so they don't compress.
    const text = Array.from({ length }, (_, nth) =>
      String.fromCharCode(97 + (Math.floor(Math.sqrt(nth + 2) * 1e9) % 26)),
    ).join('')
    sendRunRequest(
      run,
      {
        method: 'POST',
        path: '/api/v1/namespaces/default/configmaps',
        body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { text } },
      },
      name,
    )
  }
  const fullLink = await createLink(run, seen)
  add('large', Math.round((MAX_LINK_LENGTH - fullLink!.length) / 0.8))
  const { run: other } = await openValidLink((await createLink(run, seen))!)
  expect(list(other.cluster, 'events').length).toBeLessThan(list(run.cluster, 'events').length)
  expect(list(other.cluster, 'configmaps')).toHaveLength(list(run.cluster, 'configmaps').length)
  add('larger', MAX_LINK_LENGTH * 2)
  expect(await createLink(run, seen)).toBeUndefined()
})

it('reports a link that is truncated, modified or too new', async () => {
  const link = (await createLink(
    createRun(DEFAULT_CHECKPOINT, restoreSnapshot((await getBaseline(DEFAULT_CHECKPOINT)).cluster)),
    seen,
  ))!
  const old = await readFile(join(import.meta.dirname, '../../../tests/fixtures/released/61ca5fd.link.txt'), 'utf8')
  const other = link.at(-1) === 'A' ? 'B' : 'A'
  for (const text of [
    link.slice(0, -1),
    link.slice(0, 20),
    `${link.slice(0, -1)}${other}`,
    old.slice(0, -9),
    old.slice(9),
    'slide-3',
    '2.',
    btoa('{}'),
  ]) {
    expect(await openLink(text), text).toBe('broken')
  }
  expect(await openLink(`3.${link.slice(2)}`)).toBe('later')
})

it.each([
  [
    { a: 1, b: [1, 2, 3] },
    { b: [1], c: { d: [] } },
  ],
  [{ a: { x: 1, y: [{ z: null }] } }, { a: { x: 1, y: [{ z: null }, { z: null }, { z: true }] }, b: { x: 1, y: [] } }],
  [{ a: [] }, { a: {} }],
  [{ a: 'x' }, { __proto__: null, a: 'x', constructor: 'x' }],
  [undefined, [[]]],
])('round-trips a JSON diff from %j', (before, after) => {
  expect(applyJsonDiff(before, cloneJson(createJsonDiff(before, after) ?? null) ?? undefined)).toEqual(cloneJson(after))
})

it.each([
  ['link-baselines.json', '89c51c4c16fcef15'],
  ['link-baselines-2.json', '918cd17b835c6fb5'],
])('never changes %s, because stored links are diffs against it', async (name, checksum) => {
  const { packed } = JSON.parse(await readFile(join(import.meta.dirname, '../src', name), 'utf8'))

  expect(hash('sha256', packed).slice(0, 16)).toBe(checksum)
})
