import type { ArticleOptions, CompiledDeck } from '../deck/types.ts'
import type { Problem } from '../log/format-problems.ts'
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path'
import process from 'node:process'
import { parse } from 'yaml'
import { rethrowUnlessSystemError, UserError } from '#base/errors'
import { getOutputFolder } from '../deck/committed-deck.ts'
import { compileArticle, compileProjectDeck } from '../deck/compile.ts'
import { parseMinutes } from '../deck/parse-options.ts'
import { getDeckOutputPath, loadProject, selectDecks } from '../deck/project-config.ts'
import { getDeckName } from '../deck/safe-file-name.ts'
import { reportWarnings } from '../deck/with-decks.ts'
import { deckArgs, defineSubcommand } from '../define-subcommand.ts'
import { formatError } from '../log/format-error.ts'
import { formatCount, logSummary } from '../log/log.ts'
import { assertPublishable, BlockedError } from '../log/publication-gate.ts'

/** The article's path relative to its deck's folder. It distinguishes the decks of articles with the same name. */
function getArticleOrigin(article: string, folder: string): string {
  return relative(resolve(folder), resolve(article)).replaceAll(sep, '/')
}

/** Finds another article whose deck in the folder has the name that this article's deck would get. */
async function findConflictingArticle(folder: string, article: string): Promise<string | undefined> {
  const deck = await readFile(join(folder, getDeckName(article)), 'utf8').catch(
    error => rethrowUnlessSystemError(error) ?? '',
  )
  const origin: unknown = parse(/^article: .+$/m.exec(deck)?.[0] ?? '', { logLevel: 'silent' })?.article
  return typeof origin === 'string' &&
    origin !== getArticleOrigin(article, folder) &&
    existsSync(resolve(folder, origin))
    ? relative(process.cwd(), resolve(folder, origin))
    : undefined
}

function getStem(article: string): string {
  return basename(article, extname(article))
}

/**
 * Chooses the folder for an article's deck. Articles with the same name get subfolders of `--output`.
 * @throws UserError if another article's deck would be overwritten, as with talk.md and talk.mdx
 */
async function chooseOutputFolder(article: string, all: string[], out: string | undefined): Promise<string> {
  const hasUniqueName =
    out !== undefined &&
    all.filter(other => getStem(other) === getStem(article)).length === 1 &&
    !(await findConflictingArticle(out, article))
  const folder =
    out === undefined
      ? join(dirname(article), 'decks')
      : hasUniqueName
        ? out
        : join(
            out,
            relative(process.cwd(), dirname(article))
              .replaceAll('..', '')
              .replace(/^[\\/]+/, ''),
          )
  const owner = await findConflictingArticle(folder, article)
  if (owner) {
    throw new UserError(
      `${article}: ${join(folder, `${getStem(article)}.md`)} is already the deck of ${owner}. ` +
        'Choose another folder with --output, or rename one of the articles',
    )
  }
  return folder
}

type SharedOptions = Pick<
  ArticleOptions,
  'language' | 'minutes' | 'short' | 'strict' | 'allowLeaks' | 'check' | 'downloadImages'
>

/** Compiles in sequence. An invalid article is reported, and the others are still written. */
async function compileAll<T>(inputs: T[], compile: (input: T) => Promise<CompiledDeck>): Promise<CompiledDeck[]> {
  const decks: CompiledDeck[] = []
  const blocked: Problem[] = []
  for (const input of inputs) {
    try {
      const deck = await compile(input)
      // --check returns its errors, and has already applied --allow-leaks.
      assertPublishable(deck.problems, { allowLeaks: true })
      decks.push(deck)
    } catch (error) {
      if (error instanceof BlockedError) blocked.push(...error.problems)
      else console.error(formatError(error))
      process.exitCode = 1
    }
  }

  if (blocked.length > 0) console.error(formatError(new BlockedError(blocked)))
  return decks
}

/** Compiles the given articles, or else the project's decks. */
async function compileSelection(
  articles: string[],
  out: string | undefined,
  options: SharedOptions,
): Promise<CompiledDeck[]> {
  if (articles.length > 0) {
    return compileAll(articles, async article => {
      const outDir = await chooseOutputFolder(article, articles, out)
      const headmatter = { article: getArticleOrigin(article, outDir) }
      return compileArticle(article, {
        ...options,
        outDir,
        name: getDeckName(article),
        headmatter,
        warnIfNoLanguage: articles.length === 1,
      })
    })
  }
  const project = await loadProject()
  const { isBuiltIn } = project
  const outDir = out ?? getOutputFolder(project, options, isBuiltIn ? 'decks' : '.')
  return compileAll(selectDecks(project, options.language), source => {
    const folder = dirname(getDeckOutputPath(source.config, { outDir }))
    const headmatter = isBuiltIn ? undefined : { article: getArticleOrigin(source.path, folder) }
    const edits = options.check && !options.short ? 'merge' : 'replace'
    return compileProjectDeck(source, { ...options, outDir, headmatter, isCommitted: isBuiltIn, edits })
  })
}

export default defineSubcommand({
  name: 'deck',
  examples: [
    ['podium deck talk.md', 'Write decks/talk.md'],
    ['podium deck one.md two.md -o slides', 'Compile several articles into slides/'],
  ],
  maxPositionals: Infinity,
  args: {
    ...deckArgs,
    output: {
      type: 'string',
      alias: 'o',
      valueHint: 'folder',
      description: 'Output folder (default: decks/ next to the article)',
    },
    check: {
      type: 'boolean',
      description: 'Write nothing. Fail on any warning, or if a compiled deck of the Kubernetes talk is out of date',
    },
  },
  async run({ _: articles, output: out, lang, minutes, short, strict, check, ...args }) {
    const { 'download-images': downloadImages, 'allow-leaks': allowLeaks } = args
    if (check && downloadImages)
      throw new UserError("--check writes nothing, so it can't download images. Remove --check or --download-images")

    const decks = await compileSelection(articles, out, {
      language: lang,
      minutes: parseMinutes(minutes),
      short,
      strict,
      allowLeaks,
      check,
      downloadImages,
    })
    for (const { entry, slides, minutes, duration = formatCount(minutes, 'minute') } of decks)
      logSummary(`${relative('.', entry)}: ${formatCount(slides, 'slide')}, ${duration}`)
    if (decks.length === 1) decks[0]!.textSummary.forEach(logSummary)
    if (articles.length > 1) logSummary(`${decks.length} of ${articles.length} articles compiled`)
    reportWarnings(decks, strict || check)
  },
})
