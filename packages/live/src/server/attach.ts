/**
 * `kubectl attach` and `kubectl run -it`: connects to the input and output of a container's main process.
 * Models staging/src/k8s.io/kubelet/pkg/cri/streaming/remotecommand/attach.go
 */
import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import type { RawData } from 'ws'
import type { Unstructured } from '#cluster/apiserver'
import type { SendRequest } from './websocket-channels.ts'
import { Buffer } from 'node:buffer'
import { setTimeout as pause } from 'node:timers/promises'
import { execHeader } from '#cluster/apiserver'
import { isShell } from '#cluster/kubelet'
import { followLog } from '#cluster/simulation'
import { startShellSession } from './exec.ts'
import {
  CHANNEL,
  channelSockets,
  closeWithStatus,
  createFailureStatus,
  sendToChannel,
  SUCCESS_STATUS,
} from './websocket-channels.ts'

export function isAttachRequest({ url = '', headers }: IncomingMessage): boolean {
  return (
    /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/attach(?:\?|$)/.test(url) &&
    headers.upgrade?.toLowerCase() === 'websocket'
  )
}

/** For a container this new, earlier output is sent too, since the user has probably just started it. */
const RECENT_START_SECONDS = 5

/** Upgrades the connection and serves the attach session. */
export function serveAttach(
  sendRequest: SendRequest,
  request: IncomingMessage,
  connection: Duplex,
  head: Buffer,
): void {
  channelSockets.handleUpgrade(request, connection, head, socket => {
    const [pathname = '', search] = request.url!.split('?')
    const query = new URLSearchParams(search)
    const isTerminal = query.get('tty') === 'true'
    const path = pathname.replace(/attach$/, '')
    let writeInput: ((text: string) => Promise<void>) | undefined
    let queue = Promise.resolve()
    const pendingInput: string[] = []
    const enqueueInput = (text: string) => {
      queue = queue
        .then(() => writeInput!(text))
        .catch((error: Error) => closeWithStatus(socket, createFailureStatus(error.message, 'InternalError')))
    }
    socket.on('error', () => {})
    socket.on('message', (data: RawData) => {
      const bytes = Buffer.isBuffer(data)
        ? data
        : Buffer.concat([data].flat().map(each => Buffer.from(each as ArrayBuffer)))
      if (bytes[0] === CHANNEL.input)
        writeInput ? enqueueInput(bytes.subarray(1).toString()) : pendingInput.push(bytes.subarray(1).toString())
    })

    async function start(): Promise<void> {
      const { status, body } = await sendRequest({ method: 'GET', path: path.slice(0, -1) })
      const pod = body as Unstructured
      const name = query.get('container') ?? pod.spec?.containers[0].name
      const container = pod.spec?.containers.find((each: Unstructured) => each.name === name)
      const { running } = pod.status?.containerStatuses?.find((each: Unstructured) => each.name === name)?.state ?? {}
      if (status >= 300 || !container || !running) {
        return closeWithStatus(
          socket,
          status >= 300
            ? pod
            : createFailureStatus(`container ${name} not found in pod ${pod.metadata.name}`, 'BadRequest'),
        )
      }
      if (query.get('stdin') === 'true' && isTerminal && isShell(container)) {
        const exec = `${path}exec?container=${name}`
        writeInput = startShellSession(sendRequest, socket, exec, async code => {
          await sendRequest({
            method: 'POST',
            path: `${exec}&command=sh&command=-c&command=exit%20${code}`,
            headers: { [execHeader]: '1' },
            body: { attached: true },
          })
        })
        pendingInput.splice(0).forEach(enqueueInput)
        return
      }
      const lastLine = await sendRequest({
        method: 'GET',
        path: `${path}log?container=${name}&timestamps=true&tailLines=1`,
      })
      const since =
        Date.parse(running.startedAt) >
        Date.parse(/^\S+/.exec(String(lastLine.body))?.[0] ?? running.startedAt) - RECENT_START_SECONDS * 1000
          ? ''
          : '&sinceSeconds=1'
      const log = followLog(sendRequest, `${path}log?container=${name}${since}`, () => pause(500))
      for (let chunk = await log.next(); !chunk.done && socket.readyState === socket.OPEN; chunk = await log.next())
        sendToChannel(socket, CHANNEL.output, chunk.value.map(line => `${line}${isTerminal ? '\r\n' : '\n'}`).join(''))
      closeWithStatus(socket, SUCCESS_STATUS)
    }
    start().catch((error: Error) => closeWithStatus(socket, createFailureStatus(error.message, 'InternalError')))
  })
}
