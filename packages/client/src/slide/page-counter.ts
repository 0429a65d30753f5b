/**
 * Returns the footer's slide number and total. Slides after the closing slide are an appendix with its own numbers (A1,
 * A2…), so the total shows how long the talk is.
 * @param layouts the layout of each slide
 * @param page the 1-based slide number
 */
export function getPageCounter(layouts: readonly unknown[], page: number): { number: string; total: string } {
  const talkLength = layouts.indexOf('end') + 1 || layouts.length
  return page <= talkLength
    ? { number: String(page), total: String(talkLength) }
    : { number: `A${page - talkLength}`, total: `A${layouts.length - talkLength}` }
}

/** An outline's final claim counts as the closing slide, whatever its layout. */
export function getCountedLayout({ layout, finalClaim }: Record<string, unknown>): unknown {
  return finalClaim ? 'end' : layout
}
