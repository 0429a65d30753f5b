import type { Problem } from '../log/format-problems.ts'
import type { ListEntry } from './parse-lesson-list.ts'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { ArticleError, splitFrontMatter } from '#compiler'
import { assertCanBeArticle } from '../import/suggest-import.ts'
import { ignoreInvalid, readForSearch, readText } from './course-file.ts'
import { isIndex, parseLessonName } from './lesson-name.ts'
import { listDocuments, listFolders } from './list-documents.ts'
import { parseLessonList } from './parse-lesson-list.ts'

export interface LessonList {
  /** The path of the index.md that has it. */
  index: string
  entries: ListEntry[]
}

interface LessonLists {
  lists: LessonList[]
  problems: Problem[]
}

/** Returns a folder's index.md, or else the file that takes its place, such as index.qmd. */
export function findMainIndex(folder: string): string | undefined {
  const indexes = listDocuments(folder).filter(path => isIndex(path) && !parseLessonName(path).language)
  return indexes.find(path => basename(path) === 'index.md') ?? indexes[0]
}

async function readList(index: string): Promise<LessonList | undefined> {
  const text = await readText(index)
  const parsed = await parseLessonList(text, index)
  if (!parsed) return undefined

  const { line, entries } = parsed
  if (!entries) {
    // Invalid front matter throws a more precise error.
    const { data } = splitFrontMatter(text, index)
    for (const name of [data?.lessons].flat()) {
      if (typeof name === 'string') assertCanBeArticle(join(dirname(index), name))
    }

    const fix = 'Between the --- lines, write "lessons:" and then one file per line, such as "  - 01-intro.md"'
    throw new ArticleError(index, line, `the list of lessons is malformed. ${fix}`, 'lesson-list')
  }
  if (entries.length === 0)
    throw new ArticleError(index, line, 'no lessons to publish: the list is empty. Add a file to it', 'lesson-list')

  return { index, entries }
}

/** A subfolder belongs to the course that lists a file in it. */
async function findParentList(folder: string): Promise<LessonList | undefined> {
  for (let child = folder; dirname(resolve(child)) !== resolve(child); child = join(child, '..')) {
    const index = join(child, '../index.md')
    const text = await readForSearch(index)
    const prefix = `${relative(dirname(index), folder).replaceAll(sep, '/')}/`.normalize('NFC')
    if (!text.normalize('NFC').includes(prefix)) continue

    const list = await readList(index)
    if (list?.entries.some(({ name }) => join(name).normalize('NFC').startsWith(join(prefix)))) return list
  }
  return undefined
}

async function checkOtherIndex(file: string, hasList: boolean): Promise<Problem[]> {
  const parsed = await ignoreInvalid(async () => parseLessonList(await readText(file), file))
  if (!parsed) return []

  // Without a list in index.md, a shell pattern publishes the files that this one leaves out.
  const severity = hasList ? 'notice' : 'warning'
  const message = 'lessons is ignored here. List the lessons and their translations in index.md'
  return [{ severity, code: 'lesson-list', file, line: parsed.line, message }]
}

/**
 * Reads the lists that apply to folders and files, whether or not index.md is one of them.
 * @throws {ArticleError} if a list is malformed or empty
 */
export async function readLessonLists(paths: readonly string[]): Promise<LessonLists> {
  const lists: LessonList[] = []
  const problems: Problem[] = []
  for (const folder of listFolders(paths)) {
    const index = findMainIndex(folder)
    const own = index === undefined ? undefined : await readList(index)
    const list = own ?? (await findParentList(folder))
    if (list) lists.push(list)

    for (const other of listDocuments(folder).filter(path => isIndex(path) && path !== index))
      problems.push(...(await checkOtherIndex(other, lists.length > 0)))
  }
  return { lists, problems }
}
