import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'

/** The links are relative, so they also arrive below routes such as /presenter/. */
const RE_DOWNLOAD = /\/(downloads\/[a-z\d-]+-[\da-f]{8}\.\w+)$/
const HEADERS = { 'Content-Type': 'application/octet-stream', 'Content-Disposition': 'attachment' }

/** Serves a deck's downloads as attachments, untouched by Vite. */
export function createDownloadsPlugin({ userRoot }: ResolvedSlidevOptions): Plugin {
  return {
    name: 'podium:downloads',
    apply: 'serve',
    configureServer(server) {
      server.middlewares.use((request, response, next) => {
        const file = RE_DOWNLOAD.exec(request.url ?? '')?.[1]
        if (!file) return next()

        readFile(join(userRoot, file)).then(
          content => response.writeHead(200, HEADERS).end(content),
          () => next(),
        )
      })
    },
  }
}
