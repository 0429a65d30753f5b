import type { CompiledDeck } from '../../build/deck/compile.ts'
import type { Problem } from '../../build/format-problems.ts'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { compileArticle, compileProjectDeck } from '../../build/deck/compile.ts'
import { parseMinutes } from '../../build/deck/parse-minutes.ts'
import { loadProject, selectDecks } from '../../build/deck/project-config.ts'
import { reportNotices } from '../../build/deck/with-decks.ts'
import { formatError, toProblem } from '../../build/format-error.ts'
import { compareLocations, formatProblem, parseProblem } from '../../build/format-problems.ts'
import { formatCount, logSummary } from '../../build/log.ts'
import { deckArgs, defineSubcommand } from '../define-subcommand.ts'

interface CheckOptions {
  lang?: string
  minutes?: string
}

/** Compiles in memory. An invalid article doesn't stop the others. */
async function compileAll(paths: string[], { lang: language, minutes }: CheckOptions) {
  const decks: CompiledDeck[] = []
  const errors: unknown[] = []
  try {
    const project = paths.length > 0 ? undefined : await loadProject()
    const isCommitted = project?.isBuiltIn && minutes === undefined
    // The temporary folder is never created. The compiler only needs it for relative paths.
    const outDir = project && isCommitted ? project.root : join(tmpdir(), 'podium-check')
    const options = {
      outDir,
      language,
      minutes: parseMinutes(minutes),
      check: true,
      isCommitted,
      warnIfNoLanguage: true,
    }
    for (const source of project ? selectDecks(project, language) : paths) {
      await (typeof source === 'string' ? compileArticle(source, options) : compileProjectDeck(source, options)).then(
        deck => decks.push(deck),
        error => errors.push(error),
      )
    }
  } catch (error) {
    errors.push(error)
  }
  return { decks, errors }
}

/** An error in the config, or in an option, would otherwise appear once per article. */
function removeDuplicates(problems: Problem[]): Problem[] {
  return [...new Map(problems.map(problem => [formatProblem(problem), problem])).values()]
}

export default defineSubcommand({
  name: 'check',
  description: 'Report errors and warnings without writing any files',
  notes: [
    'Exits with code 1 if there is an error or, with `--strict`, a warning.',
    'With `--json`, stdout is one object with `ok`, `problems` and `decks`. A problem has `severity` (`error` or ' +
      '`warning`) and `message`, and `file` and `line` where they are known. A deck has `article`, `title`, ' +
      '`language`, `slides` and `minutes`.',
  ],
  examples: [
    ['podium check talk.md', 'List the problems of an article'],
    ['podium check one.md two.md --strict --json', 'Fail on warnings too, and print JSON'],
  ],
  maxPositionals: Infinity,
  args: {
    article: deckArgs.article,
    lang: deckArgs.lang,
    minutes: deckArgs.minutes,
    strict: deckArgs.strict,
    json: { type: 'boolean', description: 'Print the result as JSON' },
  },
  async run({ _: paths, lang, minutes, strict, json }) {
    const { decks, errors } = await compileAll(paths, { lang, minutes })
    const warnings = decks.flatMap(deck => deck.warnings).map(text => parseProblem('warning', text))
    const problems = removeDuplicates([...errors.map(toProblem), ...warnings]).sort(compareLocations)
    const errorCount = problems.filter(({ severity }) => severity === 'error').length
    const ok = (strict ? problems.length : errorCount) === 0
    if (!ok) process.exitCode = 1
    if (process.env.PODIUM_DEBUG === '1') errors.forEach(error => console.error(formatError(error)))
    if (json) {
      const summaries = decks.map(({ article, title, language, slides, minutes }) => ({
        article,
        title,
        language,
        slides,
        minutes,
      }))
      return console.log(JSON.stringify({ ok, problems, decks: summaries }, undefined, 2))
    }
    reportNotices(decks)
    problems.forEach(problem => console.error(formatProblem(problem)))
    logSummary(
      problems.length === 0
        ? `No problems found in ${decks.map(({ article }) => article).join(', ')}`
        : `${formatCount(errorCount, 'error')}, ${formatCount(problems.length - errorCount, 'warning')}`,
    )
  },
})
