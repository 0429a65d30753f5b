import type { RenderedPart, StepDrawing } from '../draw/drawing-pieces.ts'
import type { PlayerLabels } from './player-labels.ts'
import type { LiveSceneLoader, PlayedScene, SceneId, SceneProblem } from './scene-registry.ts'
import { markRaw } from 'vue'
import { SCENE_SIZE } from '../draw/view-size.ts'
import { addScene, liveSceneLoaders } from './scene-registry.ts'
import ScenePlayer from './ScenePlayer.vue'
import ScenePrintPages from './ScenePrintPages.vue'

/** A scene's drawings as JSON. */
interface SerializedScene {
  /** Each distinct part once. Steps then share the same object, and the view detects changes by reference. */
  parts: RenderedPart[]
  steps: (Omit<StepDrawing, 'parts'> & { parts: number[] })[]
  labels: PlayerLabels
  running: (string | null)[]
  /** From the script, as `path: message`. */
  warnings?: string[]
}

export type SceneData = SerializedScene | SceneProblem

export function createPlayedScene({ parts, steps, labels: words, running, warnings }: SerializedScene): PlayedScene {
  const drawings: StepDrawing[] = steps.map(step => ({ ...step, parts: step.parts.map(index => parts[index]!) }))
  return {
    count: drawings.length,
    size: SCENE_SIZE,
    player: markRaw(ScenePlayer),
    story: markRaw(ScenePrintPages),
    printedSteps: drawings.filter(({ isPrinted }) => isPrinted).map(({ index }) => index),
    running,
    warnings,
    props: { drawings, words, running },
  }
}

/** Makes a scene that was drawn at build time available to `<Scene>`. */
export function registerScene(
  id: SceneId,
  data: SceneData,
  loadClusters?: LiveSceneLoader,
  controls?: PlayedScene['controls'],
): void {
  if (loadClusters) liveSceneLoaders.set(id.name, loadClusters)
  addScene(id, 'problem' in data ? data : { ...createPlayedScene(data), controls })
}
