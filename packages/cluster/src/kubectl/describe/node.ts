import type { Lease, Node, ObjectMeta, Pod, ResourceList, Stored, Taint } from '../../objects.ts'
import type { Quantity } from '../../quantity.ts'
import type { CommandContext } from '../command-context.ts'
import { formatAge } from '../../apiserver/tables/duration.ts'
import {
  addQuantities,
  compareQuantities,
  formatQuantity,
  parseQuantity,
  toMilliValue,
  toWholeValue,
} from '../../quantity.ts'
import { callApi, formatQuery } from '../command-context.ts'
import { ApiStatusError } from '../errors.ts'
import { DescribeWriter, formatPairs, formatRfc1123Time, getSortedKeys, NONE, writeAnnotations } from './writer.ts'

type Amounts = Record<string, Quantity>

function addResources(to: Amounts, list: ResourceList | undefined, combine = addQuantities): void {
  for (const name of getSortedKeys(list)) {
    const amount = parseQuantity(list![name]!)
    to[name] = to[name] ? combine(to[name], amount) : amount
  }
}

const getMaxQuantity = (a: Quantity, b: Quantity) => (compareQuantities(a, b) < 0 ? b : a)

/**
 * Returns a pod's effective requests or limits: the sum of its containers or the peak during initialization, whichever
 * is larger. Sidecars count in both.
 */
function getPodResources({ spec }: Pod, which: 'requests' | 'limits'): Amounts {
  const total: Amounts = {}
  spec.containers.forEach(({ resources }) => addResources(total, resources?.[which]))
  const sidecars: Amounts = {}
  const initPeak: Amounts = {}
  for (const { restartPolicy, resources } of spec.initContainers ?? []) {
    const own = resources?.[which]
    if (restartPolicy === 'Always') {
      addResources(total, own)
      addResources(sidecars, own)
    }
    const running = { ...sidecars }
    if (restartPolicy !== 'Always') addResources(running, own)
    for (const name in running)
      initPeak[name] = initPeak[name] ? getMaxQuantity(initPeak[name], running[name]!) : running[name]!
  }
  for (const name in initPeak)
    total[name] = total[name] ? getMaxQuantity(total[name], initPeak[name]!) : initPeak[name]!
  for (const name of total ? getSortedKeys(spec.overhead) : []) {
    if (which === 'requests' || total[name]) addResources(total, { [name]: spec.overhead![name]! })
  }
  return total
}

const zero = parseQuantity('0')
const formatAmount = (amount: Quantity = zero) => formatQuantity(amount)

/** Formats an amount with its share of the node's allocatable resources: `250m (6%)`. */
function formatShare(name: string, amount: Quantity = zero, allocatable: ResourceList): string {
  const value = name === 'cpu' ? toMilliValue : toWholeValue
  const all = value(parseQuantity(allocatable[name] ?? '0'))
  return `${formatAmount(amount)} (${all ? Math.trunc((value(amount) / all) * 100) : 0}%)`
}

function writePodsAndTotals(writer: DescribeWriter, pods: readonly Pod[], { status }: Stored<Node>, now: number): void {
  const allocatable = status.allocatable ?? status.capacity ?? {}
  writer
    .writeLine(`Non-terminated Pods:\t(${pods.length} in total)`)
    .writeLine('Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge', 1)
    .writeLine('---------\t----\t\t------------\t----------\t---------------\t-------------\t---', 1)
  const totals = { requests: {} as Amounts, limits: {} as Amounts }
  for (const pod of pods) {
    const [requests, limits] = [getPodResources(pod, 'requests'), getPodResources(pod, 'limits')]
    for (const [which, amounts] of [
      ['requests', requests],
      ['limits', limits],
    ] as const) {
      for (const name in amounts)
        totals[which][name] = totals[which][name] ? addQuantities(totals[which][name], amounts[name]!) : amounts[name]!
    }
    const shares = ['cpu', 'memory'].flatMap(name =>
      [requests, limits].map(of => formatShare(name, of[name], allocatable)),
    )
    writer.writeLine(
      [pod.metadata.namespace, pod.metadata.name, '', ...shares, formatAge(pod.metadata.creationTimestamp, now)].join(
        '\t',
      ),
      1,
    )
  }
  writer
    .writeLine('Allocated resources:')
    .writeLine('(Total limits may be over 100 percent, i.e., overcommitted.)', 1)
    .writeLine('Resource\tRequests\tLimits', 1)
    .writeLine('--------\t--------\t------', 1)
  const { requests, limits } = totals
  const isHugePage = (name: string) => name.startsWith('hugepages-')
  for (const name of ['cpu', 'memory', 'ephemeral-storage', ...getSortedKeys(allocatable).filter(isHugePage)])
    writer.writeLine(
      [name, formatShare(name, requests[name], allocatable), formatShare(name, limits[name], allocatable)].join('\t'),
      1,
    )
  const extended = getSortedKeys(allocatable).filter(
    each => !isHugePage(each) && !['cpu', 'memory', 'ephemeral-storage', 'pods'].includes(each),
  )
  for (const name of extended) {
    writer.writeLine([name, formatAmount(requests[name]), formatAmount(limits[name])].join('\t'), 1)
  }
}

