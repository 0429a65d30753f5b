import type { IllustrationFrame, Language } from '#kubernetes/drawing'
import { createCross, createPart, createText, edge, getColour, paper, red, splitInTwoLines } from '#kubernetes/drawing'
import { drawLines, middle } from '../shapes.ts'
import { createEveningParts } from './evening-parts.ts'
import { asks, jars, shop } from './story.ts'
import { mine, onMine, refused, scheduler } from './styles.ts'

/** The new shop is unschedulable, a node is added, and the old shop is removed. */
export function drawNoRoom(language: Language, isPortrait = false): IllustrationFrame[] {
  const {
    t,
    block,
    ours,
    jar,
    added,
    moved,
    at,
    getLeft: leftOf,
    w,
  } = createEveningParts(language, 300, 35, isPortrait)
  const nodes = jars.map((_, nth) => jar(nth))
  const b = (from: number) => createPart('pod-B', [block(1, 2, asks, mine, 'B', onMine)], { at: [0, (2 - from) * 35] })
  const old = createPart('old', [block(1, 0, 2, { fill: edge }, t('old-shop'), paper)])
  const spare = createPart(
    'spare',
    [
      block(
        at,
        shop.asks,
        shop.cpu - shop.asks,
        { fill: getColour('kube-scheduler', 'soft') },
        t('free-cpus', { count: shop.cpu - shop.asks }),
        scheduler,
        25,
      ),
    ],
    { turn: 1 },
  )
  return [
    { parts: [...nodes, ...ours, old, b(2)] },
    {
      parts: [
        ...nodes,
        ...ours,
        old,
        b(2),
        createPart('shop', [
          block(at, 0, shop.asks, refused, t('new-shop').split('\n'), red),
          ...createCross(leftOf(at) + w - 6, 300 - shop.asks * 35 + 6, 15),
        ]),
        createPart('pending', [
          createText(leftOf(at) + w / 2, 328, 'Pending', { ...middle, size: 22, weight: 700, fill: red }),
        ]),
        createPart(
          'refusal',
          [
            createText(0, 358, 'FailedScheduling', { size: 20, weight: 750, fill: red }),
            drawLines(0, 381, isPortrait ? splitInTwoLines(shop.refusal).join('\n') : shop.refusal, {
              size: 18,
              weight: 600,
              fill: red,
            }),
          ],
          { typed: true },
        ),
      ],
      isPrinted: true,
    },
    { parts: [...nodes, added, ...ours, old, b(2), moved, spare], isPrinted: true },
    { parts: [...nodes, added, ...ours, b(0), moved, spare], isPrinted: true },
  ]
}
