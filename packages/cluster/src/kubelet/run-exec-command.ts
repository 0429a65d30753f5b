/** The runtime's side of `kubectl exec`. A command that queries the network is suspended until the reply arrives. */
import type { ActorContext } from '../simulation.ts'
import type { Containerd, PendingQuery } from './containerd-state.ts'
import type { CriMethods } from './cri.ts'
import { applyFileEdits, markContainerExited } from './container-exits.ts'
import { execInContainer } from './container-program.ts'
import { scheduleQuery } from './schedule-query.ts'
import { shiftTimes } from './shell/output-placeholders.ts'

type ExecCommand = NonNullable<PendingQuery['command']>

/** Replays a command from the start with the replies received so far, and responds once it has finished. */
export function runExecCommand(runtime: Containerd, command: ExecCommand, context: ActorContext): void {
  const { from, id, began, request, replies } = command
  const container = runtime.containers[request.container]
  const respond = (body: { result: CriMethods['Exec'][1] } | { error: string }, after = 0) =>
    context.setTimer(`answer ${from} ${id}`, Math.max(0, after), {
      to: from,
      kind: 'ExecResponse',
      payload: { id, ...body },
    })
  if (container?.state !== 'running') return respond({ error: 'container not running' })
  const {
    output,
    code,
    error,
    wrote,
    state = { cwd: '/', variables: {} },
    time,
    asks,
  } = execInContainer(runtime, container, request.command, began, { ...request, replies })
  if (asks) {
    return scheduleQuery(
      runtime,
      `command ${from} ${id}`,
      { container: container.id, question: asks.question, patience: asks.patience, command },
      container.startedAt! + asks.at - context.now,
      context,
    )
  }
  applyFileEdits(runtime, container.id, wrote, context)
  if (request.attached) markContainerExited(runtime, container.id, code ?? 0, context.now, context)
  respond(
    {
      result: {
        says: output.map(({ text, isError }) => ({
          text: shiftTimes(text, container.startedAt!),
          ...(isError && { isError }),
        })),
        state,
        ...(code !== undefined && { code }),
        ...(error && { error }),
      },
    },
    Math.max(1, container.startedAt! + time - context.now),
  )
}
