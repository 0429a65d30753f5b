/** Lists and watches the resources of a real cluster that the view needs. It never writes. */
import type { Unstructured } from '#cluster/apiserver'
import type { ResourceEvent } from '../attribution/writer-tracker.ts'
import type { ClusterTarget, KubectlProxy } from './kubectl-proxy.ts'
import { setTimeout as pause } from 'node:timers/promises'
import { UserError } from '#base/errors'
import { compareResourceVersions } from '../attribution/writer-tracker.ts'
import { openProxy } from './kubectl-proxy.ts'

/** Kind and API path of each resource. Owners come before their dependents. */
const RESOURCES = {
  namespaces: ['Namespace', 'api/v1'],
  nodes: ['Node', 'api/v1'],
  services: ['Service', 'api/v1'],
  deployments: ['Deployment', 'apis/apps/v1'],
  replicasets: ['ReplicaSet', 'apis/apps/v1'],
  statefulsets: ['StatefulSet', 'apis/apps/v1'],
  daemonsets: ['DaemonSet', 'apis/apps/v1'],
  jobs: ['Job', 'apis/batch/v1'],
  pods: ['Pod', 'api/v1'],
  endpointslices: ['EndpointSlice', 'apis/discovery.k8s.io/v1'],
  events: ['Event', 'api/v1'],
} as const
type Resource = keyof typeof RESOURCES

export const KIND_BY_RESOURCE: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(RESOURCES).map(([resource, [kind]]) => [resource, kind]),
)

/** Not drawn; only read to infer who deleted a pod. */
const HIDDEN_RESOURCES: ReadonlySet<Resource> = new Set(['namespaces', 'statefulsets', 'daemonsets', 'jobs'])

/** Without these there is nothing to show. */
const REQUIRED_RESOURCES: readonly Resource[] = ['deployments', 'replicasets', 'pods']

/** Changes are buffered this long and sorted, because each resource has its own stream and they arrive out of order. */
const REORDER_DELAY_MS = 300
/** Bookmarks arrive every minute, so a stream that is idle this long is dead, for example after system sleep. */
const IDLE_TIMEOUT_MS = 120_000

export interface ClusterListener {
  /** Receives all current objects of a resource. */
  onList: (resource: string, objects: readonly Unstructured[]) => void
  /** Receives changes in order, each with its `performance.now()` arrival time. */
  onChanges: (changes: readonly { at: number; event: ResourceEvent }[]) => void
  /** Called once all readable resources are listed. `missing` names the forbidden ones. */
  onReady: (missing: readonly string[]) => void
  /** Called before a retry when the cluster can't be read. `isOff` means that it is unreachable. */
  onError: (reason: string, isOff: boolean) => void
}

/** An error response from the proxy or the cluster. */
class ClusterResponseError extends Error {}

const getErrorReason = (error: unknown) => (error instanceof ClusterResponseError ? error.message : 'connection lost')

/** Tells network errors from login or certificate errors. kubectl proxy forwards the messages of Go's net package. */
const isUnreachable = (error: unknown) =>
  !(error instanceof ClusterResponseError) || /^dial |^EOF$|connection reset/.test(error.message)

/** Combines the message in the response body with any stderr output of the credential plugin. */
async function toResponseError(response: Response, { readLastError }: KubectlProxy): Promise<ClusterResponseError> {
  const text = await response.text().catch(() => '')
  let message = text
  try {
    message = (JSON.parse(text) as Unstructured).message
  } catch {
    // The proxy's own errors are plain text, not a Status object.
  }
  const reasons = [message?.trim().split('\n')[0] || `${response.status} ${response.statusText}`, await readLastError()]
  return new ClusterResponseError([...new Set(reasons)].filter(Boolean).join(': '))
}

