/**
 * `kubectl exec` over a WebSocket.
 * Models staging/src/k8s.io/kubelet/pkg/cri/streaming/remotecommand/exec.go
 */
import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import type { RawData, WebSocket } from 'ws'
import type { Unstructured } from '#cluster/apiserver'
import type { SendRequest } from './websocket-channels.ts'
import { Buffer } from 'node:buffer'
import { randomBytes } from 'node:crypto'
import { execHeader } from '#cluster/apiserver'
import { decodeBytes } from '#cluster/kubelet'
import {
  CHANNEL,
  channelSockets,
  closeWithStatus,
  createFailureStatus,
  sendToChannel,
  SUCCESS_STATUS,
} from './websocket-channels.ts'

export function isExecRequest({ url = '', headers }: IncomingMessage): boolean {
  return (
    /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/exec\?/.test(url) && headers.upgrade?.toLowerCase() === 'websocket'
  )
}

interface ExecResult {
  says: { text: string; isError?: boolean }[]
  code?: number
  error?: string
  state: Unstructured
}

/** Runs a command and sends its output. Returns no status if the command keeps running. */
async function runOnce(
  sendRequest: SendRequest,
  socket: WebSocket,
  path: string,
  body: Unstructured,
  isTerminal: boolean,
): Promise<{ status?: Unstructured; state?: Unstructured }> {
  const response = await sendRequest({ method: 'POST', path, headers: { [execHeader]: '1' }, body })
  if (response.status >= 300) return { status: response.body as Unstructured }
  const { says, code, error, state } = response.body as ExecResult & Unstructured
  for (const { text, isError } of says) {
    sendToChannel(
      socket,
      isError && !isTerminal ? CHANNEL.errors : CHANNEL.output,
      isTerminal ? text.replaceAll('\n', '\r\n') : text,
    )
  }
  if (error) {
    return {
      status: createFailureStatus(
        'error executing command in container: failed to exec in container: ' +
          `failed to start exec "${randomBytes(32).toString('hex')}": ` +
          `OCI runtime exec failed: exec failed: unable to start container process: ${error}`,
        'InternalError',
      ),
      state,
    }
  }
  if (code === undefined) return { state }
  const causes = [{ reason: 'ExitCode', message: String(code) }]
  return {
    state,
    status: code
      ? createFailureStatus(`command terminated with non-zero exit code: exit status ${code}`, 'NonZeroExitCode', {
          causes,
        })
      : SUCCESS_STATUS,
  }
}

/**
 * Starts an interactive shell that runs one command per line and keeps its state between them. `onExit` receives the
 * exit code.
 */
export function startShellSession(
  sendRequest: SendRequest,
  socket: WebSocket,
  path: string,
  onExit: (code: number) => Promise<void> = async () => {},
): (text: string) => Promise<void> {
  let [line, state]: [string, Unstructured | undefined] = ['', undefined]
  const printPrompt = () => sendToChannel(socket, CHANNEL.output, `${state?.cwd ?? '/'} # `)
  const toExecPath = (text: string) =>
    path
      .replaceAll(/&?command=[^&]*/g, '')
      .concat(['sh', '-c', text].map(word => `&command=${encodeURIComponent(word)}`).join(''))
  printPrompt()
  return async text => {
    for (const key of text) {
      if (key === '\x04' && !line) {
        await onExit(0)
        return closeWithStatus(socket, SUCCESS_STATUS)
      }
      if (key === '\x03' || key === '\r' || key === '\n') {
        sendToChannel(socket, CHANNEL.output, key === '\x03' ? '^C\r\n' : '\r\n')
        const commandLine = key === '\x03' ? '' : line.trim()
        line = ''
        if (/^exit(?:\s|$)/.test(commandLine)) {
          await onExit(Number(commandLine.slice(5)) || 0)
          return closeWithStatus(socket, SUCCESS_STATUS)
        }
        if (commandLine)
          state =
            (await runOnce(sendRequest, socket, toExecPath(commandLine), state ? { state } : {}, true)).state ?? state
        printPrompt()
      } else if (key === '\x7F') {
        sendToChannel(socket, CHANNEL.output, line && '\b \b')
        line = line.slice(0, -1)
      } else if (key >= ' ') {
        line += key
        sendToChannel(socket, CHANNEL.output, key)
      }
    }
  }
}

/** Upgrades the connection and serves the exec session. */
export function serveExec(sendRequest: SendRequest, request: IncomingMessage, connection: Duplex, head: Buffer): void {
  channelSockets.handleUpgrade(request, connection, head, socket => {
    const path = request.url!
    const query = new URLSearchParams(path.split('?')[1])
    const isEnabled = (name: string) => query.get(name) === 'true'
    const args = query.getAll('command')
    const writeToShell =
      isEnabled('tty') && isEnabled('stdin') && args.length === 1 && /(?:^|\/)(?:ba|a|da)?sh$/.test(args[0]!)
        ? startShellSession(sendRequest, socket, path)
        : undefined
    const input: Buffer[] = []
    let queue = Promise.resolve()
    const enqueue = (job: () => Promise<void>) => {
      queue = queue
        .then(job)
        .catch((error: Error) => closeWithStatus(socket, createFailureStatus(error.message, 'InternalError')))
    }
    const runCommand = () =>
      enqueue(async () => {
        const { status } = await runOnce(
          sendRequest,
          socket,
          path,
          { input: decodeBytes(Buffer.concat(input)) },
          isEnabled('tty'),
        )
        if (status) closeWithStatus(socket, status)
      })
    socket.on('error', () => {})
    socket.on('message', (data: RawData) => {
      const bytes = Buffer.isBuffer(data)
        ? data
        : Buffer.concat([data].flat().map(each => Buffer.from(each as ArrayBuffer)))
      const text = bytes.subarray(1)
      if (bytes[0] === CHANNEL.close && !writeToShell) runCommand()
      else if (bytes[0] === CHANNEL.input && writeToShell) enqueue(() => writeToShell(text.toString()))
      else if (bytes[0] === CHANNEL.input) input.push(text)
    })
    if (!isEnabled('stdin')) runCommand()
    else if (!writeToShell && isEnabled('tty')) runCommand()
  })
}
