import type { SceneFrame } from './frame.ts'
import { isObject } from './field-filters.ts'

/** Replaces the input of a watch that reads files, so that they aren't published. */
export type PrebuiltWatch = { frames: readonly SceneFrame[] } | { problem: string }

export function findPrebuiltWatch(scene: string, input: unknown): PrebuiltWatch | undefined {
  return scene === 'etcd-watch' && isObject(input) ? (input.prebuilt as PrebuiltWatch | undefined) : undefined
}
