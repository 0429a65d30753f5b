import type { Edit, Gathered } from './parts/gathered.ts'

/** Gives the end of the code that a place of a text lies in, if it does. */
export type CodeAt = (offset: number) => number | undefined
/** Whether a line, from 0, lies in code. */
export type IsCode = (line: number) => boolean

/** What a tool adds to Markdown, and how it reads without it. Each part leaves every line on its line. */
export interface Dialect {
  /** Whole texts and blocks of several lines: tables, fences, slides. Only asked where the sign is. */
  blocks?: { sign: RegExp | ((text: string) => boolean), rewrite: (text: string, isCode: IsCode) => string }[]
  /** Tags around words, over any number of lines. */
  tags?: (text: string, codeAt: CodeAt, gathered: Gathered) => Edit[]
  /** A line that says something by itself; nothing where it is none of this tool's. */
  line?: (line: LineAt) => string | undefined
  /** Marks within lines. */
  marks?: Mark[]
}

/** A line outside of code, with its text. */
export interface LineAt {
  line: string
  at: number
  /** All lines; what belongs to this one may be changed. */
  lines: string[]
  /** Takes lines that come further to the left: what they were is no code. */
  moved: Set<number>
  gathered: Gathered
}

/**
 * What is looked for, and the Markdown that stands for it, for the marks at both its ends or for another part;
 * nothing where it is text after all.
 */
export interface Mark { find: RegExp, by: (found: FoundMark) => string | Ends | Edit | undefined }

export interface FoundMark {
  match: RegExpMatchArray & { index: number }
  text: string
  gathered: Gathered
  lineAt: (offset: number) => number
  /** Headings by the names that they are given. */
  titles: () => Map<string, string>
}

/** So many characters at both ends of what was found, and what stands in their place. */
export interface Ends { marks: number, opens: string, closes: string }

/** An element around the words that stand between two marks. */
export function within(name: string, marks: number): Ends {
  return { marks, opens: `<${name}>`, closes: `</${name}>` }
}

/** Whether a mark at the end of its line stands in a heading. */
export function isInHeading({ match: { index }, text }: FoundMark): boolean {
  const start = text.lastIndexOf('\n', index - 1) + 1
  return /^#{1,6}[ \t]/.test(text.slice(start, start + 8))
}
