import type { ClusterRecording } from '../../../cluster/test/recordings/cluster/recording.ts'
import type { ResourceEvent } from '../../src/attribution/writer-tracker.ts'
import { expect } from 'vitest'
import { nextRandom } from '#cluster/simulation'
import { writers } from '#scenes/frames'
import { readClusterRecording } from '../../../cluster/test/recordings/cluster/recording.ts'
import { describeRecordings } from '../../../cluster/test/recordings/load-recordings.ts'
import { compareResourceVersions, createWriterTracker } from '../../src/attribution/writer-tracker.ts'

/** The recording names processes, while attribution names the controllers inside them. */
function toProcessName(author: string | undefined) {
  return author === 'client'
    ? 'kubectl'
    : (writers[author as keyof typeof writers] ??
        (author?.endsWith('-controller') ? 'kube-controller-manager' : author))
}

/** Converts recorded writes to watch events: whole objects without authors, in shuffled order. */
function toWatchEvents({ writes, versions }: ClusterRecording): ResourceEvent[] {
  const state = { random: writes.length }
  const events = versions.map(({ type, resource, object }, at): ResourceEvent => {
    const { rv, namespace, name, event } = writes[at]!
    const metadata = { ...object.metadata, ...(namespace && { namespace }), name, resourceVersion: String(rv) }
    return {
      type,
      resource,
      object: event ? { reason: event.reason, source: { component: event.source }, metadata } : { ...object, metadata },
    }
  })
  return events
    .map(each => ({ each, at: nextRandom(state) }))
    .sort((a, b) => a.at - b.at)
    .map(({ each }) => each)
}

describeRecordings('cluster', ({ path }) => {
  const recording = readClusterRecording(path)
  // The recorded cluster has no autoscaler. The cluster view doesn't show Endpoints.
  const cluster = createWriterTracker(false)
  for (const resource of ['nodes', 'pods', 'deployments', 'replicasets', 'services', 'endpointslices', 'namespaces'])
    cluster.list(
      resource,
      recording.initial.filter(each => each.resource === resource).map(({ object }) => object),
    )
  const authors = new Map(recording.writes.map(({ rv, by }) => [String(rv), by]))
  const attributed = toWatchEvents(recording)
    .filter(({ resource }) => resource !== 'endpoints')
    .sort(compareResourceVersions)
    .map(each => cluster.track(each))
  const formatWrite = ({ type, resource, object }: ResourceEvent, by: string | undefined) =>
    `${object.metadata.resourceVersion} ${type} ${resource}/${object.metadata.name}: ${by}`
  expect(attributed.map(each => formatWrite(each, toProcessName(each.by)))).toEqual(
    attributed.map(each => formatWrite(each, authors.get(each.object.metadata.resourceVersion))),
  )
  return attributed.length
})
