/**
 * POST pods/NAME/exec: a command beside a container's program. A real server answers with a connection on which both
 * sides speak; here the command is told with all that it reads, and the answer is all that it says. Who has the
 * connection makes one of the other.
 *
 * Models pkg/registry/core/pod/strategy.go (ExecLocation)
 */
import type { Target } from './context.ts'
import type { Flow, KubeletAnswer } from './flow.ts'
import type { ApiResponse, Doc } from './status.ts'
import { enter } from './flow.ts'
import { containerOf } from './logs.ts'
import { badRequest, notFound } from './status.ts'
import { keyOf, readLive } from './storage.ts'

/** The header of those who know this form of answer. */
export const execForm = 'x-exec'

export function* exec({ type, info, request }: Target): Flow<ApiResponse> {
  const { namespace, name, query } = info
  const command = new URLSearchParams(request.path.split('?')[1]).getAll('command')
  if (!request.headers?.[execForm])
    throw badRequest('Upgrade request required')
  if (!command.length)
    throw badRequest('you must specify at least 1 command for the container')
  yield* enter('storage')
  const pod = yield* readLive(keyOf(type, namespace, name))
  if (!pod)
    throw notFound(type, name)
  const container = containerOf(pod, query.container)
  if (!pod.spec.nodeName)
    throw badRequest(`pod ${name} does not have a host assigned`)
  const { input, state, attached } = (request.body ?? {}) as Doc
  const answer: KubeletAnswer = yield {
    ask: 'kubelet',
    call: 'Exec',
    node: pod.spec.nodeName,
    request: {
      namespace,
      name,
      container,
      command,
      ...(input && { input }),
      ...(state && { state }),
      ...(attached && { attached: true }),
    },
  }
  return { status: answer.status, body: answer.body }
}
