/** Evaluates overlay specifications such as `<2->`, `<+-| alert@+>` and `<3| handout:0>`. */

/** A set of a frame's slides. The lowest bit is slide 1. */
export type Slides = bigint

/** What a frame's specifications have counted so far. */
export interface SlideCounter {
  /** Beamer's `beamerpauses`, which `+` stands for. */
  step: number
  /** The highest slide that was named. */
  last: number
}

interface Entry {
  mode: string
  /** Undefined for a mode alone, which excludes the other modes. */
  ranges?: string
}

const MAX_SLIDES = 500
const RE_MODE = /^(beamer|presentation|all|handout|trans|article|second)(?::(.*))?$/
const RE_RANGES = /^(?:[a-z]+@)?[\d,-]*$/
const RE_STEP = /([+.])(?:\((-?\d+)\))?/g
/** The other actions only change the style. */
const RE_HIDING_ACTION = /^(?:only|uncover|visible|invisible)@/

export function selectSlides(first: number, last = MAX_SLIDES): Slides {
  const from = Math.min(Math.max(first, 1), MAX_SLIDES)
  const to = Math.min(last, MAX_SLIDES)
  return to < from ? 0n : (1n << BigInt(to)) - (1n << BigInt(from - 1))
}

export const ALL_SLIDES: Slides = selectSlides(1)

/** Returns the set with only the first of the slides. */
export function selectFirst(slides: Slides): Slides {
  return slides & -slides
}

function parseRanges(text: string): Slides {
  const [ranges = '', action] = text.split('@').toReversed()
  const slides = ranges.split(',').reduce((all, range) => {
    const [first, last = first] = range.split('-')
    return all | selectSlides(Number(first), last ? Number(last) : undefined)
  }, 0n)

  return action === 'invisible' ? ALL_SLIDES & ~slides : slides
}

function parseEntry(text: string): Entry {
  const [, mode, ranges] = RE_MODE.exec(text) ?? []
  return mode ? { mode, ranges } : { mode: 'beamer', ranges: text }
}

function selectForMode(entries: Entry[], mode: string): Slides {
  const own = entries.filter(entry => [mode, 'presentation', 'all'].includes(entry.mode))
  if (own.length === 0) return entries.some(({ ranges }) => ranges === undefined) ? 0n : ALL_SLIDES

  return own
    .map(({ ranges = '' }) => ranges)
    .filter(ranges => !ranges.includes('@') || RE_HIDING_ACTION.test(ranges))
    .reduce((slides, ranges) => slides & parseRanges(ranges), ALL_SLIDES)
}

/**
 * Returns the slides that a specification selects, or undefined if a macro decides that.
 * @param specification the text between `<` and `>`
 * @param counter is advanced
 * @param isHandout the class has the option `handout`, so what handouts leave out is hidden too
 */
export function parseOverlay(specification: string, counter: SlideCounter, isHandout: boolean): Slides | undefined {
  const numbered = specification
    .replaceAll(/\s/g, '')
    // Whatever a macro's argument is, an open range has slides.
    .replace(/^#\d-$/, '2-')
    .replaceAll(RE_STEP, (_, sign, offset = 0) => String(counter.step + Number(offset) - (sign === '.' ? 1 : 0)))
  if (specification.includes('+')) counter.step++

  const entries = numbered.split('|').map(parseEntry)
  if (!entries.every(({ ranges = '' }) => RE_RANGES.test(ranges))) return undefined

  const numbers = entries.flatMap(({ mode, ranges }) => (mode === 'beamer' && ranges?.match(/\d+/g)) || [])
  counter.last = Math.max(counter.last, ...numbers.map(Number))

  if (isHandout && selectForMode(entries, 'handout') === 0n) return 0n
  return isHandout && numbered === 'handout' ? ALL_SLIDES : selectForMode(entries, 'beamer')
}
