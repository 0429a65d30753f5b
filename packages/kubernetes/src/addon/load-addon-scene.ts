import type { SimulationRequest } from '#scenes/player'
import type { StepDrawing } from '#scenes/shapes'
import type { SceneProblem } from '#scenes/slide'
import type { PackedAnimation } from '../reading-view/scene-animation.ts'
import { isReactiveScene, isSinglePartInput } from '#scenes/slide'
import { unpackDrawings } from '../reading-view/scene-animation.ts'

/** A scene in one language, as shipped in the addon package. */
export interface PackedScene {
  captions: string[]
  /** Each step's messages, for screen readers. */
  altText: string[]
  /** For a question, the answer shown at the last step. */
  answer?: string
  /** The step to show where there are no clicks, if it isn't the last. */
  stillStep?: number | undefined
  animation: PackedAnimation
}

export type StepRange = [start: number, end: number]

/** Step counts are inline, because Slidev needs a slide's click count before the scene loads. */
interface CatalogueEntry {
  steps: number
  /** The scene's own steps, if its name also plays other scenes. */
  part: StepRange
  load: Record<string, () => Promise<{ default: PackedScene }>>
}

export type SceneCatalogue = Record<string, CatalogueEntry>

export interface LoadedScene {
  drawings: StepDrawing[]
  answer?: string
  warnings?: string[] | undefined
}

/** A `scene` block's tag, pasted from a generated deck. Its input is the whole script. */
export function isPastedBlock({ name, input }: SimulationRequest): boolean {
  return name.startsWith('block-') && input !== undefined
}

/** Returns the packed steps that a tag shows, or undefined if its input has to be simulated. */
export function findPackedRange(scenes: SceneCatalogue, { name, input }: SimulationRequest): StepRange | undefined {
  if (!Object.hasOwn(scenes, name)) return undefined
  const { steps, part } = scenes[name]!
  if (isSinglePartInput(name, input)) return part
  return input !== undefined && isReactiveScene(name) ? undefined : [0, steps]
}

async function simulate(request: SimulationRequest): Promise<LoadedScene | SceneProblem> {
  const { simulateBlock, simulateInput } = await import('./simulator.ts')
  const data = await (isPastedBlock(request) ? simulateBlock(request) : simulateInput(request))
  if ('problem' in data) return data

  const drawings = data.steps.map(step => ({ ...step, parts: step.parts.map(index => data.parts[index]!) }))
  return { drawings, warnings: data.warnings }
}

export async function loadAddonScene(
  scenes: SceneCatalogue,
  request: SimulationRequest,
): Promise<LoadedScene | SceneProblem> {
  const range = findPackedRange(scenes, request)
  if (!range) return simulate(request)

  const { default: packed } = await scenes[request.name]!.load[request.language]!()
  const drawings = unpackDrawings(packed.animation).map((drawing, index) => ({
    ...drawing,
    caption: packed.captions[index]!,
    altText: packed.altText[index]!,
    isStill: index === packed.stillStep,
  }))
  return { drawings: drawings.slice(...range), answer: packed.answer }
}
