import type { RootContent } from 'mdast'
import type { ComponentLookup } from '../../model/compile-options.ts'
import type { TextEdit } from '../../text/apply-edits.ts'
import type { TreeContext } from '../context.ts'
import type { CodeLineTest } from '../scanner/find-code.ts'
import type { SpanLookup } from '../scanner/spans.ts'
import type { CollectedContent } from './shared/collected-content.ts'
import { findLineStart } from './shared/lines.ts'

/** The IDs of the headings whose titles a cross-reference must not show. */
export type PrivateIds = ReadonlySet<string>

/** Syntax that applies only to the files that select it. */
export interface Dialect extends Syntax {
  /** For `dialect:` in the front matter. */
  name: string
  selectors: Selectors
  /** The dialects that it selects too. */
  extends?: Dialect[]
  /** Without it, some of its text is a code block. A comment there would be public, whatever `dialect:` says. */
  unwrapsCode?: boolean
}

/** Any one of them selects the dialect. Ordinary prose must match none. */
export interface Selectors {
  fileName?: RegExp
  /** Files and folders in the article's folder, or above it in its project. */
  projectFiles?: string[]
  /** Matches the source of the front matter. */
  frontmatter?: RegExp
  /** Matches a fence's marker and info string. */
  fence?: RegExp
  /** A pattern must match outside code and comments. A function gets the whole body. */
  markup?: (RegExp | ((text: string) => boolean))[]
  /** Its markup is private only after the conversion, so this applies whatever `dialect:` says. */
  hasPrivateText?: (text: string) => boolean
}

/** Markdown extensions and how to convert them to standard Markdown. Every rule must preserve line numbers. */
export interface Syntax {
  /** Rewrites for whole documents and multi-line blocks. `detect` spares a rewrite that has nothing to do. */
  blocks?: {
    detect?: RegExp | ((text: string) => boolean)
    rewrite: (text: string, context: BlockContext) => string
  }[]
  /** Edits for tags that wrap content, over any number of lines. */
  tags?: (context: TagContext) => TextEdit[]
  /** Rewrites one line. Returns undefined if the line is not this dialect's syntax. */
  line?: (line: LineContext) => string | undefined
  /** Rules for inline syntax. */
  inline?: InlineRule[]
  /** Rewrites the parsed blocks. */
  tree?: (blocks: RootContent[], context: TreeContext) => RootContent[]
}

export interface BlockContext {
  isCode: CodeLineTest
  privateIds: PrivateIds
}

export interface TagContext {
  text: string
  codeAt: SpanLookup
  lineAt: (offset: number) => number
  collected: CollectedContent
  findComponent?: ComponentLookup
}

/** A line outside code. */
export interface LineContext {
  line: string
  at: number
  /** All lines. A rule may modify those that belong to its construct. */
  lines: string[]
  /** Collects outdented lines, which no longer count as indented code. */
  outdented: Set<number>
  /** Whether a line continues a formula, where TeX can look like other syntax. */
  isFormula: (line: number) => boolean
  collected: CollectedContent
}

/**
 * A pattern and its replacement: Markdown for the whole match, new delimiters, or an edit to another range. Returning
 * undefined leaves the text unchanged.
 */
export interface InlineRule {
  pattern: RegExp
  /** The rule applies only if this matches somewhere in the text. */
  requires?: RegExp
  replace: (found: InlineMatch) => string | DelimiterReplacement | TextEdit | undefined
}

export interface InlineMatch {
  match: RegExpMatchArray & { index: number }
  text: string
  collected: CollectedContent
  lineAt: (offset: number) => number
  /** Returns the titles of public headings by explicit ID. */
  getTitles: () => Map<string, string>
  /** Whether `[label]` is a link, which wins over any other meaning. */
  isLinkLabel: (label: string) => boolean
}

/** Replaces the delimiters at both ends of a match. */
export interface DelimiterReplacement {
  delimiterLength: number
  opens: string
  closes: string
}

/** Replaces a pair of delimiters with an HTML element's tags. */
export function wrapInElement(name: string, delimiterLength: number): DelimiterReplacement {
  return { delimiterLength, opens: `<${name}>`, closes: `</${name}>` }
}

/** Whether the match is on a heading line. */
export function isInHeading({ match: { index }, text }: InlineMatch): boolean {
  const start = findLineStart(text, index)
  return /^#{1,6}[ \t]/.test(text.slice(start, start + 8))
}
