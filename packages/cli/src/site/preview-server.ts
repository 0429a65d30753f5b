import type { AddressInfo } from 'node:net'
import type { Connect } from 'vite'
import type { LocalServer } from '../server/local-server.ts'
import { realpath, stat } from 'node:fs/promises'
import { relative } from 'node:path'
import { preview } from 'vite'
import { UserError } from '#base/errors'
import { isWithin } from '#base/paths'
import { toRequestListener } from '../server/request-listener.ts'
import { resolveRequestPath } from './serve-folder.ts'

/** Rejects hidden files and symbolic links that leave the folder, and redirects `/read` to `/read/` as hosts do. */
function createPathGuard(root: string): Connect.NextHandleFunction {
  return toRequestListener(async (request, response, next: Connect.NextFunction) => {
    const [, path = '', query = ''] = /^([^?]*)(\?.*)?$/s.exec(request.url ?? '') ?? []
    const requested = resolveRequestPath(root, '/', path)
    const file = requested && (await realpath(requested).catch(() => undefined))
    const stats = file && (await stat(file).catch(() => undefined))
    if (!stats || !isWithin(root, file) || /(?:^|[\\/])\./.test(relative(root, file)))
      response.writeHead(404, { 'content-type': 'text/plain' }).end('Not found')
    else if (stats.isDirectory()) response.writeHead(302, { location: `./${path.split('/').at(-1)}/${query}` }).end()
    else next()
  })
}

/** Serves a built site on 127.0.0.1. Vite provides content types, range requests and the DNS rebinding check. */
export async function servePreview(folder: string, port: number): Promise<LocalServer> {
  const root = await realpath(folder)
  const server = await preview({
    root,
    configFile: false,
    envDir: false,
    logLevel: 'silent',
    appType: 'mpa',
    build: { outDir: root },
    preview: { host: '127.0.0.1', port, strictPort: true, cors: false },
    plugins: [
      {
        name: 'podium:preview-guard',
        configurePreviewServer: ({ middlewares }) => void middlewares.use(createPathGuard(root)),
      },
    ],
  }).catch((error: Error) => {
    // Vite replaces the EADDRINUSE error with one that has no code.
    if (!error.message.includes('already in use')) throw error
    throw new UserError(`port ${port} is already in use. Choose another one with --port`, { cause: error })
  })

  const url = `http://127.0.0.1:${(server.httpServer.address() as AddressInfo).port}/`
  return { url, close: server.close, [Symbol.asyncDispose]: server.close }
}
