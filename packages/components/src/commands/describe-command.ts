/** What the frames and errors say about a command. They are published, so they quote neither a Secret nor a file. */
import type { TracedMessage } from '#cluster/simulation'
import type { CommandResult } from './command-runner.ts'
import { filterCommand, RE_WORD } from '#cluster/privacy'
import { SceneInputError } from '#scenes/input'
import { RE_CONTINUATION } from './command-runner.ts'
import { truncateWords } from './truncate-words.ts'

/** Why a command ends without a revision. */
export interface NoRevision {
  isFailure: boolean
  /** The request that was refused or that changed nothing, as in `update configmaps/tea`. */
  request?: string
  /** The API server's refusal, as in `409 Conflict`. */
  status?: string
  message?: string
}

const HIDDEN = '***'
const MAX_MESSAGE_LENGTH = 120
const READ_VERBS = ['get', 'list', 'watch']

const RE_WHITESPACE = /\s+/g
const RE_SECRET = /\bsecrets?\b/i
const RE_QUOTE = /["']/g
const RE_QUOTED_ARGUMENT = /(?<=invalid env: |unknown shorthand flag: 'e' in -e).+|(?<=unknown flag: --env)\S+/s
const RE_READ_ONLY =
  /^(?:\$ )?(?:(?:kubectl|k) +)?(?:-[^\s=]+(?:=| +)\S+ +)*(?:get|describe|logs|top|explain|events|wait|diff|exec|version|auth|config|cluster-info|api-\w+|rollout (?:status|history))\b/
const RE_UNKNOWN_COMMAND = /unknown command "([^"]+)" for "kubectl"/
const RE_UNMODELLED = /not modelled/
const RE_QUOTED_OBJECT = /\{.*\}/g
const RE_SERVER_DOWN = /connection to the server .*was refused/
const RE_MISSING_FILE = /the path .* does not exist/
const RE_ERROR_PREFIX = /^(?:error|Error from server(?: \(\w+\))?): /
/** It repeats the request and the status, and leaves no room for the cause. */
const RE_PREAMBLE =
  /^(?:Operation cannot be fulfilled on |error when evicting )[^:]+: |^[^:]+ is (?:forbidden|invalid): /
const RE_MESSAGE_END = /\n(?!\*)|; please|: (?:Invalid value: )?(?:\w+\.\w+)?"?[[{]/
/** The parts of an error that can't be a value from a manifest. */
const RE_SAFE_PARTS =
  /(?<=is invalid: (?:\n\* )?)(?:[\w.]|\[\d+\])+|(?:Invalid|Unsupported|Duplicate) value|(?:pod updates )?may not change (?:fields|once set)|disallowed by cluster policy|violates PodSecurity|the object has been modified|already exists|not found|is immutable|exceeded quota|not modelled(?:: [\w.[\]-]+(?=:))?|unknown field "[\w.[\]-]+"|Required value|the path "[^"]*" does not exist|error (?:parsing|validating)|illegal base64 data|line \d+/g

/** Returns what may be published of a command. Any further lines are its standard input. */
export function formatCommand(text: string, showsData = true): string {
  return filterCommand(text.trim().replace(RE_CONTINUATION, '').split('\n')[0]!.trim(), showsData)
}

/** The value of `--as`. Arguments after `--` belong to a container. */
export function findUser(command: string): string | undefined {
  const words = Array.from(command.matchAll(RE_WORD), ([word]) => word.replace(RE_QUOTE, ''))
  const args = words.slice(0, words.includes('--') ? words.indexOf('--') : undefined)

  return args.findLast((word, index) => word.startsWith('--as=') || args[index - 1] === '--as')?.replace('--as=', '')
}

export const isReadOnly = (text: string): boolean => RE_READ_ONLY.test(formatCommand(text))

function mentionsSecret(text: string, { manifests }: CommandResult): boolean {
  return [text, ...manifests].some(source => RE_SECRET.test(source))
}

function listSafeParts(error: string): string {
  return [...new Set(error.match(RE_SAFE_PARTS))].join(': ')
}

