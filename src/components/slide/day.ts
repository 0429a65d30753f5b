/** A slide that says what time it is in the story: one time, or one a click. */
export interface Timed { clock?: string | string[], night?: unknown }

/** What the clock says after so many clicks. */
export function timeAt(clock: string | string[], clicks: number): string {
  const times = [clock].flat()
  return times[Math.min(clicks, times.length - 1)]!
}

/** Minutes since noon: a story may go on past midnight. */
export function minutesOf(time: string): number {
  const [hours = 0, minutes = 0] = time.split(':').map(Number)
  return (hours + 12) % 24 * 60 + minutes
}

const first = ({ clock }: Timed) => clock === undefined ? undefined : minutesOf(timeAt(clock, 0))
const last = ({ clock }: Timed) => clock === undefined ? undefined : minutesOf([clock].flat().at(-1)!)

/**
 * Where a slide stands in the story's day, from 0 to 1: the day is as long as its slides.
 * One that runs ahead of the story stands where the story gets to that time.
 * @param slides all that have a time, in their order
 * @param at which of them
 * @param time what its clock says now
 */
export function placeInDay(slides: readonly Timed[], at: number, time: string): number {
  const now = minutesOf(time)
  const back = slides.findLastIndex((slide, later) => later > at && first(slide)! < now)
  const place = back < 0 ? at : slides.findIndex((slide, later) => later > back && last(slide)! >= now)
  return ((place < 0 ? at : place) + 0.5) / slides.length
}

/** The part of the day in which it is night, from 0 to 1; undefined if there is none. */
export function nightOf(slides: readonly Timed[]): [from: number, until: number] | undefined {
  const isDark = (night: unknown) => night === true || (Array.isArray(night) && night[0] === 0)
  const dark = slides.flatMap(({ night, clock }, at) =>
    isDark(night) && placeInDay(slides, at, timeAt(clock!, 0)) === (at + 0.5) / slides.length ? [at] : [])
  return dark.length > 0 ? [dark[0]! / slides.length, (dark.at(-1)! + 1) / slides.length] : undefined
}
