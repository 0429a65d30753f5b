import type { LoadedArticle } from '../deck/cited-article.ts'
import type { ArticleSource } from '../deck/project-config.ts'
import type { OutlineOptions, OutlineTarget } from './outline-target.ts'
import { basename } from 'node:path'
import process from 'node:process'
import { UserError } from '#base/errors'
import { createAllowlist, createStarterOutline, DEFAULT_MINUTES, OUTLINE_SUFFIX } from '#compiler/outline'
import { getSiblingPath } from '../deck/with-decks.ts'
import { logProgress, logSummary } from '../log/log.ts'
import { describePromptSize } from './describe-prompt-size.ts'
import {
  assertCanCreate,
  assertOutlinePath,
  createFile,
  describeExistingFile,
  formatCheckCommand,
  getSourcePath,
} from './outline-file.ts'
import { createPrompt, prepareArticle } from './prepare-article.ts'
import { createWishPrompt } from './round-prompts.ts'
import { writeWithModel } from './write-with-model.ts'

export function createTarget(
  article: LoadedArticle,
  output: string,
  { minutes, language, request }: OutlineOptions,
): OutlineTarget {
  const length = new Map([['minutes', String(minutes ?? DEFAULT_MINUTES)]])
  const fields = new Map(length)
  if (language && !article.cited.meta.language) fields.set('lang', language)

  return {
    article,
    output,
    draft: { source: getSourcePath(article.path, output), fields, sections: [], drawings: new Map() },
    // Without `--minutes`, a request may ask for another length.
    fixedFields: request && !minutes ? new Map() : length,
    allowlist: createAllowlist(article.cited),
  }
}

/** Writes an article's first outline, or prints the prompt for it. */
export async function createOutline(input: ArticleSource, options: OutlineOptions): Promise<void> {
  const { command, printsPrompt, minutes, request } = options
  const output = options.output ?? getSiblingPath(input.article, OUTLINE_SUFFIX)
  assertOutlinePath(output)
  if (!printsPrompt) assertCanCreate(output)

  const article = await prepareArticle(input, options)
  const source = getSourcePath(input.article, output)
  const check = formatCheckCommand(output)
  if (!command && !printsPrompt) {
    const compileOptions = { ...article.options, file: basename(input.article), minutes }
    if (!createFile(output, createStarterOutline(article.text, article.cited, source, compileOptions)))
      throw new UserError(describeExistingFile(output))
    return logSummary(`Created ${output}. Rewrite its slides in your own words, then run: ${check}`)
  }

  const prompt = await createPrompt(article, source, options)
  if (command) return writeWithModel({ prompt, request, target: createTarget(article, output, options) }, command)

  process.stdout.write(prompt + createWishPrompt(request))
  logProgress(`\n${describePromptSize(prompt)}\nSave the answer as ${output}, then run: ${check}`)
}