async function writeLease(
  writer: DescribeWriter,
  { metadata: { name } }: Node,
  context: CommandContext,
): Promise<void> {
  try {
    const { spec } = await callApi<Stored<Lease>>(
      context,
      'GET',
      `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${name}`,
    )
    const formatTime = (at?: string) => (at ? formatRfc1123Time(at) : '<unset>')
    writer
      .writeLine('Lease:')
      .writeLine(`HolderIdentity:\t${spec.holderIdentity ?? '<unset>'}`, 1)
      .writeLine(`AcquireTime:\t${formatTime(spec.acquireTime)}`, 1)
      .writeLine(`RenewTime:\t${formatTime(spec.renewTime)}`, 1)
  } catch (error) {
    if (!(error instanceof ApiStatusError)) throw error
    writer.writeLine(`Lease:\tFailed to get lease: ${error.message}`)
  }
}

function formatRoles({ labels = {} }: ObjectMeta): string {
  const prefix = 'node-role.kubernetes.io/'
  const roles = getSortedKeys(labels).flatMap(key =>
    key.startsWith(prefix) ? [key.slice(prefix.length)] : key === 'kubernetes.io/role' ? [labels[key]] : [],
  )
  return [...new Set(roles.filter(Boolean))].sort().join(',') || NONE
}

const formatTaint = ({ key, value, effect }: Taint): string => `${key}${value ? `=${value}` : ''}:${effect}`

/** Models describeNode */
export async function describeNode(node: Stored<Node>, context: CommandContext): Promise<DescribeWriter> {
  const { metadata, spec, status } = node
  const writer = new DescribeWriter()
    .writeLine(`Name:\t${metadata.name}`)
    .writeLine(`Roles:\t${formatRoles(metadata)}`)
    .writeList('Labels', formatPairs(metadata.labels))
  writeAnnotations(writer, metadata.annotations)
  const taints = [...(spec.taints ?? [])].sort((a, b) => (`${a.effect},${a.key}` < `${b.effect},${b.key}` ? -1 : 1))
  writer
    .writeLine(`CreationTimestamp:\t${formatRfc1123Time(metadata.creationTimestamp)}`)
    .writeList('Taints', taints.map(formatTaint))
    .writeLine(`Unschedulable:\t${spec.unschedulable ?? false}`)
  await writeLease(writer, node, context)
  if (status.conditions?.length) {
    writer
      .writeLine('Conditions:')
      .writeLine('Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage', 1)
      .writeLine('----\t------\t-----------------\t------------------\t------\t-------', 1)
  }
  status.conditions?.forEach(({ type, status, lastHeartbeatTime, lastTransitionTime, reason, message }) =>
    writer.writeLine(
      `${type} \t${status} \t${formatRfc1123Time(lastHeartbeatTime)} ` +
        `\t${formatRfc1123Time(lastTransitionTime)} \t${reason} \t${message}`,
      1,
    ),
  )
  writer.writeLine('Addresses:')
  status.addresses?.forEach(({ type, address }) => writer.writeLine(`${type}:\t${address}`, 1))
  for (const [title, list] of [
    ['Capacity', status.capacity],
    ['Allocatable', status.allocatable],
  ] as const) {
    if (getSortedKeys(list).length) writer.writeLine(`${title}:`)
    getSortedKeys(list).forEach(name => writer.writeLine(`${name}:\t${list![name]}`, 1))
  }
  const info = status.nodeInfo ?? {}
  writer.writeLine('System Info:')
  for (const [title, value] of [
    ['Machine ID', info.machineID],
    ['System UUID', info.systemUUID],
    ['Boot ID', info.bootID],
    ['Kernel Version', info.kernelVersion],
    ['OS Image', info.osImage],
    ['Operating System', info.operatingSystem],
    ['Architecture', info.architecture],
    ['Container Runtime Version', info.containerRuntimeVersion],
    ['Kubelet Version', info.kubeletVersion],
  ]) {
    writer.writeLine(`${title}:\t${value ?? ''}`, 1)
  }
  for (const [title, value] of [
    ['PodCIDR', spec.podCIDR],
    ['PodCIDRs', spec.podCIDRs?.join(',')],
    ['ProviderID', spec.providerID],
  ]) {
    if (value) writer.writeLine(`${title}:\t${value}`)
  }
  const onNode = formatQuery({
    fieldSelector: `spec.nodeName=${metadata.name},status.phase!=Succeeded,status.phase!=Failed`,
    limit: 500,
  })
  const { items } = await callApi(context, 'GET', `/api/v1/pods${onNode}`)
  writePodsAndTotals(writer, items, node, context.api.now())
  return writer
}
