import type { ClickChange, ClickContext } from './statement.ts'
import { diffStates } from '../record/diff-states.ts'

/** `before` and `after` are two of the record's states. */
export type ClickInput = Pick<ClickContext, 'record' | 'before' | 'after' | 'getLabel'> &
  Partial<Omit<ClickContext, 'changes'>>

/** Finds the time and the cause of each net change. */
function listChanges({ record, before, after }: ClickInput): ClickChange[] {
  return diffStates(before, after).flatMap(change => {
    const fact = record.facts.findLast(
      ({ type, id, time }) => type === change.type && id === change.id && time <= after.time,
    )
    if (fact?.isRepeat && record.command.seconds === undefined) return []

    // A finalizer can keep a workload beyond the click that deleted it.
    const isFinalized = change.type === 'workload-deleted' && (fact?.write?.time ?? Infinity) <= before.time
    return [{ ...change, write: isFinalized ? undefined : fact?.write, time: fact?.time ?? after.time }]
  })
}

export function createContext(input: ClickInput): ClickContext {
  const { record, before, after } = input

  return {
    ...input,
    changes: listChanges(input),
    explained: input.explained ?? new Set(),
    isMerged: input.isMerged ?? false,
    isFirst: input.isFirst ?? before === record.states[0],
    isLast: input.isLast ?? after === record.states.at(-1),
  }
}
