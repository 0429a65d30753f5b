import type { RootContent } from 'mdast'
import type { CompileOptions } from '../model/compile-options.ts'
import type { Slide } from '../model/slide.ts'
import type { CitableBlock, CitedArticle } from './cited-article.ts'
import { stringify } from 'yaml'
import { compile } from '../compile.ts'
import { getPlacedBlocks, getRole } from '../layout/layouts/registry.ts'
import { toPlainText } from '../model/nodes.ts'
import { findNodes } from '../model/tree.ts'
import { findUniquePhrase } from './citations.ts'
import { printMarkdown } from './print-markdown.ts'
import { isDiagram, RE_PART_COUNTER } from './slide-lines.ts'

/** The front matter that the command line decides. */
interface OutlineSettings {
  /** The article's path, relative to the outline. */
  source: string
  minutes?: number
  lang?: string
}

/** Hugo and Jekyll would otherwise publish the outline as a page. */
export function formatOutlineFrontmatter(settings: OutlineSettings, fields: Record<string, unknown> = {}): string {
  return `---\n${stringify({ ...settings, draft: true, published: false, ...fields }, { lineWidth: 0 })}---`
}

/** Cites the blocks on a slide's lines. A block without words of its own is reached through its neighbours. */
function formatCitation({ source }: Slide, blocks: readonly CitableBlock[]): string {
  const own = blocks.filter(
    ({ first, last, node }) => first <= source.last && last >= source.first && !node.data?.footnote,
  )
  const [start, end] = [own.find(({ depth }) => depth === undefined) ?? own[0], own.at(-1)]
  if (!start || !end) return 'none'
  const findNearest = (from: number, step: number): string | undefined => {
    for (let at = from, block = blocks[at]; block; block = blocks[(at += step)]) {
      const phrase = step > 0 && at > from && block.depth !== undefined ? '' : findUniquePhrase(block, blocks)
      if (phrase !== undefined) return phrase
    }
    return undefined
  }
  const first = findNearest(start.index, -1)
  if (!first) return 'none'
  const last = findNearest(end.index, 1) || end.headings.at(-1)?.replace(/["“”«»]|-->/g, '')
  if (last === end.headings.at(-1)) return `"${last}"`
  return first === last ? `"${first}"` : `"${first}" .. "${last}"`
}

/**
 * Writes an outline with the slides of the article's automatic draft, each with its citation.
 * @param text the article
 * @param cited the same, as `readCitedArticle` returns it
 * @param source the article's path, relative to the outline
 * @param options as for compiling the article
 */
export function createStarterOutline(
  text: string,
  cited: CitedArticle,
  source: string,
  options: CompileOptions,
): string {
  const { slides } = compile(text, { ...options, hasFixedTimes: true })
  const printOptions = { imagePaths: cited.imagePaths, isEscaped: true }
  const printedDiagrams = new Set<CitableBlock>()
  /** A rendered diagram is printed as its source, once even if it takes several slides. */
  const printBlock = (block: RootContent, { source: lines }: Slide): string => {
    if (!findNodes(block, 'image').some(({ data }) => data?.drawing)) return printMarkdown(block, printOptions)
    const owner = cited.blocks.find(
      ({ node, first, last }) => first <= lines.last && last >= lines.first && findNodes(node, 'code').some(isDiagram),
    )
    const diagram = owner && !printedDiagrams.has(owner) && findNodes(owner.node, 'code').find(isDiagram)
    if (owner) printedDiagrams.add(owner)
    return diagram ? printMarkdown(diagram, printOptions) : ''
  }
  const sections = slides.flatMap(slide => {
    const role = getRole(slide)
    if (role === 'cover' || (role === 'ending' && slide.id === 'end') || slide.file !== undefined) return []
    const title = printMarkdown({ type: 'heading', depth: 2, children: slide.title }, printOptions).replace(
      RE_PART_COUNTER,
      '',
    )
    if (role === 'divider') return toPlainText(slide.title) === cited.title ? [] : [`# ${title}`]
    const body = getPlacedBlocks(slide)
      .filter(({ data }) => !data?.missing)
      .map(block => printBlock(block, slide))
      .filter(Boolean)
    return body.length === 0
      ? []
      : [[`## ${title}\n<!-- from: ${formatCitation(slide, cited.blocks)} -->`, ...body].join('\n\n')]
  })
  const language = cited.meta.language === undefined ? options.language : undefined
  return `${[formatOutlineFrontmatter({ source, minutes: options.minutes, lang: language }), ...sections].join('\n\n')}\n`
}
