import type { CompiledDeck } from '../deck/types.ts'
import type { CourseFile } from './course-file.ts'
import type { TracedInclude } from './trace-includes.ts'
import { basename } from 'node:path'
import { findIncludedFile } from '../deck/include-lookup.ts'
import { summarizeDownloads } from '../deck/summarize-downloads.ts'
import { resolveRealPath } from '../safe-write/real-path.ts'
import { listWithArticle } from './course-file.ts'
import { hasDocumentExtension } from './list-documents.ts'
import { readIncludes } from './read-includes.ts'

/** Lock files, and what a lesson can use without an include: custom slides and plain text. */
const RE_NOT_A_DOCUMENT = /^(?:~\$|\.[~#_])|\.(?:slide\.md|txt)$/i

const formatUnpublished = (article: string) => `Not published: ${article}`

interface IncludedDocuments {
  inText: CourseFile[]
  inNotes: CourseFile[]
}

async function listIncludedDocuments(owner: CourseFile, includes: TracedInclude[]): Promise<IncludedDocuments> {
  const named = includes.filter(include => include.owner === owner && hasDocumentExtension(include.file.path))
  if (named.length === 0) return { inText: [], inNotes: [] }

  const found = await readIncludes(owner)
  const findFiles = (addresses: string[] = []) => {
    const paths = new Set(addresses.map(address => findIncludedFile(owner.path, address)))
    return named.map(({ file }) => file).filter(({ path }) => paths.has(resolveRealPath(path)))
  }
  return { inText: findFiles(found?.included.map(({ address }) => address)), inNotes: findFiles(found?.inNotes) }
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
    const sources = lesson.publishesSource ? listWithArticle(lesson) : [lesson]
    const found = await Promise.all(sources.map(file => listIncludedDocuments(file, includes)))
    const parts = [sources.slice(1), ...found.map(({ inText }) => inText)].flat()
    for (const file of new Set([...parts, ...found.flatMap(({ inNotes }) => inNotes)])) {
      const label = parts.includes(file) ? 'Included' : 'Included only with --notes'
      lines.push(`${label}: ${file.article}, in ${lesson.article}`)
      publicPaths.add(resolveRealPath(file.path))
    }
  }

  const unpublished = documents.filter(
    ({ path }) => !publicPaths.has(resolveRealPath(path)) && !RE_NOT_A_DOCUMENT.test(basename(path)),
  )
  return [...lines, ...unpublished.map(({ article }) => formatUnpublished(article))]
}

/** Returns the real paths of the documents that could be lessons, but aren't. */
export function listHeldBack(lessons: CourseFile[], documents: CourseFile[]): string[] {
  const publicPaths = new Set(lessons.flatMap(listWithArticle).map(({ path }) => resolveRealPath(path)))
  return documents
    .map(({ path }) => resolveRealPath(path))
    .filter(path => !publicPaths.has(path) && !RE_NOT_A_DOCUMENT.test(basename(path)))
}

/** Completes the summary once the lessons are compiled. A document that is a download is published after all. */
export function addDownloads(summary: string[], decks: CompiledDeck[]): string[] {
  const files = decks.flatMap(({ downloads = {} }) => Object.values(downloads))
  const outdated = new Set(files.map(({ source }) => formatUnpublished(source)))
  return [...decks.flatMap(summarizeDownloads), ...summary.filter(line => !outdated.has(line))]
}
