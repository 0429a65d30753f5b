import type { Chapter } from './play-chapter.ts'
import type { Scene } from './scene.ts'
import { prepareAndPlay } from './play.ts'
import { SceneInputError } from './scene.ts'
import { migrateSceneInput } from './upgrade/migrate-input.ts'

/** Plays a scene with a slide's input, in Node or in a browser. Invalid input becomes the chapter's `problem`. */
export async function playInput(scene: Scene, input: unknown): Promise<Chapter> {
  try {
    const { input: currentInput, notice } = migrateSceneInput(scene, input)
    const frames = await prepareAndPlay(scene, currentInput)
    return { name: scene.name, frames, isOwn: false, notice }
  } catch (error) {
    return toFailedChapter(scene, error)
  }
}

/** Turns a `SceneInputError` into a chapter without frames, and rethrows any other error. */
export function toFailedChapter({ name }: Scene, error: unknown): Chapter {
  if (!(error instanceof SceneInputError)) throw error
  return { name, frames: [], isOwn: false, problem: error.message }
}
