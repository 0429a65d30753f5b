/** The context of a running command: its arguments, its output streams and its API client. */
import type { ApiRequest } from '../apiserver/request-info.ts'
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { WatchEvent } from '../apiserver/watchers.ts'
import type { KubectlApi, KubectlWorkspace } from './api.ts'
import type { ParsedFlags } from './flags.ts'
import { ApiStatusError, UsageError } from './errors.ts'

export interface CommandContext {
  api: KubectlApi
  args: string[]
  flags: ParsedFlags
  /** The arguments after `--`. */
  trailingArgs: string[]
  /** Standard input: the text below the command line. */
  input?: string
  /** The default namespace for objects that don't specify one. */
  namespace: string
  print: (line: string) => void
  /** Prints without a final line break. */
  write: (text: string) => void
  /** Prints to standard error. */
  warn: (line: string) => void
  signal: AbortSignal
  workspace?: KubectlWorkspace
  /** When `--timeout` expires, in the cluster's Unix ms. */
  deadline?: number
  /** Warnings already printed, so that each appears once. */
  warned: Set<string>
  /** Errors that don't stop the command. They are printed at its end, and make it fail. */
  errors: unknown[]
}

export interface KubectlCommand {
  flags: string
  run: (context: CommandContext) => Promise<void>
}

export type HttpMethod = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'

export interface ApiCallOptions {
  body?: unknown
  /** `application/json` by default. */
  type?: string
  accept?: string
  /** Describes the operation in an error message, such as `error when creating "STDIN"`. */
  what?: string
}

/** Sends an API request and prints its warnings. `T` is the type of the response. @throws {ApiStatusError} */
export async function callApi<T = Unstructured>(
  context: CommandContext,
  method: HttpMethod,
  path: string,
  { body, type, accept, what }: ApiCallOptions = {},
): Promise<T> {
  const headers = { ...(type && { 'content-type': type }), ...(accept && { accept }) }
  const request: ApiRequest = { method, path, headers, ...(body !== undefined && { body }) }
  const response = await context.api.ask(request)
  for (const warning of [response.headers?.warning ?? []].flat()) {
    const text = /^299 \S+ "(.*)"$/s.exec(warning)?.[1]?.replaceAll(/\\(.)/g, '$1') ?? warning
    if (!context.warned.has(text)) context.warn(`Warning: ${text}`)
    context.warned.add(text)
  }
  if (response.status >= 300) throw new ApiStatusError(response, what)
  return response.body as T
}

/** Yields the current objects of a collection as ADDED events, then its watch events. @throws when the watch ends */
export async function* listAndWatch(
  context: CommandContext,
  path: string,
  fieldSelector: string,
  { timeoutSubject = '', endsIfEmpty = false } = {},
): AsyncGenerator<WatchEvent> {
  const selected = `${path}?fieldSelector=${encodeURIComponent(fieldSelector)}`
  const listed = await callApi(context, 'GET', selected)
  if (endsIfEmpty && listed.items.length === 0) return
  for (const object of listed.items) yield { type: 'ADDED', object }
  const { api, deadline } = context
  const timeout =
    deadline === undefined ? '' : `&timeoutSeconds=${Math.max(1, Math.ceil((deadline - api.now()) / 1000))}`
  // Watch from the list's resourceVersion, so that no event is missed or repeated.
  yield* context.api.watch(
    { method: 'GET', path: `${selected}&resourceVersion=${listed.metadata.resourceVersion}&watch=true${timeout}` },
    context.signal,
  )
  throw new UsageError(
    deadline !== undefined && api.now() >= deadline
      ? `timed out waiting for the condition${timeoutSubject && ` on ${timeoutSubject}`}`
      : 'the watch was closed',
  )
}

/** Builds a query string that starts with `?`, omitting empty parameters. */
export function formatQuery(parameters: Record<string, string | number | undefined>): string {
  const entries = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== '')
  return entries.length ? `?${entries.map(([name, value]) => `${name}=${encodeURIComponent(value!)}`).join('&')}` : ''
}
