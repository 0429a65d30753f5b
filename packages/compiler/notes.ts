/** The markers in a slide's speaker notes. It doesn't load the Markdown parser. */
export { PASSAGE_RULE, splitAtClicks } from './src/text/click-markers.ts'
export { listLeadIns } from './src/text/lead-in-markers.ts'
