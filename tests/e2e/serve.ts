import type { AddressInfo } from 'node:net'
import type { LocalServer as FileServer } from '../../src/build/local-server.ts'
import { createServer } from 'node:http'
import { serveFolder } from '../../src/build/site/serve-folder.ts'

export type { FileServer }
export { serveFolder }

/** Serves a folder like hosts with clean URLs (`npx serve`, Cloudflare Pages, Vercel): `en.html` redirects to `en`. */
export async function serveWithCleanUrls(folder: string, base = '/'): Promise<FileServer> {
  const plain = await serveFolder(folder, base)
  const server = createServer(async ({ url = '/' }, response) => {
    if (url.endsWith('.html')) {
      response.writeHead(308, { location: url.replace(/(?:index)?\.html$/, '') }).end()
      return
    }
    const upstream = await fetch(new URL(/\/$|\.\w+$/.test(url) ? url : `${url}.html`, plain.url))
    response
      .writeHead(upstream.status, { 'content-type': upstream.headers.get('content-type')! })
      .end(new Uint8Array(await upstream.arrayBuffer()))
  })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  return {
    url: `http://127.0.0.1:${port}${base}`,
    async close() {
      server.closeAllConnections()
      await Promise.all([plain.close(), new Promise(resolve => server.close(resolve))])
    },
  }
}
