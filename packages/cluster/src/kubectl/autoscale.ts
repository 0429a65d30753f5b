/** `kubectl autoscale`. Models staging/src/k8s.io/kubectl/pkg/cmd/autoscale/autoscale.go */
import type { MetricSpec, MetricValue } from '../objects.ts'
import type { CommandContext } from './command-context.ts'
import { formatQuantity, parseQuantity, QuantityError } from '../quantity.ts'
import { createObject, createObjectFlags } from './create/create-object.ts'
import { UsageError } from './errors.ts'
import { getDryRun, getOutputFormat } from './output.ts'
import { fetchTargetObjects } from './resolve-resources.ts'

export const autoscaleFlags = `min= max= cpu= cpu-percent= memory= name= ${createObjectFlags}`

const SCALABLE_KINDS = ['Deployment', 'ReplicaSet', 'StatefulSet']

/** The unit of a target that is a bare number. */
const DEFAULT_UNITS = { cpu: 'm', memory: 'Mi' }

function parseTarget(name: keyof typeof DEFAULT_UNITS, text: string): MetricValue & { type: string } {
  if (text.endsWith('%')) {
    if (!/^\d+%$/.test(text)) throw new UsageError(`invalid percentage value: ${text.slice(0, -1)}`)
    return { type: 'Utilization', averageUtilization: Number.parseInt(text) }
  }

  try {
    const quantity = parseQuantity(/^[\d.]+$/.test(text) ? text + DEFAULT_UNITS[name] : text)
    return { type: 'AverageValue', averageValue: formatQuantity(quantity) }
  } catch (error) {
    throw error instanceof QuantityError ? new UsageError(`invalid resource ${name} value: ${text}`) : error
  }
}

function parseMetrics({ flags, warn }: CommandContext): MetricSpec[] {
  const percent = flags.getNumber('cpu-percent')
  if (percent !== undefined) {
    warn(
      'Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format ' +
        "(e.g., '70%' for utilization or '500m' for milliCPU).",
    )
  }

  const hasPercent = percent !== undefined && percent > 0
  if (hasPercent && flags.getString('cpu')) throw new UsageError('--cpu-percent and --cpu are mutually exclusive')

  return (['cpu', 'memory'] as const).flatMap(name => {
    const text = name === 'cpu' && hasPercent ? `${percent}%` : flags.getString(name)
    return text ? [{ type: 'Resource', resource: { name, target: parseTarget(name, text) } }] : []
  })
}

function parseBounds({ flags }: CommandContext): { minReplicas?: number; maxReplicas: number } {
  const min = flags.getNumber('min') ?? -1
  const max = flags.getNumber('max')
  if (max === undefined) throw new UsageError('required flag(s) "max" not set')
  if (max < 1) throw new UsageError(`--max=MAXPODS is required and must be at least 1, max: ${max}`)
  if (max < min)
    throw new UsageError(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`)

  return { ...(min > 0 && { minReplicas: min }), maxReplicas: max }
}

export async function runAutoscale(context: CommandContext): Promise<void> {
  const metrics = parseMetrics(context)
  const bounds = parseBounds(context)
  const targets = await fetchTargetObjects(context, context.args, { continueOnError: true })

  for (const [index, { object }] of targets.entries()) {
    const { apiVersion, kind, metadata } = object
    if (!SCALABLE_KINDS.includes(kind)) throw new UsageError(`cannot autoscale a ${kind}: it has no scale subresource`)
    if (index > 0 && getOutputFormat(context).format === 'yaml') context.print('---')

    const autoscaler = {
      apiVersion: 'autoscaling/v2',
      kind: 'HorizontalPodAutoscaler',
      metadata: { name: context.flags.getString('name') || metadata.name },
      spec: { scaleTargetRef: { kind, name: metadata.name, apiVersion }, ...bounds, ...(metrics[0] && { metrics }) },
      status: { desiredReplicas: 0, currentMetrics: null },
    }
    await createObject(context, autoscaler, getDryRun(context) === 'client' ? 'created' : 'autoscaled')
  }
}
