/**
 * An outline that a model works on has two versions: the one to save, and the public one. Everything that the model gets
 * comes from the public version, including its pictures and messages.
 */
import type { Span } from '../../parse/scanner/spans.ts'

/** The `script:` comments of a section that are speaker notes. */
export interface AuthorScript {
  /** In the section's text. */
  spans: Span[]
  content: string
  /** Undefined if the model can't see it. */
  publicText?: string
}

/** A `script:` comment or key that means something else, in an outline without `script: true`. */
export interface ScriptConflict {
  line: number
  kind: 'comment' | 'key'
}

/** A heading of the file on disk and what follows it, or the cover's text above the first heading. */
export interface AuthorSection {
  /** Byte for byte. */
  text: string
  /** Empty for a hidden slide. */
  publicText: string
  /** Its private parts and definitions, which follow a slide that replaces it. */
  textIfReplaced: string
  /** The same, in a form that doesn't affect the previous slide. */
  textIfDropped: string
  /** It is in none of the above, apart from `text`. */
  script?: AuthorScript
  /** Its public text only stands for it. */
  isPlaceholder?: boolean
}

export interface AuthorDrawing {
  /** Without comments, hidden layers and unused parts. */
  source: string
  fullSource: string
  hasPrivateParts: boolean
  /** The article shows it too. */
  isInArticle: boolean
  /** Applies a new version of `source` to `fullSource`. Unless a slide shows all of it, only its parts count. */
  merge: (revised: string, isShown: boolean) => string | undefined
  /** Its code block, unless it is a file. */
  block?: string
}

/** The outline on disk. */
export interface AuthorOutline {
  /** Up to the end of the front matter. */
  header: string
  /** The keys that the model sees. */
  fields: ReadonlyMap<string, string>
  sections: AuthorSection[]
  /** What follows the last slide, such as the drawings. */
  footer: string
  /** Those that the model sees, by file name. */
  drawings: ReadonlyMap<string, AuthorDrawing>
  hasScriptFlag: boolean
  scriptConflict?: ScriptConflict
  /** Whether something that the model doesn't see uses a drawing's name. */
  isReserved: (name: string) => boolean
}

export interface DraftSection {
  publicText: string
  /** Without the comment's delimiters. It can change while the section is kept. */
  script?: string
  /** The author's section that it is, or that it replaces. */
  origin?: AuthorSection
  /** Shared by the versions of a section that has no origin. */
  id?: symbol
  /** Podium has removed something from what the model wrote. */
  hasRemoval?: boolean
  /** The model's comments below the cover's text. */
  appended?: string[]
  /** Only its private parts are left. */
  isDropped?: boolean
}

export interface Draft {
  /** The article's path, relative to the outline. */
  source: string
  fields: ReadonlyMap<string, string>
  /** The first is the cover's. */
  sections: DraftSection[]
  /** The public SVG of each drawing, by file name. */
  drawings: ReadonlyMap<string, string>
  /** Undefined for a first draft. */
  author?: AuthorOutline
}

export interface FormattedDraft {
  text: string
  /** The 1-based line on which each section starts, and then the line after the last. */
  starts: number[]
}

export interface SlideNumbers {
  /** The numbers that the audience sees, for each section. A label or a hidden slide has none. */
  bySection: number[][]
  total: number
}

/** Only such a section is the author's. */
export function isKept({ origin, publicText, isDropped }: DraftSection): boolean {
  return publicText === origin?.publicText && !isDropped
}

export function isPlaceholder(section: DraftSection): boolean {
  return isKept(section) && Boolean(section.origin?.isPlaceholder)
}

/** Returns -1 for the front matter, and the number of sections for what follows them. */
export function findSectionIndex({ starts }: Pick<FormattedDraft, 'starts'>, line: number): number {
  return starts.findLastIndex(start => start <= line)
}

/** Keeps the line endings. */
export function splitLines(text: string): string[] {
  return text.match(/[^\r\n]*(?:\r\n?|\n)|[^\r\n]+/g) ?? []
}

export function joinBlocks(blocks: readonly (string | undefined)[]): string {
  return blocks.filter(Boolean).join('\n\n')
}

/** Makes any text a plain comment, which is in no output. */
export function formatComment(label: string, text: string): string {
  const escaped = text.replace(/<(?=![-–—])/g, '&lt;').replace(/(?<=--!?|[–—])>/g, '&gt;')
  return escaped.includes('\n') ? `<!-- ${label}:\n${escaped}\n-->` : `<!-- ${label}: ${escaped} -->`
}
