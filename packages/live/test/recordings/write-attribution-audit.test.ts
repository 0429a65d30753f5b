/** Checks the inferred author of each change against the audit logs of real clusters with managedFields. */
import type { ResourceEvent } from '../../src/attribution/writer-tracker.ts'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { recordingsRoot } from '../../../cluster/test/recordings/load-recordings.ts'
import { createWriterTracker } from '../../src/attribution/writer-tracker.ts'

/** `by` is the requesting account and `with` its program. A line without `type` is an initial object. */
interface Line extends ResourceEvent {
  by?: string
  with?: string
  verb?: string
}

/** Controller names by service account, where they differ. */
const accounts: Readonly<Record<string, string>> = {
  'daemon-set-controller': 'daemonset-controller',
  'generic-garbage-collector': 'garbage-collector-controller',
  'horizontal-pod-autoscaler': 'horizontal-pod-autoscaler-controller',
  'pod-garbage-collector': 'pod-garbage-collector-controller',
}

/** A client is identified by its program's name, or as `client` if that is unknown. */
function isAuthor(inferred: string, { resource, by = '', with: program = '', verb = '' }: Line): boolean {
  if (program !== 'kube-controller-manager')
    return inferred === program || (inferred === 'client' && !program.startsWith('kube-') && program !== 'kubelet')
  const controller = accounts[by] ?? by
  return (
    inferred === controller ||
    (by === 'node-controller' &&
      inferred ===
        (resource === 'pods' && !verb.includes('status') ? 'taint-eviction-controller' : 'node-lifecycle-controller'))
  )
}

const folder = join(recordingsRoot, 'real')
const files = existsSync(folder)
  ? readdirSync(folder).filter(name => name.endsWith('.jsonl.gz') && !name.includes('audit'))
  : []

it.each(files)('attributes over 99 in 100 changes in %s, and none wrongly', file => {
  const lines = gunzipSync(readFileSync(join(folder, file)))
    .toString()
    .split('\n')
    .filter(Boolean)
    .map(line => JSON.parse(line) as Line)
  const cluster = createWriterTracker()
  const first = lines.filter(({ type }) => !type)
  for (const resource of new Set(first.map(line => line.resource)))
    cluster.list(
      resource,
      first.filter(line => line.resource === resource).map(({ object }) => object),
    )
  // The audit log doesn't list the objects that a collection request affected.
  const results = lines
    .filter(({ type }) => type)
    .map(line => ({ line, said: cluster.track(line).by }))
    .filter(({ line }) => line.by !== undefined)
  const wrong = results.filter(({ line, said: inferred }) => inferred !== undefined && !isAuthor(inferred, line))
  expect(
    wrong.map(
      ({ line: { type, resource, object, by }, said: inferred }) =>
        `${type} ${resource}/${object.metadata.name}: ${inferred}, not ${by}`,
    ),
  ).toEqual([])
  expect(results.filter(({ said: inferred }) => inferred !== undefined).length / results.length).toBeGreaterThan(0.99)
})
