import type { TypeScale } from '../../text/measure/geometry.ts'

/** The text below the title of a divider or an ending. */
export const NOTE_TYPE: TypeScale = { size: 25, small: 25, lineHeight: 1.3 }
