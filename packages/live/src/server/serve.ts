/** Serves a simulated cluster over HTTPS on localhost, for a real kubectl and client libraries. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Duplex } from 'node:stream'
import type { ApiRequest, ApiResponse, Unstructured } from '#cluster/apiserver'
import type { ClusterConnection, RemoteConnection, Simulation } from '#cluster/simulation'
import { Buffer } from 'node:buffer'
import { randomBytes } from 'node:crypto'
import { createServer } from 'node:https'
import { setTimeout as pause } from 'node:timers/promises'
import { startLocalServer } from '#cli/server'
import {
  createSimulatorFault,
  createStatusError,
  createStreamingError,
  getRequestInfo,
  isTrue,
  parseBearerToken,
  StatusError,
} from '#cluster/apiserver'
import { loadDescriptions } from '#cluster/openapi'
import { connect, followLog } from '#cluster/simulation'
import { followWallClock } from '../run-in-real-time.ts'
import { isAttachRequest, serveAttach } from './attach.ts'
import { checkAccess } from './authenticate.ts'
import { isExecRequest, serveExec } from './exec.ts'
import { isPortForwardRequest, servePortForward } from './port-forward.ts'
import { createSelfSignedCertificate } from './self-signed-certificate.ts'

export interface ServedCluster {
  url: string
  /** The PEM certificate that clients must trust. */
  certificate: string
  /** The administrator's bearer token. */
  token: string
  close: () => Promise<void>
}

type SendRequest = (apiRequest: ApiRequest) => Promise<ApiResponse>

/** Advances a cluster's time. `wake` is called after each request. */
export type ClusterClock = (
  cluster: Simulation,
  connection: ClusterConnection,
) => { wake: () => void; stop: () => void }

/** Higher than the API server's limit, so that the API server reports most oversized bodies itself. */
const MAX_BODY_BYTES = 4 * 1024 * 1024

async function readBody(request: IncomingMessage): Promise<string | Uint8Array | undefined> {
  const chunks: Buffer[] = []
  let length = 0
  for await (const chunk of request as AsyncIterable<Buffer>) {
    length += chunk.length
    if (length > MAX_BODY_BYTES)
      throw createStatusError(413, `Request entity too large: limit is ${MAX_BODY_BYTES}`, 'RequestEntityTooLarge')
    chunks.push(chunk)
  }
  const bytes = Buffer.concat(chunks)
  if (!length) return undefined
  return request.headers['content-type']?.startsWith('application/vnd.kubernetes.protobuf')
    ? new Uint8Array(bytes)
    : bytes.toString()
}

/**
 * Converts a request for the simulator. The admin token is already verified, and is dropped because the simulator
 * doesn't know it.
 */
function toApiRequest({ method = 'GET', url = '/', headers }: IncomingMessage, body?: string | Uint8Array): ApiRequest {
  const { authorization, host, connection, ...rest } = headers
  const stringHeaders = Object.fromEntries(Object.entries(rest).map(([name, value]) => [name, String(value)]))
  return { method, path: url, headers: stringHeaders, ...(body !== undefined && { body }) }
}

/** Encodes a header value as UTF-8 bytes, as Go does. Warnings can quote non-ASCII field names. */
const encodeHeaderValue = (text: string) => Buffer.from(text.replaceAll(/\p{Cc}/gu, ' ')).toString('latin1')

function writeResponse(response: ServerResponse, { status, headers = {}, body, watch }: ApiResponse): void {
  const text = typeof body === 'string' ? body : JSON.stringify(body)
  const encodedHeaders = Object.entries(headers).map(
    ([name, value]) => [name, Array.isArray(value) ? value.map(encodeHeaderValue) : encodeHeaderValue(value)] as const,
  )
  response.writeHead(status, { 'content-type': 'application/json', ...Object.fromEntries(encodedHeaders) })
  if (watch) response.flushHeaders()
  else response.end(text)
}

/** Turns an error into this request's response, so that other requests are unaffected. */
function writeError(response: ServerResponse, error: unknown): void {
  if (response.headersSent) return void response.destroy()
  // The request body may not have been fully read.
  response.shouldKeepAlive = false
  writeResponse(response, (error instanceof StatusError ? error : createSimulatorFault(error)).response)
}

/**
 * Returns a 403 response if the caller may not exec, attach or port-forward. As upstream, this precedes the upgrade.
 */
async function checkStreamPermission(
  sendRequest: SendRequest,
  { url = '' }: IncomingMessage,
): Promise<ApiResponse | undefined> {
  const [path] = /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/(?:exec|attach|portforward)(?=\?|$)/.exec(url) ?? []
  // The request names no command, so nothing runs.
  const answer = path === undefined ? undefined : await sendRequest({ method: 'POST', path })
  return answer?.status === 403 ? answer : undefined
}

/** Rejects a forbidden or unsupported protocol upgrade and closes the connection. */
function rejectUpgrade(socket: Duplex, { url = '' }: IncomingMessage, rejection?: ApiResponse): void {
  const { status, body } =
    rejection ?? createStreamingError(/\/(exec|attach|portforward|proxy)(?:[/?]|$)/.exec(url)?.[1] ?? 'this').response
  const text = JSON.stringify(body)
  socket.end(
    `HTTP/1.1 ${status} Refused\r\ncontent-type: application/json\r\n` +
      `content-length: ${Buffer.byteLength(text)}\r\nconnection: close\r\n\r\n${text}`,
  )
}

