import type { ImportTarget } from '#formats/documents'
import type { ImportFormat } from './detect-format.ts'
import type { ImportOutput } from './import-output.ts'
import { Buffer } from 'node:buffer'
import { readdir, readFile } from 'node:fs/promises'
import { basename, dirname } from 'node:path'
import { UserError } from '#base/errors'
import { ArticleError, MAX_ARTICLE_BYTES, splitArticle } from '#compiler'
import { RE_URL } from '../define-subcommand.ts'
import { withProgress, yieldToProgress } from '../log/progress.ts'
import { withTemporaryFolder } from '../safe-write/temporary-folder.ts'
import { createImportTarget } from './create-import-target.ts'
import { detectFormat } from './detect-format.ts'
import { getPartPath, listMissingFolders, planOutput, writeOutput } from './import-output.ts'
import { reportImport } from './report-import.ts'

export interface ImportCommandOptions {
  output?: string
  downloadImages: boolean
}

type SetStatus = (status: string) => void

/** Their readers escape every marker that the document's own text has. */
const ESCAPED_FORMATS = new Set<ImportFormat>(['pptx', 'pdf', 'html'])
const RE_FRONTMATTER = /^---\n[\s\S]*?\n---\n/

/** Returns undefined for a path. */
function parseUrl(source: string): URL | undefined {
  if (!RE_URL.test(source)) return undefined

  const url = URL.parse(source)
  if (!url) throw new UserError('this is not a valid URL. Copy it from your browser again')
  if (url.protocol === 'https:') return url

  const fix = url.protocol === 'http:' ? 'Try https:, or save the page from your browser' : "Use the file's path"
  throw new UserError(`only https: URLs can be imported. ${fix}`)
}

/** Readers don't know the name of what they read. */
async function nameErrors<T>(source: string, work: () => T | Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (cause) {
    if (!(cause instanceof UserError) && !(cause instanceof ArticleError)) throw cause
    throw new UserError(`${source}: ${cause.message}`, { cause })
  }
}

/** Each reader is loaded only for its format. */
async function readMarkdown(
  source: string,
  format: ImportFormat,
  target: ImportTarget,
  options: ImportCommandOptions,
): Promise<string> {
  switch (format) {
    case 'pptx':
      return (await import('./powerpoint/read-powerpoint.ts')).readPowerPoint(await readFile(source), target)
    case 'pdf':
      return (await import('./pdf/read-pdf.ts')).readPdf(await readFile(source), target)
    case 'html':
      return (await import('./web/read-web-page.ts')).readWebPage(source, target, options)
    default:
      return (await import('./read-document.ts')).readDocument(source, format, target, options)
  }
}

/** An article that can't be split is still written, since the author can only fix it there. */
async function splitIfTooLong(markdown: string, format: ImportFormat, setStatus: SetStatus): Promise<string[]> {
  async function onProgress(share: number): Promise<void> {
    setStatus(`splitting, ${Math.round(share * 100)}%`)
    await yieldToProgress()
  }

  try {
    return await splitArticle(markdown, {
      file: 'article.md',
      hasOnlyDirectives: ESCAPED_FORMATS.has(format),
      onProgress,
    })
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    return [markdown]
  }
}

/** Returns the Markdown of each file, by path. */
function nameParts(parts: string[], output: ImportOutput, target: ImportTarget): Map<string, string> {
  const articles = new Map<string, string>()
  for (const [index, part] of parts.entries()) {
    const path = parts.length > 1 ? getPartPath(output, index + 1) : output.file
    articles.set(path, part)
    if (Buffer.byteLength(part) > MAX_ARTICLE_BYTES)
      target.reportOmission(`${path} is over 1 MB, and has no safe place to split it. Shorten it`)
  }
  return articles
}

/** Converts a file or a web page to Markdown files and a folder of images, and prints what it left out. */
export async function importToMarkdown(source: string, options: ImportCommandOptions): Promise<void> {
  const url = await nameErrors(source, () => parseUrl(source))
  const format = url ? 'html' : await nameErrors(source, () => detectFormat(source))
  const output = planOutput(url ?? source, options.output)
  const unit = format === 'pptx' ? 'slide' : 'page'

  async function convert(draftFolder: string, setStatus: SetStatus) {
    const reportProgress = (done: number, total: number, counted = '') =>
      setStatus(`${done} of ${total} ${counted}`.trim())
    const target = createImportTarget(draftFolder, basename(output.imageFolder), reportProgress)

    const markdown = await nameErrors(source, () => readMarkdown(url?.href ?? source, format, target, options))
    if (markdown.replace(RE_FRONTMATTER, '').trim() === '')
      throw new UserError(`${source}: it has no visible text or images. Check that it is the right one`)

    const parts = await splitIfTooLong(markdown, format, setStatus)
    return { articles: nameParts(parts, output, target), omissions: target.omissions }
  }

  // No folder is created until the import has succeeded.
  const [outermost = output.file] = listMissingFolders(output.file)
  await withTemporaryFolder(dirname(outermost), async draftFolder => {
    const label = `Importing the ${url ? 'page' : 'file'}`
    const { articles, omissions } = await withProgress(label, setStatus => convert(draftFolder, setStatus))

    // This also lets a pending Ctrl-C take effect before anything is written.
    const { length: imageCount } = await readdir(draftFolder)
    writeOutput(output, articles, draftFolder)
    reportImport({ files: [...articles.keys()], imageFolder: output.imageFolder, imageCount, omissions, unit })
  })
}
