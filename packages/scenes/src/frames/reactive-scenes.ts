/** The scenes that the browser can simulate, and the most steps that each can have. */
const MAX_STEPS: Readonly<Record<string, number>> = { 'etcd-watch': 36, 'scheduler-decision': 11 }

/** The most steps that `scheduler-decision` has with `commands`. */
export const MAX_LAB_STEPS = 24

/** Whether the input is a lab: a scheduler's input with `commands`. */
export function isLabInput(name: unknown, input: unknown): boolean {
  return name === 'scheduler-decision' && (input as { commands?: unknown } | undefined)?.commands !== undefined
}

export function isReactiveScene(name: string): boolean {
  return Object.hasOwn(MAX_STEPS, name)
}

/**
 * Slidev limits `?clicks=` to a slide's total when it mounts, before its scene is simulated. The clicks that the scene
 * doesn't need are released afterwards.
 */
export function getMaxSteps(name: string, input?: unknown): number {
  if (isLabInput(name, input)) return MAX_LAB_STEPS
  return isReactiveScene(name) ? MAX_STEPS[name]! : 1
}
