/** Deck metadata needed for printing. */
export interface DeckPrintInfo {
  facts: { author?: string; subject?: string }
  /** Slide numbers (1-based) by route alias. */
  aliases: Record<string, number>
  /** Number of slides. */
  slides: number
  /** Each slide's source location in the article. */
  sources: string[]
}

export function getPrintInfo(slides: readonly { frontmatter: Record<string, any> }[]): DeckPrintInfo {
  const { author, info } = slides[0]?.frontmatter ?? {}
  return {
    facts: { author, subject: typeof info === 'string' ? info : undefined },
    aliases: Object.fromEntries(
      slides.flatMap(({ frontmatter }, index) =>
        frontmatter.routeAlias ? [[String(frontmatter.routeAlias), index + 1]] : [],
      ),
    ),
    slides: slides.length,
    sources: slides.map(({ frontmatter }) => String(frontmatter.source ?? '')),
  }
}
