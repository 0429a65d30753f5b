import type { Heard } from '../../src/live/who-wrote/watched.ts'
import type { Life } from './cluster/recording.ts'
import { expect } from 'vitest'
import { nextRandom } from '../../cluster/random.ts'
import { inOrder, watched } from '../../src/live/who-wrote/watched.ts'
import { writers } from '../../src/scenes/writers.ts'
import { readLife } from './cluster/recording.ts'
import { describeRecordings } from './source.ts'

/** The recording names processes, the rules a process's loops. */
function processOf(author: string | undefined) {
  return author === 'client'
    ? 'kubectl'
    : (writers[author as keyof typeof writers]
      ?? (author?.endsWith('-controller') ? 'kube-controller-manager' : author))
}

/** The recorded writes as watches send them: whole objects without their authors, one kind before another. */
function heardOf({ writes, versions }: Life): Heard[] {
  const state = { random: writes.length }
  const heard = versions.map(({ type, resource, object }, at): Heard => {
    const { rv, namespace, name, event } = writes[at]!
    const metadata = { ...object.metadata, ...(namespace && { namespace }), name, resourceVersion: String(rv) }
    return {
      type,
      resource,
      object: event ? { reason: event.reason, source: { component: event.source }, metadata } : { ...object, metadata },
    }
  })
  return heard.map(each => ({ each, at: nextRandom(state) })).sort((a, b) => a.at - b.at).map(({ each }) => each)
}

describeRecordings('cluster', ({ path }) => {
  const life = readLife(path)
  // There is no autoscaler in the recorded cluster. Endpoints aren't on the board.
  const cluster = watched(false)
  for (const resource of ['nodes', 'pods', 'deployments', 'replicasets', 'services', 'endpointslices', 'namespaces'])
    cluster.list(resource, life.initial.filter(each => each.resource === resource).map(({ object }) => object))
  const authors = new Map(life.writes.map(({ rv, by }) => [String(rv), by]))
  const told = heardOf(life)
    .filter(({ resource }) => resource !== 'endpoints')
    .sort(inOrder)
    .map(each => cluster.hear(each))
  const say = ({ type, resource, object }: Heard, by: string | undefined) =>
    `${object.metadata.resourceVersion} ${type} ${resource}/${object.metadata.name}: ${by}`
  expect(told.map(each => say(each, processOf(each.by)))).toEqual(
    told.map(each => say(each, authors.get(each.object.metadata.resourceVersion))),
  )
  return told.length
})
