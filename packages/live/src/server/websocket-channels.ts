/**
 * The WebSocket protocol of `exec` and `attach`: the first byte of each message is its channel number.
 * Models staging/src/k8s.io/apimachinery/pkg/util/remotecommand/constants.go (v5.channel.k8s.io)
 */
import type { WebSocket } from 'ws'
import type { ApiRequest, ApiResponse, Unstructured } from '#cluster/apiserver'
import { Buffer } from 'node:buffer'
import { WebSocketServer } from 'ws'
import { encodeText } from '#cluster/kubelet'

export const CHANNEL = { input: 0, output: 1, errors: 2, status: 3, close: 255 }
const PROTOCOLS = ['v5.channel.k8s.io', 'v4.channel.k8s.io']

export const channelSockets = new WebSocketServer({
  noServer: true,
  maxPayload: 4 * 1024 * 1024,
  handleProtocols: offered => PROTOCOLS.find(each => offered.has(each)) ?? false,
})

export type SendRequest = (request: ApiRequest) => Promise<ApiResponse>

export const SUCCESS_STATUS = { metadata: {}, status: 'Success' }
export function createFailureStatus(message: string, reason: string, details?: Unstructured) {
  return {
    metadata: {},
    status: 'Failure',
    message,
    reason,
    ...(details && { details }),
    code: 500,
  }
}

export function sendToChannel(socket: WebSocket, to: number, text: string): void {
  if (text) socket.send(Buffer.concat([Buffer.from([to]), encodeText(text)]))
}

/** Sends the final status and closes the socket. */
export function closeWithStatus(socket: WebSocket, status: Unstructured): void {
  sendToChannel(socket, CHANNEL.status, JSON.stringify(status))
  socket.close(1000)
}
