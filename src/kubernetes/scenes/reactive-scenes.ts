/** The scenes that the browser can simulate, and the most steps that each can have. */
const MAX_STEPS: Readonly<Record<string, number>> = { 'etcd-watch': 12, 'scheduler-decision': 8 }

export function isReactiveScene(name: string): boolean {
  return Object.hasOwn(MAX_STEPS, name)
}

/** Slidev counts a slide's clicks when it mounts, before its scene is simulated. */
export function getMaxSteps(name: string): number {
  return isReactiveScene(name) ? MAX_STEPS[name]! : 1
}
