import type { Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { Json } from '../../model/deck-config.ts'
import type { TypeScale } from '../../text/measure/geometry.ts'

/** What a slide does in the deck. Code outside this folder asks for a role and never for a layout's name. */
export type LayoutRole = 'cover' | 'divider' | 'ending' | 'question' | 'content'

/** A slide's blocks around its figure. Without a figure, all paragraphs are in `lead`. */
export interface SlideContent {
  lead: Paragraph[]
  /** A list, table, code block, quotation, image or formula. Pros and cons have more than one block. */
  figure?: RootContent
  /** All blocks from the first figure to the last. */
  figures: RootContent[]
  closing: Paragraph[]
}

/** What a layout has to fit its content into. */
export interface SlideSpace {
  /** Includes room for a part number. */
  title: PhrasingContent[]
  /** Height below a title at the top, in px. */
  height: number
  /** What footnotes take from the whole slide, in px. `height` excludes it already. */
  footnoteHeight: number
  language: string
  /** The author asked for this layout, so it may take content that it wouldn't choose. */
  isRequested: boolean
  /** The fewest sentences that make a long list. Default: 2. */
  minRows?: number
  /** The content was written for this slide, in an outline. */
  isVerbatim?: boolean
}

/** How a layout shows the whole content on one slide. */
export interface Arrangement {
  /** Font sizes in px. They become the frontmatter keys `titleSize`, `nameSize` and so on. */
  sizes: { title?: number; name?: number; text?: number; closing?: number; code?: number }
  /** Replaces the slide's body. */
  body?: RootContent[]
  /** Extra frontmatter for the layout's component. */
  props?: { [key: string]: Json }
}

/** A section's blocks, divided between the slide and its notes. */
export interface BlockSelection {
  shown: RootContent[]
  notes: RootContent[]
}

/** A section for which the author requested a layout. */
export interface LayoutRequest {
  blocks: RootContent[]
  language: string
  /** Selects the text that best represents the section. */
  selectText: () => BlockSelection
}

/** The area that a layout gives to its text, in px. */
export interface TextBox {
  width: number
  height: number
  type: TypeScale
}

/** The algorithm that makes any amount of content fit, by shrinking, splitting or shortening it. */
export type FitStrategy = 'text' | 'list' | 'code' | 'table' | 'quote' | 'comparison' | 'stack'

/** Everything that the compiler knows about a layout. */
export interface LayoutDefinition {
  /** Defaults to `content`. */
  role?: LayoutRole
  /** Default speaking time. Defaults to 1. */
  minutes?: number
  /** The content that suits it, in words. Required for the `SELECTABLE_LAYOUTS`. */
  needs?: string
  /**
   * Shows the whole content at the largest sizes that fit. Returns undefined if it has another shape or doesn't fit.
   * The first layout in the table that succeeds wins.
   */
  arrange?: (content: SlideContent, space: SlideSpace) => Arrangement | undefined
  /** Makes it the fallback for this kind of content. The first match in the table wins. Requires `fit`. */
  matches?: (content: SlideContent) => boolean
  fit?: FitStrategy
  /** Required if `fit` is `text`. */
  getTextBox?: (space: { height: number }) => TextBox
  /** Chooses and reshapes a section's blocks when the author requests the layout. */
  pick?: (request: LayoutRequest) => BlockSelection | undefined
  /** Whether it shows a list whose items `slide: incremental` can reveal. */
  hasList?: boolean
  /** Whether its content can be merged with that of neighbouring slides. */
  canMerge?: boolean
  /** Whether the text before its figure is a caption below the title, and the text after it a closing line. */
  hasCaption?: boolean
  /** Whether the title is in a side column if `arrange` gives it a size. Footnotes are then below the body only. */
  hasSideTitle?: boolean
  /** Whether a code block's title is a label above it. The layouts for a single block have a bar for it instead. */
  hasCodeLabels?: boolean
  /** Whether its body reaches into the bottom margin, where a final claim's link then has only one line. */
  usesBottomMargin?: boolean
  /** Whether its figures step on the same clicks, instead of one after the other. Its component calls `shareClicks`. */
  sharesClicks?: boolean
  /** Whether `arrange` makes room for an image among the body's blocks, beside which only text takes height. */
  placesImage?: boolean
  /** Whether a request for it keeps a section's image on one slide with its code or list. */
  joinsImage?: boolean
  /** Font size and width in px, if the title isn't the standard one. */
  title?: { size: number; width: number; maxLines: number }
  /** The slot that receives the figure. Without one, the figure follows the text. */
  slot?: 'picture'
}
