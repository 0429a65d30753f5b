import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Rolldown } from 'vite'
import type { LocalServer } from '#cli/server'
import { randomBytes } from 'node:crypto'
import { createServer } from 'node:http'
import { startLocalServer, toRequestListener } from '#cli/server'
/** Serves the page of `podium watch` on localhost, at an unguessable path. */
import { createPageConfig } from '#cli/site'
import { buildForProduction } from '#cli/vite'
import { getMimeType } from '#formats/files'
import { STEPS_PATH } from '#live/protocol'

/** Builds the page in memory and returns its files by name. */
async function buildWatchPage(): Promise<Map<string, string | Uint8Array>> {
  const config = createPageConfig('packages/live/src/ui/real-cluster/page')
  const build = { ...config.build, write: false }
  const { output } = (await buildForProduction({ ...config, build })) as Rolldown.RolldownOutput
  return new Map(output.map(file => [file.fileName, file.type === 'chunk' ? file.code : file.source]))
}

/**
 * @param handleStepsRequest serves the cluster's steps to the page
 * @param port 0 for any free port
 * @throws a system error (EADDRINUSE, EACCES) if the port is unavailable
 */
export async function serveWatchPage(
  handleStepsRequest: (request: IncomingMessage, response: ServerResponse) => void,
  port = 0,
): Promise<LocalServer> {
  const root = `/${randomBytes(18).toString('base64url')}/`
  let files: Promise<Map<string, string | Uint8Array>> | undefined
  async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const actualPort = request.socket.localPort
    const { pathname } = new URL(request.url!, 'http://localhost')
    // Check the Host header to prevent DNS rebinding.
    const isAllowed =
      [`127.0.0.1:${actualPort}`, `localhost:${actualPort}`].includes(request.headers.host ?? '') &&
      pathname.startsWith(root)
    const name = pathname.slice(root.length) || 'index.html'
    if (isAllowed && name === STEPS_PATH) return handleStepsRequest(request, response)
    const file = isAllowed ? (await files)?.get(name) : undefined
    if (file === undefined) return void response.writeHead(404).end()
    response
      .writeHead(200, {
        'content-type': getMimeType(name),
        'referrer-policy': 'no-referrer',
        'x-frame-options': 'DENY',
        'cache-control': 'no-store',
      })
      .end(file)
  }
  const server = await startLocalServer(createServer(toRequestListener(respond)), { port, base: root })
  files = buildWatchPage()
  await files
  return server
}
