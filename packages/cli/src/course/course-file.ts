import type { ArticleMeta, DiagnosticCode, NamedFile } from '#compiler'
import type { ArticleSource } from '../deck/project-config.ts'
import type { Problem } from '../log/format-problems.ts'
import type { DraftMarker } from './draft-marker.ts'
import type { LessonName } from './lesson-name.ts'
import { readFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { rethrowUnlessSystemError } from '#base/errors'
import { isEncodingError } from '#base/text'
import { ArticleError, listNamedFiles, splitFrontMatter } from '#compiler'
import { readOutline } from '#compiler/outline'
import { decodeForSearch, ENCODING_PROBLEM } from '#compiler/utils'
import { isArticle, isImported, isOutline } from '#formats/files'
import { resolveCitedArticle } from '../deck/cited-article.ts'
import { readSource } from '../deck/read-source.ts'
import { findDraftMarker } from './draft-marker.ts'
import { hasLessonName, parseLessonName } from './lesson-name.ts'

/** A document in a course's folder, which may or may not be published. */
export interface CourseFile extends LessonName, Pick<ArticleSource, 'article' | 'path'> {
  /** As Markdown, to inspect but not to publish. Missing if it can't be read. */
  text?: string
  meta?: ArticleMeta
  draft?: DraftMarker
  /** For an outline: its article. */
  cited?: CourseFile
  /** For an outline: its whole article is published with it. */
  publishesSource?: boolean
  /** It is a README.md that is its folder's lesson, or a translation or outline of one. */
  isFolderReadme?: boolean
  /** What its includes name. A line is 0 if the include doesn't survive the conversion to Markdown. */
  namedFiles: NamedFile[]
}

/** Compiling an invalid file reports it, if it is published. */
export async function ignoreInvalid<T>(read: () => T | Promise<T>): Promise<T | undefined> {
  try {
    return await read()
  } catch (error) {
    if (!(error instanceof ArticleError) && !isEncodingError(error)) throw error
    return undefined
  }
}

const normalizeText = (text: string) => text.replace(/^\uFEFF+/, '').replace(/\r\n?/g, '\n')

/** Reads a document as Markdown. */
export async function readText(article: string): Promise<string> {
  return normalizeText((await readSource(resolve(article), article)).source)
}

/** What a file holds back must stay unpublished even if the file has invalid bytes. */
export async function readForSearch(path: string): Promise<string> {
  const bytes = await readFile(path).catch(rethrowUnlessSystemError)
  return bytes ? decodeForSearch(bytes) : ''
}

/** A draft with invalid bytes is still a draft. A published file is read again, which reports them. */
function readTextToInspect(article: string): Promise<string> {
  return readText(article).catch(async (error: Error) => {
    if (error.message !== ENCODING_PROBLEM || !isArticle(article)) throw error
    return normalizeText(await readForSearch(article))
  })
}

/** Whether a file's name allows it to be published. */
export const canBeLesson = ({ article, isFolderReadme = false }: CourseFile): boolean =>
  isFolderReadme || hasLessonName(article)

export const isDraftFile = ({ draft }: CourseFile): boolean => draft?.isCertain ?? false

/** An outline shows text of its article, and may publish all of it. */
export const listWithArticle = (file: CourseFile): CourseFile[] => (file.cited ? [file, file.cited] : [file])

export function createWarning({ article }: CourseFile, line: number, message: string, code: DiagnosticCode): Problem {
  return { severity: 'warning', code, file: article, line: isImported(article) ? undefined : line, message }
}

export function createNotice(file: string, message: string, code: DiagnosticCode): Problem {
  return { severity: 'notice', code, file, line: 1, message }
}

/** Importing drops a notebook's hidden cells, and the includes of LaTeX and reStructuredText. */
async function listUnconvertedFiles(path: string): Promise<NamedFile[]> {
  if (!/\.(?:ipynb|tex|rst)$/i.test(path)) return []
  const text = await readForSearch(path)
  const source = /\.ipynb$/i.test(path) ? text.replaceAll(/\\(["/])|\\n/g, (_, char = '\n') => char) : text
  return listNamedFiles(source).map(({ address }) => ({ address, line: 0 }))
}

/**
 * @param article its name in messages
 * @param options how it is used
 * @param options.isSibling it is only next to the lessons, so a format that is slow to import isn't
 * @param options.isSource an outline or an include names it, so it isn't read as an outline itself
 */
export async function readCourseFile(
  article: string,
  { isSibling = false, isSource = false } = {},
): Promise<CourseFile> {
  const path = resolve(article)
  const file: CourseFile = { ...parseLessonName(article), article, path, namedFiles: await listUnconvertedFiles(path) }
  if (isSibling && !isArticle(article) && !/\.ipynb$/i.test(article)) return file
  const text = await ignoreInvalid(() => readTextToInspect(article))
  if (text === undefined) return file
  file.text = text
  file.namedFiles.unshift(...listNamedFiles(text))
  const outline = isSource ? undefined : await ignoreInvalid(() => readOutline(text, article))
  const frontmatter = await ignoreInvalid(() => splitFrontMatter(outline?.markdown ?? text, article))
  file.meta = frontmatter?.meta
  if (!outline)
    return { ...file, draft: isOutline(article) && !frontmatter ? undefined : findDraftMarker(text, frontmatter) }

  // `podium outline` writes this pair into every outline, to keep it from site generators.
  const hasGeneratedPair = file.meta?.draft === true && file.meta.published === false
  if (!hasGeneratedPair) file.draft = findDraftMarker(outline.markdown, frontmatter)
  file.publishesSource = outline.publishSource
  const source = await ignoreInvalid(() => resolveCitedArticle(outline, file))
  file.cited = source && (await readCourseFile(source.article, { isSource: true }))
  if (file.meta) file.meta.language ??= file.cited?.meta?.language
  return file
}

/** Returns the files that aren't translations. */
export function listOriginals(files: CourseFile[], index?: CourseFile): CourseFile[] {
  const untagged = files.filter(({ language }) => !language)
  const hasEnglish = untagged.length > 0 || files.some(({ language }) => language === 'en')
  const main = index?.meta?.language ?? untagged[0]?.meta?.language ?? (hasEnglish ? 'en' : files[0]?.language)
  return files.filter(
    file => !file.language || (file.language === main && !untagged.some(({ name }) => name === file.name)),
  )
}
