import type { ScriptCommand } from './recording.ts'
import { MAX_SLEEP_SECONDS, parseScriptLine, SLEEP_USAGE } from '#compiler/script-line'
import { CommandError } from './recording.ts'

/** Adds up the `sleep`s at the start of a list. Returns NaN if one is invalid. */
function sumLeadingSleeps([text = '', ...rest]: readonly string[]): number {
  const { seconds } = parseScriptLine(text)
  return seconds === undefined ? 0 : seconds + sumLeadingSleeps(rest)
}

/**
 * Reads one item of a component's list of commands. A `sleep` has the same meaning as in a scene block, but keeps a
 * record of its own, so that the records match the list.
 * @throws {CommandError} for an invalid `sleep`
 */
export function readListedCommand(texts: readonly string[], index: number): ScriptCommand {
  const { seconds, ...command } = parseScriptLine(texts[index] ?? '')
  if (seconds !== undefined) {
    const total = sumLeadingSleeps(texts.slice(0, index + 1).reverse())
    if (!(total <= MAX_SLEEP_SECONDS)) throw new CommandError(SLEEP_USAGE)
    return { text: '', seconds: total }
  }

  // An invalid `sleep` is reported at its own index.
  const wait = parseScriptLine(texts[index + 1] ?? '').seconds ?? Number.NaN
  return wait <= MAX_SLEEP_SECONDS ? { ...command, seconds: wait, endsAtPause: true } : command
}
