import type { Problem } from '../log/format-problems.ts'
import type { CourseFile } from './course-file.ts'
import { readArticle } from '#compiler'
import { isLeak } from '#compiler/utils'
import { createTextLookup } from '../deck/include-lookup.ts'
import { ignoreInvalid, listWithArticle } from './course-file.ts'

async function isAccepted({ article, path, text = '' }: CourseFile, line: number): Promise<boolean> {
  const parsed = await ignoreInvalid(() => readArticle(text, article, createTextLookup(path)))
  return parsed?.report.acceptedLines.has(line) ?? false
}

/** Removes the possible leaks whose block has `slide: public` above it. */
export async function removeFalseAlarms(problems: Problem[], lessons: CourseFile[]): Promise<Problem[]> {
  const files = lessons.flatMap(listWithArticle)
  const remaining: Problem[] = []
  for (const problem of problems) {
    const file = isLeak(problem) && files.find(({ article }) => article === problem.file)
    if (!file || !(await isAccepted(file, problem.line ?? 0))) remaining.push(problem)
  }
  return remaining
}
