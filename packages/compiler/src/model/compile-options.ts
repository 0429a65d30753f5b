import type { ArticleDefaults } from './article-meta.ts'
import type { Article } from './article.ts'
import type { FontLookup } from './branding.ts'
import type { DeckEntry, Json } from './deck-config.ts'
import type { Illustration } from './illustration-types.ts'
import type { ImageLookup } from './image-lookup.ts'

/** A file that is published as it was written. Its hidden slides are blank lines in `text`. */
export interface PublishedFile {
  /** The name to use in diagnostics. */
  file: string
  text: string
  kind: PublishedFileKind
  /** Of a code snippet, from the article's folder. */
  path?: string
  /** Of a custom slide: the images that its copy lacks, because their crop can't be applied. */
  cropFailures?: { line: number; message: string }[]
}

/** Loads hand-written slides. Returns their paths relative to the deck, or a problem with the file. */
export type SlideLookup = (
  path: string,
) => { slides: { src: string; title?: string }[]; files?: PublishedFile[] } | { problem: string }

/** Returns undefined unless a custom slide could use a tag. `scene` is the scene that it plays. */
export type ComponentLookup = (name: string) => { scene?: string } | undefined

/** Resolves a link to another lesson. Returns undefined if it isn't one, and no `href` if its heading is missing. */
export type LinkLookup = (url: string) => { href?: string } | undefined

export interface DownloadLink {
  /** Relative to the deck. */
  href: string
  /** The name under which a browser saves the file. */
  name: string
}

/** Resolves a link to a file. Returns undefined if `downloads` doesn't list it, and no `link` if it isn't published. */
export type DownloadLookup = (url: string, isPublic: boolean) => { link?: DownloadLink } | undefined

/** 1-based and inclusive. */
export interface OmittedLines {
  first: number
  last: number
}

/** A visible slide of a deck that was edited by hand. */
export interface EditedSlide {
  /** The route alias that the compiler gives it, or any unique one if it is added. */
  alias: string
  title: string
  /** The article doesn't have it. */
  isAdded: boolean
  isEnding: boolean
  /** Set if its time was edited. */
  minutes?: number
  short: boolean
}

export interface CompileOptions {
  /** The article's name in diagnostics and in each slide's `source`. */
  file: string
  /** Fallback language code. The deck config and the frontmatter take precedence. */
  language?: string
  deckConfig?: DeckEntry
  /** The result of `readArticle` with these options, if the caller has it. It can be compiled only once. */
  parsed?: Article
  /** The article that `extends:` names. Pass its config as `deckConfig`. */
  base?: BaseArticle
  /** Slidev headmatter that overrides the compiler's defaults. */
  headmatter?: { [key: string]: Json }
  /** By slide key of the deck config. */
  illustrations?: ReadonlyMap<string, Illustration>
  /** Resolves local images. Without it, images are replaced by their alt text. */
  findImage?: ImageLookup
  /** Resolves a custom font file. Without it, only system fonts are available. */
  findFont?: FontLookup
  /** Loads included files. Without it, nothing is included. */
  findText?: TextLookup
  /** Resolves the images of `base`, whose paths start at its own file. */
  findBaseImage?: ImageLookup
  /** Loads hand-written slides. Without it, none are inserted. */
  findSlide?: SlideLookup
  /**
   * Copies a hand-written slide with a speaker note above its own, and returns the copy's `src`. Slidev ignores the note
   * of the slide that imports it. `slideKey` is unique among the slides of all translations.
   */
  addSlideNote?: (src: string, note: string, slideKey: string) => string
  /** Recognizes components, which an article can't use. Without it, most are left out with no warning. */
  findComponent?: ComponentLookup
  /** Resolves links to other lessons of a course. Without it, only their text is kept. */
  findLink?: LinkLookup
  /** Publishes the files that `downloads` lists. Without it, only the text of their links is kept. */
  findDownload?: DownloadLookup
  /** What the front matter leaves out. The first that has a value wins. */
  defaults?: readonly ArticleDefaults[]
  /** Rendered Mermaid diagrams. Without them, the source is shown as code. */
  diagrams?: RenderedDiagrams
  /** Keeps only the slides marked `short`. */
  short?: boolean
  /** Target duration. Slides that don't fit are moved to the notes. */
  minutes?: number
  /** Counts a minute for each slide, as an outline does, instead of estimating its content. */
  hasFixedTimes?: boolean
  /** Replaces the article's choice and order of slides. An added slide is empty in the result. */
  editedSlides?: readonly EditedSlide[]
  /** Leaves out what starts on these lines of the file. See `findAffectedLines`. */
  omittedLines?: readonly OmittedLines[]
}

export type PublishedFileKind = 'custom slide' | 'drawing' | 'code snippet'

/**
 * Loads a text file of the article's site. Returns undefined if it is missing or not allowed, and may then pass the cause
 * and its fix to `onRefusal`. It may pass `onFound` the file's real path from the article's folder, with slashes.
 * `maxBytes` replaces the limit of 1 MB.
 */
export interface TextLookup {
  (
    address: string,
    options?: { onRefusal?: (cause: string) => void; onFound?: (path: string) => void; maxBytes?: number },
  ): string | undefined
  /** Whether the article's folder, or one above it in its project, has a file or a folder of this name. */
  hasProjectFile?: (name: string) => boolean
}

/** The article that `extends:` names. Its slide options are those of the deck config. */
export interface BaseArticle {
  source: string
  /** Its name in diagnostics and in its slides' `source`. */
  file: string
  /** Loads the files that it includes. */
  findText?: TextLookup
}

/** A rendered diagram, or one part of it. */
export interface DrawnDiagram {
  /** The key under which the deck looks it up. */
  name: string
  /** Size in px. */
  width: number
  height: number
  /** The title from the diagram's source, if any. */
  title: string
}

/** Rendered diagrams, keyed by their source as returned by {@link findDiagrams}. */
export type RenderedDiagrams = ReadonlyMap<string, DrawnDiagram[]>
