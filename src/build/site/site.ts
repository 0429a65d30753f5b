import type { ArticleSource } from '../deck/project-config.ts'
import type { DeckListing } from './start-page.ts'
import { PLAYGROUND_FOLDER } from './site-paths.ts'

/** A generated deck on disk. Without an article, it gets no reading view. */
export interface SiteDeck extends DeckListing, Partial<ArticleSource> {
  /** Path of the deck. */
  entry: string
  /** For an outline: the article that the reading view shows. */
  citedArticle?: ArticleSource
  /** Set to false to skip `slides.pdf` and the handouts. */
  pdf?: boolean
}

/** What a site is built from. */
export interface Site {
  decks: SiteDeck[]
  /** The public URL, if known. */
  address: string | undefined
  notes: boolean
  onWarning?: (warning: string) => void
  hasPlayground: boolean
}

/** A single deck is at the root. Several get one folder per language. */
export function getDeckFolder({ language }: SiteDeck, { decks }: Site): string {
  return decks.length > 1 ? `${language}/` : ''
}

/** Relative to a deck. */
export function getPlaygroundUrl({ decks }: Site): string {
  return `${decks.length > 1 ? '../' : ''}${PLAYGROUND_FOLDER}/`
}

export function getDeckAddress(deck: SiteDeck, site: Site): string | undefined {
  return site.address && site.address + getDeckFolder(deck, site)
}
