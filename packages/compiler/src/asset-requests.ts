import type { SlideConfig } from './deck-config.ts'
import type { TextLookup } from './includes/parse-include.ts'
import { readArticle } from './article/read-article.ts'
import { extractDirectives } from './directives/extract-directives.ts'
import { getIllustrationKey } from './illustration-types.ts'
import { findDiagrams } from './images/replace-diagrams.ts'
import { getBlockKind } from './markdown/blocks.ts'
import { reportInlineLimits } from './markdown/inline-limits.ts'
import { getStartLine, toPlainText } from './markdown/nodes.ts'
import { splitIntoSections } from './sections/build-structure.ts'

/** A scene or exercise that the caller must render, because the compiler doesn't know about scenes. */
export interface IllustrationRequest {
  /** The key under which `compile` looks up the illustration. */
  key: string
  /** The line of the directive. */
  line: number
  plan: SlideConfig
}

/** What must be rendered before an article is compiled, and the frontmatter needed to do so. */
export interface AssetRequests {
  /** From directives. */
  requests: IllustrationRequest[]
  /** Mermaid diagrams, each with the first line of its source. */
  diagrams: { source: string; line: number }[]
  language?: string
  /** The site URL from the frontmatter. */
  site?: string
  /** The article's structure, for the cover illustration. */
  passages: PassageSize[]
}

/** A section's first line, heading level and length in characters. */
export interface PassageSize {
  line: number
  level: number
  length: number
}

/** Fewer headings don't describe an article's structure. */
const MIN_HEADINGS = 3

/** @throws {ArticleError} for an article that can't be read. */
export function collectAssetRequests(source: string, file: string, findText?: TextLookup): AssetRequests {
  const article = reportInlineLimits(source, file, () => extractDirectives(readArticle(source, file, findText)))
  const { directives, meta } = article
  const requests = directives.flatMap(({ plan, line }) => {
    const key = getIllustrationKey(plan)
    return key === undefined ? [] : [{ key, line, plan }]
  })
  const sectionSizes = splitIntoSections(article).sections.map(({ firstLine, level, blocks }) => ({
    line: firstLine,
    level,
    length: toPlainText(blocks).length,
  }))
  // With too few headings, use the paragraphs instead.
  const blocks = article.tree.children.filter(({ type }) => type !== 'heading')
  const passages =
    sectionSizes.length >= MIN_HEADINGS
      ? sectionSizes
      : blocks.map(block => ({
          line: getStartLine(block, article),
          level: getBlockKind(block) === 'prose' ? 2 : 3,
          length: toPlainText(block).length,
        }))
  return { requests, diagrams: findDiagrams(article), language: meta.language, site: meta.site, passages }
}
