import type { DownloadLink } from '#compiler'
import type { DeckEdits } from '../deck/merge/describe-edits.ts'
import type { ArticleSource } from '../deck/project-config.ts'
import type { OutlineContent } from '../deck/types.ts'
import type { DeckPlayground } from '../extension.ts'
import type { SitePage } from './render-site-header.ts'
import { PLAYGROUND_FOLDER } from './site-paths.ts'

export interface DeckListing {
  /** BCP 47 tag such as `en`. */
  language: string
  /** The title on the cover slide. */
  title: string
}

/** A generated deck on disk. Without an article, it gets no reading view. */
export interface SiteDeck extends DeckListing, Partial<ArticleSource> {
  /** Path of the deck. */
  entry: string
  /** The deck, if it isn't on disk. */
  text?: string
  /** The article that an outline cites. */
  citedArticle?: ArticleSource
  outline?: OutlineContent
  edits?: DeckEdits
  /** Set to false to skip `slides.pdf` and the handouts. */
  pdf?: boolean
  /** The files that it was compiled from, besides its article. */
  dependencies?: string[]
  downloads?: Record<string, DownloadLink>
  lesson?: SiteLesson
}

/** A deck's place in a course. */
export interface SiteLesson {
  /** Shared with its translations. */
  name: string
  /** Such as `caching.fr/`. */
  folder: string
  /** Its other names, whose URLs lead to it. */
  aliases?: string[]
  /** Where each of its links to another lesson leads in that one's reading view, relative to the deck. */
  links?: Record<string, string>
  /** The course's, for a lesson that names none. */
  authors?: string[]
}

/** The text of a course's home page in one language. */
export interface CourseIndex extends DeckListing {
  description?: string
  author?: string
  /** The compiled index.md, whose headmatter has the branding. */
  entry?: string
}

/** What a site is built from. */
export interface Site {
  /** In a course, in the order of the lessons. A lesson may lack a translation. */
  decks: SiteDeck[]
  /** One entry per language, starting with the main one. */
  course?: CourseIndex[]
  /** The public URL, if known. */
  address: string | undefined
  notes: boolean
  onWarning?: (warning: string) => void
  hasEditor?: boolean
  hasPlayground: boolean
  /** What each deck needs from `play/`. */
  playgrounds?: readonly DeckPlayground[]
}

/** Where a site or a deck is written, until the two are merged. */
export interface SiteFolders {
  /** Slidev's output. */
  slides: string
  /** Everything else. */
  pages: string
}

type SiteLayout = Pick<Site, 'decks'>

/** A single deck is at the root. Several get one folder per lesson or language. */
export function getDeckFolder({ lesson, language }: SiteDeck, { decks }: SiteLayout): string {
  return lesson?.folder ?? (decks.length > 1 ? `${language}/` : '')
}

/** Relative to a deck. */
export function getRootUrl({ decks }: SiteLayout): string {
  return decks.length > 1 || decks[0]?.lesson ? '../' : ''
}

/** Relative to the root, where a single deck has its slides. */
export function getHomePath(site: SiteLayout): string {
  return getRootUrl(site) ? '' : 'home.html'
}

/** Describes a deck's slides or reading view for `renderSiteHeader`. */
export function getDeckPage(deck: SiteDeck, site: SiteLayout, view: 'slides' | 'read'): SitePage {
  return {
    view,
    language: deck.language,
    root: getRootUrl(site) + (view === 'read' ? '../' : ''),
    home: getHomePath(site),
    lesson: deck.lesson?.name ?? '',
    folder: getDeckFolder(deck, site),
  }
}

/** Relative to a deck. */
export function getPlaygroundUrl(site: SiteLayout): string {
  return `${getRootUrl(site)}${PLAYGROUND_FOLDER}/`
}

export function getDeckAddress(deck: SiteDeck, site: Site): string | undefined {
  return site.address && site.address + getDeckFolder(deck, site)
}
