/** Imports ZIP archives, Word documents and notebooks. Runs in Node and in a worker. */
import type { SizeBudget } from './size-budget.ts'
import type { ImportedFile, ImportOptions, ImportResult, ImportWarning } from './types.ts'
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

  const entries = listZipEntries(file.bytes)
  entries.forEach(({ size }) => spend(size))
  if (/\.docx$/i.test(file.path)) {
    const { convertWordDocument } = await import('./word/convert.ts')
    return convertWordDocument(file.path, entries, options, spend)
  }

  const stored = entries
    .filter(({ name }) => !name.endsWith('/'))
    .map(({ name, read }) => ({ path: name, bytes: read() }))
  const storedPaths = new Set(stored.map(({ path }) => path))
  const files: ImportedFile[] = []
  const warnings: ImportWarning[] = []
  for (const entry of stored.filter(({ path }) => isAcceptedFile(path) && !RE_HIDDEN_FILE.test(path))) {
    const nested = isArchive(entry.path) ? await unpackNested(entry, options, spend, depth + 1) : undefined
    // A saved archive has the edited Markdown beside the document that it came from.
    const newFiles = nested ? nested.files.filter(({ path }) => !storedPaths.has(path)) : [entry]
    files.push(...newFiles)
    if (nested && newFiles.length > 0) warnings.push(...nested.warnings)
  }

  const readFiles = new Set(files)
  return { files, warnings, unreadFiles: stored.filter(entry => !readFiles.has(entry)) }
}

/**
 * Returns the articles and assets in a ZIP archive, or a document as Markdown with its images.
 * @throws {SizeLimitError} if it unpacks to too much data
 * @throws {Error} if it can't be read
 */
export function unpack(file: ImportedFile, options: ImportOptions): Promise<ImportResult> {
  return unpackNested(file, options, createSizeBudget(MAX_UNPACKED_BYTES), 0)
}
