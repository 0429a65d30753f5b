/** Names a course's lessons after their files, or after their folders where the files' names aren't enough. */
import type { CourseFile } from './course-file.ts'
import { dirname, relative, sep } from 'node:path'
import { ArticleError } from '#compiler'
import { EDITOR_FOLDER, PLAYGROUND_FOLDER } from '../site/site-paths.ts'
import { listOriginals } from './course-file.ts'
import { removeNumber, toSlug } from './lesson-name.ts'

export interface Lesson extends CourseFile {
  /** Relative to the site's root, with a trailing slash. */
  folder: string
  /** The names that it has when other lessons are added or held back. Their URLs lead to it. */
  aliases: string[]
}

export interface NamingContext {
  /** The folder that the names are relative to. */
  root: string
  /** The course's index.md. */
  index?: CourseFile
  /** The documents in the course's folders that aren't published. */
  unpublished: CourseFile[]
}

const RESERVED_NAMES = [PLAYGROUND_FOLDER, EDITOR_FOLDER, 'read', 'assets']
/** Hosts with clean URLs take these for index.html and 404.html. A file's name may still be one. */
const PAGE_NAMES = ['index', '404']

/** `2-plants/01-soil/lab.md` can be `lab`, `soil`, `plants-soil`, `plants-soil-lab`, and then the same with numbers. */
function listPossibleNames({ path, name, isFolderReadme }: CourseFile, root: string): string[] {
  const segments = relative(root, dirname(path)).split(sep)
  const numbered = segments.map(toSlug).filter(Boolean)
  const folders = segments.map(removeNumber).map(toSlug).filter(Boolean)
  const innermost = folders.slice(-1)
  const choices = [
    isFolderReadme ? innermost : [],
    innermost,
    folders,
    [...folders, name],
    numbered,
    [...numbered, name],
  ]
  return choices.map(words => words.filter(Boolean).join('-') || name)
}

function isReserved(name: string, file: CourseFile): boolean {
  return name === '' || RESERVED_NAMES.includes(name) || (name !== file.name && PAGE_NAMES.includes(name))
}

function createLessons(names: Map<CourseFile, string[]>, index?: CourseFile): Lesson[] {
  const files = [...names].map(([file, tried]) => ({ ...file, name: tried.at(-1)!, aliases: tried }))
  const originals = listOriginals(files, index)
  return files.map(file => ({
    ...file,
    folder: originals.includes(file) ? `${file.name}/` : `${file.name}.${file.language}/`,
  }))
}

function isClash(a: Lesson, b: Lesson): boolean {
  if (a.name !== b.name) return false
  // Only files that start with the same name can be translations, or duplicates that no folder tells apart.
  if (a.aliases[0] !== b.aliases[0]) return true
  if (dirname(a.path) === dirname(b.path)) return false

  const language = a.language ?? a.meta?.language
  return a.folder === b.folder || (language !== undefined && language === (b.language ?? b.meta?.language))
}

/** Gives clashing lessons their next names until none clash. A lesson's `aliases` are all the names that it tried. */
function resolveClashes(files: CourseFile[], { root, index }: NamingContext): Lesson[] {
  const possible = files.map(file => listPossibleNames(file, root))
  const counts = files.map(() => 1)

  for (;;) {
    const lessons = createLessons(new Map(files.map((file, i) => [file, possible[i]!.slice(0, counts[i])])), index)
    const clashing = lessons.filter(
      (lesson, i) => isReserved(lesson.name, files[i]!) || lessons.some(other => isClash(lesson, other)),
    )
    // A lesson keeps its name against one that has already lost its own. Translations move together.
    const moving = [...lessons.keys()].filter(i => {
      const namesakes = clashing.filter(({ name }) => name === lessons[i]!.name)
      const highest = Math.max(...namesakes.map(({ aliases }) => aliases.length))
      return counts[i] === highest && highest < possible[i]!.length
    })
    if (moving.length === 0) return lessons

    for (const i of moving) counts[i]!++
  }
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
 * Returns the lessons in order, with their places on the site.
 * @throws {ArticleError} if their folders don't tell two lessons apart either
 */
export function assignFolders(files: CourseFile[], context: NamingContext): Lesson[] {
  const lessons = resolveClashes(files, context)
  assertValidFolders(lessons)

  // A lesson that is held back now may have been published before.
  const withUnpublished = resolveClashes([...files, ...context.unpublished], context)
  const owners = new Map(lessons.map(({ name }) => [name, name]))
  for (const [i, lesson] of lessons.entries()) {
    const names = [...new Set([...lesson.aliases, ...withUnpublished[i]!.aliases])]
    const usable = names.filter(name => name !== lesson.name && !isReserved(name, files[i]!))
    lesson.aliases = usable.filter(name => owners.getOrInsert(name, lesson.name) === lesson.name)
  }

  // A translation follows its lesson, however the two file names sort.
  const names = [...new Set(lessons.map(({ name }) => name))]
  const getRank = ({ name, folder }: Lesson) => names.indexOf(name) * 2 + Number(folder !== `${name}/`)
  return lessons.sort((a, b) => getRank(a) - getRank(b))
}
