import type { IncomingMessage } from 'node:http'

/**
 * The host and port of an address;
 * undefined if it is none, as the `null` that browsers send for pages without an origin.
 */
function hostOf(address: string | undefined): string | undefined {
  return address !== undefined && URL.canParse(address) ? new URL(address).host : undefined
}

function isAllowed(host: string, names: readonly string[]): boolean {
  const { hostname } = new URL(`http://${host}`)
  return names.some(name => name === hostname || (name.startsWith('.') && hostname.endsWith(name)))
}

/**
 * The hosts under which this server can be reached: this machine's own names and the address at which the request came
 * in. What a request says of itself (its `Host`) counts only if whoever started the server has allowed that name, for a
 * tunnel, say.
 */
function servedHosts({ headers, socket }: IncomingMessage, names: readonly string[]): Set<string | undefined> {
  const address = (socket.localAddress ?? 'localhost').replace(/^::ffff:/, '')
  const hosts = ['localhost', '127.0.0.1', '[::1]', address.includes(':') ? `[${address}]` : address]
  const served = new Set(hosts.map(host => hostOf(`http://${host}:${socket.localPort}`)))
  const asked = hostOf(`http://${headers.host}`)
  return asked !== undefined && isAllowed(asked, names) ? served.add(asked) : served
}

/**
 * Whether a request does more than read:
 * changes something, opens a channel, or starts a program on the speaker's machine.
 */
function isActive({ method, url = '', headers }: IncomingMessage): boolean {
  return !['GET', 'HEAD'].includes(method!)
    || headers.upgrade !== undefined
    || url.toLowerCase().includes('/__open-in-editor')
}

/**
 * Whether a request comes from where it shouldn't: from a page of another site, or to a name that isn't this server's
 * (as after DNS rebinding). A link on another site counts too: whoever opens a slide takes the whole room there.
 * @param request as Node gives it, of a browser or of any other program
 * @param names hosts that were allowed besides, as Vite's `server.allowedHosts` has them
 */
export function isForeign(request: IncomingMessage, names: readonly string[]): boolean {
  const { headers } = request
  const served = servedHosts(request, names)
  if (!served.has(hostOf(`http://${headers.host}`)))
    return true
  if (isActive(request))
    return !served.has(hostOf(headers.origin ?? headers.referer))
  return ['cross-site', 'same-site'].includes(String(headers['sec-fetch-site']))
    || (headers.origin !== undefined && !served.has(hostOf(headers.origin)))
}
