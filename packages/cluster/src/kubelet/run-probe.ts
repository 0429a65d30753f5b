/** Runs HTTP, TCP and exec probes in the container runtime. */
import type { Containerd } from './containerd-state.ts'
import type { CriMethods, RuntimeContainer } from './cri.ts'
import { isSuccessfulReply } from '../http.ts'
import { execInContainer, getContainerProgram } from './container-program.ts'
import { serveQuery } from './serve-query.ts'
import { UNMODELLED_OUTPUT_PREFIX } from './shell/utilities/helpers.ts'

/**
 * Runs a probe command. An unmodelled client of the container's server (`redis-cli ping`) succeeds once the server has
 * started.
 */
function runExecProbe(
  runtime: Containerd,
  container: RuntimeContainer,
  command: readonly string[],
  now: number,
): CriMethods['Probe'][1] {
  const { output: chunks, code, error } = execInContainer(runtime, container, command, now)
  const output =
    error ??
    chunks
      .map(({ text }) => text)
      .join('')
      .trim()
  const isClient =
    error !== undefined || code === undefined || code === 127 || output.startsWith(UNMODELLED_OUTPUT_PREFIX)
  const { listens, startsAfter } = getContainerProgram(runtime, container)
  if (!listens.length || !isClient) return { ok: code === 0, output }
  const isUp = now >= container.startedAt! + startsAfter
  return { ok: isUp, output: isUp ? '' : 'connection refused' }
}

/**
 * Runs a probe at `now`. The output is the text that appears in the kubelet's Unhealthy event.
 * Models pkg/probe/http/http.go, pkg/probe/tcp/tcp.go and pkg/kubelet/prober/prober.go
 */
export function runProbe(runtime: Containerd, request: CriMethods['Probe'][0], now: number): CriMethods['Probe'][1] {
  const container = runtime.containers[request.container]
  if (container?.state !== 'running') return { ok: false, output: 'container is not running' }
  if ('exec' in request) return runExecProbe(runtime, container, request.exec, now)
  const { port } = 'http' in request ? request.http : request.tcp
  const address = `${runtime.sandboxes[container.sandbox]!.ip}:${port}`
  const http = 'http' in request ? { method: 'GET', host: address, path: request.http.path } : undefined
  const reply = serveQuery(runtime, address, { host: address, port, ...(http && { http }) }, now)
  if (reply.outcome !== 'answered') {
    const refused = `dial tcp ${address}: connect: connection refused`
    return { ok: false, output: http ? `Get "http://${address}${http.path}": ${refused}` : refused }
  }
  return isSuccessfulReply(reply)
    ? { ok: true, output: '' }
    : { ok: false, output: `HTTP probe failed with statuscode: ${reply.http!.status}` }
}
