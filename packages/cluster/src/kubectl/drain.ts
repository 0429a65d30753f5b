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

function createDrainError(node: string, errors: readonly string[]): UsageError {
  return new UsageError(
    `unable to drain node ${JSON.stringify(node)} due to error: ` +
      `${errors.length > 1 ? `[${errors.join(', ')}]` : errors[0]}, continuing command...\n` +
      `There are pending nodes to be drained:\n ${node}\n${errors.join('\n')}`,
  )
}

/** @throws {UsageError} if a pod blocks the drain */
function getPodsToEvict({ flags, warn }: CommandContext, node: string, pods: readonly Stored<Pod>[]): Stored<Pod>[] {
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
  if (errors.length) throw createDrainError(node, errors)
  const messages = Object.entries(warnings).map(([what, names]) => `${what}: ${names.join(', ')}`)
  if (messages.length) warn(`Warning: ${messages.join('; ')}`)
  return evictable
}

/**
 * Evicts a pod, retrying while its disruption budget forbids it, and waits until it is deleted. Returns an error
 * message if `--timeout` expires between retries.
 */
async function evictPod(
  context: CommandContext,
  resource: DiscoveredResource,
  pod: Stored<Pod>,
): Promise<string | undefined> {
  const { name, namespace, uid } = pod.metadata
  const grace = context.flags.getNumber('grace-period')
  const errorPrefix = `error when evicting pods/${JSON.stringify(name)} -n ${JSON.stringify(namespace)}`

  while (!context.signal.aborted) {
    context.print(`evicting pod ${namespace}/${name}`)
    if (context.api.now() >= (context.deadline ?? Infinity))
      return `${errorPrefix}: global timeout reached: ${context.flags.getString('timeout')}`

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
  await waitForDeletion(context, { resource, name, namespace: namespace! }, uid)
  context.print(`pod/${name} evicted`)
  return undefined
}

export async function runDrain(context: CommandContext): Promise<void> {
  const nodes = await getTargetNodes(context, 'drain')
  const pods = await resolveResource(context, 'pods')
  await setUnschedulable(context, true, nodes)
  for (const {
    resource,
    object: { metadata },
  } of nodes) {
    const onNode = formatQuery({
      fieldSelector: `spec.nodeName=${metadata.name}`,
      labelSelector: context.flags.getString('pod-selector'),
      limit: 500,
    })
    const { items } = await callApi<List<Pod>>(context, 'GET', `${buildApiPath(pods)}${onNode}`)
    const evictions = getPodsToEvict(context, metadata.name, items).map(pod => evictPod(context, pods, pod))
    const errors = (await Promise.all(evictions)).filter(error => error !== undefined)
    if (errors.length) throw createDrainError(metadata.name, errors)

    context.print(`${getQualifiedKind(resource)}/${metadata.name} drained`)
  }
}
