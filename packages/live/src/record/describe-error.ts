/** Says why a command failed. Unless the recorder is verbatim, it quotes neither a Secret nor a file's values. */
import type { Recorder } from './recorder.ts'
import type { CommandRequest, CommandResult, ScriptCommand } from './recording.ts'
import { filterOutput, MASK } from '#cluster/privacy'
import { hasRequest, maskOutput, splitCommand } from './private-values.ts'

export const RE_NOT_MODELLED_WARNING = /^Warning: not modelled: .*/

const READ_VERBS = ['get', 'list', 'watch']
const RE_FIRST_ERROR = /^(?:error|The \w+ "[^"]*" is invalid).*(?:\n\* .*)*/im
/** kubectl repeats a whole patch before it says why it failed. */
const RE_PATCH = /error when applying patch:\n.*\nto:\n(?:.*\n){1,2}for: "[^"]*": /
const RE_ERROR_PREFIX = /^(?:error|Error from server(?: \(\w+\))?): /
const RE_UNKNOWN_PROGRAM = /^sh: (\S+): not found$|^not modelled: (\S+)$|unknown command "([^"]+)" for "kubectl"/m
const RE_TERMINAL_ERROR = /^(?:error|The |sh: |not modelled)/i
const RE_SECRET = /\bsecrets?\b/i
const RE_READS_INPUT = /\s(?:-[fk]|--filename|--kustomize|--from(?:-env)?-file|--patch-file)|[<\n]/
const RE_QUOTED_OBJECT = /\{.*/g
const RE_QUOTED_ARGUMENT = /(?<=invalid env: |unknown shorthand flag: 'e' in -e).+|(?<=unknown flag: --env)\S+/s
/** The parts of an error that can't be a value from a manifest. */
const RE_SAFE_PARTS =
  /(?<=is invalid: (?:\n\* )?)(?:[\w.]|\[\d+\])+|(?:Invalid|Unsupported|Duplicate) value|(?:pod updates )?may not change (?:fields|once set)|disallowed by cluster policy|violates PodSecurity|the object has been modified|already exists|not found|is immutable|exceeded quota|not modelled(?:: [\w.[\]-]+(?=:))?|unknown field "[\w.[\]-]+"|Required value|the path "[^"]*" does not exist|error (?:parsing|validating)|illegal base64 data|line \d+/g

export const isWrite = ({ verb }: CommandRequest): boolean => !READ_VERBS.includes(verb)

export const formatStatus = ({ status, reason }: CommandRequest): string => [status, reason].filter(Boolean).join(' ')

/** The first error with its details, since a command may print progress too. Or else all of the output. */
export function getErrorText(output: string): string {
  return RE_FIRST_ERROR.exec(output.replace(RE_PATCH, ''))?.[0] ?? output
}

/** The refusal that ended the command. Before it creates an object, `kubectl apply` gets a 404 that ends nothing. */
export function findRefusal({ output, requests }: CommandResult): CommandRequest | undefined {
  if (getErrorText(output).includes('not modelled')) return undefined

  const refusals = requests.filter(({ status }) => status >= 400)
  return refusals.findLast(isWrite) ?? (output.includes('Error from server') ? refusals.at(-1) : undefined)
}

/** The terminal takes a command without `kubectl` too, so it reports some other programs as an unknown command. */
export function explainOtherProgram({ text }: ScriptCommand, result: CommandResult): string | undefined {
  if (hasRequest(result, 'pods/exec')) return undefined

  const [program] = text.split(/\s/, 1)
  const isUnknown = RE_UNKNOWN_PROGRAM.exec(result.output)?.includes(program!, 1)
  return isUnknown ? `only kubectl is supported, not ${program}` : undefined
}

export const readsInput = ({ text }: ScriptCommand): boolean => RE_READS_INPUT.test(text.replaceAll('\\\n', ' '))

/** A command that reads a folder names none of its files. */
function mentionsSecret({ options }: Recorder, command: ScriptCommand, result: CommandResult): boolean {
  const files = readsInput(command) && !splitCommand(command).input ? Object.entries(options.files ?? {}) : []
  const named = files.filter(([name]) => command.text.includes(name))
  const texts = (named.length > 0 ? named : files).map(([, text]) => text)

  return hasRequest(result, 'secrets') || [command.text, ...texts].some(text => RE_SECRET.test(text))
}

export function listSafeParts(error: string): string {
  return [...new Set(error.match(RE_SAFE_PARTS))].join(': ')
}

/** `error` is a part of the result's output. */
export function filterError(recorder: Recorder, command: ScriptCommand, result: CommandResult, error: string): string {
  if (recorder.options.isVerbatim) return error

  const isFromProgram = hasRequest(result, 'pods/exec')
    ? !error.startsWith('not modelled')
    : !RE_TERMINAL_ERROR.test(error)
  if (isFromProgram) return maskOutput(recorder, command, result, error)
  if (mentionsSecret(recorder, command, result))
    return listSafeParts(error) || 'the error is hidden, as it may quote a Secret'

  const unquoted = error.replace(RE_QUOTED_OBJECT, omitObject).replace(RE_QUOTED_ARGUMENT, MASK)
  return filterOutput(unquoted, recorder.values, { form: 'values' })
}

/** `rest` goes from the first brace to the end of the line. */
function omitObject(rest: string): string {
  return `{…}${rest.includes('}') ? rest.slice(rest.lastIndexOf('}') + 1) : ''}`
}

/** The cause in one line, without kubectl's prefix. */
export function describeError(recorder: Recorder, command: ScriptCommand, result: CommandResult): string {
  const [first = '', second] = filterError(recorder, command, result, getErrorText(result.output))
    .replace(RE_ERROR_PREFIX, '')
    .split('\n')
  const hasDetails = first.trimEnd().endsWith(':') && second

  return (hasDetails ? `${first.trim()} ${second.replace(/^\* /, '')}` : first)
    .replace(/\.$/, '')
    .replace(/^resource mapping not found .*: (?=no matches)/, '')
}
