/**
 * Box and font sizes shared by the layouts and the compiler's measurements. All lengths are CSS px on Slidev's canvas.
 */
export const canvas = { width: 980, height: 552 } as const

/**
 * The font sizes of one text style. Fitting tries them from `huge` down to `small`, skipping those that aren't defined.
 */
export interface TypeScale {
  size: number
  small: number
  medium?: number
  large?: number
  huge?: number
  lineHeight: number
}

export const title = { size: 38, lineHeight: 1.1, top: 46, maxLines: 2 } as const
export const kicker = { size: 15 } as const
export const body: TypeScale = { size: 22, small: 20, medium: 25, large: 28, huge: 32, lineHeight: 1.4 }
export const code: TypeScale = { size: 16, small: 14.5, medium: 17.5, large: 20.5, lineHeight: 1.45 }
export const table: TypeScale = { size: 19, small: 18, large: 21, huge: 24, lineHeight: 1.35 }
/** Text on the two sides of a comparison. */
export const comparison: TypeScale = { size: 30, small: 20, medium: 25, large: 37, lineHeight: 1.32 }
/**
 * A short comparison is shown as two horizontal bands, each a label with text beside it. Lists their spacing, the
 * label's font size, the largest font size of a date label and the maximum label width.
 */
export const bands = { x: 28, y: 12, gap: 28, between: 14, label: 26, date: 44, widest: 210, sign: 44 } as const
export const statement: TypeScale = { size: 34, small: 28, large: 42, lineHeight: 1.4 }
export const quote: TypeScale = { size: 28, small: 23.5, large: 34, lineHeight: 1.4 }
/** Very short text uses the largest of these sizes at which it fits in `maxLines`. */
export const poster = { sizes: [80, 70, 62, 54, 47, 42], lineHeight: 1.1, maxLines: 5 } as const
/**
 * An image that fills half the slide, and the column beside it: its width and height, title sizes, and the gap below
 * the title.
 */
export const panel = {
  text: 380,
  height: 424,
  titles: [48, 42, 36],
  lineHeight: 1.06,
  gap: 22,
  picture: { width: 428, height: 472 },
} as const
/** A poster quote: the indent for its quotation mark, and the attribution's size and top margin. */
export const posterQuote = { indent: 84, by: { size: 21, above: 28 } } as const
/** The paragraph above a list, table, code or comparison. It doesn't scale with the slide's size. */
export const lead = { size: 22, lineHeight: 1.4 } as const

export const margin = 56
/** Space between the title and the body, and the y at which the body ends. */
export const bodyGap = 26
export const bodyBottom = 490

/** Vertical space between two paragraphs, two list items, and two blocks. */
export const gaps = { paragraph: 14, item: 10, mediumItem: 14, largeItem: 18, hugeItem: 24, block: 18 } as const
/** Indent per list level at each size, and the indent for a quote's bar. */
export const indents = { list: 28, mediumList: 32, largeList: 36, hugeList: 42, quote: 28 } as const
/** Padding inside a code block (each side) and a table cell. */
export const padding = { code: { x: 20, y: 16 }, cell: { x: 12, y: 7, largeY: 9 }, inlineCode: 6 } as const
/** Font sizes for code in px, largest first: the presets, plus the sizes that short code can grow to. */
export const codeSizes = [36, 32, 28, 24, 22, 20.5, 19, 17.5, 16, 14.5] as const
/** Font size of inline code relative to the text. */
export const inlineCodeScale = 0.9

const width = canvas.width - 2 * margin
const columnGap = 36

/** Column widths: full, halves, and text beside an illustration. */
export const columns = {
  full: width,
  gap: columnGap,
  half: (width - columnGap) / 2,
  text: 372,
  picture: width - columnGap - 372,
  /** Code beside its text. */
  code: 536,
  besideCode: width - columnGap - 536,
  /** Title width when the cluster minimap is in the corner. */
  titleWithMap: 680,
} as const

/** Returns the body height below a title with the given number of lines. */
export function getBodyHeight(titleLines: number): number {
  return bodyBottom - (title.top + titleLines * title.size * title.lineHeight + bodyGap)
}
