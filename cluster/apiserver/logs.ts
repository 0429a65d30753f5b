/**
 * GET pods/NAME/log: the server asks the kubelet of the pod's node, and passes on what it says.
 *
 * Models pkg/registry/core/pod/strategy.go (LogLocation) and pkg/registry/core/pod/rest/log.go
 */
import type { Target } from './context.ts'
import type { Flow, KubeletAnswer } from './flow.ts'
import type { ApiResponse, Doc } from './status.ts'
import { enter } from './flow.ts'
import { isTrue } from './requests.ts'
import { badRequest, notFound, notModelled } from './status.ts'
import { keyOf, readLive } from './storage.ts'

const text = (body: string): ApiResponse => ({ status: 200, body, headers: { 'content-type': 'text/plain' } })

/** The container that is meant. @throws 400 where that isn't plain */
export function containerOf({ spec, metadata }: Doc, asked: string | undefined): string {
  const names = [...spec.initContainers ?? [], ...spec.containers].map((each: Doc) => each.name)
  if (asked)
    return names.includes(asked) ? asked : badlyAsked(`container ${asked} is not valid for pod ${metadata.name}`)
  return names.length === 1
    ? names[0]
    : badlyAsked(`a container name must be specified for pod ${metadata.name}, choose one of: [${names.join(' ')}]`)
}

function badlyAsked(why: string): never {
  throw badRequest(why)
}

/** ms since 1970 of the first line that is wanted. @throws 400 */
function sinceOf({ sinceSeconds, sinceTime }: Record<string, string>, now: number): number | undefined {
  const since = sinceSeconds ? now - Number(sinceSeconds) * 1000 : sinceTime ? Date.parse(sinceTime) : undefined
  return Number.isNaN(since) ? badlyAsked(`${sinceSeconds ?? sinceTime} is no time`) : since
}

export function* logs({ type, info, now }: Target): Flow<ApiResponse> {
  const { namespace, name, query } = info
  const other = ['limitBytes', 'stream'].find(option => query[option]) ?? (isTrue(query.follow) && 'follow')
  if (other)
    notModelled(`the option ${other} of a log`)
  const since = sinceOf(query, now)
  yield* enter('storage')
  const pod = yield* readLive(keyOf(type, namespace, name))
  if (!pod)
    throw notFound(type, name)
  const container = containerOf(pod, query.container)
  if (!pod.spec.nodeName)
    return text('')
  const answer: KubeletAnswer = yield {
    ask: 'kubelet',
    call: 'Logs',
    node: pod.spec.nodeName,
    request: {
      namespace,
      name,
      container,
      ...(isTrue(query.previous) && { previous: true }),
      ...(isTrue(query.timestamps) && { timestamps: true }),
      ...(since !== undefined && { since }),
      ...(query.tailLines && { tailLines: Number(query.tailLines) }),
    },
  }
  return typeof answer.body === 'string' ? text(answer.body) : { status: answer.status, body: answer.body }
}
