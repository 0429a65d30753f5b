import type { ClusterState } from '../record/cluster-state.ts'
import type { PodNames } from '../record/pod-names.ts'
import { getRootId } from '../record/cluster-state.ts'
import { assignLetters } from '../record/pod-names.ts'

export interface PodLabel {
  name: string
  /** What captions call it: its letter, or its name if someone chose that. */
  label: string
  /** For a name that doesn't fit in a hexagon: its letter, or its ordinal in a StatefulSet. */
  short: string
}

/** The longest name that fits in a hexagon. */
const MAX_NAME_LENGTH = 5

export const hasLetter = ({ short }: Pick<PodLabel, 'short'>): boolean => /^[A-Z]+$/.test(short)

/** Labels the pods that have no label yet, by workload and from left to right. Labels never change. */
export function assignPodLabels(state: ClusterState, labels: Map<string, PodLabel>, names: PodNames): void {
  const roots = Object.values(state.pods).map(({ owner = '' }) => getRootId(state, owner))
  const getRank = (owner = '') => roots.indexOf(getRootId(state, owner))
  const pods = Object.entries(state.pods)
    .filter(([id]) => !labels.has(id))
    .sort(([, a], [, b]) => getRank(a.owner) - getRank(b.owner) || (a.node ?? 'z').localeCompare(b.node ?? 'z', 'en'))
  for (const [id, { name, generateName, ownerKind }] of pods) {
    const isOrdinal = ownerKind === 'StatefulSet'
    if (!isOrdinal && (generateName || name.length > MAX_NAME_LENGTH)) assignLetters(names, [id])

    const { letter, isGenerated } = names.pods.get(id)!
    const short = isOrdinal ? name.replace(/.*-/, '') : (letter ?? name)
    labels.set(id, { name, label: isGenerated ? short : name, short })
  }
}

/** Returns the letters by the pods' real names. */
export function mapLetters(labels: Readonly<Record<string, PodLabel>>): Map<string, string> {
  const lettered = Object.values(labels).filter(hasLetter)
  return new Map(lettered.map(({ name, short }) => [name, short]))
}
