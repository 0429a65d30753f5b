/**
 * `kubectl describe`
 *
 * Models staging/src/k8s.io/kubectl/pkg/cmd/describe/describe.go
 */
import type { KubernetesObject, Pod, Stored } from '../objects.ts'
import type { CommandContext } from './command-context.ts'
import type { DescribeWriter } from './describe/writer.ts'
import type { DiscoveredResource } from './resolve-resources.ts'
import { callApi } from './command-context.ts'
import { describeAutoscaler } from './describe/autoscaler.ts'
import { describeConfigMap, describeSecret } from './describe/configmap-and-secret.ts'
import { fetchEvents, writeEvents } from './describe/events.ts'
import { describeNode } from './describe/node.ts'
import { describePod } from './describe/pod.ts'
import { describeBinding, describeRole } from './describe/role.ts'
import { describeService } from './describe/service.ts'
import { describeDeployment, describeReplicaSet } from './describe/workloads.ts'
import { isNotFound, NotModelledError, UsageError } from './errors.ts'
import { buildApiPath, resolveTargets } from './resolve-resources.ts'

export const describeFlags = 'selector/l= all-namespaces/A show-events'

interface Describer {
  // oxlint-disable-next-line typescript/method-signature-style -- a method lets each describer take the type of its own kind
  describe(object: KubernetesObject, context: CommandContext): DescribeWriter | Promise<DescribeWriter>
}

const describers: Record<string, Describer['describe']> = {
  Pod: (pod: Stored<Pod>, { api }) => describePod(pod, api.now()),
  Node: describeNode,
  Deployment: describeDeployment,
  ReplicaSet: describeReplicaSet,
  HorizontalPodAutoscaler: describeAutoscaler,
  Service: describeService,
  ConfigMap: describeConfigMap,
  Secret: describeSecret,
  Role: describeRole,
  ClusterRole: describeRole,
  RoleBinding: describeBinding,
  ClusterRoleBinding: describeBinding,
}

const kindsWithoutEvents = new Set(['Secret', 'Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding'])

/** Finds an object by name, objects by name prefix, or all objects of a type. */
async function findObjectsToDescribe(
  context: CommandContext,
  resource: DiscoveredResource,
  name?: string,
): Promise<Stored[]> {
  const { flags, namespace } = context
  const selector = flags.getString('selector')
  const listAll = async (): Promise<Stored[]> => {
    const { items } = await callApi(
      context,
      'GET',
      `${buildApiPath(resource, flags.getBoolean('all-namespaces') ? '' : namespace)}` +
        `${selector ? `?labelSelector=${encodeURIComponent(selector)}` : ''}`,
    )
    return items
  }
  if (name === undefined) return listAll()
  try {
    return [await callApi<Stored>(context, 'GET', buildApiPath(resource, namespace, name))]
  } catch (error) {
    const prefixMatches = isNotFound(error)
      ? (await listAll()).filter(({ metadata }) => metadata.name.startsWith(name))
      : []
    if (!prefixMatches.length) throw error
    return prefixMatches
  }
}

export async function runDescribe(context: CommandContext): Promise<void> {
  const { args, flags, api, print, warn, namespace } = context
  if (!args.length) {
    throw new UsageError(
      'You must specify the type of resource to describe. ' +
        'Use "kubectl api-resources" for a complete list of supported resources.',
    )
  }
  const targets = await resolveTargets(context)
  const unknown = targets.find(({ resource: { kind } }) => !describers[kind])
  if (unknown) {
    throw new NotModelledError(
      `kubectl describe ${unknown.resource.resource}. Use kubectl get ${unknown.resource.resource} -o yaml`,
    )
  }
  const found: { resource: DiscoveredResource; object: Stored }[] = []
  for (const { resource, name } of targets) {
    found.push(
      ...(await findObjectsToDescribe(context, resource, name)).map(object => ({
        resource,
        object: { kind: resource.kind, ...object },
      })),
    )
  }
  if (!found.length) {
    return warn(
      targets.some(({ resource }) => resource.namespaced) && !flags.getBoolean('all-namespaces')
        ? `No resources found in ${namespace} namespace.`
        : 'No resources found',
    )
  }
  const texts: string[] = []
  for (const { resource, object } of found) {
    const page = await describers[resource.kind]!(object, context)
    // In events, the kubelet uses a node's name as its UID, while controllers use the real UID.
    if (!kindsWithoutEvents.has(resource.kind) && flags.getBoolean('show-events', found.length === 1)) {
      writeEvents(
        page,
        [
          ...(await fetchEvents(context, object)),
          ...(resource.kind === 'Node' ? await fetchEvents(context, object, object.metadata.name) : []),
        ],
        api.now(),
      )
    }
    texts.push(String(page))
  }
  print(texts.join('\n\n').replace(/\n$/, ''))
}
