import type { Hue, IllustrationFrame, IllustrationPart, Language, SymbolName } from '#kubernetes/drawing'
import {
  apiServerFill,
  createPart,
  createPath,
  createRect,
  createSymbol,
  defineIllustration,
  edge,
  getColour,
  getMessages,
  ink,
  measureText,
  paper,
  red,
  splitInTwoLines,
  createText as write,
} from '#kubernetes/drawing'
import { drawArrow, middle } from './shapes.ts'

const programs: readonly [hue: Hue, sign: SymbolName][] = [
  ['kubectl', 'kubectl'],
  ['kube-apiserver', 'kube-apiserver'],
  ['kube-controller-manager', 'kube-controller-manager'],
  ['kube-scheduler', 'kube-scheduler'],
  ['kubelet', 'kubelet'],
]
const [high, top] = [148, 118]
/** How far the boxes move up when the API server appears. */
const rise = -114
const API_SERVER_TOP = 274

const LANDSCAPE_LAYOUT = {
  wide: 130,
  gap: 54.5,
  symbol: { y: 24, size: 60 },
  order: { along: 0, across: 94 },
  serverDepth: 104,
  serverName: { x: 460, y: 339 },
  writes: { x: 383, y: 218 },
  notifies: { x: 485, y: 218 },
} as const
const PORTRAIT_LAYOUT = {
  wide: 104,
  gap: 46,
  symbol: { y: 10, size: 38 },
  order: { along: 9, across: 364 },
  serverDepth: 276,
  serverName: { x: 412, y: 384 },
  writes: { x: 240, y: 314 },
  notifies: { x: 172, y: 406 },
} as const

/** Corrects the idea that components call each other in a chain: they all write to the API server and watch it. */
export function drawWrongChain(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.wrong-chain', language)
  const { wide, gap, symbol } = layout
  const getLeft = (index: number) => index * (wide + gap)
  /** In portrait, the chain runs downwards, so the axes are swapped. */
  const orient = (x: number, y: number): [number, number] => (isPortrait ? [y, x] : [x, y])
  const [boxWidth, boxHeight] = orient(wide, high)

  const boxes = programs.map(([hue, sign], at) => {
    const [x, y] = orient(getLeft(at), top)
    const name = t(`components.${sign}`)
    const size = Math.min(22, Math.floor((22 * (boxWidth - 15)) / measureText(name, 22, 700)))
    const lines = size < 19 ? splitInTwoLines(name) : [name]
    return createPart(sign, [
      createRect(x, y, boxWidth, boxHeight, { r: 10, fill: getColour(hue) }),
      createSymbol(sign, x + (boxWidth - symbol.size) / 2, y + symbol.y, symbol.size, getColour(hue, 'on')),
      ...lines.map((line, nth) =>
        write(x + boxWidth / 2, y + boxHeight - 28 + (nth - (lines.length - 1) / 2) * 23, line, {
          ...middle,
          size: lines.length > 1 ? 21 : size,
          weight: 700,
          fill: getColour(hue, 'on'),
        }),
      ),
    ])
  })
  const getGapCenter = (at: number) => getLeft(at) + wide + gap / 2
  const passed = [0, 1, 2, 3].map(
    at =>
      (state: 'said' | 'true' | 'wrong'): IllustrationPart =>
        createPart(`order-${at}`, [
          drawArrow(
            orient(getLeft(at) + wide + 3, top + 74),
            orient(getLeft(at + 1) - 3, top + 74),
            state === 'wrong' ? edge : ink,
            {
              width: 11,
              head: 16,
            },
          ),
          write(
            ...orient(getGapCenter(at) + layout.order.along, layout.order.across),
            state === 'true' ? t('desired') : t('order'),
            {
              ...middle,
              size: 27,
              weight: 650,
              fill: state === 'wrong' ? edge : ink,
              struck: state === 'wrong',
            },
          ),
        ]),
  )
  const strokes = [1, 2, 3].map(at => {
    const d = `M${orient(getGapCenter(at) - 17, top + 110).join(' ')}L${orient(getGapCenter(at) + 17, top + 38).join(' ')}`
    return createPart(
      `stroke-${at}`,
      [createPath(d, { stroke: paper, width: 21 }), createPath(d, { stroke: red, width: 11 })],
      {
        comes: 'up',
        turn: (at - 1) * 0.5,
      },
    )
  })

  const nameWidth = measureText(t('components.kube-apiserver'), 36, 720)
  const [symbolX, symbolY] = isPortrait ? [391, 300] : [406 - nameWidth / 2, 306]
  const server = [
    createPart(
      'apiServer',
      [
        createRect(...orient(0, API_SERVER_TOP), ...orient(getLeft(4) + wide, layout.serverDepth), {
          r: 11,
          fill: apiServerFill,
          stroke: getColour('kube-apiserver'),
          width: 4,
        }),
        createSymbol('kube-apiserver', symbolX, symbolY, 42, getColour('kube-apiserver')),
        write(layout.serverName.x, layout.serverName.y, t('components.kube-apiserver'), {
          ...middle,
          size: 36,
          weight: 720,
          fill: getColour('kube-apiserver'),
        }),
      ],
      { comes: { from: `translate(${getLeft(1)}px, -180px) scale(0.15, 1.1)` } },
    ),
  ]
  const bottom = top + rise + high
  const talks = [0, 2, 3, 4].map(at => {
    const [hue] = programs[at]!
    const [x, middleOf] = [getLeft(at), getLeft(at) + wide / 2]
    return createPart(
      `lines-${at}`,
      [
        drawArrow(
          orient(at ? x + 34 : middleOf, bottom + 5),
          orient(at ? x + 34 : middleOf, API_SERVER_TOP - 4),
          getColour(hue),
          {
            width: 11,
            head: 16,
          },
        ),
        ...(at
          ? [
              drawArrow(
                orient(x + wide - 34, API_SERVER_TOP - 10),
                orient(x + wide - 34, bottom + 6),
                getColour('kube-apiserver'),
                {
                  width: 9,
                  head: 14,
                  dotted: true,
                },
              ),
            ]
          : []),
        ...(at === 2
          ? [
              write(layout.writes.x, layout.writes.y, t('writes'), {
                anchor: 'end',
                size: 22,
                weight: 700,
                fill: getColour(hue),
              }),
              write(layout.notifies.x, layout.notifies.y, t('notifies'), {
                size: 22,
                weight: 700,
                fill: getColour('kube-apiserver'),
              }),
            ]
          : []),
      ],
      { comes: 'down', turn: 1 },
    )
  })
  return [
    { parts: [...boxes, ...passed.map(as => as('said'))] },
    {
      parts: [...boxes, ...passed.map((as, at) => as(at ? 'wrong' : 'true')), ...strokes],
      isPrinted: true,
    },
    {
      parts: [
        ...server,
        ...boxes.filter(({ id }) => id !== 'kube-apiserver').map(one => ({ ...one, at: orient(0, rise) })),
        ...talks,
      ],
      isPrinted: true,
    },
  ]
}

export default defineIllustration({ clicks: 2, portraitBox: [0, -4, 554, 712], draw: drawWrongChain })
