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
  /** Only for a stack that must stay on one slide. */
  dense?: number
  medium?: number
  large?: number
  huge?: number
  lineHeight: number
}

export const title = { size: 38, lineHeight: 1.1, top: 46, maxLines: 2 } as const
export const kicker = { size: 15 } as const
export const body: TypeScale = { size: 22, small: 20, dense: 18, medium: 25, large: 28, huge: 32, lineHeight: 1.4 }
export const code: TypeScale = { size: 16, small: 14.5, medium: 17.5, large: 20.5, huge: 25, lineHeight: 1.38 }
export const table: TypeScale = { size: 20, small: 18, dense: 16, large: 22, huge: 25, lineHeight: 1.35 }
/** Text on the two sides of a comparison, and their headings with the rule below. */
export const comparison: TypeScale = { ...body, lineHeight: 1.32 }
export const comparisonHeading = { size: 28, below: 35 } as const
/** The text below the title, and the text below the figure, with the space above each paragraph. */
export const caption = { size: 22, lineHeight: 1.36, gap: 8 } as const
export const closingLine = { size: 25, lineHeight: 1.36, gap: 22 } as const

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
/** The spacing of a dense stack: between blocks, and above and below the content of a code block and a table cell. */
export const denseSpacing = { block: 10, code: 8, cell: 2 } as const
/** Font sizes for code in px, largest first: short code grows, and long code shrinks before it is split. */
export const codeSizes = [32, 28, 25, 22, 20, 18, 16, 14.5] as const
/** Font size of inline code relative to the text. */
export const inlineCodeScale = 0.9

/** A drawing takes `extraHeight` from the body's margins, and gives `captionHeight` to the captions of its clicks. */
export const drawingSpace = { extraHeight: 22, captionHeight: 40, widthBesideCode: 400 } as const
/** Below this, a drawing's `small` label of 18 px has less than 14 px. */
export const MIN_DRAWING_SCALE = 14 / 18

const width = canvas.width - 2 * margin
const columnGap = 36

/** Column widths: full, halves, and text beside an illustration. */
export const columns = {
  full: width,
  gap: columnGap,
  half: (width - columnGap) / 2,
  text: 372,
  picture: width - columnGap - 372,
  /** Title width when the cluster minimap is in the corner. */
  titleWithMap: 680,
} as const

/** Returns the body height below a title with the given number of lines. */
export function getBodyHeight(titleLines: number): number {
  return bodyBottom - (title.top + titleLines * title.size * title.lineHeight + bodyGap)
}
