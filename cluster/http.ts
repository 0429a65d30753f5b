/**
 * What one asks over the cluster's network, and what comes of it:
 * the same for programs in containers, `kubectl`, the API server and a page.
 */

export interface HttpRequest {
  method: string
  /** With the query. */
  path: string
  /** As the caller named the host, with the port if that isn't 80. */
  host: string
  headers?: Readonly<Record<string, string>>
  body?: string
}

export interface HttpAnswer {
  status: number
  /** The content type; `text/html` by default. */
  type?: string
  /** What the program calls itself. */
  server?: string
  body: string
}

/** Without a port: where the host is. Without `http`: whether anybody listens there. */
export interface Question {
  host: string
  port?: number
  http?: HttpRequest
  /** Instead of all that: which variables tell of the Services. */
  services?: true
}

/** A Service as variables tell of it. `created`: ms since 1970. */
export interface KnownService {
  name: string
  namespace: string
  address: string
  created: number
  ports: readonly { name?: string, port: number, protocol?: string }[]
}

/**
 * `outside`: the host is none of the cluster's, of which nobody here can say anything. `unreachable`:
 * nobody has that address any more.
 */
export interface Reply {
  outcome: 'answered' | 'refused' | 'unanswered' | 'unreachable' | 'unknown host' | 'outside'
  /** The host's full name and its addresses; the one that was called comes first. */
  name?: string
  addresses?: readonly string[]
  /** Who answered: `namespace/name` of the pod. */
  pod?: string
  http?: HttpAnswer
  services?: readonly KnownService[]
  variables?: Readonly<Record<string, string>>
}

/**
 * Sent as `Ask` to a node's kernel: a program there, or the API server, asks somebody by a name or an address.
 * The answer goes to `client` as `Reply`; none comes where a packet is lost.
 */
export interface AskMessage {
  id: number | string
  client: string
  source: string
  namespace: string
  question: Question
}
export interface ReplyMessage { id: number | string, reply: Reply }

const reasons: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  301: 'Moved Permanently',
  302: 'Found',
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
}

/** `404 Not Found`. */
export const statusText = (status: number): string => `${status} ${reasons[status] ?? ''}`.trimEnd()

/** The headers of an answer, in the order in which servers send them. */
export function headersOf(
  { type = 'text/html', server, body }: HttpAnswer,
  date: string,
): [name: string, value: string][] {
  return [
    ...(server ? [['Server', server] as [string, string]] : []),
    ['Date', date],
    ['Content-Type', type],
    ['Content-Length', String(new TextEncoder().encode(body).length)],
  ]
}

/** Whether a caller takes it as a success. */
export const isGood = ({ outcome, http }: Reply): boolean => outcome === 'answered' && (!http || http.status < 400)
