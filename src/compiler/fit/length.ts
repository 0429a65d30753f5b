import type { RootContent } from 'mdast'
import type { Slide } from '../slide.ts'
import { asAside } from '../normalise.ts'
import { whole } from '../prose/excerpts.ts'
import { paragraph } from '../slide.ts'
import { isInAppendix } from '../time.ts'
import { plainText } from '../tree.ts'
import { isLesser } from './lesser-parts.ts'

/**
 * Takes slides out until a talk has the length that was asked for: first what no talk needs, such as a licence;
 * then later parts of a section before its first slide, and deep sections before high ones.
 * Cover, end and whatever the author has marked stay, and a part's own slide as long as anything of it does.
 * What goes is told in the notes of the slide before it.
 * @param slides all slides of the deck
 * @param minutes how long the talk may be
 * @param minutesOf how long some of them take
 */
export function ofLength(slides: Slide[], minutes: number, minutesOf: (slides: Slide[]) => number): Slide[] {
  const order = slides
    .map((slide, at) => ({ at, worth: isInAppendix(slides, at) ? Infinity : worthOf(slide, slides, at) }))
    .filter(({ worth }) => worth < Infinity)
    .toSorted((a, b) => a.worth - b.worth || b.at - a.at)
    .map(({ at }) => at)
  const isEmptied = (at: number, dropped: Set<number>) => {
    const depth = slides[at]!.section.length
    const next = slides.findIndex((slide, i) => i > at && (slide.layout === 'end' || slide.section.length <= depth))
    const own = slides.slice(at + 1, next < 0 ? undefined : next)
    return own.length > 0 && own.every((_, i) => dropped.has(at + 1 + i))
  }
  const without = (count: number) => {
    const dropped = new Set(order.slice(0, count))
    // From the last on: a part may hold others.
    for (let at = slides.length - 1; at >= 0; at--) {
      if (count > 0 && isBare(slides[at]!) && !isMarked(slides[at]!) && isEmptied(at, dropped))
        dropped.add(at)
    }
    return slides.filter((_, at) => !dropped.has(at))
  }
  let [low, high] = [0, order.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (minutesOf(without(middle)) <= minutes)
      high = middle
    else
      low = middle + 1
  }
  const kept = new Set(without(low))
  return slides.reduce<Slide[]>((out, slide) => {
    const before = out.at(-1)
    if (kept.has(slide) || !before)
      return [...out, slide]
    return [...out.slice(0, -1), { ...before, notes: [...before.notes, ...wordsOf(slide)] }]
  }, [])
}

/** Whether its author wants to have a slide, or it has what was drawn for it. */
function isMarked({ plan, slots }: Slide): boolean {
  return Boolean(plan.short || plan.ask || plan.minutes) || slots.some(({ markup }) => markup)
}

/** Whether a slide only names a part. */
function isBare({ layout, body, notes }: Slide): boolean {
  return layout === 'section' && body.length === 0 && notes.length === 0
}

/** The lower, the sooner a slide goes. */
function worthOf(slide: Slide, slides: Slide[], at: number): number {
  const { layout, section, id, source, title } = slide
  if (layout === 'cover' || layout === 'end' || isMarked(slide))
    return Infinity
  if ([...section, plainText(title)].some(isLesser))
    return -1
  // It goes with the last slide of its part.
  if (isBare(slide))
    return Infinity
  const place = at - slides.findIndex(slide => slide.id === id)
  return (layout === 'section' ? 200 : 0)
    + (place === 0 ? 100 - 10 * section.length : 20 - Math.min(place, 20))
    + Math.min(source.last - source.first, 40) / 50
}

/** All that a slide says, for the notes of another. */
export function wordsOf({ title, body, slots, notes }: Slide): RootContent[] {
  return [
    paragraph([{ type: 'strong', children: title }]),
    ...[...whole([...body, ...slots.flatMap(({ nodes }) => nodes)]), ...notes].map(asAside),
  ]
}
