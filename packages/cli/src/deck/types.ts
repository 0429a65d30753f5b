import type { CompileOptions, Deck, DownloadLink, OutlinePassage } from '#compiler'
import type { Json } from '#compiler/config'
import type { SlideSummary, StandaloneOutline } from '#compiler/outline'
import type { Problem } from '../log/format-problems.ts'
import type { GateOptions } from '../log/publication-gate.ts'
import type { OmittedEntry } from './list-omitted.ts'
import type { DeckEdits } from './merge/describe-edits.ts'
import type { ArticleSource } from './project-config.ts'
import type { ArticleDiagrams } from './render-diagrams.ts'

export interface PublishedDownload extends DownloadLink {
  /** The author's file, as messages name it. */
  source: string
}

/** What an outline adds to the reading view of its article. */
export interface OutlineContent {
  passages: OutlinePassage[]
  /** Including those of hidden slides. */
  diagrams: ArticleDiagrams
  /** Set if the outline is a translation. */
  articleLanguage?: string
  /** Set unless the article is published too. */
  standalone?: StandaloneOutline
}

export interface CompiledDeck extends ArticleSource, Pick<Deck, 'links' | 'linkTargets'> {
  /** Absolute path of the deck. */
  entry: string
  /** The file name that exports are named after. Unlike that of `entry`, it can contain any character. */
  name: string
  language: string
  title: string
  slides: number
  minutes: number
  /** The exact time of a timed talk, such as "9 min 12 s". */
  duration?: string
  dialects?: Deck['dialects']
  /** Lines that say how many passages are left out. */
  textSummary: string[]
  /** `file:line: message`, in line order. */
  warnings: string[]
  /** `file:line: note: message`. Unlike warnings, they never fail `--strict`. */
  notices: string[]
  /** The warnings and notices, with their codes. With `check`, the errors too. */
  problems: Problem[]
  /** With `check`. */
  slideList?: SlideSummary[]
  /** With `check`. */
  omitted?: OmittedEntry[]
  /** With `check`, which writes no file. */
  text?: string
  /** The text of `entry`, if it is a committed deck that was edited by hand, or a version of one. */
  editedText?: string
  /** What the reading view takes from those edits. */
  edits?: DeckEdits
  /** The article that an outline cites. */
  citedArticle?: ArticleSource
  outline?: OutlineContent
  /** Files it uses besides the article: images (even missing ones), custom slides, and the files those refer to. */
  dependencies: string[]
  /** The files that it offers, by the URL in the article. */
  downloads?: Record<string, PublishedDownload>
  /** Names the files that its code blocks publish. */
  codeSummary?: string[]
  /** The folders whose components, layouts and CSS apply. */
  slidevRoots: string[]
}

export interface ArticleOptions
  extends GateOptions, Pick<CompileOptions, 'defaults' | 'editedSlides' | 'findLink' | 'omittedLines'> {
  /** Folder for the deck and its images. */
  outDir: string
  /** File name of the deck. Defaults to the article's, without the characters that Slidev can't load. */
  name?: string
  /** Applies only to an article that the project's deck.config.ts lists, or that extends the talk. */
  short?: boolean
  /** Language code, used if the article declares none. */
  language?: string
  warnIfNoLanguage?: boolean
  /** Target length of the talk. */
  minutes?: number
  /** Save the public remote images beside the article. */
  downloadImages?: boolean
  /** Compile without writing anything. */
  check?: boolean
  /** The caller fails on a warning, which therefore leaves a committed deck as it is. */
  strict?: boolean
  /** With `check`, fails unless the deck on disk is up to date. */
  isCommitted?: boolean
  /**
   * What happens to a committed deck that was edited by hand. `merge`, the default, applies the article's changes to it,
   * `keep` leaves the file as it is, and `replace` regenerates it after a backup.
   */
  edits?: 'merge' | 'keep' | 'replace'
  /** Publishes an outline's article too, because a course lists it. */
  publishSource?: boolean
  /** Real paths of the lessons that the course doesn't publish. */
  heldBack?: string[]
  /** Extra Slidev headmatter. */
  headmatter?: { [key: string]: Json }
}
