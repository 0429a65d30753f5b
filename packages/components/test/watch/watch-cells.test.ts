// @module-tag full
/** The names, columns and cards of a watch's objects. */
import { expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { localize } from '#scenes/draw'
import { readWatchInput } from '../../src/watch/input/watch-input.ts'
import { describeCard } from '../../src/watch/script/describe-card.ts'
import { listColumns } from '../../src/watch/script/list-columns.ts'
import { createObjectPrinter } from '../../src/watch/script/print-objects.ts'
import { recordWrites } from '../../src/watch/script/record-writes.ts'
import { createMarkedWatch } from './marked-manifests.ts'
import { WATCH_EXAMPLES } from './watch-examples.ts'

const english = createTranslator('en', readMessages('en'))

/** One watcher's headers and distinct rows, and the cards of all revisions. */
async function print(fields: object, watcher = 0) {
  const input = readWatchInput(fields)!
  const recording = await recordWrites(input)
  const printer = createObjectPrinter(input, recording)
  const columns = listColumns(printer, watcher)

  const objects = recording[0]!.watchers[watcher]!.responses.flatMap(response => response.objects)
  const rows = objects.map(object =>
    [printer.getName(object), ...columns.map(({ getCell }) => getCell(object))].join(' | '),
  )
  const cards = recording.flatMap(write =>
    write.revisions.map(revision => localize(describeCard({ input, write, printer }, revision), english)),
  )
  return { headers: columns.map(({ header }) => header), rows: [...new Set(rows)], cards }
}

it('shows the statuses and restarts of a crash loop, without their age', async () => {
  const { headers, rows, cards } = await print(WATCH_EXAMPLES.crashLoop)

  expect(headers).toEqual(['STATUS', 'RESTARTS'])
  expect(rows).toEqual(expect.arrayContaining(['crash | Error | 2', 'crash | CrashLoopBackOff | 2']))
  expect(cards).toContain('Running, 2 restarts')
})

it('shows a pod’s node only in a watch about placement', async () => {
  expect((await print(WATCH_EXAMPLES.drain, 1)).headers).toEqual(['STATUS', 'NODE'])
  expect((await print(WATCH_EXAMPLES.heal)).headers).toEqual(['STATUS'])
})

it('keeps a ReplicaSet’s name through a rollout and its undo', async () => {
  const { headers, rows, cards } = await print(WATCH_EXAMPLES.rollback)

  expect(headers).toEqual(['DESIRED', 'READY'])
  expect(rows).toEqual(['web v1 | 2 | 2', 'web v2 | 1 | 0', 'web v2 | 0 | 0'])
  expect(cards).toContain('replicas: 1 → 0')
})

it('gives a pod the version of its ReplicaSet if that is watched too', async () => {
  const watchers = [{ name: 'pods' }, ...WATCH_EXAMPLES.rollback.watchers]
  const { rows } = await print({ ...WATCH_EXAMPLES.rollback, watchers })

  expect(new Set(rows.map(row => row.split(' | ')[0]))).toEqual(new Set(['A (v1)', 'B (v1)', 'C (v2)']))
})

it('names an endpoint’s pod, with the label that the selector switches', async () => {
  const { rows } = await print(WATCH_EXAMPLES.blueGreen)

  expect(rows.slice(1)).toEqual(['shop | 10.244.2.2 (A, blue)', 'shop | 10.244.1.2 (B, green)'])
})

it('counts the ready endpoints if only their readiness changes', async () => {
  const { rows } = await print(WATCH_EXAMPLES.readiness, 1)

  expect(rows.slice(1)).toEqual(['web | 10.244.2.2 (web) | 1/1', 'web | 10.244.2.2 (web) | 0/1'])
})

it('counts a Job’s completions', async () => {
  const { rows } = await print(WATCH_EXAMPLES.job, 1)

  expect(rows).toEqual(expect.arrayContaining(['backup | Running | 1/2', 'backup | Complete | 2/2']))
})

it.each([
  ['patch', 'data.fruit', 'settings | mango', 'data.fruit: mango'],
  ['label', 'LABELS', 'settings | env=dev', 'label env=dev'],
] as const)('shows the field that a %s changes, where no column does', async (name, header, row, card) => {
  const { headers, rows, cards } = await print(WATCH_EXAMPLES[name])

  expect([headers, rows.at(-1), cards]).toEqual([[header], row, [card]])
})

it('uses the printer columns of a custom resource', async () => {
  const { watchers, files } = createMarkedWatch(['backups'])
  const [definition, backup] = [files['definition.yaml'], files['first.yaml']].map(
    text => `kubectl apply -f -\n${text}`,
  )
  const patch = `kubectl patch backup public --type=merge -p '{"spec": {"target": "tape"}}'`
  const { headers, rows } = await print({ watchers, setup: [definition, backup], writes: [patch] })

  expect(headers).toEqual(['STATUS', 'READY', 'QUOKKA'])
  expect(rows.at(-1)).toBe('public | tape | tape | tape')
})
