import type { CourseFile } from './course-file.ts'
import { dirname, isAbsolute, relative, resolve } from 'node:path'
import { decodePath } from '#compiler/utils'
import { createSiteResolver } from '../deck/resolve-site-generator-paths.ts'
import { resolveRealPath } from '../safe-write/real-path.ts'
import { readCourseFile } from './course-file.ts'

/** A file that a document includes, directly or through other files, whether or not the include is hidden. */
export interface TracedInclude {
  owner: CourseFile
  file: CourseFile
  /** The owner's line, or 0. */
  line: number
  /** As the last include of the chain has it. */
  address: string
}

/** A path that differs only in letter case names the same file on macOS and Windows. */
export const toFileKey = (path: string): string => resolveRealPath(path).normalize('NFC').toLowerCase()

/** Follows the includes of all documents. One that is outside the list is read, and followed too. */
export async function traceIncludes(documents: readonly CourseFile[]): Promise<TracedInclude[]> {
  const known = new Map(documents.map(file => [toFileKey(file.path), file]))
  const includes: TracedInclude[] = []
  for (const owner of documents.filter(({ namedFiles }) => namedFiles.length > 0)) {
    const site = createSiteResolver(owner.path)
    const folder = dirname(owner.path)
    const seen = new Set([owner])
    const pending = owner.namedFiles.map(named => ({ ...named, parent: owner }))
    for (const { address, line, parent } of pending) {
      const written = decodePath(address)
      // Podium resolves a nested include from the article, and other tools from the file that has it.
      const urls = new Set([address, written, relative(folder, resolve(dirname(parent.path), written))])
      for (const url of urls) {
        const path = site.findInProject(url)
        const key = toFileKey(path ?? resolve(folder, url))
        if (path && !known.has(key)) {
          const article = isAbsolute(owner.article) ? path : relative('.', path)
          known.set(key, await readCourseFile(article, { isSibling: true, isSource: true }))
        }
        const file = known.get(key)
        if (!file || seen.has(file)) continue
        seen.add(file)
        includes.push({ owner, file, line, address })
        pending.push(...file.namedFiles.map(named => ({ address: named.address, line, parent: file })))
      }
    }
  }
  return includes
}
