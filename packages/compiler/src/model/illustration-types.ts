import type { Json, SlideConfig } from './deck-config.ts'
import type { DiagnosticCode } from './diagnostic-codes.ts'

/** A diagram, scene or component for a slide. Its markup is trusted and isn't escaped. */
export interface Illustration {
  /** One line of Markdown or HTML. */
  markup: string
  /** What a scene shows at each step, if `cues` say something else. */
  captions?: string[]
  /** Speaker cues: one when the slide appears, then one per click. */
  cues?: string[]
  /** What is left of `cues` beside a script: those that the user wrote, and what a scene simplifies. */
  cuesWithScript?: string[]
  /** Its number of clicks, unless the config's `steps` have it. */
  clicks?: number
  /** The valid lengths of a `slide: captions` list, or empty if any is. Undefined if it can't show one. */
  captionCounts?: number[]
  /** Has room for captions of two lines, so a longer one is reported. */
  limitsCaptions?: boolean
  /** Needs the full slide width. */
  wide?: boolean
  /** Contains its own text, so none is shown next to it. */
  speaks?: boolean
  /** Extra frontmatter for its slide. */
  props?: { [key: string]: Json }
  /** Problems found while rendering it, which are reported with its slide. */
  diagnostics?: { line: number; message: string; code: DiagnosticCode; isNotice?: true }[]
}

/** Returns the illustration key of the scene or exercise that a slide names, if any. */
export function getIllustrationKey({ scene, input, task }: SlideConfig): string | undefined {
  if (task !== undefined) return `task ${typeof task === 'string' ? task : JSON.stringify([task.id])}`
  return scene === undefined ? undefined : `scene ${JSON.stringify([scene, input])}`
}
