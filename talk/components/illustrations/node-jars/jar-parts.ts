/** What the stories of `<NodeJars>` share: where the jars are, and the pods in them. */
import type { Box, IllustrationPart, Jar, JarLayout, JarPart, JarPod, MessageFormatter } from '#kubernetes/drawing'
import type { Jar as StoryNode } from './story.ts'
import { createPart, drawJar, layOutJars } from '#kubernetes/drawing'

type Motion = Pick<IllustrationPart, 'comes' | 'turn'>

/** The jars have the size and place that they have in `<SchedulerDecision>`, which follows them in the talk. */
const AREA: Box = { x: 0, y: 66, w: 868, h: 308 }
const PORTRAIT_AREA: Box = { x: 0, y: 76, w: 606, h: 340 }
const PORTRAIT_WIDTH_SHARE = 0.92

/** `headroom` is left empty above the jars, in addition to the usual space. */
export function layOutStory(steps: readonly (readonly Jar[])[], isPortrait: boolean, headroom = 0): JarLayout {
  if (!isPortrait) return layOutJars(steps, AREA, { rowMargin: headroom })

  return layOutJars(steps, PORTRAIT_AREA, { rowMargin: headroom, widthShare: PORTRAIT_WIDTH_SHARE })
}

/** `getMotion` says how a part appears, if it is new in its step. */
export function drawJars(
  jars: readonly Jar[],
  layout: JarLayout,
  getMotion?: (part: JarPart, jar: Jar) => Motion | undefined,
): IllustrationPart[] {
  return jars.flatMap(jar => drawJar(jar, layout).map(part => createPart(part.id, part.shapes, getMotion?.(part, jar))))
}

/** One of the example's pods, which have letters. */
export function createPod(letter: string, amount: number, state: JarPod['state'] = 'bound'): JarPod {
  return { id: letter, texts: [letter], amount, state, isStarting: state !== 'bound' }
}

export function createJar(t: MessageFormatter, { name, cpu, promised, lid }: StoryNode, pods: JarPod[] = []): Jar {
  const amountText = t('cpus', { count: promised })
  const others: JarPod = { id: 'others', texts: [t('requested')], amount: promised, amountText, state: 'other' }

  return {
    id: name,
    name,
    capacity: { resource: 'cpu', amount: cpu, text: t('cpus', { count: cpu }) },
    pods: promised > 0 ? [others, ...pods] : pods,
    lids: lid ? [{ texts: [t('taint', { key: 'gpu' }), 'gpu'] }] : [],
  }
}
