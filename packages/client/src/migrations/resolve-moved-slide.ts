/** The headmatter's `moved` table, which maps a removed slide's ID to where its content is now. */
export type MovedSlides = Readonly<Record<string, string>>

/** A slide ID and an optional click count. */
export interface RedirectTarget {
  slide: string
  clicks?: string
}

/** Bounds the search, since a URL can contain any number. */
const MAX_SLIDES_PER_HEADING = 200
const MAX_WORDS_PER_NAME = 40

/** Continuation slides are named `heading-2`, `heading-3` and so on. If one is gone, its text is on an earlier one. */
function findEarlierSlideOfHeading(name: string, isSlide: (name: string) => boolean): RedirectTarget | undefined {
  const [, heading = '', number] = /^(.+)-(\d+)$/.exec(name) ?? []
  if (!isSlide(heading) || /^\d+$/.test(heading)) return undefined
  for (let before = Math.min(Number(number), MAX_SLIDES_PER_HEADING) - 1; before > 1; before--) {
    if (isSlide(`${heading}-${before}`)) return { slide: `${heading}-${before}`, clicks: '0' }
  }
  return { slide: heading, clicks: '0' }
}

/**
 * Finds the redirect target for a slide ID that no longer exists.
 * @param name the slide ID in the URL
 * @param moved the deck's redirect table
 * @param isSlide whether a slide ID exists
 * @returns undefined if the ID is unknown
 */
export function resolveMovedSlide(
  name: string,
  moved: MovedSlides,
  isSlide: (name: string) => boolean,
): RedirectTarget | undefined {
  const visited = new Set<string>()
  let target: RedirectTarget = { slide: name }
  // A slide may have moved more than once.
  while (!isSlide(target.slide)) {
    const next = Object.hasOwn(moved, target.slide) && !visited.has(target.slide) ? moved[target.slide]! : undefined
    if (!next) {
      const heading = target.slide.replace(/-(?:\d+|section)$/, '')
      const hasMoved = !isSlide(heading) && Object.hasOwn(moved, heading) && !visited.has(heading)
      if (!hasMoved) return findEarlierSlideOfHeading(target.slide, isSlide)
      target = { slide: heading, clicks: '0' }
      continue
    }
    visited.add(target.slide)
    const [slide = '', query] = next.split('?')
    const clicks = new URLSearchParams(query).get('clicks')
    target = { slide, ...(clicks !== null ? { clicks } : target.clicks !== undefined && { clicks: target.clicks }) }
  }
  return target
}

/** A list item's slide is named `heading-item`. If the item no longer has a slide, it is on its heading's. */
export function findParentSlide(name: string, isSlide: (name: string) => boolean): RedirectTarget | undefined {
  const words = name.split('-', MAX_WORDS_PER_NAME)
  const prefixes = words.map((_, index) => words.slice(0, index + 1).join('-'))
  const slide = prefixes.findLast(prefix => !/^\d+$/.test(prefix) && isSlide(prefix))
  return slide === undefined ? undefined : { slide, clicks: '0' }
}
