import type { SlideConfig } from '#compiler/config'
import { readFileSync } from 'node:fs'
import { resolveProjectPath } from '#base/paths'

export interface FormerSlide {
  /** The caption ID of today's picture. */
  currentId: string
  formerId: string
  clicks: number
  /** The former picture, and the options that depend on its steps. */
  options: SlideConfig
}

/** The slides whose steps had other topics in 0.12.0, by section ID. */
export const FORMER_SLIDES: ReadonlyMap<string, FormerSlide> = new Map(
  Object.entries<FormerSlide>(
    JSON.parse(readFileSync(resolveProjectPath('packages/kubernetes/src/compat/talk/former-slides.json'), 'utf8')),
  ),
)
