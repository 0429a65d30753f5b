import type { Shape } from '../../../src/kubernetes/view/draw/shapes.ts'
import type { Language } from '../../../src/locales/translate.ts'
import type { NodeInput, PodInput } from '../../scenes/scheduler/input/cluster-input.ts'
import type { IllustrationFrame, IllustrationPart } from './frame-parts.ts'
import { parseQuantity, toMilliValue } from '#cluster/quantity'
import {
  createCross,
  createPath,
  createRect,
  createSymbol,
  edge,
  faint,
  getColour,
  ink,
  paper,
  red,
  soft,
  splitInTwoLines,
  createText as write,
} from '../../../src/kubernetes/view/draw/shapes.ts'
import { measureText } from '../../../src/kubernetes/view/draw/text-metrics.ts'
import { getMessages } from '../../../src/locales/messages.ts'
import { createPart } from './frame-parts.ts'
import { drawLines, middle } from './shapes.ts'

/** A node drawn as a jar. Its height is its CPUs and its fill is the requested CPUs. `lid`: it is tainted. */
export interface Jar {
  name: string
  cpu: number
  promised: number
  lid?: boolean
}

/** The story's fixed nodes at 18:00, before the example's pods arrive. Other pods request two CPUs on four of them. */
export const jars: readonly Jar[] = [
  { name: 'node-1', cpu: 4, promised: 2 },
  { name: 'node-2', cpu: 8, promised: 2 },
  { name: 'node-3', cpu: 2, promised: 2 },
  { name: 'node-4', cpu: 4, promised: 2 },
  { name: 'gpu-1', cpu: 4, promised: 0, lid: true },
]
/** CPUs that one example pod requests. */
export const asks = 2
export const chosen = 'node-2'
/** Another team's shop: its new version's request, the node added for it, and the scheduler's earlier message. */
export const shop = {
  asks: 6,
  node: 'node-5',
  cpu: 8,
  refusal: '0/5 nodes are available: 1 node(s) had untolerated taint(s), 4 Insufficient cpu.',
}

const kubelet = getColour('kubelet')
const scheduler = getColour('kube-scheduler')

/** `fill` is the share of the width that the jars take, and `inset` the gap beside a block. */
const LANDSCAPE_LAYOUT = { width: 868, fill: 0.74, inset: 6 }
const PORTRAIT_LAYOUT = { width: 606, fill: 0.92, inset: 3 }

/** Lays out jars side by side, at `cpu` px per CPU. */
function createJarLayout(count: number, floor: number, cpu: number, isPortrait: boolean) {
  const { width, fill, inset } = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const pitch = width / count
  const w = Math.round(pitch * fill)
  const leftOf = (at: number) => Math.round(at * pitch + (pitch - w) / 2)
  const middleOf = (at: number) => leftOf(at) + w / 2
  return {
    width,
    w,
    floor,
    getLeft: leftOf,
    getCenterX: middleOf,
    getTop: ({ cpu: all }: Jar) => floor - all * cpu,
    /** Draws a block of CPUs in a jar, measured from the bottom. */
    block: (
      at: number,
      from: number,
      high: number,
      style: { fill: string; stroke?: string; dash?: string },
      caption: string | readonly string[] = '',
      on = ink,
      size = 0,
    ): Shape[] => {
      const lines = typeof caption === 'string' ? [caption] : caption
      const wished = size || (lines[0]!.length === 1 ? 36 : 21)
      const type = Math.min(
        wished,
        (wished * (w - 20)) / Math.max(...lines.map(line => measureText(line, wished, 720))),
      )
      return [
        createRect(leftOf(at) + inset, floor - (from + high) * cpu + 3, w - 2 * inset, high * cpu - 6, {
          r: 3,
          ...style,
          ...(style.stroke && { width: 3 }),
        }),
        ...lines.map((line, nth) =>
          write(
            middleOf(at),
            floor - (from + high / 2) * cpu + type * 0.35 + (nth - (lines.length - 1) / 2) * type * 1.2,
            line,
            { ...middle, size: type, weight: 720, fill: on },
          ),
        ),
      ]
    },
    jar: (at: number, { name, cpu: all, promised, lid }: Jar, { lost = false, refuses = false } = {}): Shape[] => [
      ...(promised ? [createRect(leftOf(at), floor - promised * cpu, w, promised * cpu, { r: 0, fill: faint })] : []),
      createPath(`M${leftOf(at)} ${floor - all * cpu}V${floor}H${leftOf(at) + w}V${floor - all * cpu}`, {
        stroke: lost ? red : ink,
        width: 5,
        cap: 'butt',
        ...(lost && { dash: '10 7' }),
      }),
      ...(lid
        ? [
            createRect(leftOf(at) - 8, floor - all * cpu - 27, w + 16, 28, { r: 3, fill: refuses ? red : ink }),
            write(middleOf(at), floor - all * cpu - 6, 'taint', { ...middle, size: 21, weight: 700, fill: paper }),
          ]
        : []),
      write(middleOf(at), floor + 28, name, { ...middle, size: 22, weight: 700, fill: lost ? red : ink }),
    ],
  }
}

