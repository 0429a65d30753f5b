import type { Simulation } from '#cluster/simulation'
import type { Recorder } from './recorder.ts'
import type { CommandResult, ScriptCommand } from './recording.ts'
import { resourceTypes } from '#cluster/apiserver'
import { filterCommand } from '#cluster/privacy'
import { list } from '#cluster/simulation'
import { getErrorText, RE_NOT_MODELLED_WARNING } from './public-view.ts'
import { CommandError } from './recording.ts'

const RE_TOO_LONG = /^not modelled: (?:more than \d+ program calls|a script that runs this long)/m

export function quoteCommand({ text }: ScriptCommand): string {
  const line = filterCommand(text.split('\n')[0]!)
  return `"${line.length > 60 ? `${line.slice(0, 59).trimEnd()}…` : line}"`
}

/** Suggests a fix for the errors that come from copying a command from elsewhere. */
function suggestFix(output: string, cluster: Simulation): string | undefined {
  if (output.includes('manifests from a URL')) return 'Save the file beside the article, and pass its name to -f'
  const kind = /no matches for kind "(\w+)"/.exec(output)?.[1]
  const type = kind && resourceTypes.find(each => each.kind.toLowerCase() === kind.toLowerCase())
  if (type)
    return `Write "apiVersion: ${[type.group, type.version].filter(Boolean).join('/')}" and "kind: ${type.kind}"`
  const node = /\bnodes? "([^"]*)" not found/.exec(output)?.[1]
  if (node === undefined) return undefined
  const nodes = list(cluster, 'nodes').map(({ metadata }) => metadata.name)
  const closest = `node-${Number(/\d+$/.exec(node)?.[0])}`
  return nodes.includes(closest) ? `Write ${closest}` : `Use one of ${nodes.join(', ')}`
}

/** @throws {CommandError} if the command's result isn't the expected one, or isn't modelled */
export function checkResult(
  { run, options }: Recorder,
  command: ScriptCommand,
  { output, isError }: CommandResult,
): void {
  if (RE_TOO_LONG.test(output)) throw new CommandError('the command runs too long to be simulated. Shorten its loop')
  if (options.allowsFailures) return

  const fix = suggestFix(output, run.cluster)
  const unmodelled = output
    .split('\n')
    .find(line => line.includes('not modelled') && !RE_NOT_MODELLED_WARNING.test(line))
  if (unmodelled) {
    const reason = unmodelled.replace(/.*(?=not modelled)/, '')
    throw new CommandError(`${quoteCommand(command)} can't be simulated: ${reason}${fix ? `. ${fix}` : ''}`)
  }

  const unread = options.explainUnreadFile?.(command, output)
  if (unread) throw new CommandError(unread)

  if (isError && !command.mustFail) {
    const [first = '', second] = getErrorText(output)
      .replace(/^(?:error|Error from server(?: \(\w+\))?): /, '')
      .split('\n')
    const reason = (/:\s*$/.test(first) && second ? `${first.trim()} ${second.replace(/^\* /, '')}` : first).replace(
      /\.$/,
      '',
    )
    const advice = fix ?? 'To show the failure, start the line with "! "'
    throw new CommandError(
      `${quoteCommand(command)} fails: ${reason.replace(/^resource mapping not found .*: (?=no matches)/, '')}. ${advice}`,
    )
  }
  if (!isError && command.mustFail) throw new CommandError(`${quoteCommand(command)} succeeds. Remove the "! "`)
}
