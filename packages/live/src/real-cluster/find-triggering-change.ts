/** Infers what triggered a write from what each component watches, since the cluster doesn't report it. */
import type { Unstructured } from '#cluster/apiserver'
import type { AttributedChange } from '../attribution/writer-tracker.ts'

/** A write this long after a change is not attributed to that change. */
const MAX_REACTION_MS = 1_000

/** A change and the time it was received, in ms. */
export interface TimedChange {
  at: number
  /** Line number in a recording. */ line?: number
  written: AttributedChange
}

function isOwnerOf({ metadata: { uid } }: Unstructured, { metadata: { ownerReferences = [] } }: Unstructured) {
  return uid !== undefined && ownerReferences.some((reference: Unstructured) => reference.uid === uid)
}
function isSameObject(a: Unstructured, b: Unstructured) {
  return a.metadata.uid === b.metadata.uid && a.metadata.name === b.metadata.name && a.kind === b.kind
}
function hasEndpointFor({ endpoints }: Unstructured, { metadata: { uid } }: Unstructured) {
  return endpoints?.some(({ targetRef }: Unstructured) => targetRef?.uid === uid) ?? false
}

/** A kubelet reports status on its own. It is only triggered when a pod is bound or starts terminating. */
function isForKubelet({ before, object }: AttributedChange) {
  return (
    (!before?.spec?.nodeName && object.spec?.nodeName) ||
    (!before?.metadata.deletionTimestamp && object.metadata.deletionTimestamp)
  )
}

/**
 * Whether a change makes a component reconcile an object. Controllers react to owners and dependents; the scheduler and
 * the kubelet react to the pod itself.
 */
function isRelevantTo(writer: string, change: AttributedChange, object: Unstructured): boolean {
  if (writer === 'kubelet' || writer === 'kube-scheduler') {
    return (
      object.kind === 'Pod' &&
      isSameObject(change.object, object) &&
      (writer === 'kube-scheduler' || Boolean(isForKubelet(change)))
    )
  }
  return (
    writer.endsWith('-controller') &&
    (isOwnerOf(change.object, object) || isOwnerOf(object, change.object) || hasEndpointFor(object, change.object))
  )
}

/**
 * Finds the latest change by another writer that triggered this write.
 * @param changes earlier changes, in order
 * @returns undefined if the writer acted on its own, or the trigger is unknown
 */
export function findTriggeringChange(
  changes: readonly TimedChange[],
  { at, written: { by, object } }: TimedChange,
): AttributedChange | undefined {
  return by === undefined
    ? undefined
    : changes.findLast(
        ({ at: then, written }) =>
          at - then < MAX_REACTION_MS && written.by !== by && isRelevantTo(by, written, object),
      )?.written
}
