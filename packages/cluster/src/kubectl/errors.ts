/**
 * Errors, formatted as kubectl prints them.
 * Models staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go (checkErr, StandardErrorMessage)
 */
import type { ApiResponse, Unstructured } from '../apiserver/status-errors.ts'

/** An invalid command line. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
}

/** A usage error after which kubectl points to the command's help. Models UsageErrorf. */
export class ArgumentError extends UsageError {}

/** Printed without `error: ` if it is one of several errors. Models MultipleErrors. */
export class AggregatedError extends UsageError {}

/** The real kubectl can do this, and the built-in one can't. */
export class NotModelledError extends UsageError {
  constructor(what: string) {
    super(`not modelled: ${what}`)
  }
}

/** A command in a container failed, and kubectl exits with its code. */
export class ExitCodeError extends Error {
  override readonly name = 'ExitCodeError'
  readonly code: number

  constructor(message: string, code: number) {
    super(message)
    this.code = code
  }
}

/** An error response from the API server. `what` describes the operation, such as `error when creating "STDIN"`. */
export class ApiStatusError extends Error {
  override readonly name = 'ApiStatusError'
  readonly status: Unstructured
  readonly what?: string

  constructor({ status: code, body }: ApiResponse, what?: string) {
    const status = typeof body === 'string' ? { message: body.trim(), code } : body
    super(status.message)
    this.status = status
    this.what = what
  }
}

export function isNotFound(error: unknown): error is ApiStatusError {
  return error instanceof ApiStatusError && error.status.reason === 'NotFound'
}

/** Formats a single cause inline, and several as a list. */
function formatCauses(start: string, causes: readonly string[]): string {
  const unique = [...new Set(causes)]
  return unique.length === 1 ? `${start}${unique[0]}` : [start, ...unique.map(cause => `* ${cause}`)].join('\n')
}

export function formatKubectlError(error: unknown): string {
  if (error instanceof ExitCodeError || error instanceof NotModelledError) return error.message
  if (!(error instanceof ApiStatusError)) return `error: ${error instanceof Error ? error.message : String(error)}`
  const {
    status: { reason, details, message },
    what,
  } = error
  if (reason === 'Invalid') {
    // A patch can be invalid before there is a named object.
    const isNamed = details?.kind || details?.name
    const start = isNamed
      ? `The ${details.kind} ${JSON.stringify(details.name ?? '')} is invalid`
      : 'The request is invalid'
    const causes = details?.causes?.map((cause: Unstructured) => `${cause.field}: ${cause.message}`)
    if (causes?.length) return formatCauses(`${start}: `, causes)
    return isNamed || !message ? start : `${start}: ${message}`
  }
  if (reason === 'Unauthorized') return `error: You must be logged in to the server (${message})`
  return `Error from server${reason ? ` (${reason})` : ''}: ${what ? `${what}: ` : ''}${message}`
}

/** Formats the errors that a command collected, one per line. */
export function formatKubectlErrors(errors: readonly unknown[]): string {
  return errors
    .map(error => (errors.length > 1 && error instanceof AggregatedError ? error.message : formatKubectlError(error)))
    .join('\n')
}
