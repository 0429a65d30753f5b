/** The talk's slides have a time of day, which moving or hiding a slide can make untrue. */
import type { SlideConfig } from '../../model/deck-config.ts'
import { toMinutesSinceNoon } from '../../model/clock.ts'
import { sliceKicker } from '../../model/slice-kicker.ts'

/** A visible stock slide that has a clock. */
interface TimedSlide {
  id: string
  config: SlideConfig
  /** Its index among such slides, before any was moved. */
  storyIndex: number
  isMoved: boolean
}

function listMinutes(slides: TimedSlide[]): number[] {
  return slides.flatMap(({ config }) => config.clock ?? []).map(toMinutesSinceNoon)
}

/** Groups the slides that still follow each other. Within a group, the story may go back on purpose. */
function groupNeighbours(slides: TimedSlide[]): TimedSlide[][] {
  const groups: TimedSlide[][] = []

  for (const [index, slide] of slides.entries()) {
    if (slides[index - 1]?.storyIndex === slide.storyIndex - 1) groups.at(-1)!.push(slide)
    else groups.push([slide])
  }
  return groups
}

/** Finds the moved slides that start before the previous slide ends, or end after the next one starts. */
function findOutOfOrder(slides: TimedSlide[]): TimedSlide[] {
  const groups = groupNeighbours(slides)
  const isInPlace = (group: TimedSlide[]) => group.some(({ isMoved }) => !isMoved)
  const outOfOrder: TimedSlide[] = []
  let previousEnd = -Infinity

  for (const [index, group] of groups.entries()) {
    const minutes = listMinutes(group)
    const [nextStart = Infinity] = listMinutes(groups.slice(index + 1).find(isInPlace) ?? [])

    if (isInPlace(group) || (previousEnd <= minutes[0]! && minutes.at(-1)! <= nextStart)) previousEnd = minutes.at(-1)!
    else outOfOrder.push(...group)
  }
  return outOfOrder
}

/** A replay needs its original before it. A moved slide must also follow that, or another part of the replay. */
function isFalseReplay({ config: { replays }, isMoved }: TimedSlide, earlier: TimedSlide[]): boolean {
  if (replays === undefined) return false

  const previous = earlier.at(-1)
  const continuesReplay = previous?.id === replays || previous?.config.replays === replays
  return !earlier.some(({ id }) => id === replays) || (isMoved && !continuesReplay)
}

/** Takes the slides in their final order. Returns their options by ID, without what is no longer true. */
export function adaptClocks(slides: TimedSlide[]): Record<string, SlideConfig> {
  const outOfOrder = findOutOfOrder(slides)

  const entries = slides.map((slide, index) => {
    let { config } = slide
    if (outOfOrder.includes(slide)) config = { ...config, clock: undefined, clockSays: undefined }
    if (isFalseReplay(slide, slides.slice(0, index)))
      config = { ...config, kicker: sliceKicker(config.kicker, 1), clockSays: undefined }
    return [slide.id, config]
  })
  return Object.fromEntries(entries)
}
