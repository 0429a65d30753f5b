/**
 * `kubectl delete`
 *
 * Models staging/src/k8s.io/kubectl/pkg/cmd/delete/delete.go
 */
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { CommandContext } from './command-context.ts'
import type { DiscoveredResource } from './resolve-resources.ts'
import { callApi, listAndWatch } from './command-context.ts'
import { ApiStatusError, isNotFound, UsageError } from './errors.ts'
import { readInputManifests } from './read-input-manifests.ts'
import {
  buildApiPath,
  fetchTargetObjects,
  getQualifiedKind,
  rejectNamesAcrossNamespaces,
  resolveTargets,
} from './resolve-resources.ts'

export const deleteFlags =
  'selector/l= all all-namespaces/A filename/f= cascade==background ' +
  'grace-period= now force wait ignore-not-found output/o= timeout= field-selector='

interface DeleteTarget {
  resource: DiscoveredResource
  name: string
  namespace: string
}

async function getDeleteTargets(context: CommandContext): Promise<DeleteTarget[]> {
  const { flags, namespace } = context
  if (flags.getString('filename') !== undefined) {
    return (await readInputManifests(context)).map(({ resource, object }) => ({
      resource,
      name: object.metadata.name,
      namespace: object.metadata.namespace ?? namespace,
    }))
  }
  const hasSelector = Boolean(flags.getString('selector') || flags.getString('field-selector'))
  if (flags.getBoolean('all') && hasSelector)
    throw new UsageError("setting 'all' parameter but found a non empty selector. ")
  const targets = await resolveTargets(context)
  rejectNamesAcrossNamespaces(context, targets)
  const isNamed = targets.every(({ name }) => name !== undefined)
  if (isNamed && flags.getBoolean('all')) throw new UsageError('name cannot be provided when a selector is specified')
  if (isNamed) return targets.map(({ resource, name }) => ({ resource, name: name!, namespace }))
  return (await fetchTargetObjects(context)).map(({ resource, object: { metadata } }) => ({
    resource,
    name: metadata.name,
    namespace: metadata.namespace ?? namespace,
  }))
}

/** Waits until the object with this UID is gone. */
export async function waitForDeletion(
  context: CommandContext,
  { resource, name, namespace }: DeleteTarget,
  uid: string,
): Promise<void> {
  const isSame = ({ metadata }: Unstructured) => metadata.uid === uid
  try {
    if (!isSame(await callApi(context, 'GET', buildApiPath(resource, namespace, name)))) return
  } catch (error) {
    if (isNotFound(error)) return
    throw error
  }

  // The object can disappear between the GET and the list, and then no event would come.
  const path = buildApiPath(resource, namespace)
  for await (const { type, object } of listAndWatch(context, path, `metadata.name=${name}`, { endsIfEmpty: true })) {
    if (type === 'DELETED' || !isSame(object)) return
  }
}

function getPropagationPolicy({ flags, warn }: CommandContext): string {
  let cascade = flags.getString('cascade') ?? 'background'
  if (cascade === 'true' || cascade === 'false') {
    const replacement = cascade === 'true' ? 'background' : 'orphan'
    warn(
      `warning: --cascade=${cascade} is deprecated (boolean value) and can be replaced with --cascade=${replacement}.`,
    )
    cascade = replacement
  }
  const policy = { background: 'Background', foreground: 'Foreground', orphan: 'Orphan' }[cascade]
  if (!policy)
    throw new UsageError(`invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`)
  return policy
}

function getGracePeriod({ flags }: CommandContext): number | undefined {
  const seconds = flags.getNumber('grace-period')
  if (flags.getBoolean('now')) {
    if (seconds !== undefined) throw new UsageError('--now and --grace-period cannot be specified together')
    return 1
  }
  if (flags.getBoolean('force')) return seconds ?? 0
  // Only --force skips graceful termination.
  return seconds === 0 ? 1 : seconds
}

export async function runDelete(context: CommandContext): Promise<void> {
  const { flags, print, warn } = context
  const policy = getPropagationPolicy(context)
  const force = flags.getBoolean('force')
  const grace = getGracePeriod(context)
  const output = flags.getString('output')
  if (output && output !== 'name')
    throw new UsageError(`unexpected -o output mode: ${output}. We only support '-o name'`)
  // The garbage collector may get to a listed object first.
  const isListed = flags.getBoolean('all') || Boolean(flags.getString('selector') || flags.getString('field-selector'))
  if (force && grace === 0) {
    warn(
      'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. ' +
        'The resource may continue to run on the cluster indefinitely.',
    )
  }
  const targets = await getDeleteTargets(context)
  const waiting: [DeleteTarget, uid: string][] = []
  for (const target of targets) {
    const { resource, name, namespace } = target
    try {
      const { details, metadata } = await callApi(context, 'DELETE', buildApiPath(resource, namespace, name), {
        body: {
          kind: 'DeleteOptions',
          apiVersion: 'v1',
          propagationPolicy: policy,
          ...(grace !== undefined && { gracePeriodSeconds: grace }),
        },
      })
      const where = resource.namespaced ? ` from ${namespace} namespace` : ''
      print(
        output
          ? `${getQualifiedKind(resource)}/${name}`
          : `${getQualifiedKind(resource)} ${JSON.stringify(name)} ${force ? 'force ' : ''}deleted${where}`,
      )
      waiting.push([target, details?.uid ?? metadata?.uid])
    } catch (error) {
      if (!(error instanceof ApiStatusError)) throw error
      if (!isNotFound(error) || !flags.getBoolean('ignore-not-found', isListed)) context.errors.push(error)
    }
  }
  if (!targets.length) print('No resources found')
  if (flags.getBoolean('wait', true) && !(force && grace === 0)) {
    for (const [target, uid] of waiting) await waitForDeletion(context, target, uid)
  }
}
