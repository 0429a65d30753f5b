import type { BoardFrame } from './board.ts'
import type { Scene } from './scene.ts'
import { gzipSync } from 'node:zlib'
import { play, playRunning } from './play.ts'
import { givenTo } from './released.ts'
import { SceneInputError } from './scene.ts'

/** A scene as it was played, as JSON: all that its pictures are made of. */
export interface Chapter {
  name: string
  frames: readonly BoardFrame[]
  /** Whether it played its own example: only then can its steps be taken over. */
  isOwn: boolean
  /** For whoever wrote the slide: its input was one of an earlier release. */
  notice?: string | undefined
  /** Why it can't be played with its input; then it has no frames. */
  problem?: string
}

/** With the cluster of each step that can be taken over, packed as text. */
export interface RunningChapter { chapter: Chapter, clusters: readonly (string | null)[] }

const packed = (text: string | undefined) => text ? gzipSync(text, { level: 9 }).toString('base64') : null

/**
 * Plays a scene.
 * @param scene the scene
 * @param input what a slide gives it; left out, its own example
 */
export function playChapter(scene: Scene, input?: unknown): RunningChapter {
  try {
    const { input: given, notice } = givenTo(scene, input)
    const isOwn = given === undefined
    const { frames, clusters } = isOwn ? playRunning(scene) : { frames: play(scene, given), clusters: [] }
    return { chapter: { name: scene.name, frames, isOwn, notice }, clusters: clusters.map(packed) }
  }
  catch (error) {
    if (error instanceof SceneInputError)
      return { chapter: { name: scene.name, frames: [], isOwn: false, problem: error.message }, clusters: [] }
    throw error
  }
}
