import type { CompiledCourse } from '../course/compile-course.ts'
import type { ArticleOptions, CompiledDeck } from '../deck/types.ts'
import type { Problem } from '../log/format-problems.ts'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { UserError } from '#base/errors'
import { resolveProjectPath } from '#base/paths'
import { readUtf8File } from '#base/text'
import { parseYamlMapping } from '#base/yaml'
import { reviewLines } from '#compiler/outline'
import { isLeak } from '#compiler/utils'
import extension from '#extension'
import content from '#extension/content'
import { withoutBrowserInstall } from '../browser/install-policy.ts'
import { findCommittedDeck } from '../deck/committed-deck.ts'
import { compileArticle, compileProjectDeck } from '../deck/compile.ts'
import { listMessages } from '../deck/deck-problems.ts'
import { formatOmitted } from '../deck/list-omitted.ts'
import { parseMinutes } from '../deck/parse-options.ts'
import { loadProject, selectDecks } from '../deck/project-config.ts'
import { mergeCodeSummaries } from '../deck/summarize-code-files.ts'
import { reportNotices } from '../deck/with-decks.ts'
import { deckArgs, defineSubcommand } from '../define-subcommand.ts'
import { formatError, toProblems } from '../log/format-error.ts'
import { compareLocations, formatProblem } from '../log/format-problems.ts'
import { formatCount, logSummary } from '../log/log.ts'
import { escalateProblems, FALSE_ALARM_HINT } from '../log/publication-gate.ts'
import { isFolder } from '../safe-write/real-path.ts'

interface CheckOptions {
  lang?: string
  minutes?: string
  allowLeaks?: boolean
}

const RE_QUOTED_LABEL = /"[^"]*"|`[^`]*`/g

async function checkCourse(folder: string, options: ArticleOptions): Promise<Omit<CompiledCourse, 'course'>> {
  const { compileCourse } = await import('../course/compile-course.ts')
  let compiled: Omit<CompiledCourse, 'course'> = { decks: [], problems: [], summary: [], errors: [] }
  try {
    compiled = await compileCourse([folder], options)
    const hooks = await extension.loadSite?.()
    hooks?.assertUniqueExercises(await Promise.all(compiled.decks.map(hooks.describePlayground)))
  } catch (error) {
    compiled.errors.push(error)
  }
  return compiled
}

function findPageDataErrors(): unknown[] {
  const errors: unknown[] = []
  for (const path of (content.pageData ?? []).map(file => resolveProjectPath(file))) {
    try {
      parseYamlMapping(path, readUtf8File(path))
    } catch (error) {
      errors.push(error)
    }
  }
  return errors
}

/** Compiles in memory. An invalid article doesn't stop the others. */
async function compileAll(paths: string[], { lang: language, minutes, allowLeaks }: CheckOptions) {
  const decks: CompiledDeck[] = []
  const errors: unknown[] = []
  const courseProblems: Problem[] = []
  const summary: string[] = []
  try {
    const project = paths.length > 0 ? undefined : await loadProject()
    if (project?.isBuiltIn) errors.push(...findPageDataErrors())
    const isCommitted = project?.isBuiltIn && minutes === undefined
    // The temporary folder is never created. The compiler only needs it for relative paths.
    const outDir = project && isCommitted ? project.root : join(tmpdir(), 'podium-check')
    const options = {
      outDir,
      language,
      minutes: parseMinutes(minutes),
      check: true,
      allowLeaks,
      isCommitted,
      warnIfNoLanguage: true,
    }
    for (const source of project ? selectDecks(project, language) : paths) {
      if (typeof source === 'string' && isFolder(source)) {
        const course = await checkCourse(source, options)
        decks.push(...course.decks)
        errors.push(...course.errors)
        courseProblems.push(...course.problems)
        summary.push(...course.summary)
        continue
      }
      try {
        decks.push(
          await (typeof source === 'string' ? compileArticle(source, options) : compileProjectDeck(source, options)),
        )
      } catch (error) {
        errors.push(error)
        if (!isCommitted || typeof source === 'string') continue

        // An edited deck that is out of date fails before its tags are checked.
        const committed = findCommittedDeck(source)
        if (committed?.isEdited && !committed.damage)
          decks.push(await compileProjectDeck(source, { ...options, isCommitted: false, edits: 'keep' }))
      }
    }
  } catch (error) {
    errors.push(error)
  }
  return { decks, errors, courseProblems, summary }
}

