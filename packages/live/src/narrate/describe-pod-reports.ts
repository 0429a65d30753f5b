/** Statements about what pods report: readiness, restarts and exits. */
import type { ClickContext, PodChange, Statement } from './statement.ts'
import { createStatement, describeAll, describeGroups, findPodChanges, getLabels } from './statement.ts'

const MAX_LISTED_READY = 4
/** These reasons say less than the exit code. */
const RE_GENERIC_REASON = /^(?:Error|Completed)$/

export function describePodReports(context: ClickContext): Statement[] {
  const find = (type: PodChange['type']) => findPodChanges(context, type)

  return [
    ...describeRestarts(context),
    ...describeReady(context),
    ...describeUnready(context),
    ...describeAll(find('pod-initializing'), 0, 'initializing'),
    ...describeGroups(find('pod-error'), getExit, ({ pod }, pods) =>
      createStatement(0, 'cannot-start', { pods, reason: pod.reason }),
    ),
    ...describeCrashes(context),
    ...describeGroups(find('pod-failed'), getExit, (first, pods) => describeExit(first, pods, 'fail')),
    ...describeAll(find('pod-completed'), 0, 'complete'),
    ...describeAll(find('pod-released'), 0, 'released'),
  ]
}

function describeRestarts(context: ClickContext): Statement[] {
  const getCause = ({ pod }: PodChange) => [pod.restarts, pod.killedByProbe]

  return describeGroups(findPodChanges(context, 'pod-restarted'), getCause, ({ pod }, pods) => {
    const { restarts, killedByProbe: probe } = pod
    if (probe) return createStatement(0, 'probe-restart', { pods, restarts, probe })
    return createStatement(0, 'restart', { pods, restarts })
  })
}

function describeReady(context: ClickContext): Statement[] {
  const { before, after, isMerged } = context
  // Reports come first in a caption, so a merged click leaves out those that follow its decisions.
  const ready = findPodChanges(context, 'pod-ready').filter(({ id }) => !isMerged || before.pods[id])
  const priority = isMerged ? 3 : 1

  const readyCount = Object.values(after.pods).filter(({ status }) => status === 'ready').length
  const areManyMore = ready.length > MAX_LISTED_READY && readyCount > ready.length
  return describeAll(ready, priority, areManyMore ? 'more-ready' : 'ready')
}

function describeUnready(context: ClickContext): Statement[] {
  const { before, after, isLast } = context
  const wasReady = ({ id }: PodChange) => before.pods[id]?.status === 'ready'
  const getCause = (change: PodChange) => [change.pod.failsReadinessProbe, wasReady(change)]

  // A lost node has its own statement, and nothing waits for a Job's pod to be ready.
  const unready = findPodChanges(context, 'pod-unready').filter(
    ({ pod }) => after.nodes[pod.node ?? '']?.isReady && pod.ownerKind !== 'Job',
  )

  return describeGroups(unready, getCause, (first, pods) => {
    // A new pod is always unready at first, which matters only if it stays so.
    const priority = wasReady(first) || isLast ? 0 : 3
    const key = first.pod.failsReadinessProbe ? 'probe-unready' : 'unready'
    return createStatement(priority, key, { pods })
  })
}

function describeCrashes(context: ClickContext): Statement[] {
  const restarted = getLabels(findPodChanges(context, 'pod-restarted'))

  return describeGroups(findPodChanges(context, 'pod-crashed'), getExit, (first, pods) => {
    const haveJustRestarted = pods.join() === restarted.join()
    return describeExit(first, pods, haveJustRestarted ? 'exit-again' : 'exit')
  })
}

function describeExit({ pod }: PodChange, pods: string[], key: string): Statement {
  const { exitCode, reason = 'Failed' } = pod
  const showsCode = exitCode !== undefined && RE_GENERIC_REASON.test(reason)
  if (showsCode) return createStatement(0, `${key}-code`, { pods, code: exitCode })
  return createStatement(0, `${key}-reason`, { pods, reason })
}

function getExit({ pod }: PodChange): unknown[] {
  return [pod.reason, pod.exitCode]
}
