import { statSync } from 'node:fs'
import { resolveProjectPath } from '#base/paths'
import content from '#extension/content'

export interface ImportedModules {
  modules: unknown[]
  /** Lists their source files. Call it after using the modules, which may import more. */
  listFiles: () => string[]
}

/** A scene may read these while it loads. */
export const SCENE_INPUTS: string[] = (content.sceneInputs ?? []).map(resolveProjectPath)

/** Unlike the modification time, it also changes when an older file is moved here. */
export function getChangeTime(file: string): number {
  return Math.floor(statSync(file, { throwIfNoEntry: false })?.ctimeMs ?? 0)
}

/** A date in the future comes from another clock, such as a file server's. */
export function isSavedSince(file: string, time: number): boolean {
  const changed = getChangeTime(file)
  return changed > time && changed <= Date.now()
}
