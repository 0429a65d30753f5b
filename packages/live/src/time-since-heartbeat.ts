/** Time since a node's last heartbeat. It continues the scene's timer in interactive mode. */
import type { Clock } from '#scenes/frames'
import type { ClusterAction, HistoryPosition } from './action-history.ts'

export interface NodeSilence {
  node: string
  seconds: number
  /** The node is reachable again, and the timer has stopped. */
  isOver: boolean
  /** Timeouts to mark on the timer, in seconds. */
  marks: readonly number[]
}

const UNDONE_BY: Readonly<Record<string, string>> = { start: 'stop', heal: 'cut' }

/**
 * @param clock the scene's timer when interactive mode started
 * @param began simulated time in ms at that point
 * @param moment the position being shown
 * @param done number of actions applied at that position
 * @returns undefined if the scene has no node timer
 */
export function getNodeSilence(
  clock: Clock | undefined,
  began: number,
  moment: HistoryPosition,
  done: number,
): NodeSilence | undefined {
  const { history, now } = moment
  if (!clock) return undefined

  /** Why the node is silent: stopped, disconnected or both. */
  const reasons = new Set(['stop'])
  let since = began - clock.seconds * 1000
  let until: number | undefined
  for (const { at, does } of history.actions.slice(0, done) as ClusterAction[]) {
    if (!('verb' in does) || does.id !== clock.node) continue
    const isSilent = reasons.size > 0
    if (does.verb in UNDONE_BY) reasons.delete(UNDONE_BY[does.verb]!)
    else reasons.add(does.verb)
    if (!isSilent && reasons.size) [since, until] = [at, undefined]
    else if (isSilent && !reasons.size) until = at
  }
  return {
    node: clock.node,
    seconds: Math.round(((until ?? now) - since) / 1000),
    isOver: until !== undefined,
    marks: clock.marks,
  }
}
