import type { LocalServer as FileServer } from '../../packages/cli/src/server/local-server.ts'
import { readFileSync, statSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { startLocalServer } from '../../packages/cli/src/server/local-server.ts'
import { toRequestListener } from '../../packages/cli/src/server/request-listener.ts'
import { serveFolder } from '../../packages/cli/src/site/serve-folder.ts'
import { getMimeType } from '../../packages/formats/src/mime-types.ts'

export type { FileServer }
export { serveFolder }

/** Serves a folder like hosts with clean URLs (`npx serve`, Cloudflare Pages, Vercel): `en.html` redirects to `en`. */
export async function serveWithCleanUrls(folder: string, base = '/'): Promise<FileServer> {
  const plain = await serveFolder(folder, base)
  const respond = toRequestListener(async ({ url = '/' }, response) => {
    if (url.endsWith('.html')) {
      response.writeHead(308, { location: url.replace(/(?:index)?\.html$/, '') }).end()
      return
    }
    const upstream = await fetch(new URL(/\/$|\.\w+$/.test(url) ? url : `${url}.html`, plain.url))
    response
      .writeHead(upstream.status, { 'content-type': upstream.headers.get('content-type')! })
      .end(new Uint8Array(await upstream.arrayBuffer()))
  })
  const server = createServer(respond).once('close', () => void plain.close())
  return startLocalServer(server, { base })
}

/**
 * Serves a folder like a host that answers `/lesson` with `lesson/index.html`. As on Cloudflare Pages, an unknown path
 * gets 404.html, or else the root's index.html.
 * @param folder what to serve
 * @param base URL path, with a slash at both ends
 * @param stripsSlash redirects `/lesson/` to `/lesson`
 */
export function serveWithoutSlashes(folder: string, base = '/', stripsSlash = false): Promise<FileServer> {
  const isFile = (path: string) => statSync(path, { throwIfNoEntry: false })?.isFile()
  const server = createServer(({ url = '/' }, response) => {
    const { pathname, search } = new URL(url, 'http://localhost')
    if (stripsSlash && /.\/$/.test(pathname))
      return void response.writeHead(308, { location: pathname.slice(0, -1) + search }).end()

    const path = join(folder, decodeURIComponent(pathname.slice(base.length)))
    const matches = `${pathname}/`.startsWith(base) ? [path, join(path, 'index.html'), `${path}.html`] : []
    const notFoundPage = join(folder, '404.html')
    const file = [...matches, notFoundPage, join(folder, 'index.html')].find(isFile)!
    response.writeHead(file === notFoundPage ? 404 : 200, { 'content-type': getMimeType(file) }).end(readFileSync(file))
  })
  return startLocalServer(server, { base })
}
