/** Exposes each LoadBalancer Service of a served cluster on 127.0.0.1. */
import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { ApiResponse, Unstructured } from '#cluster/apiserver'
import type { RemoteConnection } from '#cluster/simulation'
import { createServer } from 'node:http'

const HOST = '127.0.0.1'

const LISTEN_ERRORS: Record<string, string> = {
  EACCES: 'the port needs administrator rights',
  EADDRINUSE: 'the port is already in use',
}

/** A port of a Service whose load balancer is provisioned. */
interface ServicePort {
  namespace: string
  name: string
  port: number
}

/** Keyed by Service UID and port. */
function getExposedPorts({
  metadata: { namespace, name, uid },
  spec,
  status,
}: Unstructured): [key: string, door: ServicePort][] {
  const addresses: Unstructured[] = spec.type === 'LoadBalancer' ? (status?.loadBalancer?.ingress ?? []) : []
  const ports: Unstructured[] = addresses.some(({ ip }) => ip === HOST) ? spec.ports : []
  const tcpPorts = ports.filter(({ protocol = 'TCP' }) => protocol === 'TCP')
  return tcpPorts.map(({ port }) => [`${uid} ${port}`, { namespace, name, port }])
}

const RE_LOCALHOST = /^(?:localhost|127\.0\.0\.1)(?::\d+)?$/

/** Rejects cross-site browser requests, recognized by `sec-fetch-site` or a foreign `host`. */
function isLocalRequest({ headers }: IncomingMessage): boolean {
  const site = headers['sec-fetch-site'] ?? 'none'
  return RE_LOCALHOST.test(headers.host ?? '') && ['none', 'same-origin'].includes(String(site))
}

async function readBody(request: IncomingMessage): Promise<string> {
  let text = ''
  for await (const chunk of request.setEncoding('utf8')) text += chunk
  return text
}

/**
 * Opens and closes local ports as LoadBalancer Services come and go.
 * @param connection connection to the cluster
 * @param log receives one line per port: its URL, or why it can't be opened
 */
export function serveLoadBalancers(
  connection: RemoteConnection,
  log: (message: string) => void,
): { close: () => void } {
  const servers = new Map<string, Server>()

  const sendRequest = (method: string, path: string, body: string) =>
    new Promise<ApiResponse>((resolve, reject) => {
      const end = () => reject(new Error('the cluster is gone'))
      connection.open({ method, path, ...(body && { body }) }, { answer: resolve, end })
      connection.wake()
    })

  async function handleRequest(
    servicePort: ServicePort,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const { namespace, name, port } = servicePort
    if (!isLocalRequest(request)) return void response.writeHead(403).end('Cross-site requests are not allowed.\n')
    const path = `/api/v1/namespaces/${namespace}/services/${name}:${port}/proxy${request.url}`
    const isHead = request.method === 'HEAD'
    const { status, headers, body } = await sendRequest(
      isHead ? 'GET' : (request.method ?? 'GET'),
      path,
      await readBody(request),
    )
    // A Status object from the API server means that the Service has no endpoints.
    if (typeof body !== 'string') return void response.destroy()
    response.writeHead(status, headers as Record<string, string>)
    response.end(isHead ? undefined : body)
  }

  function open(key: string, servicePort: ServicePort): void {
    const url = `http://${HOST}${servicePort.port === 80 ? '' : `:${servicePort.port}`}`
    const server = createServer((request, response) => {
      handleRequest(servicePort, request, response).catch(() => response.destroy())
    })
    server.on('error', ({ code = '', message }: NodeJS.ErrnoException) => {
      const alternative = `kubectl port-forward -n ${servicePort.namespace} service/${servicePort.name} :${servicePort.port}`
      log(`Service ${servicePort.name}: ${url}: ${LISTEN_ERRORS[code] ?? message}. Instead: ${alternative}`)
    })
    server.listen(servicePort.port, HOST, () => log(`Service ${servicePort.name} answers at ${url}`))
    servers.set(key, server)
  }

  function close(key: string): void {
    servers.get(key)?.close()
    servers.get(key)?.closeAllConnections()
    servers.delete(key)
  }

  const stopWatch = connection.open(
    { method: 'GET', path: '/api/v1/services?watch=true' },
    {
      answer: () => {},
      event({ type, object }) {
        const servicePorts = new Map(type === 'DELETED' ? [] : getExposedPorts(object as Unstructured))
        const { uid } = (object as Unstructured).metadata
        const removed = [...servers.keys()].filter(key => key.startsWith(`${uid} `) && !servicePorts.has(key))
        removed.forEach(close)
        for (const [key, servicePort] of servicePorts) servers.has(key) || open(key, servicePort)
      },
    },
  )
  connection.wake()
  return {
    close() {
      stopWatch()
      ;[...servers.keys()].forEach(close)
    },
  }
}
