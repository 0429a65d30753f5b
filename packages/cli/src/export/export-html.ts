import type { PrintViewOptions } from './pdf/export-pdf.ts'
import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { SLIDEV_SELECTORS } from '#client/slidev'
import { GENERATOR_TAG } from '#client/standalone'
import { writeAtomically } from '../safe-write/atomic-write.ts'
import { backUpFile, computeChecksum } from '../safe-write/backup.ts'
import { assertCanOverwrite } from '../safe-write/overwrite.ts'
import { withIsolatedTmpdir } from '../safe-write/temporary-folder.ts'
import { readIconLicense } from '../slidev/asset-licenses-plugin.ts'
import { withPrintView } from './pdf/export-pdf.ts'

export interface HtmlOptions extends PrintViewOptions {
  title: string
  language: string
}

const addChecksum = (html: string) => `${html}<!-- Checksum: ${computeChecksum(html)} -->\n`

export async function assertCanWriteHtml(path: string): Promise<void> {
  assertCanOverwrite(path, { name: 'an HTML export', isGenerated: content => content.includes(GENERATOR_TAG) })
}

export async function backUpEditedHtml(path: string): Promise<void> {
  const html = existsSync(path) ? (await readFile(path, 'utf8')).replaceAll('\r\n', '\n') : ''
  if (html !== '' && html !== addChecksum(html.slice(0, html.lastIndexOf('<!--')))) backUpFile(path)
}

function renderHtml({ title, language, ...options }: HtmlOptions): Promise<{ html: string; slides: number }> {
  return withPrintView({ ...options, withClicks: true, keepsVideos: true }, async view => {
    const readers = await view.loadReaders()
    const result = await readers.evaluate(
      async ({ collectStyles, createStandaloneHtml, inlineMedia }, { printed, ...metadata }) => {
        const css = await collectStyles()
        await inlineMedia(document.body)
        const pages = Array.from(document.querySelectorAll(printed), element => ({
          element,
          slide: Number.parseInt(element.id),
        }))
        const html = createStandaloneHtml(pages, { ...metadata, css, rootClass: document.documentElement.className })
        return { html, slides: new Set(pages.map(({ slide }) => slide)).size }
      },
      { printed: SLIDEV_SELECTORS.printed, title, language },
    )
    view.assertNoFailures()
    return result
  })
}

/**
 * Exports a deck as one HTML file that plays every click, and needs no server.
 * @returns the number of slides
 */
export async function exportHtml(options: HtmlOptions): Promise<number> {
  let count = 0
  await writeAtomically(resolve(options.out), async draft => {
    const { html, slides } = await withIsolatedTmpdir(() => renderHtml(options))
    const license = html.includes('class="dr-icon') ? `<!--\n${await readIconLicense()}-->\n` : ''
    await writeFile(draft, addChecksum((html + license).replaceAll('\r\n', '\n')))
    count = slides
  })
  return count
}
