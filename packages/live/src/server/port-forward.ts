/**
 * `kubectl port-forward`. Each forwarded connection arrives as two streams: data and errors.
 * Models staging/src/k8s.io/kubelet/pkg/cri/streaming/portforward/httpstream.go
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import type { HttpRequest, NetworkReply } from '#cluster/simulation'
import type { SendRequest } from './websocket-channels.ts'
import { Buffer } from 'node:buffer'
import { createServer } from 'node:http'
import { createWebSocketStream, WebSocketServer } from 'ws'
import { portForwardHeader } from '#cluster/apiserver'
import { getResponseHeaders } from '#cluster/simulation'
import { acceptStreams } from './spdy.ts'

const PROTOCOL = 'SPDY/3.1+portforward.k8s.io'
const sockets = new WebSocketServer({ noServer: true, handleProtocols: () => PROTOCOL })

export function isPortForwardRequest({ url = '', headers }: IncomingMessage): boolean {
  return (
    /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/portforward(?:\?|$)/.test(url) &&
    headers['sec-websocket-protocol']?.includes(PROTOCOL) === true
  )
}

async function readHttpRequest(message: IncomingMessage): Promise<HttpRequest> {
  const chunks: Buffer[] = []
  for await (const chunk of message as AsyncIterable<Buffer>) chunks.push(chunk)
  const {
    method = 'GET',
    url: path = '/',
    headers: { host = '', connection, ...headers },
  } = message
  return {
    method,
    path,
    host,
    headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, String(value)])),
    ...(chunks.length && { body: Buffer.concat(chunks).toString() }),
  }
}

/** Upgrades the connection and serves the port-forward session. */
export function servePortForward(
  sendRequest: SendRequest,
  request: IncomingMessage,
  connection: Duplex,
  head: Buffer,
): void {
  const path = request.url!
  // A slash isn't valid in a subprotocol name, so `ws` would reject the original.
  request.headers['sec-websocket-protocol'] = 'portforward.k8s.io'
  sockets.handleUpgrade(request, connection, head, socket => {
    /** Keyed by request ID. */
    const errorStreams = new Map<string, Duplex>()
    const fail = (requestId: string, reason: string) => errorStreams.get(requestId)?.end(reason)

    async function handleRequest(
      requestId: string,
      port: number,
      message: IncomingMessage,
      response: ServerResponse,
    ): Promise<void> {
      const http = await readHttpRequest(message)
      const { status, body } = await sendRequest({
        method: 'GET',
        path,
        headers: { [portForwardHeader]: '1' },
        body: { port, http },
      })
      const reply = body as NetworkReply & { message?: string }
      if (status >= 300 || reply.outcome !== 'answered') {
        fail(
          requestId,
          status >= 300
            ? (reply.message ?? '')
            : `error forwarding port ${port} to pod: failed to execute portforward in network namespace: failed to ` +
                `connect to localhost:${port} inside namespace: dial tcp4 127.0.0.1:${port}: connect: connection refused`,
        )
        return void response.destroy()
      }
      const httpResponse = reply.http!
      response.sendDate = true
      response.writeHead(
        httpResponse.status,
        Object.fromEntries(getResponseHeaders(httpResponse, '').filter(([name]) => name !== 'Date')),
      )
      response.end(http.method === 'HEAD' ? undefined : httpResponse.body)
    }

    acceptStreams(createWebSocketStream(socket), ({ streamtype, port = '', requestid = '' }, stream) => {
      if (streamtype === 'error') return void errorStreams.set(requestid, stream)
      const server = createServer((message, response) => {
        handleRequest(requestid, Number(port), message, response).catch((error: Error) =>
          fail(requestid, error.message),
        )
      })
      server.on('clientError', () => {
        fail(requestid, 'not modelled: protocols other than HTTP')
        stream.destroy()
      })
      stream.on('close', () => {
        fail(requestid, '')
        errorStreams.delete(requestid)
      })
      server.emit('connection', stream)
    })
  })
}
