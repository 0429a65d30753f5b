/** Says which objects the last command has created, deleted or replaced, and through whom. */
import type { Unstructured } from '#cluster/apiserver'
import type { Phrase } from '#scenes/frames'
import type { ObjectHistory } from './list-histories.ts'
import type { Revision } from './list-revisions.ts'
import type { StepContext } from './print-objects.ts'
import { startsTerminating } from './classify-revision.ts'
import { countReplicas } from './count-replicas.ts'
import { createOutcome, quoteStatus } from './explain-state.ts'
import { groupBy } from './group-by.ts'
import { listLastWrites } from './list-histories.ts'
import { nameObjects, nameWriter } from './sentences.ts'

/** A sentence of the last caption, and the revision that it is about. */
export interface Finding {
  phrase: Phrase
  revision: Revision
}

const RE_ROLLOUT_VERB = /(?<=\brollout )(?:restart|undo)\b/

const listObjects = (histories: readonly ObjectHistory[]) => histories.map(({ after }) => after)
const getWriterId = ({ request }: Revision) => request.user ?? request.by ?? request.client.split('/')[0]

function findLastRow(histories: readonly ObjectHistory[]): Revision {
  const rows = histories.flatMap(({ received }) => received)
  return rows.sort((a, b) => a.number - b.number).at(-1)!
}

/** The request to delete it. Missing if an earlier command has made that. */
function findDeletion({ before, revisions }: ObjectHistory): Revision | undefined {
  if (before?.metadata.deletionTimestamp) return undefined
  return revisions.find(revision => startsTerminating(revision) || revision.type === 'DELETED')
}

function getTemplateHash({ metadata: { labels } }: Unstructured): string | undefined {
  return labels?.['pod-template-hash'] ?? labels?.['controller-revision-hash']
}

/** The ReplicaSets of a Deployment count as one workload. */
function getWorkload(pod: Unstructured): string | undefined {
  const { namespace, ownerReferences: [owner] = [] } = pod.metadata
  return owner && `${namespace}/${owner.kind}/${owner.name.replace(`-${getTemplateHash(pod)}`, '')}`
}

/** Gives the count in the ReplicaSet controller's panel as the reason, if it accounts for `difference` pods. */
function explainAction(context: StepContext, first: Revision, action: Phrase, difference: number): Phrase {
  const { input, printer } = context
  const isCounted = first.request.by === 'replicaset-controller'
  const before = isCounted ? countReplicas(input, printer.recording, first.number - 1) : undefined
  const desired = countReplicas(input, printer.recording, first.number)?.desired

  if (!before || desired !== before.current + difference)
    return createOutcome('acted', { writer: nameWriter(first), action })
  return createOutcome(before.desired === desired ? 'counted' : 'resized', { current: before.current, desired, action })
}

/** A sentence with a count is about the row that has it. */
function createFinding(
  context: StepContext,
  phrase: Phrase,
  first: Revision,
  histories: readonly ObjectHistory[],
): Finding {
  const { events } = context.write.watchers.find(({ kind }) => kind === first.object.kind)!
  const earlier = context.printer.recording.flatMap(({ revisions }) => revisions)
  const counted = earlier.findLast(({ number }) => number < first.number && events.has(number))

  return { phrase, revision: (phrase.key.endsWith('.counted') && counted) || findLastRow(histories) }
}

function explainCreation(context: StepContext, created: readonly ObjectHistory[]): Finding {
  const { printer } = context
  const objects = listObjects(created)
  const first = created[0]!.revisions[0]!
  const count = objects.length
  const params = { pods: nameObjects(printer, objects), count }

  const brief = explainAction(context, first, createOutcome('created', params), count)
  if (!brief.key.endsWith('.acted') && first.object.kind === 'Pod') return createFinding(context, brief, first, created)

  const status = quoteStatus(printer, objects[0]!)
  const node = (count === 1 && printer.getCells(objects[0]!).NODE && objects[0]!.spec?.nodeName) || 'none'
  const action = status ? createOutcome('started', { ...params, ...status, node }) : createOutcome('created', params)
  return { phrase: createOutcome('acted', { writer: nameWriter(first), action }), revision: findLastRow(created) }
}

function explainDeletion(context: StepContext, deleted: readonly ObjectHistory[]): Finding {
  const { printer } = context
  const objects = listObjects(deleted)
  const count = objects.length
  const first = findDeletion(deleted[0]!)

  if (!first || first.request.client === 'etcd') {
    const object = nameObjects(printer, objects, { isFirst: true })
    return { phrase: createOutcome('gone', { object, count }), revision: findLastRow(deleted) }
  }

  const action = createOutcome('deleted', { pods: nameObjects(printer, objects), count })
  return createFinding(context, explainAction(context, first, action, -count), first, deleted)
}

/** Returns undefined unless a workload ends with as many new Running pods as it has lost. */
function explainReplacement(
  context: StepContext,
  created: readonly ObjectHistory[],
  deleted: readonly ObjectHistory[],
): Finding | undefined {
  const { printer } = context
  const [workload, ...others] = new Set(listObjects([...created, ...deleted]).map(getWorkload))
  const isRunning = created.every(({ after }) => printer.getCells(after).STATUS === 'Running')
  if (!workload || others.length > 0 || created.length !== deleted.length || !isRunning) return undefined

  const first = created[0]!.revisions[0]!
  const count = created.length
  const pods = nameObjects(printer, listObjects(created), { isBare: true })
  const replaced = nameObjects(printer, listObjects(deleted), { isBare: true })
  const revision = findLastRow(created)
  if (created.every(({ revisions }) => deleted.some(other => other.revisions[0]!.key === revisions[0]!.key)))
    return { phrase: createOutcome('same-name', { writer: nameWriter(first), pods, count }), revision }

  const isRollout = deleted.every(({ after }) => getTemplateHash(after) !== getTemplateHash(first.object))
  const [verb = 'other'] = RE_ROLLOUT_VERB.exec(listLastWrites(printer.recording)[0]!.command) ?? []
  if (isRollout) return { phrase: createOutcome('rollout', { verb, pods, replaced, count }), revision }

  const action = createOutcome('replaced', { pods, replaced })
  return createFinding(context, explainAction(context, first, action, count), first, created)
}

/** `histories` are of one kind. */
export function explainLifecycle(context: StepContext, histories: readonly ObjectHistory[]): Finding[] {
  const created = histories.filter(({ before, isGone }) => !before && !isGone)
  const deleted = histories.filter(({ isGone }) => isGone)
  const replacement = explainReplacement(
    context,
    created,
    deleted.filter(({ before }) => before),
  )
  if (replacement) return [replacement]

  const getCreationKey = ({ revisions, after }: ObjectHistory) =>
    `${getWriterId(revisions[0]!)} ${context.printer.getCells(after).STATUS}`
  const getDeletionKey = (history: ObjectHistory) => {
    const deletion = findDeletion(history)
    return (deletion && getWriterId(deletion)) ?? ''
  }

  return [
    ...groupBy(created, getCreationKey).map(group => explainCreation(context, group)),
    ...groupBy(deleted, getDeletionKey).map(group => explainDeletion(context, group)),
  ]
}
