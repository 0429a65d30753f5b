import type { AssetRequests } from '../../asset-requests.ts'
import type { CompileOptions } from '../../model/compile-options.ts'
import type { Outline } from '../read-outline.ts'
import { listAssetRequests } from '../../asset-requests.ts'
import { listCredits } from '../../model/slide-credits.ts'
import { findNodes } from '../../model/tree.ts'
import { createSourceBlocks } from '../../parse/directives/create-source-blocks.ts'
import { reportInlineLimits } from '../../parse/markdown/inline-limits.ts'
import { findRangeMarkers } from '../../parse/privacy/range-markers.ts'
import { readArticle } from '../../parse/read-article.ts'
import { normalizeArticle } from '../../transform/normalize-article.ts'
import { listCreditUrls } from '../credit-lines.ts'
import { createBlockLookup } from '../drawing-blocks.ts'
import { listAutolinks } from './allowlist.ts'

export interface OutlineRequests extends AssetRequests {
  /** The URLs on its slides and in its notes. */
  links: string[]
  /** Such as a script, which another Markdown renderer would run. */
  hasOmittedHtml: boolean
  /** Hidden content requests nothing until it is shown. */
  hidesContent: boolean
}

/**
 * Calls the lookups as compiling an outline would, and lists what else it requests. It runs no scene.
 * @throws {ArticleError} if the outline can't be read
 */
export function listOutlineRequests(
  { markdown, drawings }: Outline,
  options: Pick<CompileOptions, 'file' | 'findText' | 'findImage'>,
): OutlineRequests {
  const { file, findText } = options
  const parsed = readArticle(markdown, file, findText)
  const assets = listAssetRequests(parsed, markdown)

  const { find: findImage } = createBlockLookup(drawings, options)
  for (const name of drawings.keys()) findImage(name)
  if (parsed.meta.image) findImage(parsed.meta.image)

  const { tree, speakerNotes, directives, slideDirectives } = reportInlineLimits(markdown, file, () =>
    normalizeArticle(parsed, { language: 'en', findImage, diagrams: new Map() }),
  )
  const notes = [...directives, ...slideDirectives].flatMap(directive => directive.notes ?? [])
  const links = findNodes([...tree.children, ...speakerNotes, ...notes], 'link')
  const creditUrls = listCredits({ directives, slideDirectives }).flatMap(({ text }) => listCreditUrls(text))
  const { title, subtitle, description } = parsed.meta
  const written = createSourceBlocks(parsed).flatMap(block => block.directives)

  return {
    ...assets,
    links: [...links.map(({ url }) => url), ...creditUrls, ...listAutolinks([title, subtitle, description].join(' '))],
    hasOmittedHtml: parsed.report.warnings.some(({ code }) => code === 'html-omitted'),
    hidesContent: written.some(({ hide, skip }) => hide || skip) || findRangeMarkers(markdown).ranges.length > 0,
  }
}