function buildResourceUrl(
  url: string,
  resource: Resource,
  namespace: string | undefined,
  query: Record<string, string>,
): string {
  const isNamespaced = resource !== 'nodes' && resource !== 'namespaces' && namespace !== undefined
  const selector: Record<string, string> =
    resource === 'namespaces' && namespace !== undefined ? { fieldSelector: `metadata.name=${namespace}` } : {}
  return (
    `${url}/${RESOURCES[resource][1]}/${isNamespaced ? `namespaces/${encodeURIComponent(namespace)}/` : ''}` +
    `${resource}?${new URLSearchParams({ ...selector, ...query })}`
  )
}

/**
 * Checks that the required resources can be listed.
 * @throws Error if the cluster is unreachable or access is denied
 */
export async function assertReadable(target: ClusterTarget): Promise<void> {
  const { context, namespace } = target
  const proxy = await openProxy(context)
  try {
    const statuses = await Promise.all(
      REQUIRED_RESOURCES.map(async resource => {
        const response = await fetch(buildResourceUrl(proxy.url, resource, namespace, { limit: '1' }), {
          signal: AbortSignal.timeout(IDLE_TIMEOUT_MS / 4),
        })
        if (!response.ok && response.status !== 403) throw await toResponseError(response, proxy)
        return [resource, response.status] as const
      }),
    ).catch(error => {
      throw new UserError(
        isUnreachable(error)
          ? `${context} isn't responding (${getErrorReason(error)}). Start it, choose another with --context, ` +
              'or simulate one with "podium cluster"'
          : `${context} can't be read (${getErrorReason(error)}): ` +
              `check that "kubectl --context ${context} get pods" works`,
        { cause: error },
      )
    })
    const forbidden = statuses.filter(([, status]) => status === 403).map(([resource]) => resource)
    if (forbidden.length) {
      const where =
        namespace === undefined
          ? 'all namespaces. Remove --all-namespaces'
          : `namespace ${namespace}. Choose another with --namespace`
      throw new UserError(
        `${context}: you aren't allowed to list ${forbidden.join(', ')} in ${where}, or ask for the role "view"`,
      )
    }
  } finally {
    proxy.end()
  }
}

async function* readJsonLines(response: Response, onChunk: () => void): AsyncGenerator<Unstructured> {
  const decoder = new TextDecoder()
  let rest = ''
  for await (const chunk of response.body!) {
    onChunk()
    const lines = (rest + decoder.decode(chunk, { stream: true })).split('\n')
    rest = lines.pop()!
    yield* lines.filter(Boolean).map(line => JSON.parse(line) as Unstructured)
  }
}

/** Watches a cluster until the signal aborts. Resumes closed watches, and relists after a reconnect. */
export async function watchCluster(
  target: ClusterTarget,
  listener: ClusterListener,
  signal: AbortSignal,
): Promise<void> {
  // Back off, because each retry may prompt for a login.
  let backoffMs = 1_000
  const onReady = (missing: readonly string[]) => {
    backoffMs = 1_000
    listener.onReady(missing)
  }
  while (!signal.aborted) {
    const session = new AbortController()
    const proxy = await openProxy(target.context)
    const stop = () => {
      session.abort()
      proxy.end()
    }
    signal.addEventListener('abort', stop)
    try {
      await listAndWatchAll(proxy, target, { ...listener, onReady }, session.signal)
    } catch (error) {
      if (!signal.aborted) listener.onError(getErrorReason(error), isUnreachable(error))
    }
    signal.removeEventListener('abort', stop)
    stop()
    await pause(backoffMs, undefined, { signal }).catch(() => {})
    backoffMs = Math.min(backoffMs * 2, 10_000)
  }
}

