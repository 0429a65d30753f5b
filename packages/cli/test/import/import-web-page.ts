import { Buffer } from 'node:buffer'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import { readWebPage } from '../../src/import/web/read-web-page.ts'

interface ImportedPage {
  markdown: string
  /** As Latin-1 text. */
  images: string[]
  omissions: string
}

/** Writes a page and other files to a folder, and returns the page's path. Their paths are relative to the page. */
export function writePage(html: string | Uint8Array, files: Record<string, string | Uint8Array> = {}): string {
  const root = mkdtempSync(join(tmpdir(), 'podium-web-'))
  onTestFinished(() => rmSync(root, { recursive: true }))

  for (const [name, content] of Object.entries({ 'page.html': html, ...files })) {
    const path = join(root, 'site', name)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, content)
  }
  return join(root, 'site', 'page.html')
}

export async function importWebPage(source: string, downloadImages = false): Promise<ImportedPage> {
  const images: string[] = []
  const omissions = new Set<string>()

  const markdown = await readWebPage(
    source,
    {
      saveImage: (bytes, extension) => `${images.push(Buffer.from(bytes).toString('latin1'))}.${extension}`,
      reportOmission: description => omissions.add(description),
      reportProgress() {},
    },
    { downloadImages },
  )
  return { markdown, images, omissions: [...omissions].join('\n') }
}
