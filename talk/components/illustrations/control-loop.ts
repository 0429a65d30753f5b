import type { IllustrationFrame, IllustrationPart, Language } from '#kubernetes/drawing'
import {
  apiServerFill,
  createPart,
  createPath,
  createRect,
  createSymbol,
  getColour,
  getMessages,
  moveParts,
  soft,
  createText as write,
} from '#kubernetes/drawing'
import { drawArrow, drawCard, drawLines, middle } from './shapes.ts'

/** The ends of the arch and the card widths, in px. The portrait layout is narrower. */
const LANDSCAPE_LAYOUT = {
  x1: 206,
  x2: 588,
  card: 101,
  wanted: 168,
  sum: 58,
  beside: 32,
  podsAt: 638,
  others: { x: 676, y: 26 },
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  x1: 140,
  x2: 424,
  card: 78,
  wanted: 156,
  sum: 52,
  beside: 24,
  podsAt: 410,
  others: { x: 12, y: 428 },
}
export const PORTRAIT_WIDTH = 560
/** A chapter's first slide has its title on a band, which covers the top of the picture. */
const TITLE_BAND_OVERLAP = 22
const top = 12
const apiServer = { y: 246, h: 116 }
const hue = getColour('replicaset-controller')

/** The letters of the pods that exist, and of those that the controller creates. */
export interface LoopPods {
  there: readonly string[]
  writes: readonly string[]
}

const OTHER_CONTROLLERS = ['Deployment', 'Node', 'EndpointSlice']

/** Says that the loop is one of many in its program. */
function drawOtherControllers(
  { x, y }: { x: number; y: number },
  heading: string,
  isPortrait: boolean,
): IllustrationPart {
  const names = OTHER_CONTROLLERS.map((name, index) => {
    const left = x + (isPortrait ? [0, 190, 310][index]! : 0)
    const baseline = y + (isPortrait ? 36 : 56 + index * 29)
    return [
      createSymbol('kube-controller-manager', left, baseline - 18, 22, hue),
      write(left + 29, baseline, name, { size: 20, weight: 600, fill: hue }),
    ]
  })
  const lines = drawLines(x, y, isPortrait ? heading.replace('\n', ' ') : heading, { size: 20, fill: soft })

  return createPart('other-controllers', [lines, ...names], { turn: 1 })
}

