import { isLabInput } from '#scenes/slide'
import { stripSchedulerInput } from './scheduler/input/strip-scheduler-prop.ts'

/** Removes what a scene doesn't read from its input, because a site publishes the rest. */
export function stripSceneInput<Input>(scene: string, input: Input): Input {
  if (scene !== 'scheduler-decision' || typeof input !== 'object' || !input || Array.isArray(input)) return input
  // A lab applies its manifests whole. If they are literal, the build has replaced them with its frames.
  if (isLabInput(scene, input)) return input

  return stripSchedulerInput(input) as Input
}
