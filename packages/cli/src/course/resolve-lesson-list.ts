import type { CourseFile } from './course-file.ts'
import type { ListEntry } from './parse-lesson-list.ts'
import type { LessonList } from './read-lesson-lists.ts'
import { existsSync, readdirSync } from 'node:fs'
import { dirname, isAbsolute, join, resolve } from 'node:path'
import { isWithin } from '#base/paths'
import { ArticleError } from '#compiler'
import { readOutline } from '#compiler/outline'
import { isOutline } from '#formats/files'
import { resolveCitedArticle } from '../deck/cited-article.ts'
import { findIncludedFile } from '../deck/include-lookup.ts'
import { isFolder, resolveRealPath } from '../safe-write/real-path.ts'
import { isDraftFile, readCourseFile } from './course-file.ts'
import { toListEntry } from './format-lesson-list.ts'
import { hasLessonName, hasSameName, isIndex, isReadme } from './lesson-name.ts'
import { listDocuments, listFolders } from './list-documents.ts'

export interface ListedLesson {
  /** An outline takes the place of its article. */
  file: CourseFile
  /** False if the command line leaves it out. */
  isRequested: boolean
}

const isSamePath = (a: string, b: string) => resolveRealPath(a) === resolveRealPath(b)
const isOutlineOf = ({ cited }: CourseFile, { path }: CourseFile) => cited !== undefined && isSamePath(cited.path, path)
const isInPaths = (file: string, paths: readonly string[]) =>
  paths.some(path => isSamePath(path, file) || isSamePath(path, dirname(file)))

/** A name that is typed and one that macOS has saved can encode their accents differently. */
function joinNormalized(folder: string, name: string): string {
  const names = isFolder(folder) && !existsSync(join(folder, name)) ? readdirSync(folder) : []
  return join(folder, names.find(other => other.normalize('NFC') === name.normalize('NFC')) ?? name)
}

function resolveEntry({ name, line }: ListEntry, index: string, paths: readonly string[]): string {
  const createError = (problem: string) => new ArticleError(index, line, `lessons: ${name} ${problem}`, 'lesson-list')
  if (isAbsolute(name)) throw createError('is an absolute path. Make it relative to this file')

  const path = name.split('/').reduce(joinNormalized, dirname(index))
  if (!existsSync(path) || isFolder(path)) throw createError('not found. Correct its name, or remove it from the list')

  // Someone else may have written the index, so it reaches no further than an include.
  const isInside = isWithin(resolveRealPath(dirname(index)), resolveRealPath(dirname(path)))
  if (!isInside && !isInPaths(path, paths) && !findIncludedFile(resolve(index), name))
    throw createError("is outside the course's folder and project. Move it there")

  return path
}

async function readEntries({ index, entries }: LessonList, paths: readonly string[]): Promise<CourseFile[]> {
  const lines = new Map<CourseFile, number>()
  for (const entry of entries) {
    const path = resolveEntry(entry, index, paths)
    const isHomePage = isIndex(path) && isSamePath(dirname(path), dirname(index))
    if (!isHomePage) lines.set(await readCourseFile(path, { isSibling: true }), entry.line)
  }

  const files = [...lines.keys()]
  for (const [file, line] of lines) {
    if (!file.cited || files.some(article => isOutlineOf(file, article))) continue
    const message = `lessons: ${toListEntry(file, index)} would publish its article, ${toListEntry(file.cited, index)}, which isn't listed. List it too, or remove the outline`
    throw new ArticleError(index, line, message, 'lesson-list')
  }
  return files
}

/** An invalid outline cites nothing, so its article would silently get other slides. */
async function assertValidOutline(file: CourseFile): Promise<void> {
  const outline = readOutline(file.text ?? '', file.article)
  if (outline) await resolveCitedArticle(outline, file)
}

async function readUnlistedOutlines(listed: CourseFile[], index: string): Promise<CourseFile[]> {
  const outlines: CourseFile[] = []
  for (const path of listFolders([index, ...listed.map(({ article }) => article)]).flatMap(listDocuments)) {
    const isForReadme =
      isReadme(path) && listed.some(file => isReadme(file.path) && dirname(file.article) === dirname(path))
    if (!isOutline(path) || !(hasLessonName(path) || isForReadme) || listed.some(file => isSamePath(file.path, path)))
      continue

    const outline = await readCourseFile(path)
    const article = listed.find(file => hasSameName(file, outline) && dirname(file.path) === dirname(outline.path))
    if (article && !isDraftFile(article) && !isDraftFile(outline) && !outline.cited) await assertValidOutline(outline)
    outlines.push(outline)
  }
  return outlines
}

/** Returns what takes an article's place in the list: the outline with its name, or else its only one, or else itself. */
function replaceWithOutline(
  article: CourseFile,
  listed: CourseFile[],
  unlisted: CourseFile[],
  index: string,
): CourseFile[] {
  const chosen = listed.filter(file => isOutlineOf(file, article))
  const others = unlisted.filter(
    file =>
      isOutlineOf(file, article) && (!file.language || file.language === (article.language ?? article.meta?.language)),
  )
  const own = others.find(file => hasSameName(file, article))
  if (chosen.length === 0) return own ? [own] : others.length === 1 ? others : [article]

  // An article in a subfolder may be listed only because a listed outline needs it.
  if (own && isSamePath(dirname(own.path), dirname(index))) return [own]
  // Several outlines keep their own places.
  return chosen.length === 1 ? chosen : []
}

/**
 * Finds the lessons of a list, in its order.
 * @param list from index.md
 * @param paths the folders and files on the command line
 * @throws {ArticleError} for a missing file, or an outline whose article isn't listed
 */
export async function resolveLessonList(list: LessonList, paths: readonly string[]): Promise<ListedLesson[]> {
  const listed = await readEntries(list, paths)
  const unlisted = await readUnlistedOutlines(listed, list.index)
  const isWhole = paths.some(path => isSamePath(path, dirname(list.index)))

  const selectFinished = (files: CourseFile[]) => files.filter(file => !isDraftFile(file))
  // These stay candidates, so that a notice says why the lesson has other slides.
  const drafts = unlisted.filter(outline => isDraftFile(outline) && listed.some(file => isOutlineOf(outline, file)))

  return listed
    .flatMap(file => replaceWithOutline(file, selectFinished(listed), selectFinished(unlisted), list.index))
    .concat(drafts)
    .map(file => ({
      file,
      isRequested: isWhole || isInPaths(file.path, paths) || isInPaths((file.cited ?? file).path, paths),
    }))
}
