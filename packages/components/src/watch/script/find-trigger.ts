/** Finds the earlier write to which one of the cluster's components has reacted. */
import type { Revision } from '#live/records'
import {
  becomesReady,
  changesReadiness,
  findReplicaFailure,
  finishes,
  gainsNoExecuteTaint,
  gainsReadyPods,
  gainsReplicaFailure,
  isScaleDown,
  isStatusUpdate,
  startsTerminating,
} from './classify-revision.ts'

type TriggerTest = (earlier: Revision, effect: Revision) => boolean

const getOwner = ({ object }: Revision): string | undefined => object.metadata.ownerReferences?.[0]?.uid
const isOwner: TriggerTest = (earlier, effect) => earlier.object.metadata.uid === getOwner(effect)
const isSibling: TriggerTest = (earlier, effect) => getOwner(earlier) === getOwner(effect)

/** The controller handles one pod at a time. */
const endsTurn: TriggerTest = (earlier, effect) =>
  isSibling(earlier, effect) && (becomesReady(earlier) || earlier.type === 'DELETED')

/** A pod is created because another leaves. In a rollout, an old pod leaves because a new one is Ready. */
function isReplacement(earlier: Revision, effect: Revision): boolean {
  if (isSibling(earlier, effect)) return effect.type === 'ADDED' && startsTerminating(earlier)
  return startsTerminating(effect) && becomesReady(earlier)
}

const changesEndpoint: TriggerTest = (earlier, { object, previous }) =>
  (changesReadiness(earlier) || startsTerminating(earlier)) &&
  JSON.stringify([object, previous]).includes(earlier.object.metadata.uid)

/** What each controller reacts to, besides a change to the owner of the object that it writes. */
const TRIGGERS: Readonly<Record<string, TriggerTest>> = {
  'statefulset-controller': endsTurn,
  'daemonset-controller': endsTurn,
  'replicaset-controller': isReplacement,
  'deployment-controller': (earlier, effect) =>
    isScaleDown(effect) && (becomesReady(earlier) || gainsReadyPods(earlier)),
  'job-controller': (earlier, effect) => finishes(earlier) && (isSibling(earlier, effect) || isOwner(effect, earlier)),
  'taint-eviction-controller': (earlier, { object }) =>
    gainsNoExecuteTaint(earlier) && earlier.object.metadata.name === object.spec?.nodeName,
  'endpoint-controller': changesEndpoint,
  'endpoint-slice-controller': changesEndpoint,
}

/** Both revisions are of the same object. */
function isEarlierStage(earlier: Revision, effect: Revision): boolean {
  if (effect.type === 'DELETED') return startsTerminating(earlier)
  if (gainsNoExecuteTaint(effect)) return effect.request.by === 'node-controller' && changesReadiness(earlier)
  if (findReplicaFailure(effect.object)) return isStatusUpdate(effect) && gainsReplicaFailure(earlier)

  return earlier.type === 'ADDED' && (becomesReady(effect) || finishes(effect))
}

function isTrigger(earlier: Revision, effect: Revision): boolean {
  if (earlier.object.metadata.uid === effect.object.metadata.uid) return isEarlierStage(earlier, effect)

  const { by } = effect.request
  if (!by || (isStatusUpdate(effect) && !finishes(effect))) return false
  return isOwner(earlier, effect) ? !isStatusUpdate(earlier) : Boolean(TRIGGERS[by]?.(earlier, effect))
}

export function findTrigger(effect: Revision, revisions: readonly Revision[]): Revision | undefined {
  // A ReplicaSet's status only repeats what its pods say.
  const hasPods = revisions.some(({ object }) => object.kind === 'Pod')

  return revisions.findLast(
    earlier => earlier.number < effect.number && !(hasPods && gainsReadyPods(earlier)) && isTrigger(earlier, effect),
  )
}

/** The effects, then their triggers, then the triggers of those, and so on. */
export function addTriggers(effects: readonly Revision[], revisions: readonly Revision[]): Set<Revision> {
  const chain = new Set(effects)

  for (const effect of chain) {
    const trigger = findTrigger(effect, revisions)
    if (trigger) chain.add(trigger)
  }

  return chain
}
