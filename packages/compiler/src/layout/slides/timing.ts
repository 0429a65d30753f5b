import type { Slide } from '../../model/slide.ts'
import type { SlideTiming } from './running-times.ts'
import { isEnding, LAYOUTS } from '../layouts/registry.ts'
import { listTimings } from './running-times.ts'
import { getPlannedMinutes } from './time-script.ts'

/** Whether a slide follows the closing slide, and is shown only on request. */
export function isInAppendix(slides: Slide[], at: number): boolean {
  return slides.slice(0, at).some(isEnding)
}

/** A short time doesn't become none. */
export function roundToHalf(minutes: number): number {
  return minutes > 0 ? Math.max(0.5, Math.round(minutes * 2) / 2) : 0
}

/** Total speaking time without the appendix, rounded to half a minute. */
export function getTotalMinutes(slides: Slide[]): number {
  return roundToHalf(
    slides.reduce((sum, slide, at) => sum + (isInAppendix(slides, at) ? 0 : getSlideMinutes(slide)), 0),
  )
}

/** Returns undefined for every slide if none has `minutes` or a script. */
export function getSlideTimings(slides: Slide[]): (SlideTiming | undefined)[] {
  if (slides.every(slide => getPlannedMinutes(slide) === undefined)) return slides.map(() => undefined)
  return listTimings(slides.map(slide => ({ minutes: getSlideMinutes(slide), isEnding: isEnding(slide) })))
}

export function getSlideMinutes(slide: Slide): number {
  return getPlannedMinutes(slide) ?? slide.estimatedMinutes ?? LAYOUTS[slide.layout].minutes ?? 1
}

/** Gives each inserted slide the time at which the previous slide ends, so that the footer's timeline has no gap. */
export function inheritClocks(slides: Slide[]): Slide[] {
  let clock: string | undefined

  return slides.map(slide => {
    if (slide.config.isOwn && slide.config.clock === undefined)
      return clock === undefined ? slide : { ...slide, config: { ...slide.config, clock } }

    clock = [slide.config.clock].flat().at(-1)
    return slide
  })
}
