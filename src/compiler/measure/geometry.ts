/**
 * The boxes and type sizes that the layouts draw and the compiler measures with: the one table that both follow.
 * All lengths in CSS px on Slidev's canvas.
 */
export const canvas = { width: 980, height: 552 } as const

/**
 * One kind of type in its sizes: `huge` or, where there is no such, `large` when everything fits at that size (`size:
 * large`), else `medium` where there is one, else the normal one, else `small`, the fit ladder's last step.
 */
export interface Type {
  size: number
  small: number
  medium?: number
  large?: number
  huge?: number
  lineHeight: number
}

export const title = { size: 34, lineHeight: 1.15, top: 48, maxLines: 2 } as const
export const kicker = { size: 15, top: 28 } as const
export const footer = { top: 512, bottom: 540 } as const
export const body: Type = { size: 22, small: 20, medium: 25, large: 28, huge: 32, lineHeight: 1.4 }
export const code: Type = { size: 16, small: 14.5, medium: 17.5, large: 20.5, lineHeight: 1.45 }
export const table: Type = { size: 19, small: 18, large: 21, huge: 24, lineHeight: 1.35 }
/** Words of the two sides of a comparison. */
export const comparison: Type = { size: 30, small: 20, medium: 25, large: 37, lineHeight: 1.32 }
/**
 * A comparison of a few words a side stands as two bands, one above the other: a label and the words beside it.
 * Space around and between them, the label's type, the widest label, and the largest type that a date as a label has.
 */
export const bands = { x: 28, y: 12, gap: 28, between: 14, label: 26, date: 44, widest: 210, sign: 44 } as const
export const statement: Type = { size: 34, small: 28, large: 42, lineHeight: 1.4 }
export const quote: Type = { size: 28, small: 23.5, large: 34, lineHeight: 1.4 }
/** A few words that a slide is about take the largest of these sizes at which they stand on so many lines. */
export const poster = { sizes: [80, 70, 62, 54, 47, 42], lineHeight: 1.1, maxLines: 5 } as const
/**
 * A picture that fills its half of the slide to the edges, and the column beside it:
 * its width, the room for title and words, the title's sizes, and the space between the two.
 */
export const panel = {
  text: 380,
  height: 424,
  titles: [48, 42, 36],
  lineHeight: 1.06,
  gap: 22,
  picture: { width: 428, height: 472 },
} as const
/** A quotation as a poster: room for its mark, and for who said it. */
export const posterQuote = { indent: 84, by: { size: 21, above: 28 } } as const
/** The paragraph above a list, a table, code or two sides: the same at every size. */
export const lead = { size: 22, lineHeight: 1.4 } as const
export const caption = { size: 16, lineHeight: 1.4 } as const

export const margin = 56
/** Space between the title and the body, and the y at which the body ends. */
export const bodyGap = 24
export const bodyBottom = 500

/** Vertical space between two paragraphs, two list items, and two blocks. */
export const gaps = { paragraph: 14, item: 10, mediumItem: 14, largeItem: 18, hugeItem: 24, block: 18 } as const
/** Horizontal space that a list takes for its marks, a level, in its type's sizes; a quote for its bar. */
export const indents = { list: 28, mediumList: 32, largeList: 36, hugeList: 42, quote: 28 } as const
/** Padding inside a code block (each side) and a table cell. */
export const padding = { code: { x: 20, y: 16 }, cell: { x: 12, y: 7, largeY: 9 }, inlineCode: 6 } as const
/**
 * All sizes in px in which code may stand, the largest first:
 * those of its type, and what a piece that has room for it grows to.
 */
export const codeSizes = [36, 32, 28, 24, 22, 20.5, 19, 17.5, 16, 14.5] as const
/** The size of code in running text, as a share of the text's. */
export const inlineCodeScale = 0.9

const width = canvas.width - 2 * margin
const columnGap = 36

/** Widths of the body's columns: whole, two halves, text beside an illustration. */
export const columns = {
  full: width,
  gap: columnGap,
  half: (width - columnGap) / 2,
  text: 372,
  picture: width - columnGap - 372,
  /** Code beside the words that speak of it. */
  code: 536,
  besideCode: width - columnGap - 536,
  /** Under the small map of the cluster in the corner the title is narrower. */
  titleWithMap: 680,
} as const

/** Height of the body under a title of so many lines. */
export function bodyHeight(titleLines: number): number {
  return bodyBottom - (title.top + titleLines * title.size * title.lineHeight + bodyGap)
}
