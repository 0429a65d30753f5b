/** The font file from the front matter, in which a compilation measures its text instead of in Inter. */
import type { FontFace } from '../../model/branding.ts'

interface AuthorFont {
  /** Differs between fonts, for caches of measured results. */
  id: string
  faces: FontFace[]
}

/** A compilation is synchronous, and hundreds of calls would otherwise have to pass this along. */
let current: AuthorFont | undefined

export const getAuthorFont = (): AuthorFont | undefined => current

/** Measures text in these faces while `work` runs. Without any that can be measured, it stays Inter. */
export function withAuthorFont<T>(all: FontFace[], work: () => T): T {
  const measurable = all.filter(({ measure }) => measure)
  const upright = measurable.filter(({ isItalic }) => !isItalic)
  const faces = upright.length > 0 ? upright : measurable
  const outer = current
  current = faces.length > 0 ? { id: faces.map(({ file }) => file).join(), faces } : undefined
  try {
    return work()
  } finally {
    current = outer
  }
}

/** Lower is better. As in CSS, a weight above 500 prefers heavier faces, and any other prefers lighter ones. */
function rateFace({ weight: range }: FontFace, weight: number): number {
  const [min = 400, max = min] = range.split(' ').map(Number)
  if (weight > max) return weight - max + (weight > 500 ? 2000 : 1000)
  if (weight < min) return min - weight + (weight > 500 || min <= 500 ? 0 : 2000)
  return 0
}

/** Returns a character's width in em, or undefined if the browser takes it from Inter. */
export function measureInAuthorFont(codePoint: number, weight: number): number | undefined {
  const face = current?.faces.reduce((best, next) => (rateFace(next, weight) < rateFace(best, weight) ? next : best))
  return face?.measure?.(codePoint, weight)
}
