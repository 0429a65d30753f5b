/** The scenes that the browser can simulate, and the most steps that each can have. */
const MAX_STEPS: Readonly<Record<string, number>> = { 'etcd-watch': 36, 'scheduler-decision': 11 }

/** The most nodes that the input of `scheduler-decision` can have. */
export const MAX_SCHEDULER_NODES = 50

export function isReactiveScene(name: string): boolean {
  return Object.hasOwn(MAX_STEPS, name)
}

/**
 * Slidev limits `?clicks=` to a slide's total when it mounts, before its scene is simulated. The clicks that the scene
 * doesn't need are released afterwards.
 */
export function getMaxSteps(name: string): number {
  return isReactiveScene(name) ? MAX_STEPS[name]! : 1
}
