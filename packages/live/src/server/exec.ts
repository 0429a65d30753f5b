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

function createExitStatus(code: number): Unstructured {
  if (code === 0) return SUCCESS_STATUS

  const message = `command terminated with non-zero exit code: exit status ${code}`
  return createFailureStatus(message, 'NonZeroExitCode', { causes: [{ reason: 'ExitCode', message: String(code) }] })
}

/** Runs a command and sends its output. Returns no status if the command keeps running. */
async function execCommand(
  sendRequest: SendRequest,
  socket: WebSocket,
  path: string,
  body: Unstructured,
  isTty: boolean,
): Promise<{ status?: Unstructured; state?: Unstructured }> {
  const response = await sendRequest({ method: 'POST', path, headers: { [execHeader]: '1' }, body })
  if (response.status >= 300) return { status: response.body as Unstructured }
  const { says: output, code, error, state } = response.body as ExecResult & Unstructured
  for (const { text, isError } of output) {
    sendToChannel(
      socket,
      isError && !isTty ? CHANNEL.errors : CHANNEL.output,
      isTty ? text.replaceAll('\n', '\r\n') : text,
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
  return code === undefined ? { state } : { state, status: createExitStatus(code) }
}

/**
 * Starts an interactive shell that runs one command per line and keeps its state between them. The exit code goes
 * to `onExit` if the shell is the container's main process, and otherwise to the client.
 */
export function startShellSession(
  sendRequest: SendRequest,
  socket: WebSocket,
  path: string,
  onExit?: (code: number) => Promise<void>,
): (text: string) => Promise<void> {
  let line = ''
  let state: Unstructured = {}
  const printPrompt = () => sendToChannel(socket, CHANNEL.output, `${state.cwd ?? '/'} # `)
  const toExecPath = (commandLine: string) =>
    path
      .replaceAll(/&?command=[^&]*/g, '')
      .concat(['sh', '-c', commandLine].map(arg => `&command=${encodeURIComponent(arg)}`).join(''))
  printPrompt()
  return async text => {
    for (const char of text) {
      if (char === '\x04' && !line) {
        await onExit?.(0)
        return closeWithStatus(socket, SUCCESS_STATUS)
      }
      if (char === '\x03' || char === '\r' || char === '\n') {
        sendToChannel(socket, CHANNEL.output, char === '\x03' ? '^C\r\n' : '\r\n')
        const commandLine = char === '\x03' ? '' : line.trim()
        line = ''
        if (/^exit(?:\s|$)/.test(commandLine)) {
          const code = Number(commandLine.slice(5)) || 0
          await onExit?.(code)
          return closeWithStatus(socket, onExit ? SUCCESS_STATUS : createExitStatus(code))
        }
        if (commandLine)
          state = (await execCommand(sendRequest, socket, toExecPath(commandLine), { state }, true)).state ?? state
        printPrompt()
      } else if (char === '\x7F') {
        sendToChannel(socket, CHANNEL.output, line && '\b \b')
        line = line.slice(0, -1)
      } else if (char >= ' ') {
        line += char
        sendToChannel(socket, CHANNEL.output, char)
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
    const stdinChunks: Buffer[] = []
    let queue = Promise.resolve()
    const enqueue = (task: () => Promise<void>) => {
      queue = queue
        .then(task)
        .catch((error: Error) => closeWithStatus(socket, createFailureStatus(error.message, 'InternalError')))
    }
    const runCommand = () =>
      enqueue(async () => {
        const { status } = await execCommand(
          sendRequest,
          socket,
          path,
          { input: decodeBytes(Buffer.concat(stdinChunks)) },
          isEnabled('tty'),
        )
        if (status) closeWithStatus(socket, status)
      })
    socket.on('error', () => {})
    socket.on('message', (data: RawData) => {
      const bytes = Buffer.isBuffer(data)
        ? data
        : Buffer.concat([data].flat().map(chunk => Buffer.from(chunk as ArrayBuffer)))
      const payload = bytes.subarray(1)
      if (bytes[0] === CHANNEL.close && !writeToShell) runCommand()
      else if (bytes[0] === CHANNEL.input && writeToShell) enqueue(() => writeToShell(payload.toString()))
      else if (bytes[0] === CHANNEL.input) stdinChunks.push(payload)
    })
    if (!isEnabled('stdin')) runCommand()
    else if (!writeToShell && isEnabled('tty')) runCommand()
  })
}
