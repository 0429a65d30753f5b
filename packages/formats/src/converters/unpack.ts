/** Imports ZIP archives, Word documents and notebooks. Runs in Node and in a worker. */
import type { SizeBudget } from './size-budget.ts'
import type { ImportedFile, ImportOptions, ImportResult } from './types.ts'
import { isAcceptedFile, isArchive } from './accepted-files.ts'
import { listZipEntries } from './read-zip.ts'
import { createSizeBudget } from './size-budget.ts'

/** Per dropped file, including nested archives. A browser holds several copies in memory. */
export const MAX_UNPACKED_BYTES = 500_000_000
const MAX_NESTING = 8
/** Dotfiles, macOS resource forks and Word lock files. */
const RE_HIDDEN_FILE = /(?:^|\/)(?:\.|__MACOSX\/|~\$)/

async function unpackNested(
  file: ImportedFile,
  options: ImportOptions,
  spend: SizeBudget,
  depth: number,
): Promise<ImportResult> {
  if (depth > MAX_NESTING) throw new Error(`archives are nested more than ${MAX_NESTING} levels deep`)
  if (/\.ipynb$/i.test(file.path)) return (await import('./notebook/convert.ts')).convertNotebook(file)
  const isWord = /\.docx$/i.test(file.path)
  const entries = listZipEntries(file.bytes).filter(
    ({ name }) => isWord || (isAcceptedFile(name) && !RE_HIDDEN_FILE.test(name)),
  )
  entries.forEach(({ size }) => spend(size))
  if (isWord) {
    const { convertWordDocument } = await import('./word/convert.ts')
    return convertWordDocument(file.path, entries, options, spend)
  }
  const results: ImportResult[] = []
  for (const { name, read } of entries) {
    const entry = { path: name, bytes: read() }
    const nested = isArchive(name) ? await unpackNested(entry, options, spend, depth + 1) : undefined
    results.push(nested ?? { files: [entry], warnings: [] })
  }
  return { files: results.flatMap(({ files }) => files), warnings: results.flatMap(({ warnings }) => warnings) }
}

/**
 * Returns the articles and assets in a ZIP archive, or a document as Markdown with its images.
 * @throws {SizeLimitError} if it unpacks to too much data
 * @throws {Error} if it can't be read
 */
export function unpack(file: ImportedFile, options: ImportOptions): Promise<ImportResult> {
  return unpackNested(file, options, createSizeBudget(MAX_UNPACKED_BYTES), 0)
}
