/** What a picture may show of a command and its output. */
import type { Recorder } from './recorder.ts'
import type { CommandEffects, CommandRequest, ShownCommand, ShownOutcome, ShownOutput } from './recording.ts'
import { RE_WORD } from '#cluster/privacy'
import {
  describeError,
  explainOtherProgram,
  filterError,
  findRefusal,
  formatStatus,
  getErrorText,
  isWrite,
  listSafeParts,
  RE_NOT_MODELLED_WARNING,
  readsInput,
} from './describe-error.ts'
import { filterLine, hasRequest, maskOutput } from './private-values.ts'

const MAX_MESSAGE_LENGTH = 120
/** Leaves out kubectl's remarks on its own annotation, and on the pods of a drain, which the caption covers. */
const RE_NOTABLE_WARNING = /^Warning: (?!resource \S+ (?:is missing|was previously)|ignoring DaemonSet|deleting Pods)/
const RE_WAIT = /^(?:kubectl |k )?(?:rollout status|wait)\b/
/** After one of these, a line can have another command. */
const RE_SEQUENCE = /&&|\|\||;/
/** What kubectl says about a write, or while it waits for one. */
const RE_CONFIRMATION =
  /^(?:[^\s/]+\/\S+(?: \(?[a-z-]+\)?)+$|\S+ "[^"]*" (?:force )?deleted|\S+ "[^"]*" successfully rolled out|evicting pod |error when evicting |Waiting for |Warning: |.* (?:rolling update|roll out) complete)/
/** It repeats the request and the status, and leaves no room for the cause. */
const RE_PREAMBLE =
  /^(?:Operation cannot be fulfilled on |error when evicting )[^:]+: |^[^:]+ is (?:forbidden|invalid): /
const RE_MESSAGE_END = /; please|: (?:Invalid value: )?(?:\w+\.\w+)?"?[[{]/

/** A command as one line. A here-document's body is left out. */
export function formatCommand({ text }: { text: string }): string {
  return text.replace(/^(.*<<-?\s*['"\\]?[\w-].*)\n[\s\S]*/, '$1').replace(/\s*\n\s*/g, ' ')
}

function listLines(text: string): string[] {
  const lines = text.split('\n').filter(line => !RE_NOT_MODELLED_WARNING.test(line))
  return lines.join('\n').trimEnd().split('\n')
}

function selectOutput(effects: CommandEffects): ShownOutput | undefined {
  const { command, output, isError, hasActed, writes, facts } = effects
  const lines = listLines(isError ? getErrorText(output) : output)
  const text = lines.join('\n')
  if (!text) return undefined
  if (isError || !hasActed || hasRequest(effects, 'pods/exec')) return { text, isError }

  const printed = lines.filter(line => !RE_CONFIRMATION.test(line))
  const warnings = lines.filter(line => RE_NOTABLE_WARNING.test(line))
  const isPictured = facts.some(({ write }) => write?.by === 'kubectl')
  if (!isPictured) return { text, isError, isConfirmation: writes.length > 0 && printed.length + warnings.length === 0 }

  if (RE_SEQUENCE.test(command.text) && printed.length > 0)
    return { text: [...warnings, ...printed].join('\n'), isError }
  return warnings.length > 0 ? { text: warnings.join('\n'), isError, isWarning: true } : undefined
}

function showOutput(recorder: Recorder, effects: CommandEffects): ShownOutput | undefined {
  const output = selectOutput(effects)
  if (!output) return undefined

  const filter = output.isError ? filterError : maskOutput
  return { ...output, text: filter(recorder, effects.command, effects, output.text) }
}

/** The value of `--as`. Arguments after `--` belong to a container. */
function findUser(line: string): string | undefined {
  const words = Array.from(line.matchAll(RE_WORD), ([word]) => word.replace(/["']/g, ''))
  const args = words.slice(0, words.includes('--') ? words.indexOf('--') : undefined)

  return args.findLast((word, index) => word.startsWith('--as=') || args[index - 1] === '--as')?.replace('--as=', '')
}

function formatRequest({ verb, resource, name }: CommandRequest): string {
  return `${verb} ${[resource.split('/')[0], name].filter(Boolean).join('/')}`
}

/** Cuts between words, so that a name is either whole or left out. */
function truncateWords(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, text.lastIndexOf(' ', maxLength - 1) + 1)}…` : text
}

function summarizeError(recorder: Recorder, effects: CommandEffects): string {
  const { command, output } = effects
  if (readsInput(command)) return listSafeParts(output)

  const [message = ''] = describeError(recorder, command, effects).replace(RE_PREAMBLE, '').split(RE_MESSAGE_END)
  return truncateWords(message.replace(/\s+/g, ' '), MAX_MESSAGE_LENGTH)
}

function describeOutcome(recorder: Recorder, effects: CommandEffects): ShownOutcome {
  if (!effects.isError) {
    const write = effects.requests.findLast(isWrite)
    return { isFailure: false, request: write && formatRequest(write) }
  }

  const refusal = findRefusal(effects)
  return {
    isFailure: true,
    request: refusal && formatRequest(refusal),
    status: refusal && formatStatus(refusal),
    message: explainOtherProgram(effects.command, effects) ?? summarizeError(recorder, effects),
  }
}

export function showCommand(recorder: Recorder, effects: CommandEffects): ShownCommand {
  const { command, hasActed, isError } = effects
  const line = recorder.options.isVerbatim ? formatCommand(command) : filterLine(recorder, command)
  const output = showOutput(recorder, effects)
  const hasEffect = hasActed || isError || hasRequest(effects, 'pods/exec')

  return {
    line,
    output,
    isIdle: command.text !== '' && !hasEffect && (RE_WAIT.test(command.text) || !output),
    user: findUser(line),
    outcome: describeOutcome(recorder, effects),
  }
}
