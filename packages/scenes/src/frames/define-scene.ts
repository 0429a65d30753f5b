import type { Scene } from './scene.ts'

/** Type helper for a scene file's default export. */
export function defineScene<Input>(scene: Scene<Input>): Scene<Input> {
  return scene
}
