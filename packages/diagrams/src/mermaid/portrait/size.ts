/** Content width on a 390 px phone, where a diagram appears unscaled. */
export const PORTRAIT_WIDTH = 358

/** Gives 12 px on a 360 px phone. */
export const MIN_PORTRAIT_FONT_SIZE = 12.5
