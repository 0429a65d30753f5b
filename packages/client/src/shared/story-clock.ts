import { toMinutesSinceNoon } from '#compiler/clock'

/** A slide with a story time: a single one, or one per click. */
export interface TimedSlide {
  clock?: string | string[]
  night?: unknown
}

export function getTimeAtClick(clock: string | string[], clicks: number): string {
  const times = [clock].flat()
  return times[Math.min(clicks, times.length - 1)]!
}

/** The period's end isn't part of it. */
export function isInPeriod(time: string, period: readonly string[]): boolean {
  const [from = 0, until = 0] = period.map(toMinutesSinceNoon)
  return toMinutesSinceNoon(time) >= from && toMinutesSinceNoon(time) < until
}

const getStartMinutes = ({ clock }: TimedSlide) =>
  clock === undefined ? undefined : toMinutesSinceNoon(getTimeAtClick(clock, 0))
const getEndMinutes = ({ clock }: TimedSlide) =>
  clock === undefined ? undefined : toMinutesSinceNoon([clock].flat().at(-1)!)

/**
 * Returns a slide's position on the timeline, from 0 to 1, with slides evenly spaced. A flash-forward is placed where
 * the story reaches its time.
 * @param slides all slides that have a time, in order
 * @param at the slide's index
 * @param time the slide's current time
 */
export function getTimelinePosition(slides: readonly TimedSlide[], at: number, time: string): number {
  const now = toMinutesSinceNoon(time)
  const lastEarlierIndex = slides.findLastIndex((slide, later) => later > at && getStartMinutes(slide)! < now)
  const place =
    lastEarlierIndex < 0
      ? at
      : slides.findIndex((slide, later) => later > lastEarlierIndex && getEndMinutes(slide)! >= now)
  return ((place < 0 ? at : place) + 0.5) / slides.length
}

/** Returns the timeline's night range, from 0 to 1, or undefined if there is none. */
export function getNightRange(slides: readonly TimedSlide[]): [from: number, until: number] | undefined {
  const isDark = (night: unknown) => night === true || (Array.isArray(night) && night[0] === 0)
  const dark = slides.flatMap(({ night, clock }, at) =>
    isDark(night) && getTimelinePosition(slides, at, getTimeAtClick(clock!, 0)) === (at + 0.5) / slides.length
      ? [at]
      : [],
  )
  return dark.length > 0 ? [dark[0]! / slides.length, (dark.at(-1)! + 1) / slides.length] : undefined
}
