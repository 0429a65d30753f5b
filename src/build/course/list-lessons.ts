import type { ArticleMeta } from '#compiler'
import type { ArticleSource } from '../deck/project-config.ts'
import type { LessonName } from './lesson-name.ts'
import { readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { ArticleError, splitFrontMatter } from '#compiler'
import { readOutline } from '#compiler/outline'
import { UserError } from '../../errors.ts'
import { isArticle, isImported } from '../../import/accepted-files.ts'
import { resolveCitedArticle } from '../deck/cited-article.ts'
import { readSource } from '../deck/read-source.ts'
import { isFolder, resolveRealPath } from '../safe-write/real-path.ts'
import { EDITOR_FOLDER, PLAYGROUND_FOLDER } from '../site/site-paths.ts'
import { parseLessonName } from './lesson-name.ts'

export interface CourseFile extends LessonName, Pick<ArticleSource, 'article' | 'path'> {
  /** It was found in a folder, rather than named on the command line. */
  isFound: boolean
  /** Markdown only. */
  text?: string
  meta?: ArticleMeta
  /** For an outline: the real path of its article. */
  citedPath?: string
}

export interface Lesson extends CourseFile {
  /** Relative to the site's root, with a trailing slash. */
  folder: string
}

export interface CourseFiles {
  lessons: Lesson[]
  /** index.md and its translations. */
  indexes: CourseFile[]
  drafts: CourseFile[]
}

const RESERVED_NAMES = [PLAYGROUND_FOLDER, EDITOR_FOLDER, 'read', 'assets']

/** Hidden files, Word's lock files, custom slides, Podium's backups, plain text and a repository's own documents. */
const RE_NOT_A_LESSON =
  /^[_.~]|\.(?:slide\.md|backup(?:-\d+)?\.\w+|txt)$|^(?:readme|agents|claude|licen[cs]e|changelog|contributing)(?:\.[\w-]+)?\.\w+$/i

function listFolder(folder: string): string[] {
  return readdirSync(folder)
    .filter(name => (isArticle(name) || isImported(name)) && !RE_NOT_A_LESSON.test(name))
    .sort(new Intl.Collator('en', { numeric: true }).compare)
    .map(name => join(folder, name))
    .filter(path => !isFolder(path))
}

async function readCourseFile(article: string, isFound: boolean): Promise<CourseFile> {
  const file: CourseFile = { ...parseLessonName(article), article, path: resolve(article), isFound }
  if (isImported(article)) return file
  try {
    file.text = (await readSource(file.path, article)).source.replace(/^\uFEFF+/, '').replace(/\r\n?/g, '\n')
    const outline = readOutline(file.text, article)
    if (outline) file.citedPath = (await resolveCitedArticle(outline, file)).path
    file.meta = splitFrontMatter(outline?.markdown ?? file.text, article).meta
  } catch (error) {
    // Compiling the file reports it.
    if (!(error instanceof ArticleError)) throw error
  }
  return file
}

/** An outline takes the place of its article, and is a draft if the article is. Its own `draft` is for site generators. */
function mergeOutlines(files: CourseFile[]): CourseFile[] {
  const realPaths = files.map(({ path }) => resolveRealPath(path))
  return files.flatMap((file, at) => {
    if (file.citedPath && realPaths.includes(file.citedPath)) return []
    const draft = !file.citedPath && file.meta?.draft === true
    const outlines = files.filter(({ citedPath }) => citedPath === realPaths[at])
    return (outlines.length > 0 ? outlines : [file]).map(one => ({
      ...one,
      meta: one.meta && { ...one.meta, language: one.meta.language ?? file.meta?.language, draft },
    }))
  })
}

function assignFolders(files: CourseFile[], index?: CourseFile): Lesson[] {
  const untagged = files.filter(({ language }) => !language)
  const hasEnglish = untagged.length > 0 || files.some(({ language }) => language === 'en')
  const main = index?.meta?.language ?? untagged[0]?.meta?.language ?? (hasEnglish ? 'en' : files[0]?.language)
  const lessons = files.map(file => {
    const isOriginal = !file.language || (file.language === main && !untagged.some(({ name }) => name === file.name))
    return { ...file, folder: isOriginal ? `${file.name}/` : `${file.name}.${file.language}/` }
  })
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
  const found: CourseFile[] = []
  for (const path of paths) {
    for (const article of isFolder(path) ? listFolder(path) : [path])
      found.push(await readCourseFile(article, article !== path))
  }
  const files = mergeOutlines(found)
  const isIndex = ({ name, article, isNumbered }: CourseFile) => name === 'index' && !isNumbered && isArticle(article)
  const indexes = files.filter(isIndex)
  const drafts = files.filter(file => !isIndex(file) && file.isFound && file.meta?.draft)
  const lessons = assignFolders(
    files.filter(file => !isIndex(file) && !drafts.includes(file)),
    indexes.find(({ language }) => !language),
  )
  if (lessons.length === 0) {
    const fix = drafts.length > 0 ? 'Remove draft: true from one' : 'Add a Markdown file, a Word file or a notebook'
    throw new UserError(`${paths.join(', ')}: no lessons to publish. ${fix}`)
  }
  assertValidFolders(lessons)
  return { lessons, indexes, drafts }
}
