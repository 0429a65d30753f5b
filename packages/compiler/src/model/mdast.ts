/** The node types and fields that the compiler adds to mdast. */
import type { Literal, Parent, PhrasingContent } from 'mdast'
import type { FoundDrawing } from './image-lookup.ts'

/** A superscript or subscript, as in 10⁹ or H₂O. */
export interface ScriptNode extends Parent {
  type: 'superscript' | 'subscript'
  children: PhrasingContent[]
}

/** Text with a reading above it, such as furigana. */
export interface RubyNode extends Parent {
  type: 'ruby'
  reading: string
  children: PhrasingContent[]
}

/** A formula that KaTeX can render. */
export interface RenderedFormula {
  /** TeX on one line, as Slidev passes it to KaTeX. */
  tex: string
  /** A plain-text version, for places such as a list of slide titles. */
  words: string
  /** In em of the surrounding text. */
  width: number
  height: number
  /** The pieces between which a display formula can wrap. */
  parts?: { width: number; height: number }[]
  /** In its source. */
  lineBreaks?: number
  /** Written as a display formula. In a list or a quotation, its node is inline all the same. */
  isDisplay?: boolean
  /** Some of the rows of a formula that was split. */
  isPart?: boolean
}

/** An inline formula; `value` is its TeX. Node names follow mdast-util-math. */
export interface InlineMath extends Literal {
  type: 'inlineMath'
  data: RenderedFormula & Literal['data']
}

/** A display formula. */
export interface Math extends Literal {
  type: 'math'
  /** What ends the sentence after it, such as a full stop. Slides leave it out. */
  punctuation?: string
  data: RenderedFormula & Literal['data']
}

/**
 * A sentence as a range of a paragraph's flat text (`flattenInline`). The end is exclusive and whitespace is trimmed.
 */
export interface Sentence {
  start: number
  end: number
}

export interface IncludeOrigin {
  /** The included file. */
  address: string
  /** Where the lookup found it, from the article's folder. */
  path: string
  /** Only some of its lines are included. */
  isPart: boolean
  /** It is shown in a code block. */
  isCode?: boolean
  /** The included lines have the values of a secret file. */
  hasSecrets: boolean
  /** The warning to report if the included lines are published. */
  leak?: string
  /** In the included file, `slide: public` is above the block. */
  isAccepted?: boolean
  /** The line of the include, from 0. */
  line: number
  /** The block's lines in the included file, from 1. */
  range?: { first: number; last: number }
}

/** A fenced div of a lesson, such as `::: challenge`. */
export interface LessonDiv {
  name: string
  /** Its position among the file's divs. */
  index: number
}

/** A fence option, a mark in code, or an attribute of a medium. */
export interface NodeOption {
  /** As the author wrote it. */
  name: string
  /** Empty for a flag. */
  value: string
}

/** Lines of a code block, by their index in its `value`. */
export interface LineMarks {
  added: number[]
  removed: number[]
  /** The highlighted lines at each click. A click may have none. */
  highlights: number[][]
}

declare module 'mdast' {
  interface BlockContentMap {
    math: Math
  }

  interface PhrasingContentMap {
    ruby: RubyNode
    superscript: ScriptNode
    inlineMath: InlineMath
  }

  interface RootContentMap {
    ruby: RubyNode
    superscript: ScriptNode
    inlineMath: InlineMath
    math: Math
  }

  interface Data {
    /** The block's index in source order. Notes are sorted by it. */
    order?: number
    /** Duplicated content: an excerpt of a block that is complete in the notes, or a repeated table header. */
    excerpt?: boolean
    /** Appears in the notes only, not on a slide. */
    skipped?: boolean
    /** It is in the notes because `--minutes` dropped its slide. */
    isDropped?: true
    /** The caption of the image above it. */
    caption?: boolean
    /** A single-item list that introduces the blocks after it. */
    leads?: boolean
    /** The original list that this part was split from. */
    of?: RootContent
    /** For the presenter only: never published. */
    private?: boolean
    /** The group of tabs or columns that a block is in, and the index of its pane. */
    side?: { group: number; at: number }
    /** The lesson's divs around the block, outermost first. */
    divs?: LessonDiv[]
    /** The heading or label of its innermost div. */
    isDivTitle?: boolean
    /** Set on the first block of a `<details>`: its label, and how many lines below the block's start it ends. */
    summary?: { label: string; lineCount: number }
    /** The includes that the node's content comes from, outermost first. */
    includes?: IncludeOrigin[]
    /** The IDs of its HTML anchors (`<a id="x"></a>`), so that links can be resolved to their slide. */
    anchors?: string[]
    /** A figure's number or caption, which the source doesn't have. */
    isFigureLabel?: boolean
    /** The figure that this text refers to. */
    figureId?: string
    /** Set on the placeholder for an image that is missing or on another site. */
    missing?: boolean
    /** The URLs of the images that this link stands for until they are downloaded. */
    remoteImages?: string[]
    /** The number of the footnote that this block belongs to. It goes to the notes. */
    footnote?: number
    /** Nothing refers to this footnote, so its number isn't its own. */
    isUnreferenced?: boolean
    /** Comes from a `note:` or `answer:` comment. Shown to the presenter after the article's text. */
    isSpeakerNote?: boolean
    /** Set if the note is a script: the number of lines between the comment's start and this block. */
    scriptLineOffset?: number
    /** The picture that a script was written for, from `script for ID:`. */
    scriptFor?: string
    /** Comes from an `answer:` comment, which readers see too. */
    answer?: boolean
    /** Continues the previous answer block. */
    goesOn?: boolean
    /** The single-item list that this caption stands for. */
    listItem?: List
    /** The number of the list item that was taken for a heading. */
    listNumber?: number
    /** Replaces a heading's text as the source of its ID. */
    slugText?: string
    /** Whether the heading is the cover's title. By default, that depends on the other headings. */
    isTitle?: boolean
    /** A marker such as `[TOC]` was right below the heading. */
    hasTocMarker?: boolean
    /** The IDs of the headings on the page that became the cover. */
    coverIds?: string[]
    /** The ID that this text would have as a heading, whose URL still leads to it. */
    formerId?: string
    /** What precedes the block: a pause, or the end of a solution, which also ends the slide. */
    follows?: 'pause' | 'solution'
    /** The last block before a pause, which the revealed text answers or builds on. */
    precedesPause?: boolean
    /** Appears on a click, together with the blocks after it. */
    startsClick?: boolean
    /** The text that followed the next images in their paragraph. */
    describesNext?: boolean
    /** The image has its own caption, so no other text is taken for one. */
    hasCaption?: boolean
    /** The image's source or author, for the foot of its slide. */
    credit?: PhrasingContent[]
    /** Identifies the paragraph in which this image is next to others. */
    imageRow?: symbol
    /** A paragraph of deliberate lines, such as a stanza or an address. */
    isVerse?: boolean
    /** The author asked for this text, so fitting may move it to another slide but not to the notes. */
    isPinned?: boolean
    /** The `order` of the first block of its passage, which fitting never shortens. */
    passage?: number
    /** The options that no pass has taken yet. */
    options?: NodeOption[]
  }

