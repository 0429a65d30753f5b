/** Reads the reasons in `0/5 nodes are available: 1 node(s) had untolerated taint(s), 4 Insufficient cpu.` */
import type { Revision } from './list-revisions.ts'
import { findFitError } from './classify-revision.ts'

/** The total, what preemption has tried, and the name of a claim, which may come from a file. */
const RE_OMITTED = /^0\/\d+ nodes are available: |\.(?: .*)?$| "[^"]*"/g
const RE_FILLER = /^\d+ (?:node\(s\) (?:had |didn't (?:match|satisfy) (?:Pod's )?))?|^pod has | immediate| for the .*/g
const RE_CLAIM = /persistentvolumeclaims?/i

/** The reason that rules out the most nodes comes first. */
export function listFitReasons({ object }: Revision): string[] {
  const reasons = findFitError(object)!.replace(RE_OMITTED, '').split(', ')
  return reasons.sort((a, b) => Number.parseInt(b) - Number.parseInt(a))
}

/** For a card: `Insufficient cpu`, `unbound PVC`. */
export function abridgeFitReason(reason: string): string {
  return reason.replace(RE_FILLER, '').replace(RE_CLAIM, 'PVC')
}
