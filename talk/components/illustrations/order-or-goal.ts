import type { IllustrationFrame, IllustrationPart, Language, Shape } from '#kubernetes/drawing'
import {
  createPart,
  createPath,
  createRect,
  defineIllustration,
  faint,
  getColour,
  getMessages,
  ink,
  raised,
  soft,
  createText as write,
} from '#kubernetes/drawing'
import { drawMachine, drawPerson, drawPod, drawRingingPhone, drawSleeper, middle } from './shapes.ts'

const half = 407
const wide = 90
const note = getColour('kube-scheduler')

/** Draws four machines with their pods. If `lost`, the second has no power. */
function drawMachines(
  id: string,
  [x, y]: readonly [number, number],
  pods: readonly (Shape[] | undefined)[],
  lost: boolean,
): IllustrationPart[] {
  const getLeft = (at: number) => x + at * (wide + 15.5)
  return [
    createPart(
      `${id}/machines`,
      pods.map((_, at) => drawMachine(getLeft(at), y + 144, wide, 88, { lost: lost && at === 1 })),
    ),
    ...pods.flatMap((shapes, at) =>
      shapes ? [createPart(`${id}/pod-${at}-${lost}`, shapes, { at: [getLeft(at) + wide / 2, y + 185] })] : [],
    ),
  ]
}

const [a, b, c] = ['A', 'B', 'C'].map(letter => drawPod(0, 0, 34, letter))
const lostB = drawPod(0, 0, 34, 'B', 'lost')

/** Imperative versus declarative, over one evening and night: a command runs once, desired state persists. */
export function drawOrderOrGoal(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.order-or-goal', language)
  // The declarative half is beside the imperative one, or below it in portrait.
  const [second, drop] = isPortrait ? [0, 396] : [461, 0]
  const ground = createPart('ground', [
    createPath(isPortrait ? `M0 390H${half}` : 'M434 6V380', { stroke: faint, width: 2.5 }),
  ])
  const headings = createPart(
    'headings',
    ['imperative', 'declarative'].map((key, at) =>
      write(half / 2 + at * second, 30 + at * drop, t(key), { ...middle, size: 28, weight: 720 }),
    ),
  )
  const size = Math.max(t('order').length, t('goal').length) > 20 ? 30 : 36
  const drawOrder = (isOver: boolean): IllustrationPart =>
    createPart(
      isOver ? 'order-over' : 'order',
      [
        createRect(isOver ? 14 : 0, 52, isOver ? half - 28 : half, 72, {
          r: 3,
          fill: isOver ? raised : getColour('kube-scheduler', 'soft'),
        }),
        write(half / 2, 101, t('order'), { ...middle, size, weight: 750, fill: isOver ? soft : ink, struck: isOver }),
      ],
      { turns: isOver ? -3 : -1.5 },
    )
  const goal = createPart('goal', [
    createRect(second, 52 + drop, half, 72, {
      r: 3,
      fill: getColour('kube-scheduler', 'soft'),
      stroke: note,
      width: 3,
    }),
    createPath(`M${second + half / 2 - 10} ${53 + drop}a10 10 0 1 1 20 0a10 10 0 1 1 -20 0z`, { fill: note }),
    write(second + half / 2, 101 + drop, t('goal'), { ...middle, size, weight: 750 }),
  ])
  const drawLabels = (id: string) =>
    [t(`${id}.order`), t(`${id}.goal`)].map((what, at) =>
      createPart(`${id}-${at}`, [
        write(half / 2 + at * second, 322 + at * drop, what, { ...middle, size: 36, weight: 750 }),
      ]),
    )
  return [
    {
      parts: [
        ground,
        headings,
        drawOrder(false),
        goal,
        ...drawMachines('order', [0, 0], [a, b, c, undefined], false),
        ...drawMachines('goal', [second, drop], [a, b, c, undefined], false),
        ...drawLabels('evening'),
      ],
      altText: t('descriptions.step-1'),
    },
    {
      parts: [
        ground,
        headings,
        drawOrder(true),
        goal,
        ...drawMachines('order', [0, 0], [a, lostB, c, undefined], true),
        ...drawMachines('goal', [second, drop], [a, lostB, c, undefined], true),
        ...drawLabels('night'),
      ],
      altText: t('descriptions.step-2'),
    },
    {
      parts: [
        ground,
        headings,
        drawOrder(true),
        goal,
        ...drawMachines('order', [0, 0], [a, lostB, c, undefined], true),
        ...drawMachines('goal', [second, drop], [a, undefined, c, drawPod(0, 0, 34, '?', 'new')], true),
        createPart('awake', [drawPerson(92, 248, 136), drawRingingPhone(264, 274, 82)], {
          turn: 1,
        }),
        createPart('asleep', [drawSleeper(second + 112, 328 + drop, 1.6)], { turn: 1 }),
      ],
      altText: t('descriptions.step-3'),
    },
  ]
}

export default defineIllustration({ clicks: 2, portraitBox: [-28, -24, 464, 838], draw: drawOrderOrGoal })
