import type { Citations } from '../../../model/citations.ts'
import type { Include } from '../../includes/parse-include.ts'
import { INCLUDE_END, INCLUDE_START } from '../../../model/sentinel-characters.ts'
import { collapseWhitespace } from '../../../text/collapse-whitespace.ts'

/** A warning or a notice about a body. */
export interface LineProblem {
  /** Zero-based. */
  line: number
  message: string
  isNotice?: boolean
}

/** A tag as written, and its zero-based line. */
export interface WrittenTag {
  tag: string
  line: number
}

/** A tag that only the site can render. */
export interface OmittedTag extends WrittenTag {
  /** Whether it may stand for whole lines, which can define links. */
  isBlock: boolean
}

/** Content that dialect rules take out of the text for later steps. */
export interface CollectedContent {
  /** Texts of inline footnotes. */
  footnotes: string[]
  /** Included files. Each has a placeholder in the text. */
  inclusions: Include[]
  /** Set once the includes are resolved. */
  hasMissingInclude?: boolean
  omittedTags: OmittedTag[]
  /** Warnings about Podium's own components. */
  componentProblems: LineProblem[]
  /** Shared by the article and its included files. Undefined without a bibliography. */
  citations?: Citations
  citationProblems: LineProblem[]
}

export function createCollectedContent(citations?: Citations): CollectedContent {
  return { footnotes: [], inclusions: [], omittedTags: [], componentProblems: [], citations, citationProblems: [] }
}

/** Stores a footnote and returns its reference. */
export function collectFootnote({ footnotes }: CollectedContent, content: string): string {
  footnotes.push(collapseWhitespace(content))
  return `[^note-${footnotes.length}]`
}

/** Stores a tag that only the site can render, and returns the empty text that replaces it. */
export function omitTag({ omittedTags }: CollectedContent, tag: OmittedTag): string {
  omittedTags.push(tag)
  return ''
}

/** Stores an include and returns its placeholder, as a block if `alone` and otherwise inline. */
export function collectInclude({ inclusions }: CollectedContent, inclusion: Include, alone = true): string {
  inclusions.push(inclusion)
  const placeholder = `${INCLUDE_START}${inclusions.length - 1}${INCLUDE_END}`
  return alone ? `<!--${placeholder}-->` : placeholder
}
