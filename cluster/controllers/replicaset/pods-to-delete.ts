/** Which pods go first when there are too many. Models pkg/controller/controller_utils.go (ActivePodsWithRanks) */
import type { Pod } from '../../objects.ts'
import { isActive, isReady, podCondition } from '../pods.ts'

const phases = ['Pending', 'Unknown', 'Running']
const costAnnotation = 'controller.kubernetes.io/pod-deletion-cost'

/**
 * Ages are compared by their order of magnitude, in doublings of a nanosecond, so that it isn't always the youngest
 * that goes.
 */
function magnitude(time: string | undefined, now: number): number {
  const age = now - Date.parse(time!)
  return age > 0 ? Math.floor(Math.log2(age * 1e6)) : -1
}

/** Negative: the pod of the first time goes first, the one that is younger by far. */
function younger(a: Pod, b: Pod, timeOf: (pod: Pod) => string | undefined, now: number): number {
  if (timeOf(a) === timeOf(b))
    return 0
  return magnitude(timeOf(a), now) - magnitude(timeOf(b), now) || (a.metadata.uid! < b.metadata.uid! ? -1 : 1)
}

function restarts({ status }: Pod) {
  return Math.max(0, ...(status?.containerStatuses?.map(({ restartCount }) => restartCount) ?? []))
}
const cost = ({ metadata }: Pod) => Number(metadata.annotations?.[costAnnotation] ?? 0)

/**
 * The first `count` of these pods. `related` are all pods of the same Deployment:
 * of two equal pods, the one whose node has more of them goes. `now` in ms since 1970.
 */
export function podsToDelete(pods: readonly Pod[], related: readonly Pod[], count: number, now: number): Pod[] {
  if (count >= pods.length)
    return [...pods]
  const neighbours: Record<string, number> = {}
  for (const { spec: { nodeName = '' } } of related.filter(isActive))
    neighbours[nodeName] = (neighbours[nodeName] ?? 0) + 1
  const rank = ({ spec }: Pod) => neighbours[spec.nodeName ?? ''] ?? 0
  const phase = ({ status }: Pod) => phases.indexOf(status?.phase ?? 'Pending')
  const compare = (a: Pod, b: Pod) => Number(!!a.spec.nodeName) - Number(!!b.spec.nodeName)
    || phase(a) - phase(b)
    || Number(isReady(a)) - Number(isReady(b))
    || cost(a) - cost(b)
    || rank(b) - rank(a)
    || (isReady(a) ? younger(a, b, pod => podCondition(pod, 'Ready')!.lastTransitionTime, now) : 0)
    || restarts(b) - restarts(a)
    || younger(a, b, ({ metadata }) => metadata.creationTimestamp, now)
  return [...pods].sort(compare).slice(0, count)
}
