import type { SymbolName } from '../../../src/components/symbols/symbols.ts'
import type { Hue } from '../../../src/kubernetes/view/draw/shapes.ts'
import type { Language } from '../../../src/locales/translate.ts'
import type { IllustrationFrame, IllustrationPart } from './frame-parts.ts'
import {
  apiServerFill,
  createPath,
  createRect,
  createSymbol,
  edge,
  getColour,
  ink,
  paper,
  red,
  splitInTwoLines,
  createText as write,
} from '../../../src/kubernetes/view/draw/shapes.ts'
import { measureText } from '../../../src/kubernetes/view/draw/text-metrics.ts'
import { getMessages } from '../../../src/locales/messages.ts'
import { createPart } from './frame-parts.ts'
import { drawArrow, middle } from './shapes.ts'

const programs: readonly [hue: Hue, sign: SymbolName][] = [
  ['kubectl', 'kubectl'],
  ['kube-apiserver', 'kube-apiserver'],
  ['kube-controller-manager', 'kube-controller-manager'],
  ['kube-scheduler', 'kube-scheduler'],
  ['kubelet', 'kubelet'],
]
const [wide, high, gap, top] = [130, 148, 54.5, 118]
/** How far the boxes move up when the API server appears. */
const rise = -114
const apiServer = { y: 274, h: 104 }
const getLeft = (at: number) => at * (wide + gap)

/** Corrects the idea that components call each other in a chain: they all write to the API server and watch it. */
export function drawWrongChain(language: Language): IllustrationFrame[] {
  const t = getMessages('illustrations.wrong-chain', language)
  const boxes = programs.map(([hue, sign], at) => {
    const x = getLeft(at)
    const name = t(`components.${sign}`)
    const size = Math.min(22, Math.floor((22 * (wide - 15)) / measureText(name, 22, 700)))
    const lines = size < 19 ? splitInTwoLines(name) : [name]
    return createPart(sign, [
      createRect(x, top, wide, high, { r: 10, fill: getColour(hue) }),
      createSymbol(sign, x + wide / 2 - 30, top + 24, 60, getColour(hue, 'on')),
      ...lines.map((line, nth) =>
        write(x + wide / 2, top + 120 + (nth - (lines.length - 1) / 2) * 23, line, {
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
            [getLeft(at) + wide + 3, top + 74],
            [getLeft(at + 1) - 3, top + 74],
            state === 'wrong' ? edge : ink,
            {
              width: 11,
              head: 16,
            },
          ),
          write(getGapCenter(at), top - 24, state === 'true' ? t('desired') : t('order'), {
            ...middle,
            size: 27,
            weight: 650,
            fill: state === 'wrong' ? edge : ink,
            struck: state === 'wrong',
          }),
        ]),
  )
  const strokes = [1, 2, 3].map(at => {
    const d = `M${getGapCenter(at) - 17} ${top + 110}L${getGapCenter(at) + 17} ${top + 38}`
    return createPart(
      `stroke-${at}`,
      [createPath(d, { stroke: paper, width: 21 }), createPath(d, { stroke: red, width: 11 })],
      {
        comes: 'up',
        turn: (at - 1) * 0.5,
      },
    )
  })

  const server = [
    createPart(
      'apiServer',
      [
        createRect(0, apiServer.y, 868, apiServer.h, {
          r: 11,
          fill: apiServerFill,
          stroke: getColour('kube-apiserver'),
          width: 4,
        }),
        createSymbol(
          'kube-apiserver',
          434 - measureText(t('components.kube-apiserver'), 36, 720) / 2 - 28,
          apiServer.y + 32,
          42,
          getColour('kube-apiserver'),
        ),
        write(434 + 26, apiServer.y + 65, t('components.kube-apiserver'), {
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
        drawArrow([at ? x + 34 : middleOf, bottom + 5], [at ? x + 34 : middleOf, apiServer.y - 4], getColour(hue), {
          width: 11,
          head: 16,
        }),
        ...(at
          ? [
              drawArrow([x + wide - 34, apiServer.y - 10], [x + wide - 34, bottom + 6], getColour('kube-apiserver'), {
                width: 9,
                head: 14,
                dotted: true,
              }),
            ]
          : []),
        ...(at === 2
          ? [
              write(x + 14, bottom + 66, t('writes'), { anchor: 'end', size: 22, weight: 700, fill: getColour(hue) }),
              write(x + wide - 14, bottom + 66, t('notifies'), {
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
        ...boxes.filter(({ id }) => id !== 'kube-apiserver').map(one => ({ ...one, at: [0, rise] as const })),
        ...talks,
      ],
      isPrinted: true,
    },
  ]
}
