import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { once } from 'node:events'

export interface LocalServer extends AsyncDisposable {
  /** Ends with a slash. */
  url: string
  /** Also ends open connections. */
  close: () => Promise<void>
}

interface ListenOptions {
  /** Defaults to a free port. */
  port?: number
  /** The URL's path, with a slash at both ends. */
  base?: string
}

/**
 * Starts a server that only this machine can reach.
 * @throws a system error (EADDRINUSE, EACCES) if the port is unavailable
 */
export async function startLocalServer(server: Server, { port = 0, base = '/' }: ListenOptions): Promise<LocalServer> {
  await once(server.listen(port, '127.0.0.1'), 'listening')

  const close = () =>
    new Promise<void>(resolve => {
      server.close(() => resolve())
      server.closeAllConnections()
    })
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`
  return { url, close, [Symbol.asyncDispose]: close }
}
