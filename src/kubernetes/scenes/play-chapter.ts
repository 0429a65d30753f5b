import type { SceneFrame } from './frame.ts'
import type { Scene } from './scene.ts'
import { gzipSync } from 'node:zlib'
import { playScene, playWithCheckpoints } from './play.ts'
import { SceneInputError } from './scene.ts'
import { migrateSceneInput } from './upgrade/migrate-input.ts'

/** The result of playing a scene, as JSON. It has everything needed to render it. */
export interface Chapter {
  name: string
  frames: readonly SceneFrame[]
  /** Whether the scene ran with its default input. Interactive mode requires this. */
  isOwn: boolean
  /** A warning for the author that the input has an earlier release's format. */
  notice?: string | undefined
  /** Why the input is invalid. If set, there are no frames. */
  problem?: string
}

/** A chapter with the compressed checkpoint of each step that supports interactive mode. */
export interface RunningChapter {
  chapter: Chapter
  clusters: readonly (string | null)[]
}

const compressCheckpoint = (text: string | undefined) => (text ? gzipSync(text, { level: 9 }).toString('base64') : null)

/**
 * Plays a scene.
 * @param scene the scene
 * @param input the slide's input; defaults to the scene's example
 */
export function playChapter(scene: Scene, input?: unknown): RunningChapter {
  try {
    const { input: currentInput, notice } = migrateSceneInput(scene, input)
    const isOwn = currentInput === undefined
    const { frames, clusters } = isOwn
      ? playWithCheckpoints(scene)
      : { frames: playScene(scene, currentInput), clusters: [] }
    return { chapter: { name: scene.name, frames, isOwn, notice }, clusters: clusters.map(compressCheckpoint) }
  } catch (error) {
    if (error instanceof SceneInputError)
      return { chapter: { name: scene.name, frames: [], isOwn: false, problem: error.message }, clusters: [] }
    throw error
  }
}
