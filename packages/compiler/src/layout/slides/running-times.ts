import { formatLabel } from '../../model/generated-labels.ts'

/** All times are in whole seconds. */
export interface SlideTiming {
  duration: number
  /** The timer at the slide's end. It is undefined in the appendix. */
  until?: number
  /** The timer at the end of the talk. */
  total: number
  isFirst: boolean
}

/** The slides after the first ending are the appendix. */
export function listTimings(slides: readonly { minutes: number; isEnding: boolean }[]): SlideTiming[] {
  const durations = slides.map(({ minutes }) => Math.round(minutes * 60))
  const ending = slides.findIndex(({ isEnding }) => isEnding)
  const talk = ending < 0 ? durations : durations.slice(0, ending + 1)

  let total = 0
  const ends = talk.map(duration => (total += duration))
  return durations.map((duration, index) => ({ duration, until: ends[index], total, isFirst: index === 0 }))
}

/** Formats seconds as "40 s", "2 min" or "2 min 5 s". */
export function formatDuration(duration: number): string {
  const minutes = Math.floor(duration / 60)
  const seconds = duration % 60

  if (minutes === 0) return `${seconds} s`
  return seconds === 0 ? `${minutes} min` : `${minutes} min ${seconds} s`
}

/** Formats seconds like presenter mode's timer: 4:05, 1:04:05. */
export function formatTimer(time: number): string {
  const pad = (value: number) => String(value).padStart(2, '0')
  const hours = Math.floor(time / 3600)
  const minutes = Math.floor(time / 60) % 60
  const seconds = pad(time % 60)

  return hours > 0 ? `${hours}:${pad(minutes)}:${seconds}` : `${minutes}:${seconds}`
}

export function formatTiming(timing: SlideTiming, language: string): string {
  const duration = formatDuration(timing.duration)
  if (timing.until === undefined) return formatLabel('timing-optional', language, { duration })

  const times = { duration, until: formatTimer(timing.until), total: formatTimer(timing.total) }
  return formatLabel(timing.isFirst ? 'timing-first' : 'timing', language, times)
}