/** An error in the config, or in an option, would otherwise appear once per article. */
function removeDuplicates(problems: Problem[]): Problem[] {
  return [...new Map(problems.map(problem => [formatProblem(problem), problem])).values()]
}

function summarizeDeck(
  { article, citedArticle, title, language, dialects, slides, minutes, slideList = [], omitted }: CompiledDeck,
  flags: { review?: boolean; omitted?: boolean },
) {
  return {
    article,
    source: citedArticle?.article,
    title,
    language,
    dialects,
    slides,
    minutes,
    slideList: slideList.map(({ lines = [], passage = [], ...slide }) => ({
      ...slide,
      review: flags.review && passage.length > 0 ? reviewLines(lines, passage, language) : undefined,
    })),
    omitted: flags.omitted ? omitted : undefined,
  }
}

function formatReview(deck: CompiledDeck): string {
  const slides = summarizeDeck(deck, { review: true }).slideList.flatMap(({ line, review }, at) => {
    const pairs = review?.map(({ text, closest = '(no similar sentence)' }) => `  ${text}\n    | ${closest}\n`)
    return pairs ? `Slide ${at + 1}, ${deck.article}:${line}\n${pairs.join('')}` : []
  })
  return slides.join('\n')
}

function formatOmittedList({ article, omitted = [] }: CompiledDeck): string {
  return omitted.length > 0 ? omitted.map(formatOmitted).join('\n') : `${article}: no text is left out`
}

function describeDialects({ article, dialects = [] }: CompiledDeck): string[] {
  const names = dialects.map(({ name, reason }) => `${name} (${reason})`)
  return names.length > 0
    ? [`${article}: read with the ${names.length > 1 ? 'dialects' : 'dialect'} ${names.join(', ')}`]
    : []
}

function describeMatches(notices: Problem[]): string {
  const labels = notices
    .filter(({ code }) => code === 'labels-not-checked')
    .flatMap(({ message }) => message.match(RE_QUOTED_LABEL) ?? [])
  const count = labels.length + notices.filter(({ code }) => code === 'number-in-drawing').length
  const exception = count > 0 ? `, except for ${formatCount(count, 'unchecked label')}` : ''

  const isTranslation = notices.some(({ code }) => code === 'translation-not-checked')
  const facts = isTranslation ? 'Comparable numbers, identifiers and code' : 'Numbers, names, quotations and code'

  return `${facts} occur in the article${exception}`
}

