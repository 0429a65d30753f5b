import type { Buffer } from 'node:buffer'
import { open, readFile, stat } from 'node:fs/promises'
import { extname } from 'node:path'
import { unzipSync } from 'fflate'
import { getErrorCode, UserError } from '#base/errors'
import { isArticle } from '#formats/files'
import { suggestFormat } from './suggest-import.ts'

export type ImportFormat = 'pptx' | 'pdf' | 'html' | 'docx' | 'odt' | 'rtf' | 'ipynb' | 'rst' | 'tex'

const MAX_FILE_BYTES = 500_000_000
/** A PDF's signature may be anywhere in this many bytes. */
const HEAD_BYTES = 1024
const RE_PDF = /%PDF-\d/
const RE_HTML = /<(?:!doctype html|html)\b/i
/** A page that was saved as a single file, whose HTML is encoded. */
const RE_WEB_ARCHIVE = /^Content-Type: multipart\//im
const ZIP_SIGNATURE = 'PK\x03\x04'
/** Of Office before 2007, and of any Office file with a password. */
const COMPOUND_FILE_SIGNATURE = '\xD0\xCF\x11\xE0'
const RE_SIGNED_EXTENSION = /^(?:pptx|pdf|docx|odt|rtf)$/

const TEXT_FORMATS = new Map<string, ImportFormat>([
  ['html', 'html'],
  ['htm', 'html'],
  ['xhtml', 'html'],
  ['ipynb', 'ipynb'],
  ['rst', 'rst'],
  ['tex', 'tex'],
])

async function assertReadableFile(path: string): Promise<void> {
  const stats = await stat(path).catch((cause: unknown) => {
    if (getErrorCode(cause) !== 'ENOENT') throw cause
    throw new UserError('file not found. Check the path, or start a URL with https://', { cause })
  })

  if (stats.isDirectory()) throw new UserError('this is a folder. Name one file')
  if (!stats.isFile()) throw new UserError('this is a pipe or a device. Save its content as a file')
  if (stats.size === 0) throw new UserError('the file is empty. Save or download it again')
  if (stats.size > MAX_FILE_BYTES)
    throw new UserError(`the file is larger than ${MAX_FILE_BYTES / 1e6} MB. Split it, or compress its images`)
}

async function readHead(path: string): Promise<string> {
  await using file = await open(path)
  const { buffer, bytesRead } = await file.read({ length: HEAD_BYTES })
  return buffer.toString('latin1', 0, bytesRead)
}

function detectZipFormat(bytes: Buffer, head: string): ImportFormat | undefined {
  if (head.includes('opendocument.text')) return 'odt'

  const folders = new Set<string>()
  try {
    unzipSync(bytes, {
      filter({ name }) {
        folders.add(name.split('/')[0]!)
        return false
      },
    })
  } catch {
    // The reader for its extension explains the damage.
    return undefined
  }
  if (folders.has('ppt')) return 'pptx'
  return folders.has('word') ? 'docx' : undefined
}

/** Text can quote a signature, so a text format is known by its extension. */
async function detectBySignature(path: string, head: string, extension: string): Promise<ImportFormat | undefined> {
  if (head.startsWith(ZIP_SIGNATURE)) {
    const claimed = extension === 'pptx' || extension === 'docx' || extension === 'odt' ? extension : undefined
    const isSlideShow = head.includes('opendocument.presentation')
    return detectZipFormat(await readFile(path), head) ?? (isSlideShow ? undefined : claimed)
  }
  if (head.startsWith('{\\rtf')) return 'rtf'
  return head.startsWith('%PDF-') || (extension === 'pdf' && RE_PDF.test(head)) ? 'pdf' : undefined
}

function explainRefusal(path: string, head: string, extension: string): string {
  const suggested = head.includes('opendocument.presentation') ? '.pptx' : suggestFormat(path)
  if (suggested) return `this format can't be imported. Open the file in its program, and save it as ${suggested}`
  if (head.startsWith(COMPOUND_FILE_SIGNATURE))
    return 'the file has a password or an old Office format. Save it as .pptx or .docx, without a password'
  if (RE_SIGNED_EXTENSION.test(extension)) {
    const content = RE_HTML.test(head) ? 'a web page, not a' : 'not a valid'
    return `this is ${content} .${extension} file. Save or download it again`
  }
  if (isArticle(path)) return 'this is already an article. Open it with "podium present"'
  return "this format can't be imported. Use a .pptx, .pdf, .html, .docx, .ipynb, .odt, .rtf, .rst or .tex file"
}

/**
 * Tells a file's format, even if its extension is wrong.
 * @throws UserError, without the file's name, if it can't be imported
 */
export async function detectFormat(path: string): Promise<ImportFormat> {
  await assertReadableFile(path)

  const head = await readHead(path)
  const extension = extname(path).slice(1).toLowerCase()
  const format = (await detectBySignature(path, head, extension)) ?? TEXT_FORMATS.get(extension)
  if (format) return format

  if (RE_WEB_ARCHIVE.test(head) || /^(?:mht|mhtml|webarchive)$/.test(extension))
    throw new UserError("a web archive can't be imported. Open it in a browser, and save it as a complete page")

  // A browser saves a page under any name, such as index.php.
  if (RE_HTML.test(head) && !RE_SIGNED_EXTENSION.test(extension) && !isArticle(path)) return 'html'
  throw new UserError(explainRefusal(path, head, extension))
}
