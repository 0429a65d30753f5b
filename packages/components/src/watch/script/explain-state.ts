/** Sentences about an object's state, as a revision has it. */
import type { Unstructured } from '#cluster/apiserver'
import type { Revision } from '#live/records'
import type { Phrase } from '#scenes/frames'
import type { ObjectPrinter } from './print-objects.ts'
import { MASK } from '#cluster/privacy'
import { findFitError, findRejection, findReplicaFailure } from './classify-revision.ts'
import { listEndpoints } from './list-endpoints.ts'
import { createPhrase } from './phrases.ts'
import { nameObjects } from './sentences.ts'

/** The total, what preemption has tried, and the name of a claim, which may come from a file. */
const RE_OMITTED = /^0\/\d+ nodes are available: |\.(?: .*)?$| "[^"]*"/g
/** Any other resource has its name from a manifest. */
const RE_EXTENDED_RESOURCE = /(?<=Insufficient )(?!(?:cpu|memory|ephemeral-storage)(?:,|$))[^,]+/g
/** In characters. */
const MAX_REASONS_LENGTH = 80
/** These are no adjectives. */
const RE_PHASE_NOUN = /Err|BackOff$|Creating|Init/

export const createOutcome = (key: string, params?: Phrase['params']) => createPhrase(`outcomes.${key}`, params)

/** The parameters for "is Running" or "is in CrashLoopBackOff". Undefined if there is no status to quote. */
export function quoteStatus(printer: ObjectPrinter, object: Unstructured): Phrase['params'] {
  const { STATUS: status } = printer.getCells(object)
  if (!status || status === MASK) return undefined

  return { status: status.replace(',', ', '), isNoun: String(RE_PHASE_NOUN.test(status)) }
}

/** Reads `0/5 nodes are available: 1 node(s) had untolerated taint(s), 4 Insufficient cpu.`, the most nodes first. */
function listFitReasons({ input }: ObjectPrinter, pod: Unstructured): string[] {
  const hasFiles = Object.keys(input.files).length > 0
  const message = findFitError(pod)?.replace(RE_OMITTED, '') ?? ''
  const reasons = (hasFiles ? message.replace(RE_EXTENDED_RESOURCE, MASK) : message).split(', ').filter(Boolean)
  return reasons.sort((a, b) => Number.parseInt(b) - Number.parseInt(a))
}

/**
 * Quotes the condition that holds back the last revision's object, and the others that have the same. A command can
 * write any condition, so it must be a component's.
 */
export function explainObstacle(printer: ObjectPrinter, revisions: readonly Revision[]): Phrase | undefined {
  const listReasons = ({ object, request }: Revision): string[] => {
    if (request.client === 'kube-scheduler') return listFitReasons(printer, object)
    if (request.client === 'kubectl') return []

    const reason = findRejection(object) ? printer.getCells(object).STATUS : findReplicaFailure(object)
    return reason ? [reason] : []
  }

  const last = revisions.at(-1)!
  const reasons = listReasons(last)
  const alike = revisions.filter(revision => listReasons(revision).join() === reasons.join())
  const object = nameObjects(printer, listLatest(alike))

  const [reason] = reasons
  if (!reason) return undefined
  if (last.request.client !== 'kube-scheduler')
    return createPhrase(last.object.kind === 'Pod' ? 'rejected' : 'replica-failure', { object, reason })

  const quoted = reasons.filter((_, index) => !index || reasons.slice(0, index + 1).join().length <= MAX_REASONS_LENGTH)
  return createPhrase('unschedulable', {
    object,
    reasons: [...quoted, ...(quoted.length < reasons.length ? ['…'] : [])].join(', '),
  })
}

/** The last version of each object. */
export function listLatest(revisions: readonly Revision[]): Unstructured[] {
  return [...new Map(revisions.map(({ key, object }) => [key, object])).values()]
}

/** Returns undefined unless the pods that it lists have changed, or their readiness. */
export function explainEndpoints(
  printer: ObjectPrinter,
  before: Unstructured | undefined,
  after: Unstructured,
): Phrase | undefined {
  const old = before ? listEndpoints(before) : []
  const current = listEndpoints(after)
  const findMissing = (endpoints: typeof old, others: typeof old) =>
    endpoints.filter(({ pod }) => !others.some(other => other.pod?.metadata.uid === pod?.metadata.uid))

  const added = findMissing(current, old)
  const removed = findMissing(old, current)
  const flipped = current.filter(({ ip, isReady }) => old.some(other => other.ip === ip && other.isReady !== isReady))
  const changed = [added, removed, flipped].find(({ length }) => length > 0)
  if (!changed?.every(({ pod }) => pod)) return undefined

  const namePods = (endpoints: typeof old) =>
    nameObjects(
      printer,
      endpoints.flatMap(({ pod }) => pod ?? []),
      { isBare: true, getName: printer.getName },
    )
  const object = nameObjects(printer, [after], { position: 'first' })
  const { isReady } = changed[0]!
  if (changed === added && removed.length > 0 && removed.every(({ pod }) => pod))
    return createOutcome('endpoints', {
      object,
      change: 'replaced',
      names: namePods(added),
      replaced: namePods(removed),
    })
  if (changed === removed) return createOutcome('endpoints', { object, change: 'removed', names: namePods(removed) })

  const names = namePods(changed.filter(endpoint => endpoint.isReady === isReady))
  const listing = before && old.length > 0 ? 'added' : 'listed'
  const readiness = changed === added ? listing : 'ready'
  return createOutcome('endpoints', { object, names, change: isReady ? readiness : 'unready' })
}
