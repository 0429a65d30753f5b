import type { ScriptCommand } from './recording.ts'
import { MAX_SLEEP_SECONDS, parseSleepSeconds, SLEEP_USAGE } from '#compiler/sleep'
import { CommandError } from './recording.ts'

const RE_PROMPT = /^\$\s+/
const RE_FAILURE_MARK = /^!\s+/
const RE_SLEEP = /^sleep(?:\s[^;&|]*)?$/

const omitPrompt = (text = '') => text.trim().replace(RE_PROMPT, '')

/** Adds up the `sleep`s at the start of a list. Returns undefined if there is none, and NaN if one is invalid. */
function sumLeadingSleeps(texts: readonly string[]): number | undefined {
  const [text, ...rest] = texts.map(omitPrompt)
  if (text === undefined || !RE_SLEEP.test(text)) return undefined

  return parseSleepSeconds(text.slice('sleep'.length)) + (sumLeadingSleeps(rest) ?? 0)
}

/**
 * Reads one item of a component's list of commands. A `sleep` has the same meaning as in a scene block, but keeps a
 * record of its own, so that the records match the list.
 * @throws {CommandError} for an invalid `sleep`
 */
export function readListedCommand(texts: readonly string[], index: number): ScriptCommand {
  const text = omitPrompt(texts[index])
  if (RE_SLEEP.test(text)) {
    const seconds = sumLeadingSleeps(texts.slice(0, index + 1).reverse())!
    if (!(seconds <= MAX_SLEEP_SECONDS)) throw new CommandError(SLEEP_USAGE)
    return { text: '', seconds }
  }

  const command = { text: text.replace(RE_FAILURE_MARK, ''), mustFail: RE_FAILURE_MARK.test(text) }
  // An invalid `sleep` is reported at its own index.
  const seconds = sumLeadingSleeps(texts.slice(index + 1, index + 2)) ?? Number.NaN
  return seconds <= MAX_SLEEP_SECONDS ? { ...command, seconds, endsAtPause: true } : command
}
