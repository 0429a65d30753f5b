/** Tells from a command's record what kind of step it gets besides its revisions. */
import type { CommandRecord, Revision, ShownOutcome } from '#live/records'
import type { WatchAction } from './recorded-write.ts'
import { isKubectlWrite } from '../controls/is-kubectl-write.ts'

const CONTAINER_ARGUMENTS = ' -- '

export const isDirect = ({ request }: Revision): boolean => request.client === 'kubectl'

function findSwitch({ states }: CommandRecord): WatchAction | undefined {
  const before = states[0].switches
  const after = states.at(-1)!.switches
  const target = Object.keys(before).find(id => before[id] !== after[id])
  if (!target) return undefined

  if (after[target] === 'on') return { verb: before[target] === 'cut' ? 'heal' : 'start', target }
  return { verb: after[target] === 'cut' ? 'cut' : 'stop', target }
}

/** `previous` is the record before it, because successive `sleep`s count from the same command. */
export function findAction(record: CommandRecord, previous?: CommandRecord): WatchAction | undefined {
  const { command, shown, requests, revisions, hasActed, isError } = record
  if (!command.text) {
    const earlier = previous?.command.text === '' ? (previous.command.seconds ?? 0) : 0
    return { verb: 'sleep', target: String(command.seconds! - earlier) }
  }

  const switched = findSwitch(record)
  if (switched || isError || revisions.some(isDirect)) return switched

  if (requests.some(({ resource }) => resource === 'pods/exec'))
    return { verb: 'exec', target: shown.line.split(CONTAINER_ARGUMENTS).slice(1).join(CONTAINER_ARGUMENTS) }
  return hasActed && !shown.outcome.request ? { verb: 'other', target: '' } : undefined
}

/** For a command that is no action. Returns undefined if it has written something and succeeded, or needs no step. */
export function findNoRevision({ revisions, isError, shown }: CommandRecord): ShownOutcome | undefined {
  // A write that changes nothing may print nothing either.
  const isIdle = shown.isIdle && !isKubectlWrite(shown.line)
  return isError || !(isIdle || revisions.some(isDirect)) ? shown.outcome : undefined
}
