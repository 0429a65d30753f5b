import type { Chapter } from './chapter.ts'

/**
 * Stories that several scenes tell, one after the other. In earlier releases one name told the whole:
 * whoever shows that name alone still gets it from the start.
 * In a deck that shows another of the scenes too, each tells its own part.
 */
const stories: Readonly<Record<string, readonly string[]>> = {
  'node-lost': ['node-silent', 'node-lost'],
  'etcd-watch': ['etcd-watch', 'watch-breaks'],
  'rolling-update': ['rolling-update', 'bad-rollout'],
  'scheduler-unschedulable': ['scheduler-unschedulable', 'preemption'],
  'first-visit': ['first-visit', 'without-kube-proxy'],
}

/** What a slide gives a scene that is to tell its own part alone. */
export const ownPart = { part: true } as const

const storyOf = (scene: string): readonly string[] => Object.hasOwn(stories, scene) ? stories[scene]! : []

export function isOwnPart(scene: string, input: unknown): boolean {
  return storyOf(scene).length > 0 && JSON.stringify(input) === JSON.stringify(ownPart)
}

/** The scenes that a slide plays one after the other, by what it gives the one that it names. */
export function chaptersOf(scene: string, input?: unknown): readonly string[] {
  const isWhole = input === undefined || input === null || JSON.stringify(input) === '{}'
  return isWhole && storyOf(scene).length ? storyOf(scene) : [scene]
}

/**
 * A slide's plan among the plans of a deck: where other slides tell the rest of a story, this one tells its own part.
 */
export function besides<Plan extends { scene?: string, input?: unknown }>(
  plan: Plan,
  deck: Iterable<{ scene?: string }>,
): Plan {
  const others = storyOf(plan.scene ?? '').filter(scene => scene !== plan.scene)
  return plan.input === undefined && [...deck].some(({ scene = '' }) => others.includes(scene))
    ? { ...plan, input: ownPart }
    : plan
}

/** Which cluster each step of a scene can be taken over as, `node-lost/3`. */
export function clusterNames({ name, frames, isOwn }: Chapter): (string | null)[] {
  return frames.map(({ runs, index }) => runs && isOwn ? `${name}/${index}` : null)
}
