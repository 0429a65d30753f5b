/** Models describeHorizontalPodAutoscalerV2 of staging/src/k8s.io/kubectl/pkg/describe/describe.go */
import type { HorizontalPodAutoscaler, MetricSpec, MetricStatus, ScalingRules, Stored } from '../../objects.ts'
import { NotModelledError } from '../errors.ts'
import { DescribeWriter, formatPairs, formatRfc1123Time, writeAnnotations } from './writer.ts'

function formatMetric({ type, resource }: MetricSpec, status: MetricStatus | undefined): string {
  if (!resource) throw new NotModelledError(`kubectl describe for ${type} metrics. Use kubectl get hpa -o yaml`)

  const { name, target } = resource
  const { averageUtilization, averageValue = '<unknown>' } = status?.resource?.current ?? {}
  if (target.averageValue) return `resource ${name} on pods:\t${averageValue} / ${target.averageValue}`

  const current = averageUtilization === undefined ? '<unknown>' : `${averageUtilization}% (${averageValue})`
  const wanted = target.averageUtilization === undefined ? '<auto>' : `${target.averageUtilization}%`
  return `resource ${name} on pods  (as a percentage of request):\t${current} / ${wanted}`
}

function writeRules(writer: DescribeWriter, title: string, rules: ScalingRules | undefined): void {
  if (!rules) return
  const { stabilizationWindowSeconds: seconds, selectPolicy = 'Max', policies = [] } = rules

  writer.writeLine(`${title}:`, 1)
  if (seconds !== undefined) writer.writeLine(`Stabilization Window: ${seconds} seconds`, 2)
  if (policies.length > 0) writer.writeLine(`Select Policy: ${selectPolicy}`, 2).writeLine('Policies:', 2)
  for (const { type, value, periodSeconds } of policies)
    writer.writeLine(`- Type: ${type}\tValue: ${value}\tPeriod: ${periodSeconds} seconds`, 3)
}

export function describeAutoscaler({ metadata, spec, status }: Stored<HorizontalPodAutoscaler>): DescribeWriter {
  const { scaleTargetRef, metrics = [], behavior } = spec
  const { currentMetrics, currentReplicas = 0, desiredReplicas = 0, conditions = [] } = status
  const writer = new DescribeWriter()
    .writeLine(`Name:\t${metadata.name}`)
    .writeLine(`Namespace:\t${metadata.namespace}`)
    .writeList('Labels', formatPairs(metadata.labels))
  writeAnnotations(writer, metadata.annotations)

  writer
    .writeLine(`CreationTimestamp:\t${formatRfc1123Time(metadata.creationTimestamp)}`)
    .writeLine(`Reference:\t${scaleTargetRef.kind}/${scaleTargetRef.name}`)
    .writeLine('Metrics:\t( current / target )')
  metrics.forEach((metric, index) => writer.writeLine(formatMetric(metric, currentMetrics?.[index]), 1))
  writer.writeLine(`Min replicas:\t${spec.minReplicas ?? '<unset>'}`).writeLine(`Max replicas:\t${spec.maxReplicas}`)

  if (behavior) writer.writeLine('Behavior:')
  writeRules(writer, 'Scale Up', behavior?.scaleUp)
  writeRules(writer, 'Scale Down', behavior?.scaleDown)
  writer.writeLine(`${scaleTargetRef.kind} pods:\t${currentReplicas} current / ${desiredReplicas} desired`)

  if (conditions.length > 0) {
    writer.writeLine('Conditions:').writeLine('Type\tStatus\tReason\tMessage', 1)
    writer.writeLine('----\t------\t------\t-------', 1)
  }
  for (const condition of conditions)
    writer.writeLine([condition.type, condition.status, condition.reason, condition.message].join('\t'), 1)

  return writer
}
