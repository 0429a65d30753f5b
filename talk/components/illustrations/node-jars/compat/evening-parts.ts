/** Only for a drawing of 0.13.0 that a user has kept. */
import type { Language } from '#kubernetes/drawing'
import type { Jar } from '../story.ts'
import { createPart, edge, getMessages, paper } from '#kubernetes/drawing'
import { asks, jars, shop } from '../story.ts'
import { createJarLayout } from './jar-layout.ts'
import { mine, onMine } from './styles.ts'

/** The state in the evening: the example's pods on three nodes, and the old shop next to B. */
export function createEveningParts(language: Language, floor: number, cpu: number, isPortrait: boolean) {
  const t = getMessages('illustrations.node-jars', language)
  const place = createJarLayout(jars.length + 1, floor, cpu, isPortrait)
  const fifth: Jar = { name: shop.node, cpu: shop.cpu, promised: 0 }
  const at = jars.length
  return {
    t,
    ...place,
    at,
    ours: [
      ['A', 0],
      ['C', 3],
    ].map(([letter, nth]) =>
      createPart(`pod-${letter}`, [place.block(nth as number, 2, asks, mine, letter as string, onMine)]),
    ),
    jar: (nth: number, lost = false) =>
      createPart(jars[nth]!.name, [
        place.jar(nth, { ...jars[nth]!, promised: nth === 1 ? 0 : jars[nth]!.promised }, { lost }),
      ]),
    added: createPart(shop.node, [place.jar(at, fifth)], { comes: 'up' }),
    moved: createPart('shop', [place.block(at, 0, shop.asks, { fill: edge }, t('new-shop').split('\n'), paper)]),
  }
}
