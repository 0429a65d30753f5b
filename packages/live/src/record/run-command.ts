/** Runs a command on a copy of the cluster, to learn what it prints and which actions it takes. */
import type { Unstructured } from '#cluster/apiserver'
import type { ActionHistory } from '../action-history.ts'
import type { ClusterRun } from '../cluster-run.ts'
import type { ApiExchange } from '../headless-terminal.ts'
import type { ShortNames } from '../short-names.ts'
import type { CommandRequest, CommandResult, ScriptCommand } from './recording.ts'
import { getRequestInfo } from '#cluster/apiserver'
import { advanceRun, forkRun, performAction } from '../cluster-run.ts'
import { runHeadless } from '../headless-terminal.ts'
import { listJoiningNodes } from './join-nodes.ts'

interface Trial {
  result: CommandResult
  /** The run's history, with the command's actions. */
  history: ActionHistory
  /** The time of its last action. If it has only read or waited, the time at which it returned. */
  commandEnd: number
}

/** Above what any picture allows for its files. */
const MAX_STATE_LENGTH = 20_000_000
const TOO_MANY_REQUESTS = 429

function toRequest({ request, response: { status, body } }: ApiExchange): CommandRequest[] {
  const { isResource, verb, resource, subresource, name } = getRequestInfo(request)
  if (!isResource) return []

  return [
    {
      verb,
      resource: subresource ? `${resource}/${subresource}` : resource,
      name: name || ((request.body as Unstructured | undefined)?.metadata?.name ?? ''),
      status,
      reason: status >= 400 ? (body as Unstructured | undefined)?.reason : undefined,
      cause: status >= 400 ? (body as Unstructured | undefined)?.details?.causes?.[0]?.message : undefined,
    },
  ]
}

/** Lists the pods whose eviction a disruption budget has refused, by the names that the API server has. */
export function listRefusedEvictions(requests: readonly CommandRequest[]): string[] {
  return [...new Set(requests.filter(({ status }) => status === TOO_MANY_REQUESTS).map(({ name }) => name))]
}

export async function tryCommand(original: ClusterRun, command: ScriptCommand, shortNames: ShortNames): Promise<Trial> {
  const run = forkRun(original)
  // Actions come strictly after the state before the command, so that a replay can stop between them.
  advanceRun(run, run.cluster.now + 1)

  const options = { getShortNames: () => shortNames, maxStateLength: MAX_STATE_LENGTH }
  const { printed, isError, isInterrupted, exchanges } = await runHeadless(run, command.text, options)
  const requests = exchanges.flatMap(toRequest)
  for (const { metadata } of listJoiningNodes(run.cluster)) performAction(run, { does: { join: metadata.name! } })

  const actions = run.history.actions.slice(original.done)
  const hasActed = actions.some(({ does }) => !('terminal' in does))
  // A blocked drain keeps retrying, so it counts as a failure only if it is marked as one.
  const isBlocked = command.mustFail === true && isInterrupted && listRefusedEvictions(requests).length > 0

  return {
    result: { output: printed, isError: isError || isBlocked, requests, hasActed },
    history: run.history,
    commandEnd: Math.max(actions.at(-1)?.at ?? 0, hasActed ? 0 : run.cluster.now),
  }
}
