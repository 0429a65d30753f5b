import type { Problem } from '../log/format-problems.ts'
import type { Lesson } from './assign-folders.ts'
import type { CourseFile } from './course-file.ts'
import type { LessonList } from './read-lesson-lists.ts'
import type { ListedLesson } from './resolve-lesson-list.ts'
import type { CourseFolder } from './select-published.ts'
import { existsSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { UserError } from '#base/errors'
import { isWithin } from '#base/paths'
import { ArticleError } from '#compiler'
import { isFolder, resolveRealPath } from '../safe-write/real-path.ts'
import { assignFolders } from './assign-folders.ts'
import { createNotice, isDraftFile, listWithArticle, readCourseFile, readText } from './course-file.ts'
import { formatLessonList } from './format-lesson-list.ts'
import { hasLessonName, isIndex, isReadme, parseLessonName } from './lesson-name.ts'
import { listDocuments, listFolders, listNestedDocuments } from './list-documents.ts'
import { findMainIndex, readLessonLists } from './read-lesson-lists.ts'
import { resolveLessonList } from './resolve-lesson-list.ts'
import { selectPublished } from './select-published.ts'
import { listHeldBack, summarizeDocuments } from './summarize-documents.ts'

export interface IncludeReport {
  problems: Problem[]
  /** A line for each document that a lesson includes, and for each one that isn't published. */
  summary: string[]
}

export interface CourseFiles {
  lessons: Lesson[]
  /** index.md and its translations. */
  indexes: CourseFile[]
  /** About what is published and what isn't. */
  problems: Problem[]
  /** Pass the compiled lessons and their cited articles: a hidden slide can have an include. */
  reportIncludes: () => Promise<IncludeReport>
  /** Real paths of the documents next to the lessons that aren't published. */
  heldBack: string[]
}

interface Candidates extends Pick<CourseFolder, 'documents'> {
  /** The files that are lessons unless they are held back, in order. */
  candidates: CourseFile[]
  indexes: CourseFile[]
  /** The paths that the command line has, but the list doesn't. */
  unlisted: string[]
}

function expandFolders(paths: readonly string[]): string[] {
  return paths.flatMap(path => (isFolder(path) ? listDocuments(path).filter(hasLessonName) : path))
}

function createUnreadFile(article: string): CourseFile {
  return { ...parseLessonName(article), article, path: resolve(article), namedFiles: [] }
}

/** Reads files. The others in the folders count too, because a list or a shell pattern may miss a draft. */
async function readDocuments(
  articles: string[],
  folders: string[],
): Promise<Record<'listed' | 'documents', CourseFile[]>> {
  const listed: CourseFile[] = []
  for (const article of articles) listed.push(await readCourseFile(article))
  const documents = [...listed]
  const realPaths = new Map(listed.map(file => [resolveRealPath(file.path), file]))
  for (const file of listed) {
    if (!file.cited) continue
    const path = resolveRealPath(file.cited.path)
    if (!realPaths.has(path)) documents.push(file.cited)
    realPaths.set(path, (file.cited = realPaths.get(path) ?? file.cited))
  }

  for (const article of folders.flatMap(listDocuments))
    if (!realPaths.has(resolveRealPath(article))) documents.push(await readCourseFile(article, { isSibling: true }))

  return { listed, documents }
}

/** Lists the other documents in the subfolders, without reading them. */
function listNested(documents: CourseFile[], folders: string[]): CourseFile[] {
  const known = new Set(documents.map(({ path }) => resolveRealPath(path)))
  return folders
    .flatMap(folder => listNestedDocuments(folder))
    .filter(article => !known.has(resolveRealPath(article)))
    .map(createUnreadFile)
}

/** An outline takes the place of its article. */
function mergeOutlines(files: CourseFile[]): CourseFile[] {
  const usable = files.filter(file => file.cited && hasLessonName(file.article) && !isDraftFile(file))
  return files.flatMap(file => {
    if (usable.some(outline => outline === file && files.includes(outline.cited!))) return []
    const outlines = usable.filter(({ cited }) => cited === file)
    return outlines.length > 0 ? outlines : [file]
  })
}

async function readNamedCandidates(paths: readonly string[]): Promise<Candidates> {
  const { listed, documents } = await readDocuments(expandFolders(paths), listFolders(paths))
  const merged = mergeOutlines(listed)
  const indexes = merged.filter(({ article }) => isIndex(article))
  return { documents, indexes, candidates: merged.filter(file => !indexes.includes(file)), unlisted: [] }
}

const isInSubfolder = (path: string, lists: LessonList[]): boolean =>
  lists.some(({ index }) => isWithin(dirname(resolve(index)), dirname(dirname(resolve(path))))) &&
  lists.every(({ index }) => dirname(resolve(index)) !== dirname(resolve(path)))

/** A single README among other lessons describes its folder. It is no lesson, so it stays private. */
function listReadmeFolders(listed: CourseFile[], lists: LessonList[]): Set<string> {
  const readmes = listed.filter(({ path }) => isReadme(path) && isInSubfolder(path, lists))
  const folders = new Set(readmes.map(({ path }) => dirname(path)))
  const hasOtherLessons = listed.some(file => !readmes.includes(file) && hasLessonName(file.path))
  return folders.size === 1 && hasOtherLessons ? new Set() : folders
}

async function readListedCandidates(lists: LessonList[], paths: readonly string[]): Promise<Candidates> {
  const missing = paths.find(path => !existsSync(path))
  if (missing !== undefined) throw new UserError(`${missing} not found. Check its path`)

  const lessons: ListedLesson[] = []
  for (const list of lists) lessons.push(...(await resolveLessonList(list, paths)))
  const requested = lessons.filter(({ isRequested }) => isRequested)
  const articles = [...new Map(requested.map(({ file }) => [file.path, file.article])).values()]

  const known = new Set(lessons.flatMap(({ file }) => listWithArticle(file)).map(({ path }) => resolveRealPath(path)))
  const others = expandFolders(paths).filter(path => !known.has(resolveRealPath(path)))
  const folders = listFolders([...paths, ...articles])
  // In a subfolder, index.md is a lesson.
  const indexes = others.filter(path => isIndex(path) && !isInSubfolder(path, lists))
  const { listed, ...folder } = await readDocuments([...articles, ...indexes], folders)

  const readmeFolders = listReadmeFolders(
    lessons.map(({ file }) => file),
    lists,
  )
  for (const file of folder.documents)
    file.isFolderReadme = isReadme(file.path) && readmeFolders.has(dirname(file.path))

  return {
    ...folder,
    candidates: listed.slice(0, articles.length),
    indexes: listed.slice(articles.length),
    unlisted: others.filter(path => !indexes.includes(path)),
  }
}

/** The list that it suggests leaves out what is held back, and the unnumbered parts of other documents. */
async function createMissingListError(folder: string): Promise<Error> {
  const { candidates, documents, indexes } = await readNamedCandidates([folder])
  const mainIndex = indexes.find(({ language }) => !language)
  const { published, includes, firstReason } = await selectPublished(candidates, { documents, index: mainIndex })
  const isPart = (file: CourseFile) => !file.isNumbered && includes.some(include => include.file === file)
  const lessons = published.filter(file => !listWithArticle(file).some(isPart))

  const existing = findMainIndex(folder)
  const index = { article: existing ?? join(folder, 'index.md'), text: existing && (await readText(existing)) }
  if (lessons.length === 0) {
    const fix = `Add a Markdown file, a Word file or a notebook, and list it under "lessons:" in ${index.article}`
    return new UserError(`${folder}: no lessons to publish. ${firstReason ?? fix}`)
  }

  const place = existing ? 'Paste this into the front matter' : 'Create this file, paste this between two --- lines'
  const message = `a course needs a list of its lessons. ${place}, and remove the files that are private:\n${formatLessonList(lessons, index)}`
  return new ArticleError(index.article, 1, message, 'lesson-list')
}

function findCommonFolder(files: string[]): string {
  let folder = dirname(resolve(files[0]!))
  while (folder !== dirname(folder) && !files.every(file => isWithin(folder, resolve(file)))) folder = dirname(folder)
  return folder
}

/** Lists the unpublished files in other folders that are named like a lesson. */
function listUnpublishedNamesakes(published: CourseFile[], root: string): CourseFile[] {
  const files = published.flatMap(listWithArticle)
  const depth = Math.max(...files.map(({ path }) => relative(root, path).split(sep).length - 1))
  return listNestedDocuments(root, depth)
    .filter(path => files.every(file => file.path !== path))
    .map(path => ({ ...createUnreadFile(path), isFolderReadme: isReadme(path) }))
    .filter(({ name }) => files.some(file => file.name === name))
}

/**
 * Lists the lessons of a course, in order.
 * @param paths folders and files
 * @throws if there is none, if two have the same name, or if a folder's list is missing or invalid
 */
export async function listLessons(paths: readonly string[]): Promise<CourseFiles> {
  const { lists, problems } = await readLessonLists(paths)
  const hasList = lists.length > 0
  const folderWithoutList = hasList ? undefined : paths.find(path => isFolder(path))
  if (folderWithoutList !== undefined) throw await createMissingListError(folderWithoutList)

  const { candidates, indexes, unlisted, documents } = await (hasList
    ? readListedCandidates(lists, paths)
    : readNamedCandidates(paths))
  const index = indexes.find(({ language }) => !language)
  const listFiles = [...new Set(lists.map(list => list.index))].join(' or ')

  const selection = await selectPublished(candidates, { documents, index })
  const { published, firstReason, includes } = selection
  if (published.length === 0) {
    const fix = hasList ? `List them in ${listFiles}` : 'Name a Markdown file, a Word file or a notebook'
    throw new UserError(`${paths.join(', ')}: no lessons to publish. ${firstReason ?? fix}`)
  }

  // An outline's article is public only if the author has listed or named it. A list always has it.
  const named = new Set(paths.map(path => resolveRealPath(path)))
  for (const file of published) {
    if (file.cited) file.publishesSource ||= hasList || named.has(resolveRealPath(file.cited.path))
  }

  const root = findCommonFolder(hasList ? lists.map(list => list.index) : published.map(({ path }) => path))
  const unpublished = hasList ? listUnpublishedNamesakes(published, root) : []
  const lessons = assignFolders(published, { root, index, unpublished })

  const skipped = `not published as a lesson, because it isn't listed in ${listFiles}`
  problems.push(...selection.problems, ...unlisted.map(path => createNotice(path, skipped, 'lesson-skipped')))

  const folders = listFolders([...paths, ...candidates.map(({ article }) => article)])
  const summarized = [
    ...documents.filter(({ path }) => !isIndex(path) || isInSubfolder(path, lists)),
    ...listNested(documents, folders),
  ]
  const heldBack = listHeldBack(published, documents)

  async function reportIncludes(): Promise<IncludeReport> {
    return {
      problems: await selection.checkIncludes(),
      summary: await summarizeDocuments(published, summarized, includes),
    }
  }

  return { lessons, indexes, problems, heldBack, reportIncludes }
}
