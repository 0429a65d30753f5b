import type { ArticleMeta } from '#compiler'
import type { ArticleSource } from '../deck/project-config.ts'
import type { LessonName } from './lesson-name.ts'
import { readdirSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { ArticleError, splitFrontMatter } from '#compiler'
import { readOutline } from '#compiler/outline'
import { isArticle, isImported } from '../../converters/accepted-files.ts'
import { UserError } from '../../errors.ts'
import { resolveCitedArticle } from '../deck/cited-article.ts'
import { readSource } from '../deck/read-source.ts'
import { isFolder, resolveRealPath } from '../safe-write/real-path.ts'
import { EDITOR_FOLDER, PLAYGROUND_FOLDER } from '../site/site-paths.ts'
import { parseLessonName } from './lesson-name.ts'

export interface CourseFile extends LessonName, Pick<ArticleSource, 'article' | 'path'> {
  text?: string
  meta?: ArticleMeta
  /** For an outline: the real path of its article. */
  citedPath?: string
  /** Why it isn't published. */
  skipReason?: string
}

export interface Lesson extends CourseFile {
  /** Relative to the site's root, with a trailing slash. */
  folder: string
}

export interface CourseFiles {
  lessons: Lesson[]
  /** index.md and its translations. */
  indexes: CourseFile[]
  skipped: CourseFile[]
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

function getDraftReason({ draft, published }: ArticleMeta, subject: string): string | undefined {
  if (draft) return `${subject} has draft: true`
  return published === false ? `${subject} has published: false` : undefined
}

async function readText(path: string, article: string): Promise<string> {
  return (await readSource(path, article)).source.replace(/^\uFEFF+/, '').replace(/\r\n?/g, '\n')
}

async function readCourseFile(article: string): Promise<CourseFile> {
  const file: CourseFile = { ...parseLessonName(article), article, path: resolve(article) }
  // A shell pattern such as `*.md` lists these files too.
  if (RE_NOT_A_LESSON.test(basename(article)))
    return { ...file, skipReason: "its name isn't a lesson's. To publish it, rename it" }
  // A Word file has no front matter, and is slow to read.
  if (/\.docx$/i.test(article)) return file
  try {
    file.text = await readText(file.path, article)
    const outline = readOutline(file.text, article)
    file.meta = splitFrontMatter(outline?.markdown ?? file.text, article).meta
    if (!outline) return { ...file, skipReason: getDraftReason(file.meta, 'it') }
    // An outline's own `draft` is for site generators.
    const cited = await resolveCitedArticle(outline, file)
    file.citedPath = cited.path
    const { meta } = splitFrontMatter(await readText(cited.path, cited.article), cited.article)
    file.meta.language ??= meta.language
    file.skipReason = getDraftReason(meta, cited.article)
  } catch (error) {
    // Compiling the file reports it.
    if (!(error instanceof ArticleError)) throw error
  }
  return file
}

/** An outline takes the place of its article. */
function mergeOutlines(files: CourseFile[]): CourseFile[] {
  const realPaths = files.map(({ path }) => resolveRealPath(path))
  return files.flatMap((file, at) => {
    if (file.citedPath && realPaths.includes(file.citedPath)) return []
    const outlines = files.filter(({ citedPath }) => citedPath === realPaths[at])
    return outlines.length > 0 ? outlines : [file]
  })
}

/** Returns the files that aren't translations. */
function listOriginals(files: CourseFile[], index?: CourseFile): CourseFile[] {
  const untagged = files.filter(({ language }) => !language)
  const hasEnglish = untagged.length > 0 || files.some(({ language }) => language === 'en')
  const main = index?.meta?.language ?? untagged[0]?.meta?.language ?? (hasEnglish ? 'en' : files[0]?.language)
  return files.filter(
    file => !file.language || (file.language === main && !untagged.some(({ name }) => name === file.name)),
  )
}

/** A translation is as private as its original. */
function skipTranslationsOfDrafts(files: CourseFile[], index?: CourseFile): CourseFile[] {
  const originals = listOriginals(files, index)
  return files.map(file => {
    const draft = originals.find(({ name, meta, skipReason }) => name === file.name && meta && skipReason)
    if (!draft || file.skipReason || originals.includes(file)) return file
    return { ...file, skipReason: `it translates ${draft.article}, which is a draft` }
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
  const found: CourseFile[] = []
  for (const path of paths) {
    for (const article of isFolder(path) ? listFolder(path) : [path]) found.push(await readCourseFile(article))
  }
  const merged = mergeOutlines(found)
  const indexes = merged.filter(
    ({ name, article, isNumbered }) =>
      name === 'index' && !isNumbered && isArticle(article) && !RE_NOT_A_LESSON.test(basename(article)),
  )
  const index = indexes.find(({ language }) => !language)
  const files = skipTranslationsOfDrafts(
    merged.filter(file => !indexes.includes(file)),
    index,
  )
  const skipped = files.filter(({ skipReason }) => skipReason)
  const lessons = assignFolders(
    files.filter(({ skipReason }) => !skipReason),
    index,
  )
  if (lessons.length === 0) {
    const [first] = skipped
    const fix = first
      ? `${first.article} is skipped, because ${first.skipReason}`
      : 'Add a Markdown file, a Word file or a notebook'
    throw new UserError(`${paths.join(', ')}: no lessons to publish. ${fix}`)
  }
  assertValidFolders(lessons)
  return { lessons, indexes, skipped }
}
