import type { RootContent } from 'mdast'
import type { SlideConfig } from './deck-config.ts'

export interface InputSource {
  text: string
  /** How many lines below the start of the comment it begins. */
  lineOffset: number
}

/** The content of one directive comment, such as `<!-- slide: minutes 2, short -->`. */
export interface Directive {
  /** Set by `this`: targets only the nth slide that shows the following content, 1-based. */
  nthSlide?: number
  /** Starts a new slide. */
  break?: true
  /** What follows belongs to the closing slide. */
  end?: true
  /** What follows appears on a click. */
  pause?: true
  /** Shows the next sentence on the slide. */
  key?: true
  /** The next list has the captions of the slide's illustration. */
  captions?: true
  /** Set by `captions for ID`: the illustration that the list was written for. */
  captionsFor?: string
  /** Excludes the section from all output. */
  hide?: true
  /** Meant to end a hidden range, but has no start, so it hides its section. */
  isRangeEnd?: true
  /** What follows, up to the next directive or heading, is for the presenter only. */
  skip?: true
  /** What follows, up to the next directive or heading, is left off the slides but stays in the reading view. */
  text?: true
  /** Accepts the leak warnings of the next block. */
  public?: true
  /** Merges the next section into the same slide. */
  together?: true
  title?: string
  question?: string
  /** The file of a hand-written slide to insert. */
  file?: string
  /** With `extends:`, the ID of the section that this one follows. */
  after?: string
  /** Speaker notes from a `note:` comment. */
  notes?: RootContent[]
  /** For messages that name the line of a field. */
  inputSource?: InputSource
  /** The same options as in deck.config.ts. */
  config: SlideConfig
}

export interface PositionedDirective extends Directive {
  /** Line of the file. */
  line: number
  /** Offset in the article's Markdown, comparable with block positions. */
  offset: number
  /** The text of the `scene` or `exercise` block that it replaces. */
  code?: string
}
