/** Compiles an outline in memory, as `podium check` does. */
import type { Allowlist, OutlineDeck } from '#compiler/outline'
import type { CompiledSources } from '../deck/compile-sources.ts'
import type { Problem } from '../log/format-problems.ts'
import type { OutlineTarget } from './outline-target.ts'
import { Buffer } from 'node:buffer'
import { realpathSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { ArticleError } from '#compiler'
import { decodeArticle } from '#compiler/inputs'
import { readOutline } from '#compiler/outline'
import { compileSources, listRenderProblems } from '../deck/compile-sources.ts'
import { createLookups } from '../deck/create-lookups.ts'
import { collectProblems } from '../deck/deck-problems.ts'
import { compareLocations } from '../log/format-problems.ts'
import { createDeckTmpdir } from '../safe-write/deck-tmpdir.ts'
import { listRefusals, restrictLookups } from './answer-lookups.ts'

export interface CompiledDraft extends CompiledSources {
  deck: OutlineDeck
  /** Its own, not the article's. */
  problems: Problem[]
}

/**
 * Without an allowlist, the outline can read files, so it must be the author's or a verified merge.
 * @throws {ArticleError} if it is invalid, or requests what the allowlist lacks
 */
export async function compileDraft(
  written: string,
  { article, output }: Pick<OutlineTarget, 'article' | 'output'>,
  allowlist?: Allowlist,
): Promise<CompiledDraft> {
  // This is how later commands read the file.
  const text = decodeArticle(Buffer.from(written), output)
  const outline = readOutline(text, output)!
  const sources = {
    article: output,
    path: resolve(output),
    source: outline.markdown,
    sourceWarnings: [],
    outline,
    cited: article,
  }
  const options = { outDir: join(realpathSync(createDeckTmpdir()), 'podium-check'), check: true }
  const entry = join(options.outDir, 'slides.md')
  const lookups = createLookups(sources, entry)

  if (allowlist) {
    const { refusals, error } = await listRefusals(text, output, article, allowlist)
    if (error) throw error
    if (refusals[0]) throw new ArticleError(output, 1, refusals[0].reason)

    // The outline inherits these two images from the article's front matter.
    const { image, look } = article.cited.meta
    const hasImage = (url: string) => url === image || url === look?.logo?.address || allowlist.hasImage(url)
    lookups.finders = { ...lookups.finders, ...restrictLookups(lookups.finders.findImage, hasImage, () => {}) }
  }

  const compiled = await compileSources(sources, entry, options, lookups)
  const problems = collectProblems(sources, compiled.deck, listRenderProblems(compiled), options)
  const isOwn = ({ file }: Problem) => (allowlist ? file === output : file !== article.article)
  return { ...compiled, deck: compiled.deck as OutlineDeck, problems: problems.filter(isOwn).sort(compareLocations) }
}
