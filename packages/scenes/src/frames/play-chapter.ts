import type { SceneFrame } from './frame.ts'
import type { Scene } from './scene.ts'
import { gzipSync } from 'node:zlib'
import { isCaptionedExample } from './mark-own-captions.ts'
import { migrateSceneInput } from './migrate-input.ts'
import { playInput, toFailedChapter } from './play-input.ts'
import { playWithCheckpoints } from './play.ts'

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
export async function playChapter(scene: Scene, input?: unknown): Promise<RunningChapter> {
  try {
    const { input: currentInput, notice } = migrateSceneInput(scene, input)
    if (currentInput !== undefined)
      return { chapter: { ...(await playInput(scene, input)), isOwn: isCaptionedExample(input) }, clusters: [] }

    const { frames, clusters } = playWithCheckpoints(scene)
    return { chapter: { name: scene.name, frames, isOwn: true, notice }, clusters: clusters.map(compressCheckpoint) }
  } catch (error) {
    return { chapter: toFailedChapter(scene, error), clusters: [] }
  }
}
