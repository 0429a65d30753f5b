import type { IncomingMessage, ServerResponse } from 'node:http'
import type { LocalServer } from '../../../server/local-server.ts'
import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { hashContent, hashRelativeFiles, listFilesRecursively } from '#base/cache'
import { getMimeType } from '#formats/files'
import { startLocalServer } from '../../../server/local-server.ts'
import { toRequestListener } from '../../../server/request-listener.ts'
import { resolveRequestPath } from '../../../site/serve-folder.ts'
import { listInstalledFontFolders } from './installed-fonts.ts'

interface PrintContent {
  /** The `PrintDeck`. */
  json: string
  deckFolder: string
}

/** The folders next to a deck that hold its images and fonts. */
export const ASSET_FOLDERS = ['images', 'own']

/** Hashes all that the page gets besides the renderer. */
export function hashPrintPage({ json, deckFolder }: PrintContent): string {
  const assets = listFilesRecursively(ASSET_FOLDERS.map(name => join(deckFolder, name)))
  return hashContent(json + hashRelativeFiles(deckFolder, assets))
}

/**
 * Serves the print page with a deck's data and images. The path is random, so that other users of the machine can't
 * read the slides.
 */
export async function servePrintPage(rendererFolder: string, { json, deckFolder }: PrintContent): Promise<LocalServer> {
  const base = `/${randomUUID()}/`
  const assetFolders = ASSET_FOLDERS.map(name => [`${name}/`, join(deckFolder, name)] as const)
  const mounts = [...assetFolders, ...listInstalledFontFolders()]

  async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    // A snap has its own /tmp, where a cached copy of the slides would stay.
    response.setHeader('cache-control', 'no-store')
    const [path = ''] = request.url!.split('?')
    if (path === `${base}deck.json`) return void response.end(json)

    const [prefix, folder] = mounts.find(([url]) => path.startsWith(base + url)) ?? ['', rendererFolder]
    const file = resolveRequestPath(folder, base + prefix, path)
    const content = file && (await readFile(file).catch(() => undefined))
    if (!content) return void response.writeHead(404).end()
    response.writeHead(200, { 'content-type': getMimeType(file) }).end(content)
  }

  return startLocalServer(createServer(toRequestListener(respond)), { base })
}
