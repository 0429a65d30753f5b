import { readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { isArticle, isImported } from '../../converters/accepted-files.ts'
import { rethrowUnlessSystemError } from '../../errors.ts'
import { isFolder, resolveRealPath } from '../safe-write/real-path.ts'

export const hasDocumentExtension = (path: string): boolean => isArticle(path) || isImported(path)

/** Returns the folders among the paths, and those of the files, once each. */
export function listFolders(paths: readonly string[]): string[] {
  const folders = paths.map(path => (isFolder(path) ? path : dirname(path))).filter(isFolder)
  return [...new Map(folders.map(folder => [resolveRealPath(folder), folder])).values()]
}

export function listDocuments(folder: string): string[] {
  return readdirSync(folder)
    .filter(hasDocumentExtension)
    .sort(new Intl.Collator('en', { numeric: true }).compare)
    .map(name => join(folder, name))
    .filter(path => !isFolder(path))
}

/** Only one level down, where an author moves a lesson or keeps an exam. */
export function listNestedDocuments(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap(entry => {
    try {
      return entry.isDirectory() && !entry.name.startsWith('.') ? listDocuments(join(folder, entry.name)) : []
    } catch (error) {
      rethrowUnlessSystemError(error)
      return []
    }
  })
}
