/** Says which objects the commands have created, deleted or replaced, and through whom. */
import type { Unstructured } from '#cluster/apiserver'
import type { Phrase } from '#scenes/frames'
import type { ObjectHistory } from './list-histories.ts'
import type { Revision } from './list-revisions.ts'
import type { StepContext } from './print-objects.ts'
import { isResize, startsTerminating } from './classify-revision.ts'
import { countReplicas } from './count-replicas.ts'
import { createOutcome, quoteStatus } from './explain-state.ts'
import { groupBy } from './group-by.ts'
import { listLastWrites } from './list-histories.ts'
import { getObjectId } from './name-objects.ts'
import { nameObjects, nameWriter } from './sentences.ts'

/** A sentence of the last caption. */
export interface Finding {
  phrase: Phrase
  /** The row that it is about. */
  revision: Revision
  /** The number of the revision with which it begins. */
  start: number
  /** It tells what a selector does with that revision. */
  isConversion?: boolean
}

const RE_ROLLOUT_VERB = /(?<=\brollout )(?:restart|undo)\b/
const RE_COUNT = /^\d+ /

const listObjects = (histories: readonly ObjectHistory[]) => histories.map(({ after }) => after)
const getWriterId = ({ request }: Revision) => request.user ?? request.by ?? request.client.split('/')[0]

export function findStart(histories: readonly ObjectHistory[]): number {
  return Math.min(...histories.map(({ revisions }) => revisions[0]!.number))
}

/** Whether it is new, and has the name of one that is gone. */
export function isRecreated({ before, after }: ObjectHistory, histories: readonly ObjectHistory[]): boolean {
  return !before && histories.some(other => other.before && getObjectId(other.after) === getObjectId(after))
}

function createFinding(phrase: Phrase, histories: readonly ObjectHistory[]): Finding {
  const rows = histories.flatMap(({ received }) => received).sort((a, b) => a.number - b.number)
  return { phrase, revision: rows.at(-1)!, start: findStart(histories) }
}

/** The request to delete it. Missing if that was before its history. */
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

/** Gives the count in the ReplicaSet controller's panel as the reason, if it accounts for all of these pods. */
function explainCount(
  { input, write, printer }: StepContext,
  histories: readonly ObjectHistory[],
  first: Revision,
  action: Phrase,
): Finding | undefined {
  const isCounted = first.request.by === 'replicaset-controller'
  const count = isCounted ? countReplicas(input, printer.recording, first.number - 1) : undefined
  const difference = first.type === 'ADDED' ? histories.length : -histories.length
  if (!count || count.desired !== count.current + difference) return undefined

  const finding = createFinding(createOutcome(difference > 0 ? 'counted' : 'surplus', { ...count, action }), histories)
  const row = printer.recording
    .flatMap(({ revisions }) => revisions.filter(({ number }) => number < first.number))
    .findLast(revision => revision.object.kind === 'Pod' || isResize(revision) || revision.request.client === 'kubectl')
  // A controller that was stopped has its count from a list.
  const isMissed = row?.object.kind === 'Pod' && !write.watchers.some(({ events }) => events.has(row.number))
  return { ...finding, revision: row && !isMissed ? row : first }
}

function explainWriter(histories: readonly ObjectHistory[], first: Revision, action: Phrase): Finding {
  return createFinding(createOutcome('acted', { writer: nameWriter(first), action }), histories)
}

/** `created` have the same writer and status. */
function explainCreation(context: StepContext, created: readonly ObjectHistory[]): Finding {
  const { printer } = context
  const objects = listObjects(created)
  const first = created[0]!.revisions[0]!
  const status = quoteStatus(printer, objects[0]!)
  const node = (objects.length === 1 && objects[0]!.kind === 'Pod' && objects[0]!.spec?.nodeName) || 'none'
  const params = { pods: nameObjects(printer, objects), type: 'ADDED', count: objects.length }

  const brief = createOutcome('started', { ...params, status: 'none' })
  if (!status) return { ...explainWriter(created, first, brief), revision: created.at(-1)!.received[0]! }

  const counted = status.status === 'Running' ? explainCount(context, created, first, brief) : undefined
  return counted ?? explainWriter(created, first, createOutcome('started', { ...params, ...status, node }))
}

