import type { HorizontalPodAutoscaler, MetricValue } from '#cluster/objects'
import type { AutoscalerState } from './cluster-state.ts'

const DEFAULT_WINDOW_SECONDS = 300
const DEFAULT_TOLERANCE = 0.1

function formatUsage({ averageUtilization, averageValue }: MetricValue = {}): string | undefined {
  return averageUtilization === undefined ? averageValue : `${averageUtilization}%`
}

const toNumber = (usage = '') => Number.parseFloat(usage) * (/[%m]$/.test(usage) ? 1 : 1_000)

/** The controller also reports its window at the bounds, where it wouldn't scale down without one either. */
function wantsFewerPods({ goal, usage, minReplicas, currentReplicas = 0, desiredReplicas }: AutoscalerState): boolean {
  if (currentReplicas !== desiredReplicas || currentReplicas <= minReplicas) return false

  const ratio = toNumber(usage) / toNumber(goal)
  return ratio < 1 - DEFAULT_TOLERANCE && Math.ceil(ratio * currentReplicas) < currentReplicas
}

export function readAutoscaler({ metadata, spec, status = {} }: HorizontalPodAutoscaler): AutoscalerState {
  const findCondition = (name: string) => status.conditions?.find(({ type }) => type === name)
  const cpu =
    spec.metrics?.length === 1 && spec.metrics[0]!.resource?.name === 'cpu' ? spec.metrics[0]!.resource : undefined
  const limited = findCondition('ScalingLimited')

  const state: AutoscalerState = {
    name: metadata.name ?? '',
    namespace: metadata.namespace,
    target: { kind: spec.scaleTargetRef.kind, name: spec.scaleTargetRef.name },
    minReplicas: spec.minReplicas ?? 1,
    maxReplicas: spec.maxReplicas,
    goal: formatUsage(cpu?.target),
    usage: cpu && formatUsage(status.currentMetrics?.[0]?.resource?.current),
    currentReplicas: status.currentReplicas,
    desiredReplicas: status.desiredReplicas,
    limit: limited?.status === 'True' ? limited.reason : undefined,
  }

  const isWaiting = findCondition('AbleToScale')?.reason === 'ScaleDownStabilized' && wantsFewerPods(state)
  const windowSeconds = spec.behavior?.scaleDown?.stabilizationWindowSeconds ?? DEFAULT_WINDOW_SECONDS
  return { ...state, wait: isWaiting ? windowSeconds * 1_000 : undefined }
}
