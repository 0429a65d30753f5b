import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { basename, dirname, relative, resolve, sep } from 'node:path'
import process from 'node:process'
import { getErrorCode, UserError } from '#base/errors'
import { createOutlinePrompt, createStarterOutline, hasOutlineName, OUTLINE_SUFFIX } from '#compiler/outline'
import { loadCitedArticle } from '../build/deck/cited-article.ts'
import { findIncludedFile } from '../build/deck/include-lookup.ts'
import { parseLanguage, parseMinutes } from '../build/deck/parse-options.ts'
import { resolveArticle } from '../build/deck/project-config.ts'
import { getSiblingPath } from '../build/deck/with-decks.ts'
import { logProgress, logSummary, logWarning } from '../build/log.ts'
import { resolveRealPath } from '../build/safe-write/real-path.ts'
import { defineSubcommand } from '../define-subcommand.ts'
import { quoteArgument } from '../format-shell-command.ts'

/** Returns the outline's `source:`. */
function getSourcePath(article: string, output: string): string {
  if (!hasOutlineName(output))
    throw new UserError(`invalid --output "${output}". An outline's name ends with ${OUTLINE_SUFFIX}`)
  if (!existsSync(dirname(output))) throw new UserError(`${dirname(output)}: folder not found. Create it first`)
  const real = resolveRealPath(resolve(article))
  const source = relative(resolveRealPath(resolve(dirname(output))), real).replaceAll(sep, '/')
  if (findIncludedFile(output, source) !== real)
    throw new UserError(`${output} couldn't read ${article}. Keep both in one folder or Git repository, and not hidden`)
  return source
}

export default defineSubcommand({
  name: 'outline',
  description: 'Start an outline: your own words for the slides, which Podium checks against the article',
  notes: [
    'Every command accepts the outline in place of the article. An existing file is never overwritten.',
    "`--prompt` prints the rules for outlines and the article's public text. Podium itself calls no model.",
  ],
  examples: [
    ['podium outline post.md --minutes 10', 'Write post.outline.md, for you to rewrite'],
    ['podium outline post.md --minutes 10 --prompt', 'Print a prompt for any chat model'],
  ],
  args: {
    article: { type: 'positional', required: true, description: 'Path of the article' },
    minutes: { type: 'string', valueHint: 'number', description: 'Length of the talk (default for --prompt: 10)' },
    prompt: { type: 'boolean', description: 'Print a prompt instead of writing a file' },
    output: {
      type: 'string',
      alias: 'o',
      valueHint: 'file',
      description: `Path of the outline (default: NAME${OUTLINE_SUFFIX} next to the article)`,
    },
    lang: {
      type: 'string',
      valueHint: 'code',
      description: "Language of an article that doesn't declare one, such as fr",
    },
  },
  async run({ article, prompt, lang, ...args }) {
    const [minutes, language] = [parseMinutes(args.minutes), parseLanguage(lang)]
    const output = args.output ?? getSiblingPath(article, OUTLINE_SUFFIX)
    const loaded = await loadCitedArticle(await resolveArticle(article), { language, withDiagrams: !prompt })
    const source = getSourcePath(article, output)
    loaded.sourceWarnings.forEach(logWarning)
    if (prompt) {
      process.stdout.write(createOutlinePrompt(loaded.cited, source, minutes))
      return logProgress(`\nSave the answer as ${output}, then run: npx podium check ${quoteArgument(output)} --strict`)
    }
    const text = createStarterOutline(loaded.text, loaded.cited, source, {
      ...loaded.options,
      file: basename(article),
      minutes,
    })
    // `wx` fails for anything that exists, even a dangling symbolic link.
    await writeFile(output, text, { flag: 'wx' }).catch((error: unknown) => {
      if (getErrorCode(error) !== 'EEXIST') throw error
      throw new UserError(`${output} already exists. Edit it, or choose another name with --output`, { cause: error })
    })
    logSummary(
      `Created ${output}. Rewrite its slides in your own words, then run: npx podium check ${quoteArgument(output)} --strict`,
    )
  },
})