/** Serves a cluster on 127.0.0.1, in real time unless another clock is given. See `serveConnection`. */
export async function serveCluster(
  cluster: Simulation,
  { port = 0, clock = followWallClock as ClusterClock } = {},
): Promise<ServedCluster & { line: RemoteConnection }> {
  const connection = connect(cluster)
  const line = { open: connection.open, ...clock(cluster, connection) }
  return { ...(await serveConnection(line, port)), line }
}

/**
 * Serves a cluster connection on 127.0.0.1. Port 0 picks a free port.
 * @throws Node's error (EADDRINUSE, EACCES) if the port is unavailable
 */
export async function serveConnection(line: RemoteConnection, port = 0): Promise<ServedCluster> {
  const certificate = await createSelfSignedCertificate()
  const token = randomBytes(24).toString('base64url')
  const server = createServer(certificate)
  const getPort = () => (server.address() as AddressInfo).port

  /** Service account tokens issued by this server. Any other token is rejected as forged. */
  const issued = new Set<string>()
  /** Copies the caller's service account token and impersonation (`--as`) headers to each derived request. */
  const applyIdentity = ({ headers }: IncomingMessage, apiRequest: ApiRequest): ApiRequest => {
    const isAccount = issued.has(parseBearerToken(headers.authorization ?? '') ?? '')
    const identityHeaders = Object.entries(headers)
      .filter(([name]) => name.startsWith('impersonate-') || (isAccount && name === 'authorization'))
      .map(([name, value]) => [name, String(value)])
    return { ...apiRequest, headers: { ...apiRequest.headers, ...Object.fromEntries(identityHeaders) } }
  }
  const recordIssuedToken = ({ status, body }: ApiResponse) => {
    if (status === 201 && typeof body !== 'string' && body.kind === 'TokenRequest') issued.add(body.status.token)
  }

  const sendRequest = (apiRequest: ApiRequest) =>
    new Promise<ApiResponse>((resolve, reject) => {
      line.open(apiRequest, { answer: resolve, end: () => reject(new Error('the API server is gone')) })
      line.wake()
    })

  async function handleRequest(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const rejection = checkAccess(request, token, getPort(), issued)
    if (rejection) return writeResponse(response, rejection)
    const apiRequest = applyIdentity(request, toApiRequest(request, await readBody(request)))
    const { subresource, query } = getRequestInfo(apiRequest)
    if (subresource === 'log' && apiRequest.method === 'GET' && isTrue(query.follow))
      return streamLog(apiRequest.path, response, each => sendRequest(applyIdentity(request, each)))
    const describe = apiRequest.path.startsWith('/openapi/v3/') ? await loadDescriptions() : undefined
    const close = line.open(apiRequest, {
      answer: apiResponse => {
        try {
          recordIssuedToken(apiResponse)
          writeResponse(
            response,
            describe && apiResponse.status === 200
              ? { ...apiResponse, body: describe(apiRequest.path, apiResponse.body as Unstructured) }
              : apiResponse,
          )
        } catch (error) {
          writeError(response, error)
        }
      },
      event: event => response.write(`${JSON.stringify(event)}\n`),
      end: () => (response.headersSent ? response.end() : response.destroy()),
    })
    response.on('close', () => {
      close()
      line.wake()
    })
    line.wake()
  }

  async function streamLog(path: string, response: ServerResponse, sendRequest: SendRequest): Promise<void> {
    const log = followLog(sendRequest, path, () => pause(1_000))
    let chunk = await log.next()
    if (chunk.done && chunk.value) return writeResponse(response, chunk.value)
    response.writeHead(200, { 'content-type': 'text/plain' })
    while (!chunk.done && !response.destroyed) {
      response.write(chunk.value.map(line => `${line}\n`).join(''))
      chunk = await log.next()
    }
    response.end()
  }

  server.on('request', (request, response) => {
    response.on('error', () => {})
    handleRequest(request, response).catch(error => writeError(response, error))
  })
  server.on('upgrade', (request, socket, head) => {
    // The client may disconnect while the permission check is pending.
    socket.on('error', () => {})
    handleUpgrade(request, socket, head).catch(() => socket.destroy())
  })
  async function handleUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    const sendAsCaller: SendRequest = apiRequest => sendRequest(applyIdentity(request, apiRequest))
    const rejection =
      checkAccess(request, token, getPort(), issued) ?? (await checkStreamPermission(sendAsCaller, request))
    if (!rejection && isExecRequest(request)) serveExec(sendAsCaller, request, socket, head)
    else if (!rejection && isAttachRequest(request)) serveAttach(sendAsCaller, request, socket, head)
    else if (!rejection && isPortForwardRequest(request)) servePortForward(sendAsCaller, request, socket, head)
    else rejectUpgrade(socket, request, rejection)
  }
  const { close } = await startLocalServer(server, { port }).catch(error => {
    line.stop()
    throw error
  })
  return {
    url: `https://127.0.0.1:${getPort()}`,
    certificate: certificate.cert,
    token,
    close() {
      line.stop()
      return close()
    },
  }
}
