import type { IllustrationFrame, Language } from '#kubernetes/drawing'
import { createPart } from '#kubernetes/drawing'
import { createEveningParts } from './evening-parts.ts'
import { asks, chosen, jars, shop } from './story.ts'
import { mine, onMine } from './styles.ts'

/** At night, the two spare CPUs are the only room for the replacement pod. */
export function drawRoomAtNight(language: Language, isPortrait = false): IllustrationFrame[] {
  const { t, block, ours, jar, added, moved, at } = createEveningParts(language, 330, 38, isPortrait)
  const nodes = jars.map(({ name }, nth) => jar(nth, name === chosen))
  return [
    { parts: [...nodes, added, ...ours, moved], caption: t('captions.night') },
    {
      parts: [
        ...nodes,
        added,
        ...ours,
        moved,
        createPart('pod-N', [block(at, shop.asks, asks, mine, 'N', onMine)], {
          comes: { from: 'translate(0, -80px)' },
        }),
      ],
      caption: t('captions.night'),
      isPrinted: true,
    },
  ]
}
