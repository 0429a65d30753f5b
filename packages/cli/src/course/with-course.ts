import type { DeckSourceOptions } from '../deck/with-decks.ts'
import type { CompiledCourse } from './compile-course.ts'
import { join } from 'node:path'
import { UserError } from '#base/errors'
import { listMessages } from '../deck/deck-problems.ts'
import { parseMinutes } from '../deck/parse-options.ts'
import { reportWarnings } from '../deck/with-decks.ts'
import { toProblems } from '../log/format-error.ts'
import { assertPublishable, BlockedError } from '../log/publication-gate.ts'
import { createDeckTmpdir } from '../safe-write/deck-tmpdir.ts'
import { withTemporaryFolder } from '../safe-write/temporary-folder.ts'
import { compileCourse } from './compile-course.ts'

/**
 * Compiles a course into a temporary folder.
 * @param paths folders and files
 * @param source the command's options
 * @param work runs only if every lesson is valid, and nothing may leak
 */
export async function withCourse(
  paths: readonly string[],
  source: DeckSourceOptions,
  work: (course: CompiledCourse) => Promise<void>,
): Promise<void> {
  const { lang: language, short, strict, downloadImages, allowLeaks } = source
  const minutes = parseMinutes(source.minutes)
  const options = { language, short, minutes, downloadImages, allowLeaks, warnIfNoLanguage: true }
  await withTemporaryFolder(createDeckTmpdir(), async folder => {
    const compiled = await compileCourse(paths, { ...options, outDir: join(folder, 'lessons') })
    const { decks, errors, problems } = compiled
    const failure = errors.find(error => !(error instanceof BlockedError))
    if (failure) throw failure
    assertPublishable([...errors.flatMap(toProblems), ...problems], source)

    if (short && !decks.some(({ config }) => config))
      throw new UserError('--short needs a deck config. To shorten the lessons, use --minutes')
    reportWarnings(
      [{ warnings: listMessages(problems, 'warning'), notices: listMessages(problems, 'notice') }, ...decks],
      strict,
    )
    await work(compiled)
  })
}
