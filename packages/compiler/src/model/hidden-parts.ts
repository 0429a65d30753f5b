/** Identifies a line of an article or of its base article, however the two are joined. An included file is one line. */
export type LineId = string

/** Identifies a paragraph, a heading, a table row, a code block or a formula. */
export interface LeafId {
  line: LineId
  /** Its position among those that start on this line. */
  index: number
}

/** What stays of a leaf on hidden lines. */
export interface PublicExcerpt extends LeafId {
  /** The length of its whole text. With another length, the offsets mean something else, and all of it is hidden. */
  length: number
  ranges: { start: number; end: number }[]
}

/** A `slide: this` directive. */
export interface TargetedDirective {
  line: LineId
  nthSlide: number
}

/** The deck, or the outputs that show the article's text: the reading view, the handout and an outline's article. */
export type HidingTarget = 'deck' | 'text'

export interface HiddenLines {
  /** The lines whose content is hidden, except for `excerpts`. */
  content: LineId[]
  excerpts: PublicExcerpt[]
  /** The lines whose notes, titles, questions, scenes and options are hidden. */
  directives: LineId[]
}

/**
 * What an article's `slide: this, hide` directives hide. The targets differ at the edges: only the deck keeps the other
 * slides of a split table, and only the text keeps a hidden slide's `slide: text`.
 */
export interface HiddenParts extends Record<HidingTarget, HiddenLines> {
  /** The article that the rest refers to. Its file may have been saved again since. */
  source: string
  /** The headings that stay, but get no slide of their own. */
  headingsWithoutSlide: LineId[]
  /** The directives of hidden slides. */
  slideDirectives: TargetedDirective[]
  /** The directives of visible slides that count from a hidden one, and how many lines further they count from now. */
  movedDirectives: (TargetedDirective & { to: { shift: number; nthSlide: number } })[]
  /** The `hide` directives that name no slide. */
  unmatched: TargetedDirective[]
  /** The keys of the deck config that only hidden slides have. */
  configKeys: string[]
  /** The keys whose first slide is hidden, with the illustration, question and notes that the deck config gives it. */
  openingKeys: string[]
  /** The videos and sounds that were read to find all this. It says nothing about the others. */
  mediaUrls?: string[]
}
