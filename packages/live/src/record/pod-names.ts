/** What pictures call pods: `A` or `web-1` for `web-5cc9cc9585-fvqk5`. Commands accept both. */
import type { ShortNames } from '../short-names.ts'
import type { PodState } from './cluster-state.ts'
import { dropHash, toLetter } from '#scenes/frames'

export interface PodName {
  /** As the API server has it. */
  name: string
  /** Kubernetes chose the name, and it means nothing. A StatefulSet's pod has no such name. */
  isGenerated: boolean
  /** A generated name with a number instead of its hashes, in order of creation. Any other name is unchanged. */
  numbered: string
  /** In the order in which the picture shows its pods. */
  letter?: string
}

export interface PodNames {
  /** By UID, in order of creation. It keeps the pods that are gone. */
  pods: Map<string, PodName>
  /** The index of the next letter in the alphabet. */
  nextLetter: number
}

const CODE_OF_A = 65

/** Names the pods that are new. */
export function addPods({ pods }: PodNames, states: Readonly<Record<string, PodState>>): void {
  for (const [uid, { name, generateName, templateHash, ownerKind }] of Object.entries(states)) {
    if (pods.has(uid)) continue

    const isGenerated = generateName !== undefined && ownerKind !== 'StatefulSet'
    const numbered = isGenerated ? findFreeName(pods, generateName.replace(`-${templateHash}-`, '-')) : name
    pods.set(uid, { name, isGenerated, numbered })
  }
}

function findFreeName(pods: PodNames['pods'], prefix: string): string {
  const used = new Set(Array.from(pods.values(), ({ numbered }) => numbered))

  let ordinal = 1
  while (used.has(`${prefix}${ordinal}`)) ordinal++
  return `${prefix}${ordinal}`
}

/** Gives the next letters to those of these pods that have none. A letter never changes. */
export function assignLetters(names: PodNames, uids: readonly string[]): void {
  for (const uid of uids) {
    const pod = names.pods.get(uid)
    if (pod) pod.letter ??= toLetter(names.nextLetter++)
  }
}

/** Like `assignLetters`, for generated names only. */
export function letterGeneratedPods(names: PodNames, uids: readonly string[]): void {
  const generated = uids.filter(uid => names.pods.get(uid)?.isGenerated)
  assignLetters(names, generated)
}

/** Starts the letters again, so that the pods that a setup has replaced take none. */
export function resetLetters(names: PodNames, firstLetter = 'A'): void {
  for (const pod of names.pods.values()) pod.letter = undefined
  names.nextLetter = firstLetter.charCodeAt(0) - CODE_OF_A
}

/** Lists what a command may write for each pod. A name that the API server has always means itself. */
export function listShortNames({ pods }: PodNames): ShortNames {
  const shortNames = new Map<string, string>()
  for (const { name, numbered, letter } of pods.values()) {
    shortNames.set(numbered, name)
    shortNames.set(dropHash(name), name)
    if (letter) shortNames.set(letter, name)
  }

  for (const { name } of pods.values()) shortNames.delete(name)
  return shortNames
}
