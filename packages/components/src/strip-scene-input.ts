import { stripSchedulerInput } from './scheduler/input/strip-scheduler-prop.ts'

/** Removes what a scene doesn't read from its input, because a site publishes the rest. */
export function stripSceneInput<Input>(scene: string, input: Input): Input {
  if (scene !== 'scheduler-decision' || typeof input !== 'object' || !input || Array.isArray(input)) return input

  return stripSchedulerInput(input) as Input
}
