import type { ClusterState } from './cluster-state.ts'
import { getRootId } from './cluster-state.ts'

export interface PodLabel {
  name: string
  /** What captions call it: its letter, or its name if someone chose that. */
  label: string
  /** For a name that doesn't fit in a hexagon: its letter, or its ordinal in a StatefulSet. */
  short: string
}

/** The longest name that fits in a hexagon. */
const MAX_NAME_LENGTH = 5

export const toLetter = (index: number): string =>
  (index < 26 ? '' : toLetter(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + (index % 26))

export const hasLetter = ({ short }: Pick<PodLabel, 'short'>): boolean => /^[A-Z]+$/.test(short)

/** Labels the pods that have no label yet, by workload and from left to right. Labels never change. */
export function assignPodLabels(state: ClusterState, labels: Map<string, PodLabel>, firstPod = 'A'): void {
  const offset = firstPod.charCodeAt(0) - 'A'.charCodeAt(0)
  const roots = Object.values(state.pods).map(({ owner = '' }) => getRootId(state, owner))
  const getRank = (owner = '') => roots.indexOf(getRootId(state, owner))
  const pods = Object.entries(state.pods)
    .filter(([id]) => !labels.has(id))
    .sort(([, a], [, b]) => getRank(a.owner) - getRank(b.owner) || (a.node ?? 'z').localeCompare(b.node ?? 'z', 'en'))
  for (const [id, { name, generateName, ownerKind }] of pods) {
    const letter = toLetter(offset + [...labels.values()].filter(hasLetter).length)
    if (ownerKind === 'StatefulSet') labels.set(id, { name, label: name, short: name.replace(/.*-/, '') })
    else if (generateName) labels.set(id, { name, label: letter, short: letter })
    else labels.set(id, { name, label: name, short: name.length > MAX_NAME_LENGTH ? letter : name })
  }
}
