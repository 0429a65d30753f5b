import type { Draft } from '#compiler/outline'
import type { ArticleSource } from '../deck/project-config.ts'
import type { OutlineFile } from './load-original.ts'
import type { OutlineOptions } from './outline-target.ts'
import { accessSync, constants } from 'node:fs'
import { basename, dirname } from 'node:path'
import process from 'node:process'
import { UserError } from '#base/errors'
import { ArticleError } from '#compiler'
import { isPlaceholder } from '#compiler/outline'
import { resolveCitedArticle } from '../deck/cited-article.ts'
import { logProgress, logWarning } from '../log/log.ts'
import { checkDraft } from './check-answer.ts'
import { describePromptSize } from './describe-prompt-size.ts'
import { loadOriginal } from './load-original.ts'
import {
  assertCanCreate,
  assertOutlinePath,
  findNextOutlinePath,
  formatCheckCommand,
  isSamePath,
} from './outline-file.ts'
import { createPrompt, prepareArticle, reportLeaks } from './prepare-article.ts'
import { createRewritePrompt } from './round-prompts.ts'
import { writeWithModel } from './write-with-model.ts'

/** A talk may be about a shell script too. */
const RE_SCRIPT_REQUEST = /(?<!\b(?:shell|bash|python|build|install|deploy) )\b(?:s[ck]ript[se]?|gui[oó]n)\b/i

const SCRIPT_CONFLICTS = {
  comment: `Podium can't add scripts, because this private script: comment would become a speaker note. Rename it, or add "script: true" to the front matter`,
  key: `Podium can't add scripts, because this key isn't "script: true". Change or remove it`,
}

/** @throws {ArticleError} if the request asks for scripts that the outline can't have */
function reportScriptConflict({ author }: Draft, file: string, request = ''): void {
  if (!author?.scriptConflict) return

  const { line, kind } = author.scriptConflict
  if (RE_SCRIPT_REQUEST.test(request)) throw new ArticleError(file, line, SCRIPT_CONFLICTS[kind], 'script-not-enabled')
  logWarning(`${file}:${line}: ${SCRIPT_CONFLICTS[kind]}`)
}

function resolveOutput(file: string, options: OutlineOptions): string {
  const output = options.output ?? (options.printsPrompt ? findNextOutlinePath(file) : file)
  assertOutlinePath(output)
  if (!isSamePath(dirname(output), dirname(file)))
    throw new UserError(`invalid --output "${output}". Use the folder of ${file}, because its paths start there`)

  if (options.printsPrompt || !isSamePath(output, file)) assertCanCreate(output)
  else for (const path of [file, dirname(file)]) accessSync(path, constants.W_OK)
  return output
}

/** Has a model revise the author's outline, or prints the prompt for that. */
export async function reviseOutline(input: OutlineFile, source: ArticleSource, options: OutlineOptions): Promise<void> {
  const { file, outline } = input
  const { command, request } = options
  if (!request && !command?.attach) {
    const message = `this is an outline. Use its article, ${outline.source}, or revise it with --ask or --attach`
    throw new ArticleError(file, 1, message, 'source-not-found')
  }
  if (!request && command?.rounds === 0)
    throw new UserError('--rounds 0 leaves nothing to do. Add --ask, or allow a picture round')

  const output = resolveOutput(file, options)
  const article = await prepareArticle(await resolveCitedArticle(outline, source), options)
  const { problems, minutes, ...loaded } = await loadOriginal(input, article)
  reportLeaks(problems, options)
  if (command) reportScriptConflict(loaded.draft, file, request)

  const fixedFields = new Map(options.minutes ? [['minutes', String(options.minutes)]] : [])
  const target = { ...loaded, article, output, fixedFields }
  const original = await checkDraft(target.draft, target)
  if (!original.saved.compiled)
    throw new UserError(`${file} can't be revised without its private parts: ${original.saved.problems[0]!.message}`)

  const unseen = original.numbers.bySection.filter((_, index) => isPlaceholder(target.draft.sections[index]!)).flat()
  if (unseen.length > 0)
    logProgress(
      `The model sees only the titles of these slides, which use your own files or markup: ${unseen.join(', ')}`,
    )

  const prompt = await createPrompt(article, outline.source, { ...options, minutes: options.minutes ?? minutes })
  if (command) return writeWithModel({ prompt, request, target, original }, command)

  process.stdout.write(prompt + createRewritePrompt(original, request!, basename(output)))
  logProgress(`\n${describePromptSize(prompt, original.shown.text)}`)
  logProgress(
    `The answer will lack the private parts of ${file}: its notes, comments, hidden slides and other front matter`,
  )
  logProgress(`Save it as ${output}, then run: ${formatCheckCommand(output)}`)
}
