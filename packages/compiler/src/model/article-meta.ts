import type { CslItem } from '../parse/citations/bibliography.ts'
import type { Extends } from '../parse/frontmatter/extends.ts'
import type { DeckSettings, DeckTool } from '../parse/frontmatter/slidev-headmatter.ts'
import type { Branding } from './branding.ts'
import type { FoundImage } from './image-lookup.ts'

export interface FrontmatterWarning {
  line: number
  message: string
  isNotice?: boolean
}

/** An article's frontmatter. Other keys are ignored. */
export interface ArticleMeta {
  title?: string
  /** The title with its `**bold**` markers, if it has any. */
  markedTitle?: string
  /** The cover's image, as written. */
  image?: string
  /** Set if that image comes from the article's text, where it was resolved already. */
  coverImage?: FoundImage
  /** Defaults to the description. */
  subtitle?: string
  description?: string
  /** ISO date, without time. */
  date?: string
  updated?: string
  authors: string[]
  tags: string[]
  draft: boolean
  /** Jekyll's key. Like `draft`, it keeps the article out of a course, but it doesn't mark the cover. */
  published?: false
  /** BCP 47 tag. */
  language?: string
  /** The site's URL, with a trailing slash. */
  site?: string
  /** BibTeX files, the works in the front matter, the key's line, and whether the cited works are listed. */
  bibliography?: { files: string[]; items: CslItem[]; line: number; isListed: boolean }
  /** The files that links may offer, and the key's line. */
  downloads?: { files: string[]; line: number }
  /** Reveals the items of all lists one click at a time. */
  incremental?: true
  /** The text in the footer of every slide. */
  footer?: string
  /** Shows every paragraph in full instead of selected passages. */
  density?: 'reading' | 'slides'
  /** Theme, logo, colour and font. */
  look?: Branding
  /** The built-in talk that the article adapts. */
  extends?: Extends
  misspeltExtends?: { line: number; message: string }
  /** The values of `hide:`, which has no effect without `extends:`. */
  ignoredHide?: { line: number; names: string[] }
  /** The tool that the frontmatter appears to be written for. */
  tool?: DeckTool
  /** Slidev settings that take effect. */
  headmatter?: DeckSettings['headmatter']
  /** Warnings about unsupported or invalid keys. */
  refused?: FrontmatterWarning[]
  /** A key was written in another letter case. */
  hasNormalizedKeys?: true
}