async function listAndWatchAll(
  proxy: KubectlProxy,
  { namespace }: ClusterTarget,
  { onList, onChanges, onReady }: ClusterListener,
  signal: AbortSignal,
): Promise<void> {
  const pending: { at: number; event: ResourceEvent }[] = []
  const forbidden = new Set<Resource>()
  const fetchResource = (resource: Resource, query: Record<string, string>, until: AbortSignal = signal) =>
    fetch(buildResourceUrl(proxy.url, resource, namespace, query), { signal: until })

  const reportReady = () => onReady([...forbidden].filter(resource => !HIDDEN_RESOURCES.has(resource)))
  function markForbidden(resource: Resource): void {
    forbidden.add(resource)
    reportReady()
  }

  /** Returns the list's resourceVersion, or undefined if listing is forbidden. */
  async function listResource(resource: Resource): Promise<string | undefined> {
    const objects: Unstructured[] = []
    let continueToken = ''
    for (;;) {
      // Only new events are shown, so just fetch the resourceVersion.
      const isEvents = resource === 'events'
      const response = await fetchResource(resource, {
        limit: isEvents ? '1' : '500',
        ...(continueToken && { continue: continueToken }),
      })
      if (response.status === 403) {
        forbidden.add(resource)
        return undefined
      }
      // The continue token has expired: restart from the first page.
      if (response.status === 410 && continueToken) {
        objects.length = 0
        continueToken = ''
        continue
      }
      if (!response.ok) throw await toResponseError(response, proxy)
      const { items, metadata } = (await response.json()) as Unstructured
      objects.push(...(items ?? []).map((item: Unstructured) => ({ ...item, kind: RESOURCES[resource][0] })))
      continueToken = isEvents ? '' : (metadata.continue ?? '')
      if (!continueToken) {
        // The list already includes these changes.
        pending.splice(0, Infinity, ...pending.filter(({ event }) => event.resource !== resource))
        onList(resource, objects)
        return metadata.resourceVersion
      }
    }
  }

  /** Returns the resourceVersion to resume from, or undefined if it has expired. */
  async function watch(resource: Resource, version: string): Promise<string | undefined> {
    const idle = new AbortController()
    let timer: NodeJS.Timeout | undefined
    const resetIdleTimer = () => {
      clearTimeout(timer)
      timer = setTimeout(() => idle.abort(), IDLE_TIMEOUT_MS)
    }
    let last = version
    resetIdleTimer()
    try {
      const response = await fetchResource(
        resource,
        { watch: '1', allowWatchBookmarks: 'true', resourceVersion: version },
        AbortSignal.any([signal, idle.signal]),
      )
      if (response.status === 403) markForbidden(resource)
      if (response.status === 410 || response.status === 403) return undefined
      if (!response.ok) throw await toResponseError(response, proxy)
      for await (const { type, object } of readJsonLines(response, resetIdleTimer)) {
        if (type === 'ERROR') return undefined
        last = object.metadata.resourceVersion
        if (type !== 'BOOKMARK') {
          pending.push({
            at: performance.now(),
            event: { type, resource, object: { ...object, kind: RESOURCES[resource][0] } },
          })
        }
      }
    } catch (error) {
      if (!idle.signal.aborted) throw error
    } finally {
      clearTimeout(timer)
    }
    return last
  }

  async function listAndWatch(resource: Resource, first: string | undefined): Promise<void> {
    let version = first
    while (!signal.aborted && !forbidden.has(resource)) {
      version = version === undefined ? await listResource(resource) : await watch(resource, version)
      await pause(200, undefined, { signal })
    }
  }

  const timer = setInterval(() => {
    pending.sort((a, b) => compareResourceVersions(a.event, b.event))
    const due = pending.findLastIndex(({ at }) => at <= performance.now() - REORDER_DELAY_MS)
    if (due >= 0) onChanges(pending.splice(0, due + 1))
  }, 100)
  try {
    const versions: [Resource, string | undefined][] = []
    for (const resource of Object.keys(RESOURCES) as Resource[]) versions.push([resource, await listResource(resource)])
    reportReady()
    await Promise.all(versions.map(([resource, version]) => listAndWatch(resource, version)))
    if (!signal.aborted) await new Promise((_, reject) => signal.addEventListener('abort', reject, { once: true }))
  } finally {
    clearInterval(timer)
  }
}
