/** `kubectl top`. Models staging/src/k8s.io/kubectl/pkg/cmd/top/top_pod.go, with `<unknown>` for what isn't measured */
import type { List, Pod, PodMetrics } from '../objects.ts'
import type { CommandContext, KubectlCommand } from './command-context.ts'
import { getPodMetricsPath, sumMilliCpu } from '../apiserver/pod-metrics.ts'
import { getResourcePath } from '../informer/send-api-request.ts'
import { callApi, formatQuery } from './command-context.ts'
import { ArgumentError, NotModelledError, UsageError } from './errors.ts'
import { alignTable } from './table.ts'

interface UsageRow {
  names: string[]
  milliCpu?: number
}

function listRows({ flags }: CommandContext, { metadata, spec }: Pod, metrics: PodMetrics | undefined): UsageRow[] {
  const names = flags.getBoolean('all-namespaces') ? [metadata.namespace!, metadata.name!] : [metadata.name!]
  if (!flags.getBoolean('containers')) return [{ names, milliCpu: metrics && sumMilliCpu(metrics) }]

  return spec.containers.map(({ name }) => ({
    names: [...names, name],
    milliCpu: metrics && sumMilliCpu({ containers: metrics.containers.filter(each => each.name === name) }),
  }))
}

function formatRows({ flags }: CommandContext, rows: readonly UsageRow[]): string {
  const header = [
    ...(flags.getBoolean('all-namespaces') ? ['NAMESPACE'] : []),
    ...(flags.getBoolean('containers') ? ['POD'] : []),
    'NAME\tCPU(cores)\tMEMORY(bytes)',
  ]
  const cells = rows.map(({ names, milliCpu }) => [
    ...names,
    milliCpu === undefined ? '<unknown>' : `${milliCpu}m`,
    '<unknown>',
  ])
  return alignTable((flags.getBoolean('no-headers') ? cells : [header, ...cells]).map(line => line.join('\t')))
}

async function fetchRunningPods(context: CommandContext, namespace: string): Promise<Pod[]> {
  const [name, ...extra] = context.args
  const labelSelector = context.flags.getString('selector')
  if (extra.length > 0) throw new ArgumentError('pod [NAME | -l label]')
  if (name && labelSelector) throw new UsageError('only one of NAME or selector can be provided')

  const pods = name
    ? [await callApi<Pod>(context, 'GET', getResourcePath('pods', context.namespace, name))]
    : (await callApi<List<Pod>>(context, 'GET', getResourcePath('pods', namespace) + formatQuery({ labelSelector })))
        .items
  const running = pods.filter(({ status }) => status?.phase === 'Running')
  if (pods.length > 0 && running.length === 0) throw new UsageError('metrics not available yet')

  return running
}

async function runTopPods(context: CommandContext): Promise<void> {
  const { flags, print, warn } = context
  const sortBy = flags.getString('sort-by')
  if (sortBy === 'memory') throw new NotModelledError('memory usage')
  if (sortBy && sortBy !== 'cpu') throw new UsageError('--sort-by accepts only cpu or memory')

  const namespace = flags.getBoolean('all-namespaces') ? '' : context.namespace
  const pods = await fetchRunningPods(context, namespace)
  if (pods.length === 0) return warn(namespace ? `No resources found in ${namespace} namespace.` : 'No resources found')

  const { items } = await callApi<{ items: PodMetrics[] }>(context, 'GET', getPodMetricsPath(namespace))
  const getKey = ({ metadata }: Pod | PodMetrics) => `${metadata.namespace}/${metadata.name}`
  const metrics = new Map(items.map(item => [getKey(item), item]))
  const rows = pods.flatMap(pod => listRows(context, pod, metrics.get(getKey(pod))))
  if (sortBy) rows.sort((a, b) => (b.milliCpu ?? -1) - (a.milliCpu ?? -1))

  print(formatRows(context, rows))
}

const topPods: KubectlCommand = {
  flags: 'all-namespaces/A containers no-headers selector/l= sort-by=',
  run: runTopPods,
}

const topNodes: KubectlCommand = {
  flags: 'no-headers selector/l= sort-by=',
  run: () =>
    Promise.reject(
      new NotModelledError("a node's usage. For the requests of its pods, use kubectl describe node NAME"),
    ),
}

export const topCommands: Record<string, KubectlCommand> = Object.fromEntries([
  ...['pod', 'pods', 'po'].map(name => [`top ${name}`, topPods]),
  ...['node', 'nodes', 'no'].map(name => [`top ${name}`, topNodes]),
])
