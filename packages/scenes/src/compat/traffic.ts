/** `scenes/traffic.ts` as released in fae557f: turns the simulation's trace into the arrows of a frame. */
import type { Simulation, TracedMessage } from '#cluster/simulation'
import type { Text } from '../frames/text-types.ts'
import type { PieceMessage } from './legacy-pieces.ts'

interface Traffic {
  messages: PieceMessage[]
  /** Number of messages without a label. */
  unshown: number
  /** Simulation time in ms. */
  time: number
}

const isFinished = ({ received, lost }: TracedMessage) => received !== undefined || lost !== undefined

function getMessageKind(kind: string): PieceMessage['kind'] {
  if (/^Watch(?:Response|Event)$|^watch-event$/.test(kind)) return 'event'
  return /Resp(?:onse)?$|^response$/.test(kind) ? 'response' : 'request'
}

/** Merges consecutive identical messages into one arrow with a count. */
function mergeRepeats(messages: readonly PieceMessage[]): PieceMessage[] {
  const getKey = (message: PieceMessage) => JSON.stringify({ ...message, id: '' })
  const runs: { first: PieceMessage; count: number }[] = []
  for (const message of messages) {
    const run = runs.at(-1)
    if (run && getKey(run.first) === getKey(message)) run.count++
    else runs.push({ first: message, count: 1 })
  }
  return runs.map(({ first, count }) =>
    count === 1 ? first : { ...first, label: { key: 'scene.repeated', params: { count, label: first.label } } },
  )
}

/**
 * Returns a function that lists the messages delivered or lost since its previous call.
 * @param simulation the simulation to follow
 * @param getLabel labels a message, or returns undefined to hide it
 * @param getPieceId maps a simulation actor to the piece that represents it
 */
export function follow(
  simulation: Simulation,
  getLabel: (message: TracedMessage) => Text | undefined,
  getPieceId: (actor: string, message: TracedMessage) => string = actor => actor,
): () => Traffic {
  let seen = simulation.trace.length
  let pending: number[] = []
  return () => {
    const sent = [...pending.flatMap(id => simulation.trace[id - 1] ?? []), ...simulation.trace.slice(seen)].filter(
      ({ from, to }) => from !== 'operator' && from !== to,
    )
    seen = simulation.trace.length
    pending = sent.filter(message => !isFinished(message)).map(({ id }) => id)
    const finished = sent.filter(isFinished)
    const shown = finished.flatMap((message): PieceMessage[] => {
      const label = getLabel(message)
      if (label === undefined) return []
      return [
        {
          id: `m${message.id}`,
          from: getPieceId(message.from, message),
          to: getPieceId(message.to, message),
          label,
          kind: getMessageKind(message.kind),
          ...(message.lost !== undefined && { failed: true }),
        },
      ]
    })
    return { messages: mergeRepeats(shown), unshown: finished.length - shown.length, time: Math.round(simulation.now) }
  }
}
