/** Records the scheduler's cycles. Each changes the cache that it read, so it is caught as it stores its decision. */
import type { SchedulingDecision } from '#cluster/scheduler'
import type { Simulation } from '#cluster/simulation'
import type { Observer } from './observe-revisions.ts'
import type { CachedPod, SchedulingCycle } from './recording.ts'
import { getKubeScheduler } from '#cluster/scheduler'

export function observeScheduler(cluster: Simulation): Observer<SchedulingCycle> {
  const cycles: SchedulingCycle[] = []
  const counts = new Map<string, number>()
  let observed: object | undefined

  function recordCycle(decision: SchedulingDecision): void {
    const cache = getKubeScheduler(cluster).scheduler.cluster
    const pods = Object.entries(cache.pods).map(([key, pod]): CachedPod => ({
      uid: pod.metadata.uid!,
      pod,
      nodeName: pod.spec.nodeName || cache.assumed[key],
    }))
    const findPod = (key: string) => pods.find(({ pod }) => pod === cache.pods[key])!

    const subject = findPod(decision.pod)
    const count = (counts.get(subject.uid) ?? 0) + 1
    counts.set(subject.uid, count)

    const candidate = decision.preemption?.candidates.find(({ node }) => node === decision.preemption!.nominated[0])
    cycles.push({
      time: cluster.now,
      decision: { ...decision, chosen: decision.chosen ?? decision.best[0] },
      subject,
      count,
      victims: (candidate?.victims ?? []).map(findPod),
      pods,
      nodes: Object.values(cache.nodes),
      related: Object.fromEntries(Object.entries(cache.others).map(([kind, all]) => [kind, Object.values(all)])),
    })
  }

  /** A scheduler that starts again has a new state. */
  function update(): void {
    const { scheduler } = getKubeScheduler(cluster)
    if (scheduler === observed) return

    observed = scheduler
    scheduler.decisions = new Proxy(scheduler.decisions, {
      set(decisions, key, decision: SchedulingDecision) {
        recordCycle(decision)
        // Copies of the cluster share a frozen decision, which has a verdict for every node.
        return Reflect.set(decisions, key, Object.freeze(decision))
      },
    })
  }

  update()
  return { update, take: () => cycles.splice(0) }
}