const mine = { fill: kubelet }
const tried = { fill: getColour('kubelet', 'soft'), stroke: kubelet, dash: '8 5' }
const refused = { fill: getColour('failure', 'soft'), stroke: red, dash: '8 5' }
const onMine = getColour('kubelet', 'on')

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
            write(middleOf(at), floor - 70 + nth * 25, line, {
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

const toCpus = (quantity: number | string = 0) => toMilliValue(parseQuantity(quantity)) / 1000

/** The question: which of these nodes should B run on? */
export function drawNodeQuestion(
  language: Language,
  nodes: readonly NodeInput[],
  pod: PodInput,
  isPortrait = false,
): IllustrationFrame[] {
  const t = getMessages('illustrations.node-jars', language)
  const shown = nodes.map(({ name, cpu, used, requested = used, taints = [] }) => ({
    name,
    cpu: toCpus(cpu),
    promised: toCpus(requested?.cpu),
    lid: taints.length > 0,
    taint: taints[0]?.split(/[=:]/)[0],
  }))
  // The pod is drawn above the jars on the right.
  const getRoom = ({ lid }: Jar, at: number) => ((at + 0.87) / shown.length > 560 / 868 ? 220 : 316) - (lid ? 27 : 0)
  const scale = Math.min(39.5, ...shown.map((jar, at) => getRoom(jar, at) / jar.cpu))
  const { jar: drawJar, getCenterX, getTop, floor, width } = createJarLayout(shown.length, 344, scale, isPortrait)
  const note = { ...middle, size: 21, weight: isPortrait ? 450 : 600, fill: soft }
  const parts = shown.map((jar, at) => {
    const x = getCenterX(at)
    const requested = jar.promised * scale
    const free = (jar.cpu - jar.promised) * scale
    const taint = jar.taint && free >= 70 ? (jar.taint === 'gpu' ? t('gpu-only') : jar.taint).split('\n') : []
    const allocatable = t('allocatable', { count: jar.cpu }).replace(': ', isPortrait ? ':\n' : ': ')
    const labelY = getTop(jar) - (jar.lid ? 37 : 10) - (isPortrait ? 24 : 0)
    const areaWidth = width / shown.length - (isPortrait ? 0 : 6)
    const areaTop = isPortrait ? labelY - 21 : Math.max(1, labelY - 21)
    const choice = { x: x - areaWidth / 2, y: areaTop, width: areaWidth, height: floor + 38 - areaTop }
    return createPart(
      jar.name,
      [
        drawJar(at, jar),
        taint.map((line, nth) => write(x, floor - requested - Math.min(70, free - 28) + nth * 25, line, note)),
        requested >= 28 ? [write(x, floor - requested / 2 + 7.5, t('requested'), note)] : [],
        drawLines(x, labelY, allocatable, {
          ...middle,
          size: 20,
          weight: 650,
        }),
      ],
      { choice },
    )
  })
  const count = toCpus(pod.cpu)
  const height = Math.min(73, Math.max(40, count * scale - 6))
  const request = createPart('pod', [
    createRect(width - 308, 14, 286, height, { r: 3, ...mine }),
    write(width - 165, 23.5 + height / 2, t('pod-request', { count }), {
      ...middle,
      size: 26,
      weight: 720,
      fill: onMine,
    }),
  ])
  return [{ parts: [...parts, request] }]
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
              ? [write(middleOf(nth), topOf(one) - 14, t('full'), { ...middle, size: 22, weight: 750 })]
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
            write(502, 75, 'Pod B', { ...middle, size: 32, weight: 750 }),
            createPath('M600 22H859a9 9 0 0 1 9 9V97a9 9 0 0 1 -9 9H600z', { fill: scheduler }),
            createSymbol('kube-scheduler', 622, 46, 36, getColour('kube-scheduler', 'on')),
            write(674, 76, chosen, { size: 36, weight: 750, fill: getColour('kube-scheduler', 'on') }),
          ],
          { comes: 'right', ...(isPortrait && { at: [-26, 0], scale: 0.72 }) },
        ),
      ],
      caption: t('captions.choice.step-3'),
      isPrinted: true,
    },
  ]
}

/** The state in the evening: the example's pods on three nodes, and the old shop next to B. */
function createEveningParts(language: Language, floor: number, cpu: number, isPortrait: boolean) {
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
          write(leftOf(at) + w / 2, 328, 'Pending', { ...middle, size: 22, weight: 700, fill: red }),
        ]),
        createPart(
          'refusal',
          [
            write(0, 358, 'FailedScheduling', { size: 20, weight: 750, fill: red }),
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
