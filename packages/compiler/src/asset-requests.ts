import type { Article } from './model/article.ts'
import type { TextLookup } from './model/compile-options.ts'
import type { SlideConfig } from './model/deck-config.ts'
import type { InputSource } from './model/directive.ts'
import { getIllustrationKey } from './model/illustration-types.ts'
import { reportInlineLimits } from './parse/markdown/inline-limits.ts'
import { readArticle } from './parse/read-article.ts'
import { extractDirectives } from './transform/directives/extract-directives.ts'
import { findDiagrams } from './transform/images/replace-diagrams.ts'

/** A scene or exercise that the caller must render, because the compiler doesn't know about scenes. */
export interface IllustrationRequest {
  /** The key under which `compile` looks up the illustration. */
  key: string
  /** The line of the directive. */
  line: number
  config: SlideConfig
  /** The directive's `input` as it is written. */
  inputSource?: InputSource | undefined
}

/** What must be rendered before an article is compiled, and the frontmatter needed to do so. */
export interface AssetRequests {
  /** From directives. */
  requests: IllustrationRequest[]
  /** Mermaid diagrams, each with the first line of its source. */
  diagrams: { source: string; line: number }[]
  /** The paths after `slide: file`. */
  customSlides: string[]
  language?: string
  /** The site URL from the frontmatter. */
  site?: string
}

/** @throws {ArticleError} for an article that can't be read. */
export function collectAssetRequests(source: string, file: string, findText?: TextLookup): AssetRequests {
  return listAssetRequests(readArticle(source, file, findText), source)
}

/** For a caller that passes the parsed article on to `compile`, which then doesn't read it again. */
export function listAssetRequests(parsed: Article, source: string): AssetRequests {
  const article = reportInlineLimits(source, parsed.file, () => extractDirectives(parsed))
  const { directives, meta } = article
  const requests = directives.flatMap(({ config, line, inputSource }) => {
    const key = getIllustrationKey(config)
    return key === undefined ? [] : [{ key, line, config, inputSource }]
  })
  const customSlides = directives.flatMap(({ file }) => file ?? [])
  return {
    requests,
    diagrams: findDiagrams(article),
    customSlides,
    language: meta.language,
    site: meta.site,
  }
}
