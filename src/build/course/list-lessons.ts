import type { Problem } from '../format-problems.ts'
import type { CourseFile } from './course-file.ts'
import type { LessonList } from './read-lesson-lists.ts'
import type { ListedLesson } from './resolve-lesson-list.ts'
import type { CourseFolder } from './select-published.ts'
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { ArticleError } from '#compiler'
import { isArticle } from '../../converters/accepted-files.ts'
import { UserError } from '../../errors.ts'
import { isFolder, resolveRealPath } from '../safe-write/real-path.ts'
import { EDITOR_FOLDER, PLAYGROUND_FOLDER } from '../site/site-paths.ts'
import { createNotice, listOriginals, listWithArticle, readCourseFile, readText } from './course-file.ts'
import { formatLessonList } from './format-lesson-list.ts'
import { hasLessonName, isIndex, parseLessonName } from './lesson-name.ts'
import { listDocuments, listFolders, listNestedDocuments } from './list-documents.ts'
import { findMainIndex, readLessonLists } from './read-lesson-lists.ts'
import { resolveLessonList } from './resolve-lesson-list.ts'
import { selectPublished } from './select-published.ts'
import { listHeldBack, summarizeDocuments } from './summarize-documents.ts'

export interface Lesson extends CourseFile {
  /** Relative to the site's root, with a trailing slash. */
  folder: string
}

export interface CourseFiles {
  lessons: Lesson[]
  /** index.md and its translations. */
  indexes: CourseFile[]
  /** About what is published and what isn't. */
  problems: Problem[]
  /** A line for each document that a lesson includes, and for each one that isn't published. */
  summary: string[]
  /** Real paths of the documents next to the lessons that aren't published. */
  heldBack: string[]
}

type Documents = Pick<CourseFolder, 'documents' | 'nested'>

interface Candidates extends Documents {
  /** The files that are lessons unless they are held back, in order. */
  candidates: CourseFile[]
  indexes: CourseFile[]
  /** The paths that the command line has, but the list doesn't. */
  unlisted: string[]
}

const RESERVED_NAMES = [PLAYGROUND_FOLDER, EDITOR_FOLDER, 'read', 'assets']

function expandFolders(paths: readonly string[]): string[] {
  return paths.flatMap(path => (isFolder(path) ? listDocuments(path).filter(hasLessonName) : path))
}

/** Reads files. The others in the folders count too, because a list or a shell pattern may miss a draft. */
async function readDocuments(articles: string[], folders: string[]): Promise<Documents & { listed: CourseFile[] }> {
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

  const known = new Set(documents.map(({ path }) => resolveRealPath(path)))
  const nested: CourseFile[] = []
  for (const article of folders.flatMap(listNestedDocuments).filter(path => !known.has(resolveRealPath(path)))) {
    const unread = { ...parseLessonName(article), article, path: resolve(article), namedFiles: [] }
    nested.push(isArticle(article) ? await readCourseFile(article, { isSource: true }) : unread)
  }
  return { listed, documents, nested }
}

/** An outline takes the place of its article. */
function mergeOutlines(files: CourseFile[]): CourseFile[] {
  return files.flatMap(file => {
    if (file.cited && files.includes(file.cited) && hasLessonName(file.article)) return []
    const outlines = files.filter(({ cited, article }) => cited === file && hasLessonName(article))
    return outlines.length > 0 ? outlines : [file]
  })
}

async function guessCandidates(paths: readonly string[]): Promise<Candidates> {
  const { listed, ...folder } = await readDocuments(expandFolders(paths), listFolders(paths))
  const merged = mergeOutlines(listed)
  const indexes = merged.filter(({ article }) => isIndex(article))
  return { ...folder, indexes, candidates: merged.filter(file => !indexes.includes(file)), unlisted: [] }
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
  const { listed, ...folder } = await readDocuments([...articles, ...others.filter(isIndex)], folders)
  return {
    ...folder,
    candidates: listed.slice(0, articles.length),
    indexes: listed.slice(articles.length),
    unlisted: others.filter(path => !isIndex(path)),
  }
}

async function suggestList(lessons: Lesson[], doubtful: CourseFile[], paths: readonly string[]): Promise<Problem> {
  const [folder = '.'] = listFolders(paths)
  const existing = findMainIndex(folder)
  const index = { article: existing ?? join(folder, 'index.md'), text: existing && (await readText(existing)) }
  const list = formatLessonList(
    lessons,
    doubtful.map(({ path }) => path),
    index,
  )

  const fix = existing ? 'paste this into the front matter' : 'create this file, and paste this between two --- lines'
  const message = `the lessons are guessed from file names. To publish only the files that you list, ${fix}:\n${list}`
  return createNotice(index.article, message, 'lesson-list')
}

function assignFolders(files: CourseFile[], index?: CourseFile): Lesson[] {
  const originals = listOriginals(files, index)
  const lessons = files.map(file => ({
    ...file,
    folder: originals.includes(file) ? `${file.name}/` : `${file.name}.${file.language}/`,
  }))
  // A translation follows its lesson, however the two file names sort.
  const names = [...new Set(lessons.map(({ name }) => name))]
  const getRank = ({ name, folder }: Lesson) => names.indexOf(name) * 2 + Number(folder !== `${name}/`)
  return lessons.sort((a, b) => getRank(a) - getRank(b))
}

function assertValidFolders(lessons: Lesson[]): void {
  for (const lesson of lessons) {
    const { article, name, folder } = lesson
    const first = lessons.find(other => other.folder === folder) ?? lesson
    const problem =
      first !== lesson
        ? `${first.article} is also published as ${folder}`
        : RESERVED_NAMES.includes(name)
          ? `the site uses ${name}/ itself`
          : name === '' && "the lesson's name has no letter or digit"
    if (problem) throw new ArticleError(article, 1, `${problem}. Rename this file`, 'lesson-name')
  }
}

/**
 * Lists the lessons of a course, in order.
 * @param paths folders and files
 * @throws if there is none, if two have the same name, or if the list in index.md is invalid
 */
export async function listLessons(paths: readonly string[]): Promise<CourseFiles> {
  const { lists, problems } = await readLessonLists(paths)
  const hasList = lists.length > 0
  const { candidates, indexes, unlisted, ...folder } = await (hasList
    ? readListedCandidates(lists, paths)
    : guessCandidates(paths))
  const index = indexes.find(({ language }) => !language)
  const listFiles = [...new Set(lists.map(list => list.index))].join(' or ')

  const selection = await selectPublished(candidates, { ...folder, index, hasList })
  const { published, firstReason, doubtful, includes } = selection
  if (published.length === 0) {
    const fix = hasList ? `List them in ${listFiles}` : 'Add a Markdown file, a Word file or a notebook'
    throw new UserError(`${paths.join(', ')}: no lessons to publish. ${firstReason ?? fix}`)
  }
  const lessons = assignFolders(published, index)
  assertValidFolders(lessons)

  const skipped = `not published as a lesson, because it isn't listed in ${listFiles}`
  problems.push(...selection.problems, ...unlisted.map(path => createNotice(path, skipped, 'lesson-skipped')))
  if (!hasList) problems.push(await suggestList(lessons, doubtful, paths))

  const documents = [...folder.documents.filter(({ path }) => !isIndex(path)), ...folder.nested]
  const heldBack = listHeldBack(published, folder.documents)
  return { lessons, indexes, problems, heldBack, summary: await summarizeDocuments(published, documents, includes) }
}
