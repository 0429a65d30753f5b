import type { IncomingMessage } from 'node:http'

/** Returns a URL's host and port, or undefined for an invalid URL such as the opaque origin `null`. */
function parseHost(url: string | undefined): string | undefined {
  return url !== undefined && URL.canParse(url) ? new URL(url).host : undefined
}

function isAllowed(host: string, names: readonly string[]): boolean {
  const { hostname } = new URL(`http://${host}`)
  return names.some(name => name === hostname || (name.startsWith('.') && hostname.endsWith(name)))
}

/**
 * Returns the hosts this server answers to: the loopback names and the local address the request arrived on. The `Host`
 * header counts only if that name was explicitly allowed, for example for a tunnel.
 */
function getServedHosts({ headers, socket }: IncomingMessage, names: readonly string[]): Set<string | undefined> {
  const address = (socket.localAddress ?? 'localhost').replace(/^::ffff:/, '')
  const hosts = ['localhost', '127.0.0.1', '[::1]', address.includes(':') ? `[${address}]` : address]
  const served = new Set(hosts.map(host => parseHost(`http://${host}:${socket.localPort}`)))
  const requestedHost = parseHost(`http://${headers.host}`)
  return requestedHost !== undefined && isAllowed(requestedHost, names) ? served.add(requestedHost) : served
}

/** Whether a request can change state, open a WebSocket or launch a program on the presenter's machine. */
function hasSideEffects({ method, url = '', headers }: IncomingMessage): boolean {
  return (
    !['GET', 'HEAD'].includes(method!) ||
    headers.upgrade !== undefined ||
    url.toLowerCase().includes('/__open-in-editor')
  )
}

/**
 * Whether a request comes from another site or targets an unknown host name (DNS rebinding). Links from other sites
 * count too, because opening a slide navigates the audience's window.
 * @param request from a browser or any other client
 * @param names additional allowed hosts, in the format of Vite's `server.allowedHosts`
 */
export function isCrossOriginRequest(request: IncomingMessage, names: readonly string[]): boolean {
  const { headers } = request
  const served = getServedHosts(request, names)
  if (!served.has(parseHost(`http://${headers.host}`))) return true
  if (hasSideEffects(request)) return !served.has(parseHost(headers.origin ?? headers.referer))
  return (
    ['cross-site', 'same-site'].includes(String(headers['sec-fetch-site'])) ||
    (headers.origin !== undefined && !served.has(parseHost(headers.origin)))
  )
}