/** The simulator takes a command without `kubectl` too, so it reports another program as an unknown command. */
function explainOtherProgram(text: string, { error = '' }: CommandResult): string | undefined {
  const [, name] = RE_UNKNOWN_COMMAND.exec(error) ?? []
  const [program] = text.replace('$ ', '').trim().split(RE_WHITESPACE)
  return name === program ? `only kubectl is supported, not ${program}` : undefined
}

function formatStatus({ summary }: TracedMessage): string {
  return [summary.status, summary.reason].filter(Boolean).join(' ')
}

/** The refusal that ended the command. Before it creates an object, `kubectl apply` gets a 404 that ends nothing. */
function findRefusal({ error = '', responses }: CommandResult): TracedMessage | undefined {
  if (RE_UNMODELLED.test(error)) return undefined

  const refusals = responses.filter(({ summary }) => Number(summary.status) >= 400)
  const refusedWrite = refusals.findLast(({ summary }) => !READ_VERBS.includes(String(summary.verb)))
  return refusedWrite ?? (error.includes('Error from server') ? refusals.at(-1) : undefined)
}

/** `mustFail` is undefined where a command can't be marked. @throws SceneInputError unless the result is as marked */
export function checkResult(text: string, result: CommandResult, inputPath: string, mustFail?: boolean): void {
  const createError = (problem: string) =>
    new SceneInputError(`${inputPath}: "${formatCommand(text)}" ${problem}`.replace(RE_WHITESPACE, ' '))

  const { error } = result
  if (error === undefined) {
    if (mustFail) throw createError('succeeds. Remove the "! "')
    return
  }

  const otherProgram = explainOtherProgram(text, result)
  if (otherProgram) throw createError(`can't run: ${otherProgram}. Write the change as a kubectl command`)

  const refusal = findRefusal(result)
  const safeError = [refusal && formatStatus(refusal), listSafeParts(error)].filter(Boolean).join(': ')
  const message = mentionsSecret(text, result)
    ? safeError || 'the error is hidden, as it may quote a Secret'
    : error.replace(RE_QUOTED_OBJECT, '{…}').replace(RE_QUOTED_ARGUMENT, HIDDEN)
  if (RE_MISSING_FILE.test(error)) throw createError(`failed: ${message}. Add it to files`)
  // A real cluster would not fail in this way.
  if (RE_UNMODELLED.test(error)) throw createError(`failed: ${message}`)
  if (mustFail) return

  const fix =
    mustFail === false && (refusal || RE_SERVER_DOWN.test(error))
      ? '. To show the failure, start the command with "! "'
      : ''
  throw createError(`failed: ${message}${fix}`)
}

function describeError(text: string, result: CommandResult): string {
  const { error = '', manifests } = result
  if (manifests.length > 0 || mentionsSecret(text, result)) return listSafeParts(error)

  // A rejected value can come from an object that an earlier command has read from a file.
  const [message = ''] = error
    .replace(RE_QUOTED_ARGUMENT, HIDDEN)
    .replace(RE_ERROR_PREFIX, '')
    .replace(RE_PREAMBLE, '')
    .split(RE_MESSAGE_END)
  return truncateWords(message.replace(RE_WHITESPACE, ' '), MAX_MESSAGE_LENGTH)
}

function formatRequest({ summary: { verb, resource, name } }: TracedMessage): string {
  return `${verb} ${[String(resource).split('/')[0], name].filter(Boolean).join('/')}`
}

export function describeNoRevision(text: string, result: CommandResult): NoRevision {
  if (result.error === undefined) {
    const write = result.responses.findLast(({ summary }) => !READ_VERBS.includes(String(summary.verb)))
    return { isFailure: false, request: write && formatRequest(write) }
  }

  const refusal = findRefusal(result)
  return {
    isFailure: true,
    request: refusal && formatRequest(refusal),
    status: refusal && formatStatus(refusal),
    message: explainOtherProgram(text, result) ?? describeError(text, result),
  }
}
