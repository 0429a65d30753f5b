import type { BlockContent, DefinitionContent, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { Position } from 'unist'
import type { PublishedFile } from './compile-options.ts'
import type { Json, LayoutName, SlideConfig } from './deck-config.ts'
import type { PositionedDirective } from './directive.ts'

/** A named slot of a layout. */
export interface Slot {
  name: 'picture' | 'left' | 'right'
  nodes: RootContent[]
  /** Trusted, unescaped markup: a diagram, a scene or a component. */
  markup?: string
}

/** A slide before serialization. */
export interface Slide {
  layout: LayoutName
  title: PhrasingContent[]
  /** Ancestor headings, outermost first. */
  section: string[]
  /** Its key in the deck config and in links. */
  id: string
  /** Ids of the sections merged into it. */
  mergedIds?: string[]
  /** The ID of the outermost heading that it is under. Only the slides of a compiled deck have it. */
  chapter?: string
  /** The chapters that it is in and whose dividers are automatic, outermost first. */
  chapterIds?: string[]
  /** Its route alias, unique in the deck. */
  alias: string
  /** It names the items that the next slides describe. */
  isOverview?: true
  /** The alias that its ID gives, if `hyphenateAliases` replaced that. */
  formerAlias?: string
  /** Other aliases whose URLs lead here, such as those of slides that `--minutes` dropped. */
  droppedAliases?: string[]
  /** Lines of the article that it comes from. `file` is set if that is the base article. */
  source: { first: number; last: number; file?: string }
  /** The number of file lines before the Markdown body. */
  lineOffset?: number
  /** Usually a lead paragraph and a figure. */
  body: RootContent[]
  slots: Slot[]
  /** Speaker notes, in source order. */
  notes: RootContent[]
  /** Extra frontmatter. */
  props: { [key: string]: Json }
  config: SlideConfig
  /** The time that its content takes, unless `config.minutes` says otherwise. */
  estimatedMinutes?: number
  /** An illustration's speaker cues, one per click. */
  cues: string[]
  /** They replace `cues` if it has a script. */
  cuesWithScript?: string[]
  /** Its illustration's number of clicks, if that is known. */
  illustrationClicks?: number
  /** The path of a hand-written slide, relative to the deck. */
  file?: string
  /** The heading whose slide a custom slide replaces. The reading view shows its scenes there. */
  headingId?: string
  /** A custom slide whose scenes stay out of the reading view and the handout. */
  slidesOnly?: true
  /** The sources of a hand-written slide, for the last check. */
  publishedFiles?: PublishedFile[]
  /** Its part key before it was retitled. Route aliases are numbered by this key. */
  originalKey?: string
  /** Its title was a bold label in its text. */
  hasLabelTitle?: boolean
  /** Its text follows the figure in the source, so it doesn't introduce it. */
  hasTextAfterFigure?: boolean
  /** Its 1-based index among the slides that one slide was split into, and the line on which the first starts. */
  split?: { nth: number; line: number }
  /** The `slide: this` directives that target it. */
  directives?: PositionedDirective[]
  /** One of several slides under its heading, so its title gets a part number. */
  isPart?: boolean
  /** Shared by the slides that each show one item of the same list. */
  listKey?: string
  /** Shown as written: never split or shortened, even if it doesn't fit. */
  isVerbatim?: boolean
  /** A layout can show its content whole, which `applyLayouts` does once its title is final. */
  isArranged?: boolean
  /** Height in px that its closing line takes from the body, while the rest is fitted. */
  reservedHeight?: number
  /** The link that a final claim shows in place of its footer, for the fact checks. */
  footerLink?: Paragraph
  /** Footnotes and image credits, at the foot of the slide. */
  footnotes?: RootContent[]
  /** Height in px that they may take from the body. */
  footnoteHeight?: number
  /** The same, beside a side column. */
  sideFootnoteHeight?: number
}

/** Creates a paragraph with the position and order of `from`. */
export function createParagraph(children: PhrasingContent[], from?: RootContent, excerpt = false): Paragraph {
  const data = { order: from?.data?.order, ...(excerpt && { excerpt }) }
  return { type: 'paragraph', children, position: from?.position, data }
}

export function listPassageIds(slide: Slide): number[] {
  return [...new Set(getSlideBlocks(slide).flatMap(({ data }) => data?.passage ?? []))]
}

/** Whether a slide starts in the middle of a passage's paragraph. */
export function continuesParagraph(previous: Slide, { id, body: [first] }: Slide): boolean {
  if (previous.id !== id || first?.data?.passage === undefined || first.type !== 'paragraph') return false
  return previous.body.some(({ position }) => position?.start.offset === first.position?.start.offset)
}

export function overlaps(a: Slide['source'], b: Slide['source']): boolean {
  return a.first <= b.last && b.first <= a.last
}

export function isParagraph(block: RootContent): block is Paragraph {
  return block.type === 'paragraph'
}

/** Sorts blocks into source order. */
export function sortByOrder<T extends RootContent>(blocks: T[]): T[] {
  return blocks.toSorted((a, b) => (a.data?.order ?? 0) - (b.data?.order ?? 0))
}

/** Returns the number of file lines before the Markdown body, to convert block positions to file lines. */
export function getLineOffsetOfBody({ body, slots, notes, source, lineOffset }: Slide): number {
  if (lineOffset !== undefined) return lineOffset

  // Only slides that are built from a section's blocks have it. For others, infer it from their first block.
  const positions = getPositions([...body, ...slots.flatMap(({ nodes }) => nodes), ...notes])
  return positions.length > 0 ? source.first - Math.min(...positions.map(({ start }) => start.line)) : 0
}

export function getPositions(blocks: RootContent[]): Position[] {
  return blocks
    .flatMap(block => (block.type === 'list' && !block.position ? block.children : [block]))
    .flatMap(({ position, data }) => (position && !data?.footnote && !data?.isSpeakerNote ? [position] : []))
}

/** Splits a slide into one slide per body. The first keeps the notes, except those after the start of a passage's part. */
export function splitSlide(slide: Slide, bodies: RootContent[][]): Slide[] {
  const above = getLineOffsetOfBody(slide)
  const starts = bodies.map(([first]) => (first?.data?.passage === undefined ? Infinity : (first.data.order ?? 0)))
  const findPart = ({ data }: RootContent) =>
    Math.max(
      0,
      starts.findLastIndex(start => start < (data?.order ?? 0)),
    )

  return bodies.map((body, i): Slide => {
    const positions = getPositions(body)
    const source =
      positions.length > 0
        ? {
            first: Math.min(...positions.map(({ start }) => start.line)) + above,
            last: Math.max(...positions.map(({ end }) => end.line)) + above,
          }
        : slide.source
    return { ...slide, body, source, notes: slide.notes.filter(note => findPart(note) === i) }
  })
}

/** A block that can appear in a quote or a list item. */
export type FlowBlock = BlockContent | DefinitionContent

/** Returns the blocks of the body and all slots. */
export function getSlideBlocks({ body, slots }: Slide): RootContent[] {
  return [...body, ...slots.flatMap(({ nodes }) => nodes)]
}

/** Whether a slide shows a scene, an exercise or the deck config's illustration. */
export function isIllustrated({ slots }: Slide): boolean {
  return slots.some(({ markup }) => markup)
}
