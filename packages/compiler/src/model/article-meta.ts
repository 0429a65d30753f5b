import type { Branding } from './branding.ts'
import type { CslItem } from './citations.ts'
import type { Json } from './deck-config.ts'
import type { FoundImage } from './image-lookup.ts'

export interface FrontmatterWarning {
  line: number
  message: string
  isNotice?: boolean
  /** It was meant to hide something. */
  mayLeak?: boolean
}

/** An article's frontmatter. Other keys are ignored. */
export interface ArticleMeta {
  title?: string
  /** The title with the markers of its bold text and code, if it has any. */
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
  /** The names in `by` or `params.author`, which are private until `resolvePossibleAuthors` accepts them. */
  possibleAuthors?: { names: string[]; key: string; line: number }
  /** The authors' institutions, each once. */
  affiliations?: string[]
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
  /** Its `script:` comments are speaker notes. `readOutline` converts those of an outline instead. */
  hasScripts?: true
  /** The text in the footer of every slide. */
  footer?: string
  /** Shows every paragraph in full instead of selected passages. */
  density?: 'reading' | 'slides'
  /** What a heading with subsections but no content becomes. The deck config's value replaces it. */
  bareHeadings?: 'section' | 'kicker'
  /** Theme, logo, colour and font. */
  look?: Branding
  /** The built-in talk that the article adapts. */
  extends?: Extends
  misspeltExtends?: { line: number; message: string }
  /** The values of `hide:`, which has no effect without `extends:`. */
  ignoredHide?: { line: number; names: string[] }
  /** The tool that the frontmatter appears to be written for. */
  tool?: DeckTool
  /** The names after `dialect:`, which replace those that Podium would select. */
  dialects?: string[]
  /** Slidev settings that take effect. */
  headmatter?: { [key: string]: Json }
  /** Warnings about unsupported or invalid keys. */
  refused?: FrontmatterWarning[]
}

/** Front matter that a course gives its lessons. */
export type ArticleDefaults = Partial<Pick<ArticleMeta, 'authors' | 'footer' | 'look' | 'site'>>

/** What `extends:` and `hide:` ask for. */
export interface Extends {
  name: string
  line: number
  /** The IDs of the sections to leave out. */
  hide: { id: string; line: number }[]
}

/** A tool whose decks Podium reads as articles. */
export type DeckTool = 'slidev' | 'marp'
