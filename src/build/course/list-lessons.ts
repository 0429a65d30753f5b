import type { Problem } from '../format-problems.ts'
import type { CourseFile } from './course-file.ts'
import type { CourseFolder } from './select-published.ts'
import { readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { ArticleError } from '#compiler'
import { isArticle, isImported } from '../../converters/accepted-files.ts'
import { rethrowUnlessSystemError, UserError } from '../../errors.ts'
import { isFolder, resolveRealPath } from '../safe-write/real-path.ts'
import { EDITOR_FOLDER, PLAYGROUND_FOLDER } from '../site/site-paths.ts'
import { listOriginals, readCourseFile } from './course-file.ts'
import { hasLessonName } from './lesson-name.ts'
import { selectPublished } from './select-published.ts'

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
}

const RESERVED_NAMES = [PLAYGROUND_FOLDER, EDITOR_FOLDER, 'read', 'assets']

function listDocuments(folder: string): string[] {
  return readdirSync(folder)
    .filter(name => isArticle(name) || isImported(name))
    .sort(new Intl.Collator('en', { numeric: true }).compare)
    .map(name => join(folder, name))
    .filter(path => !isFolder(path))
}

/** Only one level down, where an author moves a lesson or keeps an exam. */
function listNestedArticles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap(entry => {
    try {
      return entry.isDirectory() && !entry.name.startsWith('.')
        ? listDocuments(join(folder, entry.name)).filter(isArticle)
        : []
    } catch (error) {
      rethrowUnlessSystemError(error)
      return []
    }
  })
}

/** Reads the files that the paths list. Their siblings count too, because a shell pattern may miss a draft. */
async function readDocuments(paths: readonly string[]): Promise<CourseFolder & { listed: CourseFile[] }> {
  const listed: CourseFile[] = []
  for (const article of paths.flatMap(path => (isFolder(path) ? listDocuments(path).filter(hasLessonName) : path)))
    listed.push(await readCourseFile(article))
  const documents = [...listed]
  const realPaths = new Map(listed.map(file => [resolveRealPath(file.path), file]))
  for (const file of listed) {
    if (!file.cited) continue
    const path = resolveRealPath(file.cited.path)
    if (!realPaths.has(path)) documents.push(file.cited)
    realPaths.set(path, (file.cited = realPaths.get(path) ?? file.cited))
  }
  const folders = [...new Set(paths.map(path => (isFolder(path) ? path : dirname(path))))].filter(isFolder)
  for (const article of folders.flatMap(listDocuments))
    if (!realPaths.has(resolveRealPath(article))) documents.push(await readCourseFile(article, { isSibling: true }))
  const nested: CourseFile[] = []
  for (const article of folders.flatMap(listNestedArticles))
    if (!realPaths.has(resolveRealPath(article))) nested.push(await readCourseFile(article, { isSource: true }))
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
 * @throws if there is none, or if two have the same name
 */
export async function listLessons(paths: readonly string[]): Promise<CourseFiles> {
  const { listed, ...folder } = await readDocuments(paths)
  const merged = mergeOutlines(listed)
  const indexes = merged.filter(
    ({ name, article, isNumbered }) => name === 'index' && !isNumbered && isArticle(article) && hasLessonName(article),
  )
  const index = indexes.find(({ language }) => !language)
  const candidates = merged.filter(file => !indexes.includes(file))
  const { published, problems, firstReason } = await selectPublished(candidates, { ...folder, index })
  if (published.length === 0) {
    const fix = firstReason ?? 'Add a Markdown file, a Word file or a notebook'
    throw new UserError(`${paths.join(', ')}: no lessons to publish. ${fix}`)
  }
  const lessons = assignFolders(published, index)
  assertValidFolders(lessons)
  return { lessons, indexes, problems }
}