/** `deleted` have the same writer. */
function explainDeletion(context: StepContext, deleted: readonly ObjectHistory[]): Finding {
  const { printer } = context
  const objects = listObjects(deleted)
  const count = objects.length
  const [first] = deleted.flatMap(history => findDeletion(history) ?? []).sort((a, b) => a.number - b.number)
  const last = deleted[0]!.revisions.at(-1)!
  const isByKubelet = deleted.every(({ revisions }) => getWriterId(revisions.at(-1)!) === 'kubelet')

  // A finalizer has held it, so another client has made its last write.
  const isLate = first !== last && last.object.kind !== 'Pod'
  if (!first || isLate || first.request.client === 'etcd') {
    const object = nameObjects(printer, objects, { position: 'first' })
    return createFinding(createOutcome('gone', { object, count }), deleted)
  }

  const isSole = listLastWrites(printer.recording)
    .flatMap(({ revisions }) => revisions)
    .every(({ key }) => key === first.key)
  const key = isByKubelet && isSole && first.request.client === 'kubectl' ? 'terminated' : 'deleted'
  const action = createOutcome(key, { pods: nameObjects(printer, objects), count })
  return explainCount(context, deleted, first, action) ?? explainWriter(deleted, first, action)
}

/** Returns undefined unless there are as many new objects as old ones, with their names or in their workload. */
function explainReplacement(
  context: StepContext,
  created: readonly ObjectHistory[],
  deleted: readonly ObjectHistory[],
): Finding | undefined {
  const { printer } = context
  const count = created.length
  const isUp = ({ after }: ObjectHistory) => after.kind !== 'Pod' || printer.getCells(after).STATUS === 'Running'
  if (count === 0 || count !== deleted.length || !created.every(isUp)) return undefined

  const first = created[0]!.revisions[0]!
  const isPod = first.object.kind === 'Pod'
  const pods = nameObjects(printer, listObjects(created), { isBare: isPod })
  if (created.every(history => isRecreated(history, deleted)))
    return createFinding(
      createOutcome('same-name', { writer: nameWriter(first), pods, count, isPod: String(isPod) }),
      created,
    )

  const [workload, ...others] = new Set(listObjects([...created, ...deleted]).map(getWorkload))
  if (!isPod || !workload || others.length > 0) return undefined

  const replaced = nameObjects(printer, listObjects(deleted), { isBare: true })
  const isRollout = deleted.every(({ after }) => getTemplateHash(after) !== getTemplateHash(first.object))
  const { command } = printer.recording.find(({ revisions }) => revisions.includes(first))!
  const [verb = 'other'] = RE_ROLLOUT_VERB.exec(command) ?? []
  const isListed = String(typeof pods !== 'string' || !RE_COUNT.test(pods))
  if (isRollout) return createFinding(createOutcome('rollout', { verb, pods, replaced, isListed }), created)

  // Nothing replaces a pod that a smaller size has removed.
  if (deleted.some(history => findDeletion(history)?.request.by === 'replicaset-controller')) return undefined

  const action = createOutcome('replaced', { pods, replaced })
  return explainCount(context, created, first, action) ?? explainWriter(created, first, action)
}

/** `histories` are of one kind. */
export function explainLifecycle(context: StepContext, histories: readonly ObjectHistory[]): Finding[] {
  const created = histories.filter(({ before, isGone }) => !before && !isGone)
  const deleted = histories.filter(({ isGone }) => isGone)
  const replaced = deleted.filter(({ before }) => before)
  const replacement = explainReplacement(context, created, replaced)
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
