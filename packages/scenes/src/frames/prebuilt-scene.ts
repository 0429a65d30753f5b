import type { SceneFrame } from './frame.ts'
import { isObject } from './field-filters.ts'
import { isReactiveScene } from './reactive-scenes.ts'

/** Replaces an input that ran at build time, so that its manifests aren't published. */
export type PrebuiltScene = { frames: readonly SceneFrame[] } | { problem: string }

export function findPrebuiltScene(scene: string, input: unknown): PrebuiltScene | undefined {
  return isReactiveScene(scene) && isObject(input) ? (input.prebuilt as PrebuiltScene | undefined) : undefined
}
