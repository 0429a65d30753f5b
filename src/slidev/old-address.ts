/** What a deck's headmatter says of slides that are gone: where their content is now, by their ids. */
export type Moved = Readonly<Record<string, string>>

/** A place in the deck: a slide's id, and a click where one is named. */
export interface Place { slide: string, clicks?: string }

/** Slides of one heading that are looked for at most: a number in an address may be any. */
const most = 200

/**
 * A heading's further slides are called `heading-2`, `heading-3`;
 * where one is gone, the text that it had stands before.
 */
function sameHeading(name: string, isSlide: (name: string) => boolean): Place | undefined {
  const [, heading = '', number] = /^(.+)-(\d+)$/.exec(name) ?? []
  if (!isSlide(heading) || /^\d+$/.test(heading))
    return undefined
  for (let before = Math.min(Number(number), most) - 1; before > 1; before--) {
    if (isSlide(`${heading}-${before}`))
      return { slide: `${heading}-${before}`, clicks: '0' }
  }
  return { slide: heading, clicks: '0' }
}

/**
 * Where an address leads that names no slide of today's deck.
 *
 * @param name what stands in the address
 * @param moved the deck's own table
 * @param isSlide whether there is a slide of a name
 * @returns undefined where nobody knows it
 */
export function oldAddress(name: string, moved: Moved, isSlide: (name: string) => boolean): Place | undefined {
  const passed = new Set<string>()
  let place: Place = { slide: name }
  // A slide may have moved more than once.
  while (!isSlide(place.slide)) {
    const next = Object.hasOwn(moved, place.slide) && !passed.has(place.slide) ? moved[place.slide]! : undefined
    if (!next)
      return sameHeading(place.slide, isSlide)
    passed.add(place.slide)
    const [slide = '', query] = next.split('?')
    const clicks = new URLSearchParams(query).get('clicks')
    place = { slide, ...(clicks !== null ? { clicks } : place.clicks !== undefined && { clicks: place.clicks }) }
  }
  return place
}
