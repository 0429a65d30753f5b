import type { IllustrationFrame, IllustrationPart, Language } from '#kubernetes/drawing'
import type { Jar } from './story.ts'
import {
  createCross,
  createPart,
  createPath,
  createRect,
  createSymbol,
  createText,
  edge,
  getColour,
  getMessages,
  paper,
  red,
  soft,
} from '#kubernetes/drawing'
import { middle } from '../shapes.ts'
import { createJarLayout } from './jar-layout.ts'
import { asks, chosen, jars } from './story.ts'
import { kubelet, mine, onMine, refused, scheduler, tried } from './styles.ts'

const hasRoom = ({ cpu, promised, lid }: Jar) => !lid && cpu - promised >= asks

function createChoiceParts(language: Language, isPortrait: boolean) {
  const t = getMessages('illustrations.node-jars', language)
  const {
    block,
    jar,
    getLeft: leftOf,
    getCenterX: middleOf,
    getTop: topOf,
    w,
    floor,
  } = createJarLayout(jars.length, 344, 39.5, isPortrait)
  const isChosen = ({ name }: Jar) => name === chosen
  const lidWords = jars.flatMap((one, at) =>
    one.lid
      ? t('gpu-only')
          .split('\n')
          .map((line, nth) =>
            createText(middleOf(at), floor - 70 + nth * 25, line, {
              ...middle,
              size: 21,
              weight: isPortrait ? 450 : 600,
              fill: soft,
            }),
          )
      : [],
  )
  /** Draws all jars, dimming the excluded ones. */
  const all = (isIn: (jar: Jar) => boolean, refuses = false): IllustrationPart[] =>
    jars.map((one, at) =>
      createPart(one.name, [jar(at, one, { refuses }), ...(one.lid ? lidWords : [])], {
        opacity: isIn(one) ? 1 : 0.32,
      }),
    )
  return { t, block, all, isChosen, getLeft: leftOf, getCenterX: middleOf, getTop: topOf, w, floor }
}

/** Filter, score and bind: which nodes are excluded, which keeps the most room, and the node name on the pod. */
export function drawNodeChoice(language: Language, isPortrait = false): IllustrationFrame[] {
  const {
    t,
    block,
    all,
    isChosen,
    getLeft: leftOf,
    getCenterX: middleOf,
    getTop: topOf,
    w,
    floor,
  } = createChoiceParts(language, isPortrait)
  const at = jars.findIndex(isChosen)
  const attempts = jars.map((one, nth): IllustrationPart => {
    if (hasRoom(one)) {
      return createPart(`try-${one.name}`, [block(nth, one.promised, asks, tried, 'B', kubelet)], {
        comes: { from: 'translate(0, -60px)' },
      })
    }
    const from = one.lid ? one.cpu + 0.8 : one.promised
    return createPart(
      `try-${one.name}`,
      [
        block(nth, from, asks, refused, 'B', red),
        ...createCross(leftOf(nth) + w - 6, floor - (from + asks) * 39.5 + 6, 15),
      ],
      { comes: { from: 'translate(0, -60px)' } },
    )
  })
  const best = jars[at]!
  return [
    { parts: [...all(() => true, true), ...attempts], caption: t('captions.choice.step-1'), isPrinted: true },
    {
      parts: [
        ...all(hasRoom),
        ...attempts.filter((_, nth) => hasRoom(jars[nth]!)),
        createPart(
          'left',
          [
            block(
              at,
              best.promised + asks,
              best.cpu - best.promised - asks,
              { fill: getColour('kube-scheduler', 'soft') },
              t('remaining'),
              scheduler,
              23,
            ),
          ],
          { comes: 'up' },
        ),
        createPart(
          'full',
          jars.flatMap((one, nth) =>
            hasRoom(one) && one.cpu === one.promised + asks
              ? [createText(middleOf(nth), topOf(one) - 14, t('full'), { ...middle, size: 22, weight: 750 })]
              : [],
          ),
        ),
      ],
      caption: t('captions.choice.step-2'),
      isPrinted: true,
    },
    {
      parts: [
        ...all(isChosen),
        createPart(`try-${best.name}`, [block(at, best.promised, asks, mine, 'B', onMine)]),
        createPart(
          'card',
          [
            createRect(404, 22, 464, 84, { r: 9, fill: paper, stroke: edge, width: 2 }),
            createText(502, 75, 'Pod B', { ...middle, size: 32, weight: 750 }),
            createPath('M600 22H859a9 9 0 0 1 9 9V97a9 9 0 0 1 -9 9H600z', { fill: scheduler }),
            createSymbol('kube-scheduler', 622, 46, 36, getColour('kube-scheduler', 'on')),
            createText(674, 76, chosen, { size: 36, weight: 750, fill: getColour('kube-scheduler', 'on') }),
          ],
          { comes: 'right', ...(isPortrait && { at: [-26, 0], scale: 0.72 }) },
        ),
      ],
      caption: t('captions.choice.step-3'),
      isPrinted: true,
    },
  ]
}
