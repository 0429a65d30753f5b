/**
 * Whole clusters with their managedFields, and who asked for each change by their audit logs:
 * no rule may name somebody else.
 */
import type { Heard } from '../../src/live/who-wrote/watched.ts'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { watched } from '../../src/live/who-wrote/watched.ts'
import { root } from './source.ts'

/** `by`: the account that asked; `with`: its program. Without `type`: what was there at first. */
interface Line extends Heard { by?: string, with?: string, verb?: string }

/** Loops by their accounts, where these have other names. */
const accounts: Readonly<Record<string, string>> = {
  'daemon-set-controller': 'daemonset-controller',
  'generic-garbage-collector': 'garbage-collector-controller',
  'horizontal-pod-autoscaler': 'horizontal-pod-autoscaler-controller',
  'pod-garbage-collector': 'pod-garbage-collector-controller',
}

/** A client goes by its program's name or, where nothing tells it, as a client. */
function isAuthor(said: string, { resource, by = '', with: program = '', verb = '' }: Line): boolean {
  if (program !== 'kube-controller-manager')
    return said === program || (said === 'client' && !program.startsWith('kube-') && program !== 'kubelet')
  const loop = accounts[by] ?? by
  return said === loop
    || (by === 'node-controller'
      && said
      === (resource === 'pods' && !verb.includes('status')
        ? 'taint-eviction-controller'
        : 'node-lifecycle-controller'))
}

const folder = join(root, 'real')
const files = existsSync(folder)
  ? readdirSync(folder).filter(name => name.endsWith('.jsonl.gz') && !name.includes('audit'))
  : []

it.each(files)('names 99 of 100 authors of %s, and none wrong', (file) => {
  const lines = gunzipSync(readFileSync(join(folder, file)))
    .toString()
    .split('\n')
    .filter(Boolean)
    .map(line => JSON.parse(line) as Line)
  const cluster = watched()
  const first = lines.filter(({ type }) => !type)
  for (const resource of new Set(first.map(line => line.resource)))
    cluster.list(resource, first.filter(line => line.resource === resource).map(({ object }) => object))
  // The log has no word of what a request for many objects did to each.
  const told = lines
    .filter(({ type }) => type)
    .map(line => ({ line, said: cluster.hear(line).by }))
    .filter(({ line }) => line.by !== undefined)
  const wrong = told.filter(({ line, said }) => said !== undefined && !isAuthor(said, line))
  expect(
    wrong.map(
      ({ line: { type, resource, object, by }, said }) =>
        `${type} ${resource}/${object.metadata.name}: ${said}, not ${by}`,
    ),
  ).toEqual([])
  expect(told.filter(({ said }) => said !== undefined).length / told.length).toBeGreaterThan(0.99)
})
