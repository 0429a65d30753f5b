import type { Phrase, Text } from '#scenes/frames'
import type { ClusterState, PodState } from '../record/cluster-state.ts'
import type { ChangeType } from '../record/diff-states.ts'
import type { ApiWrite, CommandRecord } from '../record/recording.ts'

/** What earlier commands of the scene have explained. */
export type Topic = 'scheduler' | 'rollout' | 'limits' | 'rollback'

export type StatementParam = string | number | Phrase | readonly (Text | Statement)[]

/** A sentence of a caption, in no particular language. */
export interface Statement {
  /** A message under `scene.say`. With a dot, it is a key as in any other phrase. */
  key: string
  params: {
    /** The component that acts, by its name in the trace. */
    actor?: string
    /** Pod labels. The message also gets their `count`. */
    pods?: readonly string[]
    /** In ms. */
    delay?: number
    [name: string]: StatementParam | undefined
  }
  /** 0 is essential. If a caption is too long, the highest numbers go first. */
  priority: number
}

export function createStatement(priority: number, key: string, params: Statement['params'] = {}): Statement {
  return { key, params, priority }
}

/** A difference between the previous click and this one. */
export interface ClickChange {
  type: ChangeType
  id: string
  /** When it last happened, in ms. */
  time: number
  /** Undefined if the trace doesn't say who caused it. */
  write?: ApiWrite
}

/**
 * What a caption may use. It describes the net difference between two states, so it can't mention anything that was
 * true only in between.
 */
export interface ClickContext {
  before: ClusterState
  after: ClusterState
  changes: readonly ClickChange[]
  record: CommandRecord
  isMerged: boolean
  isFirst: boolean
  isLast: boolean
  service?: string
  explained: Set<Topic>
  getLabel: (podId: string) => string
}

export interface PodChange extends ClickChange {
  /** Its last known state. */
  pod: PodState
  label: string
}

export function findPodChanges({ before, after, changes, getLabel }: ClickContext, type: ChangeType): PodChange[] {
  return changes
    .flatMap(change => {
      const pod = change.type === type ? (after.pods[change.id] ?? before.pods[change.id]) : undefined
      return pod ? [{ ...change, pod, label: getLabel(change.id) }] : []
    })
    .sort((a, b) => a.label.length - b.label.length || a.label.localeCompare(b.label, 'en'))
}

export const getLabels = (changes: readonly PodChange[]): string[] => changes.map(({ label }) => label)

/** Makes one statement about all the pods, or none if there are none. */
export function describeAll(changes: readonly PodChange[], priority: number, key: string): Statement[] {
  return changes.length > 0 ? [createStatement(priority, key, { pods: getLabels(changes) })] : []
}

/** Makes one statement for each group of pods with the same key, so that none is given another's cause. */
export function describeGroups(
  changes: readonly PodChange[],
  getKey: (change: PodChange) => unknown,
  describe: (first: PodChange, pods: string[], group: PodChange[]) => Statement | Statement[],
): Statement[] {
  const groups = new Map<string, [PodChange, ...PodChange[]]>()
  for (const change of changes) {
    const key = JSON.stringify(getKey(change)) ?? ''
    const group = groups.get(key)
    if (group) group.push(change)
    else groups.set(key, [change])
  }
  return [...groups.values()].flatMap(group => describe(group[0], getLabels(group), group))
}

/** Returns the statement only the first time that a scene comes to its topic. */
export function explainOnce({ explained }: ClickContext, topic: Topic, statement: Statement): Statement[] {
  if (explained.has(topic)) return []
  explained.add(topic)
  return [statement]
}
