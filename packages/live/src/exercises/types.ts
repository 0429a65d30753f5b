// For components, which may not import the compiler.
export type { Exercise } from '#compiler/exercises'

export interface Grade {
  /** Whether each line of `solved` holds. */
  checks: readonly boolean[]
  /** Why the exercise isn't solved although every line holds. */
  obstacle?: 'control-plane-stopped' | 'unstable'
  isSolved: boolean
  /** The learner has done enough, and the cluster needs time. */
  isWaiting?: boolean
}

export interface ObjectSummary {
  kind: string
  name: string
  /** A pod's letter in the cluster view. */
  letter?: string
  /** Named as in kubectl's output, and therefore not translated. */
  fields: readonly (readonly [name: string, value: string])[]
  /** Replaces the fields until the learner has inspected the object. */
  inspectCommand?: string
}

export interface ExerciseStatus extends Grade {
  objects: readonly ObjectSummary[]
  /** What the learner has inspected, if the exercise hides causes. */
  inspected?: readonly string[]
}
