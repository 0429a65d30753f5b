import type { Chapter } from './play-chapter.ts'
import { isCaptionedExample } from './mark-own-captions.ts'
import { isReactiveScene } from './reactive-scenes.ts'

/**
 * Scenes that include another one. Used alone, the name plays the whole sequence. If the deck also shows another scene
 * of the sequence, each plays only its own part.
 */
const SEQUENCES: Readonly<Record<string, readonly string[]>> = {
  'node-lost': ['node-silent', 'node-lost'],
  'etcd-watch': ['etcd-watch', 'watch-breaks'],
  'rolling-update': ['rolling-update', 'bad-rollout'],
  'scheduler-unschedulable': ['scheduler-unschedulable', 'preemption'],
  'first-visit': ['first-visit', 'without-kube-proxy'],
  'load-balancer': ['load-balancer', 'node-deleted'],
}

/** The input that makes a scene play only its own part. */
export const SINGLE_PART_INPUT = { part: true } as const

const getSequence = (scene: string): readonly string[] => (Object.hasOwn(SEQUENCES, scene) ? SEQUENCES[scene]! : [])

export function isSinglePartInput(scene: string, input: unknown): boolean {
  return getSequence(scene).length > 0 && JSON.stringify(input) === JSON.stringify(SINGLE_PART_INPUT)
}

/** Returns the input for a scene's script, which knows nothing of sequences. */
export function omitSinglePart(scene: string, input: unknown): unknown {
  if (isSinglePartInput(scene, input)) return undefined
  // Every scene of a sequence gets the slide's input, but only a reactive one reads the mark for captions.
  if (isCaptionedExample(input) && !isReactiveScene(scene)) return undefined

  const { part, ...others } = new Object(input) as Record<string, unknown>
  return part === true && isCaptionedExample(others) ? others : input
}

/** Returns the scenes that a slide plays, in order. */
export function getScenesToPlay(scene: string, input?: unknown): readonly string[] {
  const isWhole = input === undefined || input === null || JSON.stringify(input) === '{}' || isCaptionedExample(input)
  return isWhole && getSequence(scene).length ? getSequence(scene) : [scene]
}

/** Limits a slide's scene to its own part if other slides of the deck show the rest of the sequence. */
export function limitToOwnPart<Plan extends { scene?: string; input?: unknown }>(
  config: Plan,
  deck: Iterable<{ scene?: string }>,
): Plan {
  const others = getSequence(config.scene ?? '').filter(scene => scene !== config.scene)
  const isExample = config.input === undefined || isCaptionedExample(config.input)
  return isExample && [...deck].some(({ scene = '' }) => others.includes(scene))
    ? { ...config, input: { ...SINGLE_PART_INPUT, ...(config.input as object) } }
    : config
}

/** Returns each step's checkpoint name, such as `node-lost/3`, or null if it has none. */
export function getCheckpointNames({ name, frames, isOwn }: Chapter): (string | null)[] {
  return frames.map(({ runs, index }) => (runs && isOwn ? `${name}/${index}` : null))
}
