/** Rejects a command whose result a picture can't show truthfully. Each message has the cause and the fix. */
import type { Simulation } from '#cluster/simulation'
import type { ComponentSwitch } from '../switches.ts'
import type { Recorder } from './recorder.ts'
import type { CommandResult, ScriptCommand } from './recording.ts'
import { resourceTypes } from '#cluster/apiserver'
import { filterCommand } from '#cluster/privacy'
import { list } from '#cluster/simulation'
import { getSwitches, resolveSwitchId } from '../switches.ts'
import { describeError, explainOtherProgram, filterError, RE_NOT_MODELLED_WARNING } from './describe-error.ts'
import { hasRequest, splitCommand } from './private-values.ts'
import { CommandError } from './recording.ts'

const MAX_QUOTE_LENGTH = 60
const NOT_MODELLED = 'not modelled'
const RE_TOO_LONG = /^not modelled: (?:more than \d+ program calls|a script that runs this long)/m
const RE_SWITCH = /^(stop|start|cut|heal) +([\w.-]+) *(?:#|$)/
const RE_UNKNOWN_SWITCH = /^(stop|start|cut|heal) what\? (.*)/m
/** A simulated container ignores `kill`, so the slide would claim that it has no effect. */
const RE_KILL = /(?: -- +|-c +['"]?|[;&|] *)(?:(?:\/usr)?\/bin\/)?kill /
const RE_MISSING_FILE = /the path "(.*?)" does not exist|error reading (.*?): no such file/

/** The states in which a switch changes nothing, and what a message calls them. */
const IDLE_SWITCHES: Readonly<Record<string, Partial<Record<ComponentSwitch['state'], string>>>> = {
  stop: { off: 'off' },
  start: { on: 'on', cut: 'on' },
  cut: { cut: 'cut off' },
  heal: { on: 'connected' },
}

export function quoteCommand(command: ScriptCommand): string {
  const line = filterCommand(splitCommand(command).line)
  return `"${line.length > MAX_QUOTE_LENGTH ? `${line.slice(0, MAX_QUOTE_LENGTH - 1).trimEnd()}…` : line}"`
}

/** Suggests a fix for the errors that come from copying a command from elsewhere. */
function suggestFix(output: string, cluster: Simulation): string | undefined {
  if (output.includes('manifests from a URL')) return 'Save the file beside the article, and pass its name to -f'

  const kind = /no matches for kind "(\w+)"/.exec(output)?.[1]?.toLowerCase()
  const type = resourceTypes.find(type => type.kind.toLowerCase() === kind)
  if (type)
    return `Write "apiVersion: ${[type.group, type.version].filter(Boolean).join('/')}" and "kind: ${type.kind}"`

  const node = /\bnodes? "([^"]*)" not found/.exec(output)?.[1]
  if (node === undefined) return undefined

  const nodes = list(cluster, 'nodes').map(({ metadata }) => metadata.name)
  const closest = `node-${Number(/(?<!\d)\d+$/.exec(node)?.[0])}`
  return nodes.includes(closest) ? `Write ${closest}` : `Use one of ${nodes.join(', ')}`
}

function explainSwitch(cluster: Simulation, { text }: ScriptCommand, output: string): string | undefined {
  const [, unknown, ids] = RE_UNKNOWN_SWITCH.exec(output) ?? []
  if (unknown) return `fails: ${unknown} takes one of ${ids}`

  const [, verb = '', name = ''] = RE_SWITCH.exec(text) ?? []
  const target = getSwitches(cluster).find(({ id }) => id === resolveSwitchId(name))
  const state = target && IDLE_SWITCHES[verb]![target.state]
  return state && `changes nothing: ${name} is already ${state}. Remove the command`
}

/** A real cluster wouldn't fail in this way, so `! ` doesn't help. */
function explainUnmodelled(recorder: Recorder, command: ScriptCommand, result: CommandResult): string | undefined {
  const otherProgram = explainOtherProgram(command, result)
  if (otherProgram) return `${otherProgram}. Write the change as a kubectl command`
  if (hasRequest(result, 'pods/exec') && RE_KILL.test(command.text))
    return `${NOT_MODELLED}: kill in a container. To restart one, make its liveness probe fail`

  const { output } = result
  const line = output.split('\n').find(line => line.includes(NOT_MODELLED) && !RE_NOT_MODELLED_WARNING.test(line))
  if (!line) return undefined

  const reason = filterError(recorder, command, result, line.slice(line.lastIndexOf(NOT_MODELLED)))
  const fix = suggestFix(output, recorder.run.cluster)
  return [reason.startsWith(NOT_MODELLED) ? reason : NOT_MODELLED, fix].filter(Boolean).join('. ')
}

function explainMissingFile({ mustFail }: ScriptCommand, output: string): string | undefined {
  const [, manifest, data] = RE_MISSING_FILE.exec(output) ?? []
  const name = manifest ?? (mustFail ? undefined : data)
  return name && `fails: the path "${name}" does not exist. Add it to files`
}

function explainExitCode(recorder: Recorder, command: ScriptCommand, result: CommandResult): string | undefined {
  if (result.isError === Boolean(command.mustFail)) return undefined
  if (command.mustFail) return 'succeeds. Remove the "! "'

  const fix = suggestFix(result.output, recorder.run.cluster) ?? 'To show the failure, start the line with "! "'
  return `fails: ${describeError(recorder, command, result)}. ${fix}`
}

/** @throws {CommandError} if the command's result isn't the expected one, or isn't modelled */
export function checkResult(recorder: Recorder, command: ScriptCommand, result: CommandResult): void {
  const { run, options } = recorder
  const { output } = result
  if (RE_TOO_LONG.test(output)) throw new CommandError('the command runs too long to be simulated. Shorten its loop')
  if (options.allowsFailures) return

  const unmodelled = explainUnmodelled(recorder, command, result)
  if (unmodelled) throw new CommandError(`${quoteCommand(command)} can't be simulated: ${unmodelled}`)

  const unread = options.explainUnreadFile?.(command, output)
  if (unread) throw new CommandError(unread)

  const problem =
    explainSwitch(run.cluster, command, output) ??
    explainMissingFile(command, output) ??
    explainExitCode(recorder, command, result)
  if (problem) throw new CommandError(`${quoteCommand(command)} ${problem}`)
}