  interface CodeData {
    /** Set on the source of a diagram that was rendered. */
    drawn?: boolean
    /** Number of the first line, when lines are numbered. */
    startLine?: number
    title?: string
    marks?: LineMarks
    /** Marks were taken out of its text. */
    hadMarks?: true
    /** The warning that says why its file isn't in it. */
    problem?: string
    /** The line range of this part within the full code block. */
    part?: { first: number; last: number }
  }

  interface EmphasisData {
    /** Carries `<sup>` or `<sub>`, which Markdown lacks, through the conversion as an emphasis node. */
    script?: ScriptNode['type']
    /** Carries `<ruby>`, which Markdown lacks, through the conversion as an emphasis node. */
    reading?: string
  }

  interface HeadingData {
    /** Generated for a quiz or an exercise. */
    isActivity?: boolean
    /** A copy of an earlier heading, for the content after a quiz, an exercise or a scene. */
    isRepeated?: boolean
  }

  interface HtmlData {
    /** A speaker note's content. It isn't stored in `children`, so tree transforms can't reach it. */
    note?: RootContent[]
  }

  interface ImageData {
    width?: number
    height?: number
    /** The height in px that follows from the author's `width` or `height`. */
    pageHeight?: number
    /** Set if it stays in a table's cell: its size there, in em. */
    cellSize?: { width: number; height: number }
    hasLightInk?: boolean
    /** Set on a detail of an image: the URL of the whole one. */
    wholeUrl?: string
    svgDrawing?: FoundDrawing
    isDownloaded?: boolean
    /** Name of a rendered diagram, used instead of a file. */
    drawing?: string
    /** A drawing's opening caption, and one for each click. */
    captionList?: List
    /** It has reveal.js's class `fragment`, so it doesn't appear together with its neighbours. */
    appearsAlone?: boolean
    /** A video or sound starts when it appears. */
    autoplay?: boolean
    loop?: boolean
    muted?: boolean
    /** The URL of a video's poster image, shown until it plays and in the PDF. */
    poster?: string
  }

  interface ListData {
    /** Whether each of a quiz's choices is correct. */
    answerKey?: boolean[]
    /** A later part of a list that a figure interrupted. */
    isResumed?: boolean
    /** Follows `slide: captions`. */
    isCaptions?: boolean
    /** The ID after `slide: captions for`. */
    captionsFor?: string
    /** Its slide shows another picture than `captionsFor`, which may have more or fewer steps. */
    hasOtherPicture?: true
  }

  interface ParagraphData {
    /** The ID of the table that this caption belongs to: `tbl-ponds`. */
    tableId?: string
    /** Offsets, in the paragraph's flat text, of the sentences that the author marked with `slide: key`. */
    keys?: number[]
    /** Follows a pause, on the same slide as the previous block. */
    paused?: boolean
    /** A quiz's question, on a slide that has another title. */
    isPrompt?: boolean
    /** What its slide shows of it: a range of its flat text, or nothing. */
    selection?: Sentence | false
    /** Leads to a figure, so it is shortened from its start. */
    leadsToFigure?: boolean
    /** The lines from the start of its `position`, which covers the display formula above it too. */
    lineOffset?: number
    /** Ends the sentence or the step of the figure above it, so it can't introduce the next. */
    closesFigure?: boolean
    /** Part of a passage whose other text is on another slide. */
    isFragment?: boolean
    /** Markup that is rendered instead of the paragraph. */
    marker?: string
  }

  interface TableCellData {
    /** Shared by the copies of a merged cell. Each has the text, so a table can be split anywhere. */
    mergeId?: number
  }
}