export default defineSubcommand({
  name: 'check',
  notes: [
    'It names the Markdown dialects that apply to each file, and what selected them.',
    'Exits with code 1 if there is an error or, with `--strict`, a warning. A possible leak is an error. Notices never fail.',
    "For an outline, it compares numbers, names, quotations and code with the article. It doesn't check meaning: " +
      'read the output of `--review` for that.',
    '`--omitted` lists the public text and code that is on no slide, or for an outline, that no slide cites. It never ' +
      "lists speaker notes or hidden text, and doesn't affect the exit code.",
    'With `--json`, stdout is one object with `ok`, `problems`, `notices` and `decks`. A problem has `severity` ' +
      '(`error` or `warning`), `code` and `message`, and `file` and `line` where they are known. A notice has the ' +
      'same without `severity`. A deck has `article`, `title`, `language`, `slides`, `minutes`, `dialects` (each with `name` and `reason`) and `slideList`, ' +
      "whose entries have `id`, `chapter`, `title`, `line`, `layout`, `words`, `minutes` and, on the closing slide, `isEnding`. An outline's deck adds `source`, and its slides " +
      '`cites` and, with `--review`, `review`. With `--omitted`, a deck adds `omitted`, whose entries have `file`, ' +
      '`section`, `excerpt`, `words`, `isPartial` and, except in an imported document, `line`.',
  ],
  examples: [
    ['podium check talk.md', 'List the problems of an article'],
    ['podium check talk.md --omitted', 'List the passages that are on no slide'],
    ['podium check lessons/', 'Check a course, with the links between its lessons'],
    ['podium check one.md two.md --strict --json', 'Fail on warnings too, and print JSON'],
    ['podium check talk.outline.md --review', "Compare each line of an outline with the article's words"],
  ],
  maxPositionals: Infinity,
  args: {
    'article': {
      ...deckArgs.article,
      description:
        'Paths of articles, or the folder of a course (default: the decks of your deck.config.ts, or the Kubernetes talk)',
    },
    'lang': deckArgs.lang,
    'minutes': deckArgs.minutes,
    'strict': deckArgs.strict,
    'allow-leaks': deckArgs['allow-leaks'],
    'json': { type: 'boolean', description: 'Print the result as JSON' },
    'omitted': { type: 'boolean', description: 'List the passages that are on no slide, with their first words' },
    'review': {
      type: 'boolean',
      description: 'Print each line of an outline above the closest sentence that it cites',
    },
  },
  async run({ '_': paths, lang, minutes, strict, json, omitted, review, 'allow-leaks': allowLeaks }) {
    const { decks, errors, courseProblems, summary } = await withoutBrowserInstall(() =>
      compileAll(paths, { lang, minutes, allowLeaks }),
    )
    const outlines = decks.filter(({ citedArticle }) => citedArticle)
    if (review && outlines.length === 0 && errors.length === 0)
      errors.push(new UserError('--review needs an outline. Start one with "podium outline"'))
    const found = removeDuplicates([
      ...errors.flatMap(toProblems),
      ...escalateProblems(courseProblems, { allowLeaks }),
      ...decks.flatMap(deck => deck.problems),
    ]).sort(compareLocations)
    const problems = found.filter(({ severity }) => severity !== 'notice')
    const errorCount = problems.filter(({ severity }) => severity === 'error').length
    const ok = (strict ? problems.length : errorCount) === 0
    if (!ok) process.exitCode = 1
    if (process.env.PODIUM_DEBUG === '1') errors.forEach(error => console.error(formatError(error)))
    if (json) {
      const notices = found.flatMap(({ severity, ...notice }) => (severity === 'notice' ? notice : []))
      return console.log(
        JSON.stringify(
          { ok, problems, notices, decks: decks.map(deck => summarizeDeck(deck, { review, omitted })) },
          undefined,
          2,
        ),
      )
    }
    if (omitted) decks.forEach(deck => console.log(formatOmittedList(deck)))
    if (review) outlines.forEach(deck => console.log(formatReview(deck)))
    reportNotices([{ notices: listMessages(courseProblems, 'notice') }, ...decks])
    problems.forEach(problem => console.error(formatProblem(problem)))
    if (problems.some(problem => problem.severity === 'error' && isLeak(problem))) console.error(FALSE_ALARM_HINT)
    summary.forEach(logSummary)
    decks.flatMap(describeDialects).forEach(logSummary)
    mergeCodeSummaries(decks).forEach(logSummary)
    if (decks.length === 1) decks[0]!.textSummary.forEach(logSummary)
    logSummary(
      problems.length === 0
        ? `No problems found in ${decks.map(({ article }) => article).join(', ')}`
        : `${formatCount(errorCount, 'error')}, ${formatCount(problems.length - errorCount, 'warning')}`,
    )
    if (outlines.length > 0) {
      const matches = problems.length === 0 ? `${describeMatches(found)}. ` : ''
      logSummary(
        `${matches}Meaning is not checked, so swapped values pass${review ? '' : ': compare the slides yourself with --review'}`,
      )
    }
  },
})
