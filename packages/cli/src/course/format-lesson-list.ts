import type { CourseFile } from './course-file.ts'
import { basename, dirname, join, relative, sep } from 'node:path'
import { stringify } from 'yaml'
import { resolveRealPath } from '../safe-write/real-path.ts'
import { hasSameName } from './lesson-name.ts'

const RE_TOML = /^\s*(?:\+\+\+|\w+ *=)/
const RE_JSON = /^\s*\{\s*"/

/** Returns a file's path as an index lists it. A symbolic link keeps its name, which is the lesson's. */
export function toListEntry({ path }: CourseFile, index: string): string {
  const folder = relative(resolveRealPath(dirname(index)), resolveRealPath(dirname(path)))
  return join(folder, basename(path)).replaceAll(sep, '/')
}

/** An outline needs its article in the list, and an entry of its own unless that article is sure to bring it. */
function listRequiredFiles(lesson: CourseFile, lessons: CourseFile[]): CourseFile[] {
  const { cited } = lesson
  if (!cited) return [lesson]

  const isOnlyOutline = lessons.filter(other => other.cited === cited).length === 1
  const isBrought = isOnlyOutline && hasSameName(lesson, cited) && dirname(lesson.path) === dirname(cited.path)
  return isBrought ? [cited] : [cited, lesson]
}

/**
 * Formats the list that publishes these lessons, in the syntax of the index's front matter.
 * @param lessons in order
 * @param index it may not exist yet
 */
export function formatLessonList(lessons: CourseFile[], index: Pick<CourseFile, 'article' | 'text'>): string {
  const files = lessons.flatMap(file => listRequiredFiles(file, lessons))
  const names = [...new Set(files.map(file => toListEntry(file, index.article)))]
  const formatEntries = (format: (name: string) => string) => names.map(name => `  ${format(name)}`).join('\n')

  const array = `[\n${formatEntries(name => `${JSON.stringify(name)},`)}\n]`
  if (RE_TOML.test(index.text ?? '')) return `lessons = ${array}`
  if (RE_JSON.test(index.text ?? '')) return `"lessons": ${array},`
  return `lessons:\n${formatEntries(name => `- ${stringify(name, { lineWidth: 0 }).trimEnd()}`)}`
}
