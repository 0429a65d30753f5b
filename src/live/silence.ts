/** How long a node hasn't been heard: a scene's clock, which goes on when the scene is taken over. */
import type { Clock } from '../scenes/board.ts'
import type { Action, Moment } from './history.ts'

export interface Silence {
  node: string
  seconds: number
  /** The node is heard again; the clock stands. */
  isOver: boolean
  /** Seconds at which something is due. */
  marks: readonly number[]
}

const silences: Readonly<Record<string, string>> = { start: 'stop', heal: 'cut' }

/**
 * @param clock as the scene had it when it was taken over
 * @param began when that was, ms of the cluster's clock
 * @param moment what is shown
 * @param done how many actions of the history are done at the moment
 * @returns undefined where the scene has no clock, or it isn't a node's
 */
export function silenceOf(clock: Clock | undefined, began: number, moment: Moment, done: number): Silence | undefined {
  const { history, now } = moment
  const { key = '', params = {} } = typeof clock?.label === 'object' ? clock.label : {}
  if (!clock || typeof params.node !== 'string')
    return undefined
  const wasOver = key.endsWith('was-silent')
  /** Why it isn't heard: switched off, cut off, or both. */
  const reasons = new Set(wasOver ? [] : ['stop'])
  let since = began - clock.seconds * 1000
  let until = wasOver ? began : undefined
  for (const { at, does } of history.actions.slice(0, done) as Action[]) {
    if (!('verb' in does) || does.id !== params.node)
      continue
    const isSilent = reasons.size > 0
    if (does.verb in silences)
      reasons.delete(silences[does.verb]!)
    else
      reasons.add(does.verb)
    if (!isSilent && reasons.size)
      [since, until] = [at, undefined]
    else if (isSilent && !reasons.size)
      until = at
  }
  return {
    node: params.node,
    seconds: Math.round(((until ?? now) - since) / 1000),
    isOver: until !== undefined,
    marks: clock.marks,
  }
}
