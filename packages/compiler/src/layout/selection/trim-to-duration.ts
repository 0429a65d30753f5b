import type { RootContent } from 'mdast'
import type { Reporter } from '../../model/diagnostics.ts'
import type { Slide } from '../../model/slide.ts'
import { isProse } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { createParagraph, getSlideBlocks, listPassageIds, sortByOrder } from '../../model/slide.ts'
import { getRole } from '../layouts/registry.ts'
import { toNoteBlock } from '../sections/normalize-blocks.ts'
import { isInAppendix } from '../slides/timing.ts'
import { excludeExcerpts, hasKeySentences } from './excerpts.ts'
import { rateSlides } from './rate-slides.ts'

/**
 * Drops the least important slides until the talk fits a duration, and reports each. The cover, the end and slides
 * with directives stay. A section slide stays while any of its content does. Dropped content moves to the previous
 * slide's notes.
 * @param slides all slides of the deck
 * @param minutes maximum duration
 * @param estimateMinutes returns the duration of a list of slides
 * @param report receives a notice for each dropped slide
 */
export function trimToDuration(
  slides: Slide[],
  minutes: number,
  estimateMinutes: (slides: Slide[]) => number,
  report: Reporter,
): Slide[] {
  const ratings = rateSlides(slides)
  const getWorth = (at: number) => (isInAppendix(slides, at) ? Infinity : getPriority(slides[at]!, ratings[at] ?? 0))
  const order = groupByPassage(slides)
    .map(indexes => ({ indexes, worth: Math.max(...indexes.map(getWorth)) }))
    .filter(({ worth }) => worth < Infinity)
    .toSorted((a, b) => a.worth - b.worth || b.indexes[0]! - a.indexes[0]!)
    .map(({ indexes }) => indexes)
  const isEmptied = (at: number, dropped: Set<number>) => {
    const depth = slides[at]!.section.length
    const next = slides.findIndex(
      (slide, i) => i > at && (getRole(slide) === 'ending' || slide.section.length <= depth),
    )
    const sectionSlides = slides.slice(at + 1, next < 0 ? undefined : next)
    return sectionSlides.length > 0 && sectionSlides.every((_, i) => dropped.has(at + 1 + i))
  }
  const dropSlides = (count: number) => {
    const dropped = new Set(order.slice(0, count).flat())
    // Iterate backwards, because sections can be nested.
    for (let at = slides.length - 1; at >= 0; at--) {
      if (count > 0 && isEmptySectionSlide(slides[at]!) && !isPinned(slides[at]!) && isEmptied(at, dropped))
        dropped.add(at)
    }
    return slides.filter((_, at) => !dropped.has(at))
  }
  let [low, high] = [0, order.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (estimateMinutes(dropSlides(middle)) <= minutes) high = middle
    else low = middle + 1
  }
  const kept = new Set(dropSlides(low))
  const out: Slide[] = []
  for (const slide of slides) {
    const before = out.at(-1)
    if (kept.has(slide) || !before) {
      out.push(slide)
      continue
    }
    out[out.length - 1] = { ...before, notes: [...before.notes, ...convertSlideToNotes(slide)] }
    const message = `to fit ${minutes} min, a slide of "${toPlainText(slide.title)}" was removed`
    report.notify(slide.source.first, message, 'slide-dropped')
  }
  const remaining = estimateMinutes([...kept])
  if (remaining > minutes) {
    const fix = slides.some(({ config }) => config.short) ? 'Use --short instead' : 'Raise --minutes'
    const message = `the slides that can't be removed take ${remaining} min, not ${minutes}. ${fix}`
    report.notify(1, message, 'over-minutes')
  }
  return out
}

/** Groups the indexes of the slides that share a passage. The rest of a long list or code block can go on its own. */
function groupByPassage(slides: Slide[]): number[][] {
  const groups: number[][] = []
  const byPassage = new Map<string, number[]>()

  for (const [at, slide] of slides.entries()) {
    const isLaterPart = (slide.split?.nth ?? 1) > 1
    const isRest = isLaterPart && !slide.body.some(isProse)
    const keys = isRest || slide.listKey ? [] : listPassageIds(slide).map(id => `${slide.id} ${id}`)

    // The IDs of passages start again after a break.
    const { order, passage } = sortByOrder(getSlideBlocks(slide))[0]?.data ?? {}
    const isStart = !isLaterPart && order === passage
    const group = (isStart ? undefined : keys.map(key => byPassage.get(key)).find(Boolean)) ?? []

    if (group.length === 0) groups.push(group)
    group.push(at)
    for (const key of keys) byPassage.set(key, group)
  }

  return groups
}

/** Whether the author configured the slide or it has a custom illustration. */
function isPinned({ config, body, slots, directives = [] }: Slide): boolean {
  return (
    Boolean(config.short || config.ask || config.minutes) ||
    directives.length > 0 ||
    body.filter(isProse).some(hasKeySentences) ||
    slots.some(({ markup }) => markup)
  )
}

function isEmptySectionSlide({ layout, body, notes }: Slide): boolean {
  return getRole({ layout }) === 'divider' && body.length === 0 && notes.length === 0
}

/** Slides with a lower priority are dropped first. */
function getPriority(slide: Slide, rating: number): number {
  if (getRole(slide) === 'cover' || getRole(slide) === 'ending' || isPinned(slide)) return Infinity
  // A section slide is dropped together with the last slide of its section.
  return isEmptySectionSlide(slide) && rating > 0 ? Infinity : rating
}

/** Converts all of a slide's content to notes for another slide. */
export function convertSlideToNotes({ title, body, slots, notes }: Slide): RootContent[] {
  return [
    createParagraph([{ type: 'strong', children: title }]),
    ...[...excludeExcerpts([...body, ...slots.flatMap(({ nodes }) => nodes)]), ...notes].map(toNoteBlock),
  ]
}
