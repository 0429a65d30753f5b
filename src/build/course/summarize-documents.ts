import type { CourseFile } from './course-file.ts'
import type { TracedInclude } from './trace-includes.ts'
import { basename } from 'node:path'
import { findPublicIncludes } from '#compiler'
import { createTextLookup, findIncludedFile } from '../deck/include-lookup.ts'
import { resolveRealPath } from '../safe-write/real-path.ts'
import { ignoreInvalid } from './course-file.ts'
import { hasDocumentExtension } from './list-documents.ts'

/** Lock files, and what a lesson can use without an include: custom slides and plain text. */
const RE_NOT_A_DOCUMENT = /^(?:~\$|\.[~#_])|\.(?:slide\.md|txt)$/i

async function listIncludedDocuments(owner: CourseFile, includes: TracedInclude[]): Promise<CourseFile[]> {
  const named = includes.filter(include => include.owner === owner && hasDocumentExtension(include.file.path))
  if (named.length === 0) return []

  const found = await ignoreInvalid(() =>
    findPublicIncludes(owner.text ?? '', owner.article, createTextLookup(owner.path)),
  )
  const shown = new Set(found?.included.map(({ address }) => findIncludedFile(owner.path, address)))
  return named.map(({ file }) => file).filter(({ path }) => shown.has(resolveRealPath(path)))
}

/**
 * Returns a line for each document that is published as a part of a lesson, and for each one that isn't published.
 * @param lessons those that are published
 * @param documents all of the course's, except its indexes
 * @param includes what they include
 */
export async function summarizeDocuments(
  lessons: CourseFile[],
  documents: CourseFile[],
  includes: TracedInclude[],
): Promise<string[]> {
  const lines: string[] = []
  const publicPaths = new Set(lessons.map(({ path }) => resolveRealPath(path)))
  for (const lesson of lessons) {
    const parts = await listIncludedDocuments(lesson, includes)
    if (lesson.cited) parts.push(lesson.cited, ...(await listIncludedDocuments(lesson.cited, includes)))
    for (const { article, path } of new Set(parts)) {
      lines.push(`Included: ${article}, in ${lesson.article}`)
      publicPaths.add(resolveRealPath(path))
    }
  }

  const unpublished = documents.filter(
    ({ path }) => !publicPaths.has(resolveRealPath(path)) && !RE_NOT_A_DOCUMENT.test(basename(path)),
  )
  return [...lines, ...unpublished.map(({ article }) => `Not published: ${article}`)]
}
