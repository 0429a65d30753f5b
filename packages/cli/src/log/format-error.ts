import type { Problem } from './format-problems.ts'
import process from 'node:process'
import { inspect, stripVTControlCharacters } from 'node:util'
import { getErrorCode, isExpectedSystemError, UserError } from '#base/errors'
import { ArticleError, formatDiagnostic } from '#compiler/utils'
import { describeFileError } from './describe-file-error.ts'
import { formatProblem, parseProblem } from './format-problems.ts'
import { BlockedError } from './publication-gate.ts'

/** An error as plain data. Structured cloning would drop its class and its `code`. */
export interface SerializedError {
  isUserError: boolean
  name: string
  message: string
  stack?: string
  cause?: SerializedError
}

/** Stops a `cause` chain that is circular. */
const MAX_CAUSES = 10

/** Returns undefined if the error is unexpected, which means a bug in Podium. */
function getUserMessage(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined
  if (error instanceof ArticleError) return formatDiagnostic(error)
  if (getErrorCode(error).startsWith('ERR_PARSE_ARGS')) return error.message.split('. ')[0]
  // Rolldown wraps the errors that plugins throw.
  if ('errors' in error && Array.isArray(error.errors) && !getErrorCode(error)) return getUserMessage(error.errors[0])
  // citty colours the names in its messages.
  if (error.name === 'CLIError') return stripVTControlCharacters(error.message)
  // By name: an error from a crashed worker or Vite's module runner has another class.
  if (error.name === 'UserError') return error.message
  return isExpectedSystemError(error) ? (describeFileError(error) ?? error.message) : undefined
}

export function serializeError(error: unknown, depth = 0): SerializedError {
  // The work failed, and then so did closing a `using` resource. The first error is the cause.
  if (error instanceof SuppressedError) return serializeError(error.suppressed, depth)
  if (!(error instanceof Error))
    return { isUserError: false, name: 'Error', message: typeof error === 'string' ? error : inspect(error) }
  const userMessage = getUserMessage(error)
  return {
    isUserError: userMessage !== undefined,
    name: error.name,
    message: userMessage ?? error.message,
    stack: error.stack,
    cause: error.cause === undefined || depth >= MAX_CAUSES ? undefined : serializeError(error.cause, depth + 1),
  }
}

export function deserializeError({ isUserError, name, message, stack, cause }: SerializedError): Error {
  const options = cause && { cause: deserializeError(cause) }
  const error = isUserError ? new UserError(message, options) : Object.assign(new Error(message, options), { name })
  return Object.assign(error, { stack })
}

function formatStack({ name, message, stack, cause }: SerializedError): string {
  return `${stack ?? `${name}: ${message}`}${cause ? `\nCaused by: ${formatStack(cause)}` : ''}`
}

function describeError(error: SerializedError, isDebug: boolean): Problem {
  if (error.isUserError) return parseProblem('error', error.message)
  const hint = isDebug ? '' : '. Run again with --debug to see the stack trace'
  return {
    severity: 'error',
    message: `this is a bug in Podium (${error.name}: ${error.message.split('\n')[0]})${hint}`,
  }
}

function toProblem(error: unknown): Problem {
  const serialized = serializeError(error)
  const code = error instanceof ArticleError ? error.code : serialized.isUserError ? 'invalid-input' : 'internal-error'
  return { ...describeError(serialized, false), code }
}

export function toProblems(error: unknown): Problem[] {
  if (error instanceof BlockedError) return error.problems
  if (!(error instanceof ArticleError)) return [toProblem(error)]
  const others = error.others.map(({ line, message, code }) => new ArticleError(error.file, line, message, code))
  return [error, ...others].map(toProblem)
}

/** Formats an error as `[file:line: ]error: message`. In debug mode, its stack and its `cause` chain follow. */
export function formatError(error: unknown, isDebug = process.env.PODIUM_DEBUG === '1'): string {
  if (error instanceof BlockedError) return error.message

  const serialized = serializeError(error)
  const summary = formatProblem(describeError(serialized, isDebug))
  return isDebug ? `${summary}\n${formatStack(serialized)}` : summary
}
