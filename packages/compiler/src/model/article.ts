import type { Root, RootContent } from 'mdast'
import type { ArticleMeta } from './article-meta.ts'
import type { Citations } from './citations.ts'
import type { Leak, Reporter } from './diagnostics.ts'
import type { PositionedDirective } from './directive.ts'

/** A parsed article: its frontmatter, and its Markdown as a syntax tree with the line numbers preserved. */
export interface Article {
  /** The file name as the caller gave it. Used in diagnostics and in each slide's `source`. */
  file: string
  meta: ArticleMeta
  tree: Root
  /** The Markdown that was parsed, without formulas and template tags. */
  text: string
  /** The line on which the Markdown starts in the file. */
  bodyLine: number
  /** Number of lines of the file. */
  lines: number
  report: Reporter
  dialects: DialectChoice[]
  /** The formulas that placeholders in the Markdown refer to. */
  formulas: SourceFormula[]
  /** The macros that hidden text defines. */
  hiddenMacros: Macros
  /** The IDs of hidden headings, which the deck config and links may still name. */
  hiddenIds: Set<string>
  /** The `{#id}`s among them that `slide: hide` removed. */
  hiddenExplicitIds?: string[]
  /** Attempts to hide text, for the last check. Their lines are those of `file`, even in a joined article. */
  nearMisses: Leak[]
  /** Undefined without a bibliography. */
  citations?: Citations
  /** The data URLs that names in raw HTML refer to. */
  embeddedImages: string[]
  /** The URLs of all drawings in the source and its included files, private text included. Never print them. */
  drawingUrls?: string[]
  /** The `slide:` directives that apply to sections, in source order. */
  directives: PositionedDirective[]
  /** The `slide: this` directives. `line` is that of the content on the targeted slide. */
  slideDirectives: PositionedDirective[]
  /** Speaker notes and answers, with their source positions. They are never part of `tree`. */
  speakerNotes: RootContent[]
  /** Set if the article was joined from several files, which renumbers its lines. */
  locateLine?: (line: number) => SourceLocation
  /** In a joined article, whether a line is in a section that the user added or replaced whole. */
  isAddedLine?: (line: number) => boolean
}

/** A Markdown dialect that applies to an article. */
export interface DialectChoice {
  name: string
  /** What selected it, such as `mkdocs.yml` or `line 12`. */
  reason: string
}

export interface SourceLocation {
  file: string
  line: number
}

/** Returns the file and line that a line of an article comes from. */
export function locateLine(article: Article, line: number): SourceLocation {
  return article.locateLine?.(line) ?? { file: article.file, line }
}

/** Whether `slide: public` covers a line of an article. */
export function isAcceptedLine(article: Article, articleLine: number): boolean {
  const { file, line } = locateLine(article, articleLine)
  return file === article.file && article.report.acceptedLines.has(line)
}

/** A formula as written in the article. */
export interface SourceFormula {
  /** The text between the delimiters. */
  tex: string
  /** Display math, as opposed to inline math. */
  isDisplay: boolean
  /** Source text including delimiters, restored if it turns out not to be a formula. */
  source: string
}

/** The article's macro definitions by name: `\newcommand{\R}{\mathbb{R}}` is stored under `\R`. */
export type Macros = Map<string, string>
