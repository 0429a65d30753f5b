import { getOutlinePassageId, toRouteAlias } from '#compiler'

export interface SlidePosition {
  route: string
  /** One-based. */
  number: number
  /** It follows the closing slide. */
  isExtra: boolean
}

/** Finds a deck's slides by passage ID. */
export interface SlideIndex {
  /** The slide of the same name, or the first slide of an outline that cites the passage. */
  findOwn: (id: string) => SlidePosition | undefined
  /** The slide that replaces a passage without one. */
  findMoved: (id: string) => SlidePosition | undefined
}

interface SlideFrontmatter {
  routeAlias?: string
  layout?: string
  finalClaim?: boolean
  cites?: string[]
  moved?: Record<string, string>
}

/** Returns a function that lists an alias, and the one with fewer hyphens by which passages know its slide. */
export function createAliasLister(moved: Record<string, string> = {}): (alias: string) => string[] {
  const isJoined = (former: string, alias: string) =>
    former.length < alias.length && former.replaceAll('-', '') === alias.replaceAll('-', '')
  const formerAliases = new Map(
    Object.entries(moved).flatMap(([former, alias]) => (isJoined(former, alias) ? [[alias, former] as const] : [])),
  )

  return alias => [alias, formerAliases.get(alias) ?? []].flat()
}

export function indexSlides(deck: readonly SlideFrontmatter[], isOutline: boolean): SlideIndex {
  const closing = deck.findIndex(({ layout, finalClaim }) => layout === 'end' || finalClaim)
  const listAliases = createAliasLister(deck[0]?.moved)
  const slides = new Map<string, SlidePosition>()
  for (const [index, { routeAlias, cites = [] }] of deck.entries()) {
    if (routeAlias === undefined) continue
    const position = { route: routeAlias, number: index + 1, isExtra: closing >= 0 && index > closing }
    const aliases = listAliases(routeAlias)
    const keys = isOutline ? [...aliases.map(getOutlinePassageId), ...cites] : aliases
    for (const key of keys) if (!slides.has(key)) slides.set(key, position)
  }
  const moved = new Map(isOutline ? [] : Object.entries(deck[0]?.moved ?? {}))
  return {
    findOwn: id => slides.get(id) ?? (isOutline ? undefined : slides.get(toRouteAlias(id))),
    findMoved: id => slides.get(moved.get(toRouteAlias(id))?.replace(/\?.*/, '') ?? ''),
  }
}
