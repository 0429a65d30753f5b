/** Styles for rasterizing a slide. `readSlide` sets `data-pptx` on the elements that become shapes. */

const HIDDEN = '{ opacity: 0 !important; transition: none !important; animation: none !important }'

/** Leaves the images and the backdrop. */
export const HIDE_TEXT_CSS = `[data-pptx="text"] ${HIDDEN}`

/** Leaves the backdrop. Children are included because an element with `display: contents` ignores opacity. */
export const HIDE_CONTENT_CSS = `[data-pptx], [data-pptx] > * ${HIDDEN}`
