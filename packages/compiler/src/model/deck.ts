import type { RootContent } from 'mdast'
import type { ArticleMeta } from './article-meta.ts'
import type { DialectChoice } from './article.ts'
import type { Diagnostic } from './diagnostics.ts'
import type { RemoteImage } from './image-lookup.ts'
import type { Slide } from './slide.ts'

/** Where a link from another article leads, by anchor: the route of a slide, and the ID of a passage. */
export type LinkTargets = Map<string, { slide: string; passage: string }>

/** A block of the article with public text that is on no slide. */
export interface OmittedPassage {
  /** Where the omitted text starts. */
  file: string
  line: number
  /** The heading above it. */
  section: string
  /** Its sentences, table rows or lines of code that no slide shows in full. */
  text: string
  /** The rest of the block is on a slide. */
  isPartial: boolean
}

/** A file that a public code block shows. */
export interface CodeFile {
  /** From the article's folder. */
  path: string
  isPart: boolean
}

/** A compiled deck. */
export interface Deck {
  /** The whole text of slides.md. */
  text: string
  title: string
  language: string
  /** No language was declared and detection failed, so English is assumed. */
  isLanguageGuessed: boolean
  dialects: DialectChoice[]
  slides: Slide[]
  /** Where the article's blocks begin. `depth`: of a heading, unless it was generated for a quiz or an exercise. */
  blocks: { line: number; isHeading: boolean; depth?: number }[]
  /** The article without notes and hidden content, with line numbers: for outputs that show more than the slides. */
  publicBlocks: { block: RootContent; first: number; last: number }[]
  /** Where links from other articles lead. */
  linkTargets: LinkTargets
  /** The URLs of its public links to other files. */
  links: string[]
  codeFiles: CodeFile[]
  /** Its public images on other sites that have no copy. */
  remoteImages: RemoteImage[]
  omitted: OmittedPassage[]
  /** The share of the article's public text that is on slides, from 0 to 1. */
  textShare: number
  density: ArticleMeta['density']
  /** Speaking time, rounded to half a minute. */
  minutes: number
  /** The total of the times in the speaker notes, if they have any, such as "9 min 12 s". */
  duration?: string
  warnings: Diagnostic[]
  /** About valid input whose effect may surprise. */
  notices: Diagnostic[]
}
