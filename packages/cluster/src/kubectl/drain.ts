/**
 * `cordon`, `uncordon` and `drain`
 *
 * Models staging/src/k8s.io/kubectl/pkg/drain/{cordon,drain,filters}.go
 */
import type { List, Pod, Stored } from '../objects.ts'
import type { CommandContext } from './command-context.ts'
import type { DiscoveredResource, TargetObject } from './resolve-resources.ts'
import { callApi, formatQuery } from './command-context.ts'
import { waitForDeletion } from './delete.ts'
import { ApiStatusError, ArgumentError, isNotFound, UsageError } from './errors.ts'
import { buildApiPath, fetchTargetObjects, getQualifiedKind, resolveResource } from './resolve-resources.ts'

export const cordonFlags = 'selector/l='
export const drainFlags =
  'selector/l= ignore-daemonsets delete-emptydir-data force grace-period= disable-eviction timeout= pod-selector='

/** The `node` resource type is optional in the arguments. */
async function getTargetNodes(context: CommandContext, command: string): Promise<TargetObject[]> {
  if (!context.args.length && !context.flags.getString('selector'))
    throw new ArgumentError(`USAGE: ${command} NODE [flags]`)
  return fetchTargetObjects(
    context,
    context.args.some(arg => arg.includes('/')) ? context.args : ['nodes', ...context.args],
  )
}

async function setUnschedulable(context: CommandContext, unschedulable: boolean, nodes: TargetObject[]): Promise<void> {
  const operation = unschedulable ? 'cordoned' : 'uncordoned'
  for (const {
    resource,
    object: { metadata, spec },
  } of nodes) {
    const already = (spec.unschedulable ?? false) === unschedulable
    if (!already) {
      await callApi(context, 'PATCH', buildApiPath(resource, '', metadata.name), {
        type: 'application/strategic-merge-patch+json',
        body: { spec: { unschedulable: unschedulable || null } },
      })
    }
    context.print(`${getQualifiedKind(resource)}/${metadata.name} ${already ? 'already ' : ''}${operation}`)
  }
}

export const runCordon = async (context: CommandContext): Promise<void> =>
  setUnschedulable(context, true, await getTargetNodes(context, 'cordon'))
export const runUncordon = async (context: CommandContext): Promise<void> =>
  setUnschedulable(context, false, await getTargetNodes(context, 'uncordon'))

/** The kinds of pod that block a drain, and the flag that overrides each. */
const blockerMessages = {
  daemonSet: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)',
  local: 'Pods with local storage (use --delete-emptydir-data to override)',
  unmanaged: 'Pods that declare no controller (use --force to override)',
}

const getPodKey = ({ metadata }: Pod) => `${metadata.namespace}/${metadata.name}`

/** The reasons why one node can't be drained. The command goes on with the other nodes. */
class DrainError extends Error {
  readonly reasons: readonly string[]

  constructor(reasons: readonly string[]) {
    super(reasons.length > 1 ? `[${reasons.join(', ')}]` : reasons[0])
    this.reasons = reasons
  }
}

/** Formats a duration as Go does: `1m0s`. */
function formatGoDuration(ms: number): string {
  if (ms < 1000) return `${ms}ms`

  const minutes = Math.floor(ms / 60_000)
  const hours = Math.floor(minutes / 60)
  return `${hours ? `${hours}h` : ''}${minutes ? `${minutes % 60}m` : ''}${(ms % 60_000) / 1000}s`
}

/** @throws {DrainError} if a pod blocks the drain */
function getPodsToEvict({ flags, warn }: CommandContext, pods: readonly Stored<Pod>[]): Stored<Pod>[] {
  const blocked: Record<keyof typeof blockerMessages, string[]> = { daemonSet: [], local: [], unmanaged: [] }
  const warnings: Record<string, string[]> = {}
  const evictable: Stored<Pod>[] = []
  for (const pod of pods) {
    const { metadata, spec, status } = pod
    const isFinished = status.phase === 'Succeeded' || status.phase === 'Failed'
    const owner = metadata.ownerReferences?.find(({ controller }) => controller)
    if (metadata.annotations?.['kubernetes.io/config.mirror']) continue
    if (owner?.kind === 'DaemonSet') {
      if (flags.getBoolean('ignore-daemonsets'))
        (warnings['ignoring DaemonSet-managed Pods'] ??= []).push(getPodKey(pod))
      else blocked.daemonSet.push(getPodKey(pod))
      continue
    }
    if (!isFinished && spec.volumes?.some(({ emptyDir }) => emptyDir) && !flags.getBoolean('delete-emptydir-data'))
      blocked.local.push(getPodKey(pod))
    else if (!isFinished && !owner && !flags.getBoolean('force')) blocked.unmanaged.push(getPodKey(pod))
    else if (!isFinished && !owner) (warnings['deleting Pods that declare no controller'] ??= []).push(getPodKey(pod))
    evictable.push(pod)
  }
  const errors = (Object.keys(blockerMessages) as (keyof typeof blockerMessages)[])
    .filter(key => blocked[key].length)
    .map(key => `cannot delete ${blockerMessages[key]}: ${blocked[key].join(', ')}`)
  if (errors.length) throw new DrainError(errors)
  const messages = Object.entries(warnings).map(([what, names]) => `${what}: ${names.join(', ')}`)
  if (messages.length) warn(`Warning: ${messages.join('; ')}`)
  return evictable
}

