import type { Component } from 'vue'
import type { StepDrawing } from '../draw/drawing-pieces.ts'
import type { SceneFrame } from '../frames/frame.ts'
import type { ControlsOptions } from './controls-types.ts'
import type { SimulationRequest } from './useSimulatedScene.ts'

/** A simulated scene, ready for a slide. */
export interface PlayedScene {
  /** Number of steps. */
  count: number
  /** Size on the slide canvas in px, including the caption. */
  size: { width: number; height: number }
  /** Renders one step. Takes `step`, `live`, `controls`, `paper` and `language`, and emits `go`. */
  player: Component
  /** Steps to show when printing one page per slide. Defaults to the last. */
  printedSteps?: readonly number[]
  /** For each step, the live cluster that interactive mode starts from, such as `node-lost/3`. */
  running?: readonly (string | null)[]
  /** From the script, as `path: message`. */
  warnings?: readonly string[] | undefined
  /** Renders the whole scene when printing one page per slide. */
  story: Component
  /** Extra props for both components. */
  props: Readonly<Record<string, unknown>>
  /** Lets a viewer change the scene. The component emits a `ControlledScene` while it is open. */
  controls?: { component: Component; options: ControlsOptions } | undefined
}

export interface ControlledScene {
  /** Replaces the scene's own steps after the first change. */
  changed: { drawings: StepDrawing[]; step: number; go: (step: number) => void } | undefined
}

/** An error to show the author instead of the scene. */
export interface SceneProblem {
  title: string
  problem: string
}

/** Loads a scene's frames, and loaders for its serialized clusters by zero-based step, gzipped and base64-encoded. */
export type LiveSceneLoader = () => Promise<{
  frames: readonly SceneFrame[]
  clusters: Readonly<Record<string, () => Promise<{ default: string }>>>
}>

/** For scene blocks, by name. `virtual:podium/running` lists the other scenes. */
export const liveSceneLoaders = new Map<string, LiveSceneLoader>()

/** Filled in by `register-simulator.ts` in the `components` package. */
export const browserSimulator: { simulate?: (request: SimulationRequest) => Promise<PlayedScene | SceneProblem> } = {}

const scenes = new Map<string, PlayedScene | SceneProblem>()

export interface SceneId {
  name: string
  input?: unknown
  /** Omit it to match any language. */
  language?: string
}

function getSceneKey({ name, input, language }: SceneId): string {
  return JSON.stringify({ name, input, language })
}

/** Each slide registers its own scenes, so that it loads no others. */
export function addScene(id: SceneId, scene: PlayedScene | SceneProblem): void {
  scenes.set(getSceneKey(id), scene)
  scenes.set(getSceneKey({ ...id, language: undefined }), scene)
}

export function findScene(id: SceneId): PlayedScene | SceneProblem | undefined {
  return scenes.get(getSceneKey(id))
}
