import { formatLabel } from '../../model/generated-labels.ts'

/**
 * In half minutes: a slide's duration, the timer at its end (undefined in the appendix), and the timer at the end of
 * the talk. The timer starts with the first step, so the first slide doesn't count.
 */
export interface SlideTiming {
  minutes: number
  until?: number
  total: number
}

/** A short time doesn't become none. */
export function roundToHalf(minutes: number): number {
  return minutes > 0 ? Math.max(0.5, Math.round(minutes * 2) / 2) : 0
}

/** The slides after the first ending are the appendix. */
export function listTimings(slides: readonly { minutes: number; isEnding: boolean }[]): SlideTiming[] {
  const ending = slides.findIndex(({ isEnding }) => isEnding)
  const talk = ending < 0 ? slides : slides.slice(0, ending + 1)
  let elapsed = 0
  const ends = talk.map(({ minutes }, at) => roundToHalf((elapsed += at === 0 ? 0 : minutes)))
  return slides.map(({ minutes }, at) => ({ minutes: roundToHalf(minutes), until: ends[at], total: ends.at(-1)! }))
}

export function formatTiming({ minutes, until, total }: SlideTiming, language: string): string {
  const duration = formatLabel('duration', language, {
    minutes,
    whole: Math.floor(minutes),
    seconds: (minutes % 1) * 60,
  })
  if (until === undefined) return formatLabel('timing-optional', language, { duration })
  return until === 0
    ? formatLabel('timing-first', language, { duration })
    : formatLabel('timing', language, { duration, until: formatTimer(until), total: formatTimer(total) })
}

/** Formats half minutes like the presenter view's timer: 4:30, 1:04:30. */
function formatTimer(minutes: number): string {
  const [hours, rest, seconds] = [Math.floor(minutes / 60), Math.floor(minutes % 60), minutes % 1 ? '30' : '00']
  return hours ? `${hours}:${String(rest).padStart(2, '0')}:${seconds}` : `${rest}:${seconds}`
}