/** A control loop: observe, compare, act, and repeat. */
export function drawControlLoop(
  language: Language,
  { there, writes }: LoopPods,
  isPortrait = false,
): IllustrationFrame[] {
  const {
    x1,
    x2,
    card: widest,
    wanted: wantedWidth,
    sum: sumSize,
    beside,
    podsAt,
    others,
  } = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const [crown, radius] = [(x1 + x2) / 2, (x2 - x1) / 2]
  const t = getMessages('illustrations.control-loop', language)
  const wanted = there.length + writes.length
  const all = [...there, ...writes]
  const ground = createPart('apiServer', [
    createRect(-80, apiServer.y, 1040, apiServer.h + (isPortrait ? 36 : 0), {
      r: 0,
      fill: apiServerFill,
      stroke: getColour('kube-apiserver'),
      width: 3,
    }),
    drawCard(x1 - wantedWidth / 2, apiServer.y + 12, wantedWidth, 76, t('desired'), t('pods', { count: wanted }), {
      size: isPortrait ? 22 : 24,
    }),
    drawLines(x2 + 38, apiServer.y - (isPortrait ? 38 : 12), t('current').replace(' ', isPortrait ? '\n' : ' '), {
      size: isPortrait ? 22 : 24,
      weight: 700,
    }),
    drawLines(
      isPortrait ? 12 : 0,
      apiServer.y + (isPortrait ? apiServer.h + 22 : 50),
      t('api-server').replace('\n', isPortrait ? ' ' : '\n'),
      { size: 22, weight: 700, fill: getColour('kube-apiserver') },
    ),
  ])
  const name = createPart('name', [
    createSymbol('kube-controller-manager', crown - 15, 30, 30, hue),
    drawLines(crown, 81, t('controller'), { ...middle, size: 21, weight: 650, fill: soft }),
  ])
  const strand = { stroke: hue, width: 23, cap: 'butt' } as const
  const looks = createPart(
    'looks',
    [
      createPath(`M${x1} ${apiServer.y + 13}V${top + radius}a${radius} ${radius} 0 0 1 ${radius} ${-radius}`, strand),
      write(x1 - beside, 144, t('observes'), { anchor: 'end', size: beside, weight: 700, fill: hue }),
    ],
    { comes: 'up' },
  )
  const ahead = createPart('ahead', [
    createPath(`M${crown} ${top}a${radius} ${radius} 0 0 1 ${radius} ${radius}V${apiServer.y - 3}`, {
      ...strand,
      opacity: 0.18,
    }),
  ])
  const acts = createPart(
    'acts',
    [
      createPath(
        `M${crown - 0.5} ${top}a${radius} ${radius} 0 0 1 ${radius + 0.5} ${radius}V${apiServer.y - 6}`,
        strand,
      ),
      createPath(`M${x2} ${apiServer.y + 16}l-29 -32h58z`, { fill: hue }),
      write(x2 + beside, 144, t('acts'), { size: beside, weight: 700, fill: hue }),
    ],
    { comes: 'down' },
  )
  const drawSum = (count: number): IllustrationPart =>
    createPart(`sum-${count}`, [
      write(crown, 144, t('compares'), { ...middle, size: beside, weight: 700, fill: hue }),
      write(crown, 200, `${wanted} − ${count} = ${wanted - count}`, {
        ...middle,
        size: sumSize,
        weight: 750,
        fill: hue,
      }),
      write(crown, 232, t('missing', { count: wanted - count }), {
        ...middle,
        size: 22,
        weight: 700,
        fill: hue,
      }),
    ])
  const wide = Math.min(widest, Math.floor(330 / all.length) - 8)
  const first = podsAt - (all.length * (wide + 8)) / 2
  const drawPods = (letters: readonly string[], isNew = false) =>
    letters.map(letter =>
      createPart(
        `pod-${letter}`,
        [
          drawCard(first + all.indexOf(letter) * (wide + 8), apiServer.y + 12, wide, 76, `Pod ${letter}`, undefined, {
            size: 23,
            ...(isNew && { by: 'replicaset-controller' }),
          }),
        ],
        { turn: 1 },
      ),
    )
  const found = there.length
    ? drawPods(there)
    : [
        createPart('no-pods', [
          write(podsAt, apiServer.y + 58, t('pods', { count: 0 }), { ...middle, size: 24, fill: soft }),
        ]),
      ]
  const back = createPart(
    'wakes',
    [
      createPath(
        `M${first + all.length * (wide + 8) + 10} ${apiServer.y + 102}H${x1 - wantedWidth / 2 - 18}a12 ` +
          `12 0 0 1 -12 -12V${apiServer.y - 18}a12 12 0 0 1 12 -12`,
        { stroke: getColour('kube-apiserver'), width: 5.5, dash: '0.1 10.4' },
      ),
      drawArrow(
        [x1 - wantedWidth / 2 - 12, apiServer.y - 30],
        [x1 - 16, apiServer.y - 30],
        getColour('kube-apiserver'),
        {
          width: 5.5,
          head: 11,
          dotted: true,
        },
      ),
      createRect(crown - 54, apiServer.y + 88, 108, 27, { r: 3, fill: apiServerFill }),
      write(crown, apiServer.y + 109, t('notifies'), {
        ...middle,
        size: 21,
        weight: 700,
        fill: getColour('kube-apiserver'),
      }),
    ],
    { comes: 'left', turn: 2 },
  )
  const frames = [
    { parts: [ground, name, looks, ...found] },
    {
      parts: [ground, name, looks, ahead, drawSum(there.length), ...found],
      isPrinted: true,
    },
    {
      parts: [ground, name, looks, acts, drawSum(there.length), ...drawPods(there), ...drawPods(writes, true), back],
      isPrinted: true,
    },
    {
      parts: [
        ground,
        name,
        looks,
        ahead,
        drawSum(wanted),
        ...drawPods(all),
        back,
        drawOtherControllers(others, t('others'), isPortrait),
      ],
      isPrinted: true,
    },
  ]

  return frames.map(frame => ({ ...frame, parts: moveParts(frame.parts, [0, TITLE_BAND_OVERLAP]) }))
}
