import type { DeckEntry, Json } from './config.js'

export * from './config.js'

export interface CompileOptions {
  /** The article's name in warnings and errors. */
  file: string
  /** Language code to use if the article declares none. By default it is detected. */
  language?: string
  /** The deck's entry in a deck config, with options for individual slides. */
  deckConfig?: DeckEntry
  /** Slidev headmatter that overrides the compiler's defaults. */
  headmatter?: { [key: string]: Json }
  /** Keeps only the slides marked `short`. */
  short?: boolean
  /** Target duration. Slides that don't fit are moved to the speaker notes. */
  minutes?: number
  /** Returns content that may be private as a warning, instead of throwing. */
  allowLeaks?: boolean
}

export interface Diagnostic {
  file: string
  /** 1-based. */
  line?: number
  message: string
}

export interface Deck {
  /** The Slidev Markdown, including speaker notes. */
  text: string
  title: string
  language: string
  /** Estimated speaking time. */
  minutes: number
  warnings: Diagnostic[]
}

/** An error in the article. The message is one line and suggests a fix. */
export declare class ArticleError extends Error {
  readonly file: string
  readonly line: number
  constructor(file: string, line: number, message: string)
}

/**
 * Compiles a Markdown article to a Slidev deck. It reads no files and starts no browser, so local images become their
 * alt text and Mermaid diagrams become code. Use `podium deck` to get those.
 * @throws {ArticleError} if the article can't be compiled, or may publish private content
 */
export declare function compile(source: string, options: CompileOptions): Deck
