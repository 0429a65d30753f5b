/** Tells who has written some revisions, and what they do to their objects. */
import type { Revision, WriteRequest } from '#live/records'
import type { Text, Writer } from '#scenes/frames'
import { resourceTypes } from '#cluster/apiserver'
import { writers } from '#scenes/frames'
import { CONTROLLER_EVENT_NAMES } from '#scenes/script'
import { changesReadiness, finishes, isReady, isStatusUpdate } from './classify-revision.ts'
import { groupBy } from './group-by.ts'
import { listChangedFields } from './list-changed-fields.ts'
import { createPhrase } from './phrases.ts'

/** What happened to a step's objects. `mixed` stands for several of the others. */
type Outcome =
  | 'created'
  | 'bound'
  | 'ready'
  | 'unready'
  | 'finished'
  | 'scaled'
  | 'changed'
  | 'status'
  | 'terminating'
  | 'held'
  | 'deleted'
  | 'finalized'
  | 'mixed'

const RE_CONTROLLER_SUFFIX = /-controller$/

function getProgram({ client }: WriteRequest): Writer {
  const [program = ''] = client.split('/')
  return Object.hasOwn(writers, program) ? (program as Writer) : 'kube-apiserver'
}

const getWriterId = (request: WriteRequest) => request.by ?? getProgram(request)

function getWriterName(id: string): Text {
  const writer = Object.keys(writers).find(name => (CONTROLLER_EVENT_NAMES[name] ?? name) === id)
  if (writer) return { key: `scene.writer.${writer}` }
  // The trace has a controller's name in Events, and this one's is too general.
  if (id === 'controllermanager') return createPhrase('controller', { name: 'disruption' })
  if (!RE_CONTROLLER_SUFFIX.test(id)) return id

  const name = id.replace(RE_CONTROLLER_SUFFIX, '')
  const type = resourceTypes.find(({ kind }) => kind.toLowerCase() === name)
  return createPhrase('controller', { name: type?.kind ?? name })
}

export function describeWriter(request: WriteRequest): { name: Text; program: Writer } {
  return { name: request.user?.split(':').at(-1) || getWriterName(getWriterId(request)), program: getProgram(request) }
}

/** `revisions` are one object's, and have the same action. */
function getOutcome(revisions: readonly Revision[]): Outcome {
  const { type: firstType, previous } = revisions[0]!
  const last = revisions.at(-1)!
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers = [] } = last.object.metadata

  if (last.type === 'DELETED') return ['update', 'patch'].includes(last.request.verb) ? 'finalized' : 'deleted'
  if (firstType === 'ADDED') return 'created'
  if (changesReadiness(last)) return isReady(last.object) ? 'ready' : 'unready'
  if (finishes(last)) return 'finished'
  if (isStatusUpdate(last)) return 'status'
  if (last.request.resource === 'pods/binding') return 'bound'

  const isDeletion =
    last.request.verb.startsWith('delete') || deletionTimestamp !== previous!.metadata.deletionTimestamp
  if (!isDeletion) return 'changed'
  return finalizers.length > 0 && !deletionGracePeriodSeconds ? 'held' : 'terminating'
}

/** `revisions` have the same action. */
export function summarizeRevisions(revisions: readonly Revision[]): Outcome {
  const byObject = groupBy(revisions, ({ key }) => key)
  const [outcome, ...otherOutcomes] = new Set(byObject.map(getOutcome))
  if (otherOutcomes.length > 0) return 'mixed'
  if (byObject.length > 1 || revisions.some(({ type }) => type !== 'MODIFIED')) return outcome!

  const { object } = revisions.at(-1)!
  const paths = listChangedFields(revisions[0]!.previous!, object).map(({ path }) => path)
  return paths.join() === 'spec.replicas' && typeof object.spec?.replicas === 'number' ? 'scaled' : outcome!
}
