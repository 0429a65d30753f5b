import type { Chapter } from './play-chapter.ts'
import type { Scene } from './scene.ts'
import { listInputPaths } from '#formats/files'
import { prepareAndPlay } from './play.ts'
import { isReactiveScene } from './reactive-scenes.ts'
import { SceneInputError } from './scene.ts'

/** The build replaces the paths that it can see, so any that remain are out of its reach. */
function rejectPaths({ name }: Scene, input: unknown): void {
  const [unread] = isReactiveScene(name) ? listInputPaths(input) : []
  if (!unread) return

  throw new SceneInputError(
    `${unread.field}: can't read ${unread.path} here. Only Podium's build reads paths, and not those in a variable, ` +
      'in your own component or in the addon. Write the path as a literal on a Podium slide, or pass the YAML itself',
  )
}

/** Plays a scene with a slide's input, in Node or in a browser. Invalid input becomes the chapter's `problem`. */
export async function playInput(scene: Scene, input: unknown): Promise<Chapter> {
  try {
    rejectPaths(scene, input)
    const frames = await prepareAndPlay(scene, input)
    return { name: scene.name, frames, isOwn: false }
  } catch (error) {
    return toFailedChapter(scene, error)
  }
}

/** Turns a `SceneInputError` into a chapter without frames, and rethrows any other error. */
export function toFailedChapter({ name }: Scene, error: unknown): Chapter {
  if (!(error instanceof SceneInputError)) throw error
  return { name, frames: [], isOwn: false, problem: error.message }
}
