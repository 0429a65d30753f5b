/** What a picture may show of a command and its output. */
import type { Recorder } from './recorder.ts'
import type { CommandEffects, ShownCommand, ShownOutput } from './recording.ts'
import { filterCommand } from '#cluster/privacy'

export const RE_NOT_MODELLED_WARNING = /^Warning: not modelled: .*/
/** Leaves out kubectl's remarks on its own annotation, and on the pods of a drain, which the caption covers. */
const RE_NOTABLE_WARNING = /^Warning: (?!resource \S+ (?:is missing|was previously)|ignoring DaemonSet|deleting Pods)/
const RE_WAIT = /^(?:kubectl |k )?(?:rollout status|wait)\b/

/** The first error with its details, since a command may print progress too. Or else all of the output. */
export function getErrorText(output: string): string {
  return /^(?:error|The \w+ "[^"]*" is invalid).*(?:\n\* .*)*/im.exec(output)?.[0] ?? output
}

/** A command as one line. A here-document's body is left out. */
export function formatCommand({ text }: { text: string }): string {
  return text.replace(/^(.*<<-?\s*['"\\]?[\w-].*)\n[\s\S]*/, '$1').replace(/\s*\n\s*/g, ' ')
}

function selectOutput({ output, isError, writes }: CommandEffects): ShownOutput | undefined {
  const lines = (isError ? getErrorText(output) : output)
    .split('\n')
    .filter(line => !RE_NOT_MODELLED_WARNING.test(line))
  const text = lines.join('\n').trimEnd()
  const isConfirmation = writes.length > 0 && writes.every(({ resource }) => resource !== 'pods/exec')
  if (text && (isError || !isConfirmation)) return { text, isError }

  const warnings = lines.filter(line => RE_NOTABLE_WARNING.test(line))
  return warnings.length > 0 ? { text: warnings.join('\n'), isError: false, isWarning: true } : undefined
}

export function showCommand({ options }: Recorder, effects: CommandEffects): ShownCommand {
  const { command, hasActed, isError } = effects
  const output = selectOutput(effects)

  return {
    line: options.isVerbatim ? formatCommand(command) : filterCommand(command.text.split('\n')[0]!),
    output,
    isIdle: command.text !== '' && !hasActed && !isError && (RE_WAIT.test(command.text) || !output),
  }
}
