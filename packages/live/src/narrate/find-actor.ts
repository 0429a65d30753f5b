/** Decides who is shown to act in a click. */
import type { ClickContext, Statement } from './statement.ts'

/** Changes in order of importance. The first that a click contains decides who is shown to act. */
const RE_DECISIONS = [
  /^node-(?:lost|.*cordoned|.*tainted)/,
  /^workload-(?!finished)/,
  /terminating|created|finished/,
  /bound|unschedulable/,
  /./,
]

/** Returns the component that made the click's main decision, by its name in the trace. */
export function findActor({ changes }: ClickContext): string | undefined {
  const known = changes.filter(({ write }) => write)
  const decision = RE_DECISIONS.map(pattern => known.find(({ type }) => pattern.test(type))).find(Boolean)
  return (
    decision?.write?.by ??
    (changes.some(({ type }) => type.startsWith('endpoint-')) ? 'endpoint-slice-controller' : undefined)
  )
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