/**
 * Evicts a pod, retrying while its disruption budget forbids it, and waits until it is deleted. Returns an error
 * message if `--timeout` expires.
 */
async function evictPod(
  context: CommandContext,
  resource: DiscoveredResource,
  pod: Stored<Pod>,
): Promise<string | undefined> {
  const { name, namespace, uid } = pod.metadata
  const grace = context.flags.getNumber('grace-period')
  const errorPrefix = `error when evicting pods/${JSON.stringify(name)} -n ${JSON.stringify(namespace)}`
  const timeout = `global timeout reached: ${formatGoDuration(context.flags.getDuration('timeout') ?? 0)}`
  const isExpired = () => context.api.now() >= (context.deadline ?? Infinity)

  while (!context.signal.aborted) {
    context.print(`evicting pod ${namespace}/${name}`)
    if (isExpired()) return `${errorPrefix}: ${timeout}`

    try {
      await callApi(context, 'POST', buildApiPath(resource, namespace, name, 'eviction'), {
        body: {
          apiVersion: 'policy/v1',
          kind: 'Eviction',
          metadata: { name, namespace },
          ...(grace !== undefined && { deleteOptions: { gracePeriodSeconds: grace } }),
        },
      })
      break
    } catch (error) {
      if (isNotFound(error)) return
      if (!(error instanceof ApiStatusError) || error.status.code !== 429) throw error
      context.warn(`${errorPrefix} (will retry after 5s): ${error.message}`)
      await context.api.sleep(5_000)
    }
  }

  try {
    await waitForDeletion(context, { resource, name, namespace: namespace! }, uid)
  } catch (error) {
    if (!(error instanceof UsageError) || !isExpired()) throw error
    return `error when waiting for pod "${name}" in namespace "${namespace}" to terminate: ${timeout}`
  }
  context.print(`pod/${name} evicted`)
  return undefined
}

/** @throws {DrainError} */
async function drainNode(context: CommandContext, pods: DiscoveredResource, node: string): Promise<void> {
  const { api, flags } = context
  const query = formatQuery({
    fieldSelector: `spec.nodeName=${node}`,
    labelSelector: flags.getString('pod-selector'),
    limit: 500,
  })
  const { items } = await callApi<List<Pod>>(context, 'GET', `${buildApiPath(pods)}${query}`)

  // Each node gets the whole timeout.
  const timeout = flags.getDuration('timeout')
  const timed = { ...context, deadline: timeout ? api.now() + timeout : undefined }
  const evictions = getPodsToEvict(context, items).map(pod => evictPod(timed, pods, pod))
  const errors = (await Promise.all(evictions)).filter(error => error !== undefined)
  if (errors.length) throw new DrainError(errors)
}

function formatFailures(failures: [node: string, error: DrainError][]): string {
  const summaries = failures.map(
    ([node, { message }]) => `unable to drain node "${node}" due to error: ${message}, continuing command...`,
  )

  return [
    summaries.join('\nerror: '),
    'There are pending nodes to be drained:',
    ...failures.map(([node]) => ` ${node}`),
    ...failures.flatMap(([, { reasons }]) => reasons),
  ].join('\n')
}

export async function runDrain(context: CommandContext): Promise<void> {
  const nodes = await getTargetNodes(context, 'drain')
  const pods = await resolveResource(context, 'pods')
  await setUnschedulable(context, true, nodes)

  const failures: [node: string, error: DrainError][] = []
  for (const { resource, object } of nodes) {
    const { name } = object.metadata
    try {
      await drainNode(context, pods, name)
      context.print(`${getQualifiedKind(resource)}/${name} drained`)
    } catch (error) {
      if (!(error instanceof DrainError)) throw error
      failures.push([name, error])
    }
  }
  if (failures.length) throw new UsageError(formatFailures(failures))
}
