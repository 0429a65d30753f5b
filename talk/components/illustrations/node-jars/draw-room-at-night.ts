import type { IllustrationFrame, Jar, Language } from '#kubernetes/drawing'
import { getMessages } from '#kubernetes/drawing'
import { createAddedJar, createEveningJars } from './evening-jars.ts'
import { createPod, drawJars, layOutStory } from './jar-parts.ts'
import { asks, chosen } from './story.ts'

/** At night, the two spare CPUs are the only room for the replacement pod. */
export function drawRoomAtNight(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.node-jars', language)
  const caption = t('captions.night')

  const nodes = createEveningJars(t).map((jar): Jar => {
    if (jar.id !== chosen) return jar
    return { ...jar, pods: [], isDimmed: true, verdict: { kind: 'failed', texts: [t('verdicts.lost')] } }
  })
  const before = [...nodes, { ...createAddedJar(t), highlightsFree: true }]
  const after = [...nodes, createAddedJar(t, [createPod('N', asks)])]
  const layout = layOutStory([before, after], isPortrait)

  return [
    { parts: drawJars(before, layout), caption },
    { parts: drawJars(after, layout, () => ({ comes: { from: 'translateY(-80px)' } })), caption, isPrinted: true },
  ]
}
