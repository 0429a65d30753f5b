import type { ClusterState, PodState } from '../record/cluster-state.ts'
import type { ChangeType } from '../record/diff-states.ts'
import type { Topic } from '../scene-block/group-clicks.ts'
import type { ApiWrite, CommandRecord } from '../record/recording.ts'

/** A sentence of a caption, in no particular language: a message under `scene-block.say` and its parameters. */
export interface Statement {
  key: string
  params: {
    /** The component that acts, by its name in the trace. */
    actor?: string
    /** Pod labels. The message also gets their `count`. */
    pods?: readonly string[]
    /** In ms. */
    delay?: number
    [name: string]: string | number | readonly string[] | readonly Statement[] | undefined
  }
  /** 0 is essential. If a caption is too long, the highest numbers go first. */
  priority: number
}

export function createStatement(priority: number, key: string, params: Statement['params'] = {}): Statement {
  return { key, params, priority }
}

/** Who acts in the messages that have no `actor` parameter. */
const IMPLIED_ACTORS: readonly [key: RegExp, actor: string][] = [
  [/^(?:(?:create|scale)-replicaset|rollout-(?:both|up|down|share))$/, 'deployment-controller'],
  [/^(?:bind|preempt|unschedulable)/, 'kube-scheduler'],
  [/^(?:toleration|taint-evict)$/, 'taint-eviction-controller'],
  [/^node-lost$/, 'node-controller'],
  [/^job-/, 'job-controller'],
  [/restart$/, 'kubelet'],
  [/^exec$/, 'kubectl'],
]

/** Returns the click's main actor, unless its caption speaks only of others. */
export function selectActor(statements: readonly Statement[], mainActor?: string): string | undefined {
  const actors = statements.flatMap(
    ({ key, params }) => params.actor ?? IMPLIED_ACTORS.find(([pattern]) => pattern.test(key))?.[1] ?? [],
  )
  return actors.find(actor => actor === mainActor) ?? actors[0] ?? mainActor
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
