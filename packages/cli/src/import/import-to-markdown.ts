import type { ImportTarget } from '#formats/documents'
import { cpSync, existsSync, readdirSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { UserError } from '#base/errors'
import { logSummary } from '../log/log.ts'
import { withProgress } from '../log/progress.ts'
import { withTemporaryFolder } from '../safe-write/temporary-folder.ts'
import { createImportTarget } from './create-import-target.ts'

export interface ImportCommandOptions {
  output?: string
  downloadImages: boolean
}

async function read(source: string, target: ImportTarget, options: ImportCommandOptions): Promise<string> {
  if (/^https:|\.html?$/i.test(source))
    return (await import('./web/read-web-page.ts')).readWebPage(source, target, options)
  if (/\.pdf$/i.test(source)) return (await import('./pdf/read-pdf.ts')).readPdf(await readFile(source), target)
  return (await import('./powerpoint/read-powerpoint.ts')).readPowerPoint(await readFile(source), target)
}

export async function importToMarkdown(source: string, options: ImportCommandOptions): Promise<void> {
  const output = options.output ?? `${source.startsWith('https:') ? 'page' : source.replace(/\.\w+$/, '')}.md`
  const images = `${basename(output, '.md').replaceAll(/[^\w.-]+/g, '-')}-images`
  if (existsSync(output)) throw new UserError(`${output}: this file already exists. Choose another with --output`)

  await withTemporaryFolder(dirname(output), draft =>
    withProgress(`Importing ${source}`, async setStatus => {
      const target = createImportTarget(draft, images, (done, total) => setStatus(`${done} of ${total}`))
      writeFileSync(output, await read(source, target, options), { flag: 'wx' })
      if (readdirSync(draft).length > 0) cpSync(draft, join(dirname(output), images), { recursive: true, force: false })

      logSummary(`Wrote ${output}`)
      for (const [description, pages] of target.omissions) logSummary(`  ${description}: ${[...pages].join(', ')}`)
    }),
  )
}
