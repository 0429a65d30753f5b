import type { IllustrationFrame, IllustrationPart, Language, Shape } from '#kubernetes/drawing'
import {
  apiServerFill,
  createCross,
  createPart,
  createPath,
  createRect,
  createSymbol,
  createTick,
  defineIllustration,
  edge,
  getColour,
  getMessages,
  ink,
  paper,
  red,
  soft,
  splitInTwoLines,
  createText as write,
} from '#kubernetes/drawing'
import { drawArrow, drawLines, drawPod, middle } from './shapes.ts'

const CHECKS = ['authentication', 'authorization', 'mutating-admission', 'validation', 'validating-admission']

/**
 * The API server's error for the first object, the toleration it adds to the second, and that one's resourceVersion.
 */
export const facts = {
  refusal: 'spec.replicas: Invalid value: -1: must be greater than or equal to 0',
  seconds: 300,
  number: 74,
}

const api = getColour('kube-apiserver')
type Layout = typeof LANDSCAPE_LAYOUT | typeof PORTRAIT_LAYOUT

/** Returns the middle of a gate's top edge. */
function getGatePosition({ gate, pitch }: Layout, index: number): [x: number, y: number] {
  return [gate.x + index * pitch.x, gate.y + index * pitch.y]
}

/** Draws a stage as a gate with its question. `ahead`: not reached yet. */
function drawGate(
  layout: Layout,
  at: number,
  lines: readonly string[],
  name: readonly string[],
  state: 'ahead' | 'asks' | 'passed' | 'refuses',
): Shape[] {
  const [x, top] = getGatePosition(layout, at)
  const wide = layout.gate.w
  const floor = top + layout.gate.h
  const bubble = { x: x + layout.bubble.dx, y: top + layout.bubble.dy }
  const colour = state === 'refuses' ? red : state === 'ahead' ? edge : api
  const on = state === 'ahead' ? soft : getColour(state === 'refuses' ? 'failure' : 'kube-apiserver', 'on')
  const size = 21.5
  return [
    createRect(bubble.x - 70, bubble.y, 140, 64, {
      r: 12,
      fill: state === 'ahead' ? paper : colour,
      stroke: colour,
      width: 2,
    }),
    createPath(`M${x + layout.tail.dx} ${top + layout.tail.dy}${layout.tail.path}`, { fill: colour }),
    ...lines.map((line, nth) =>
      write(bubble.x, bubble.y + 27 + nth * 25, line, { ...middle, size, weight: 700, fill: on }),
    ),
    createPath(
      `M${x - wide / 2} ${floor}V${top + 10}a10 10 0 0 1 10 -10H${x + wide / 2 - 10}a10 10 0 0 1 10 10V${floor}`,
      {
        stroke: colour,
        width: state === 'refuses' ? 12 : 7,
        cap: 'butt',
      },
    ),
    ...(state === 'passed'
      ? [
          createPath(`M${x - 16} ${top}a16 16 0 1 1 32 0a16 16 0 1 1 -32 0z`, {
            fill: api,
            stroke: apiServerFill,
            width: 3,
          }),
          createTick(x + 1, top + 1, getColour('kube-apiserver', 'on'), 15),
        ]
      : []),
    ...(state === 'refuses' ? createCross(x, top, 19) : []),
    ...name.map((line, nth) =>
      write(x + layout.name.dx, top + layout.name.dy + nth * 22, line, { ...middle, size: 20, weight: 650 }),
    ),
  ]
}

/** Draws an object centred below `position`. If `on` is given, its field is highlighted with that text colour. */
function drawRequest(
  id: string,
  position: readonly [number, number],
  head: string,
  caption: string,
  colour: string,
  on?: string,
): IllustrationPart {
  return createPart(
    id,
    [
      createRect(-72, 0, 144, 78, { r: 8, fill: paper, stroke: colour, width: 4 }),
      write(0, 33, head, { ...middle, size: 27, weight: 750 }),
      ...(on ? [createRect(-70, 44, 140, 32, { r: 0, fill: colour })] : []),
      write(0, 67, caption, { ...middle, size: 20, weight: on ? 700 : 500, fill: on ?? ink }),
    ],
    { at: position },
  )
}

const LANDSCAPE_LAYOUT = {
  band: { x: -80, y: 102, w: 1040, h: 198 },
  walls: 'M-80 102H960M-80 300H960',
  gate: { x: 67, y: 118, w: 118, h: 182 },
  pitch: { x: 149, y: 0 },
  bubble: { dx: 0, dy: -98 },
  tail: { dx: -11, dy: -35, path: 'h22l-11 15z' },
  name: { dx: 0, dy: 207 },
  requestOffset: 50,
  pod: { x: 67, y: 207 },
  ahead: { from: [109, 207], to: [801, 207] },
  way: { line: 'M-80 222H723', head: 'M753 222l-34 -25v50z' },
  etcd: { x: 757, y: 102, w: 203, h: 198 },
  stored: [839, 168],
  version: { x: 837, y: 124 },
  note: { x: 365, y: 380 },
} as const
const PORTRAIT_LAYOUT = {
  band: { x: 170, y: 0, w: 220, h: 596 },
  walls: 'M170 0V596M390 0V596',
  gate: { x: 280, y: 20, w: 176, h: 88 },
  pitch: { x: 0, y: 116 },
  bubble: { dx: -200, dy: 12 },
  tail: { dx: -131, dy: 33, path: 'v22l15 -11z' },
  name: { dx: 196, dy: 42 },
  requestOffset: 20,
  pod: { x: 280, y: 70 },
  ahead: { from: [280, 116], to: [280, 630] },
  way: { line: 'M320 0V562', head: 'M320 592l-25 -34h50z' },
  etcd: { x: 10, y: 596, w: 540, h: 90 },
  stored: [280, 602],
  version: { x: 452, y: 630 },
  note: { x: 280, y: 709 },
} as const

/** The API server's five request stages. One object is rejected; the other is mutated and stored in etcd. */
export function drawFiveChecks(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.five-checks', language)
  const onApi = getColour('kube-apiserver', 'on')
  const { band, etcd, stored, version, pod, way } = layout
  const getRequestPosition = (index: number): [number, number] => {
    const [x, y] = getGatePosition(layout, index)
    return [x, y + layout.requestOffset]
  }
  const refusal = isPortrait ? splitInTwoLines(facts.refusal).join('\n') : facts.refusal

  const corridor = createPart('corridor', [
    createRect(band.x, band.y, band.w, band.h, { r: 0, fill: apiServerFill }),
    createPath(layout.walls, { stroke: api, width: 3, cap: 'butt' }),
  ])
  const drawEtcd = (keeps: boolean): IllustrationPart =>
    createPart(`etcd-${keeps}`, [
      createRect(etcd.x, etcd.y, etcd.w, etcd.h, { r: 0, fill: getColour('etcd', keeps ? undefined : 'soft') }),
      createSymbol('etcd', etcd.x + 18, etcd.y + etcd.h - 46, 34, getColour('etcd', keeps ? 'on' : undefined)),
      write(etcd.x + 62, etcd.y + etcd.h - 19, 'etcd', {
        size: 28,
        weight: 700,
        fill: getColour('etcd', keeps ? 'on' : undefined),
      }),
    ])
  const drawGates = (now?: number, refuses = false): IllustrationPart[] =>
    CHECKS.map((check, at) =>
      createPart(`gate-${at}`, [
        drawGate(
          layout,
          at,
          t(`checks.${check}.question`).split('\n'),
          t(`checks.${check}.name`).split('\n'),
          now === undefined ? 'asks' : at > now ? 'ahead' : at < now ? 'passed' : refuses ? 'refuses' : 'asks',
        ),
      ]),
    )
  const third = t('toleration')
  return [
    {
      parts: [
        corridor,
        drawEtcd(false),
        ...drawGates(),
        createPart('ahead', [
          drawArrow(layout.ahead.from, layout.ahead.to, edge, { width: 5, head: 11, dotted: true }),
          drawPod(pod.x, pod.y, 40, 'B', 'coming'),
        ]),
      ],
    },
    {
      parts: [
        corridor,
        drawEtcd(false),
        ...drawGates(3, true),
        {
          ...drawRequest('web', getRequestPosition(3), 'web', t('negative-replicas'), red, getColour('failure', 'on')),
          comes: { from: 'translate(-100px, 168px)' },
        },
        createPart('refusal', [drawLines(0, layout.note.y + 1, refusal, { size: 20.5, weight: 650, fill: red })], {
          typed: true,
          turn: 1,
        }),
      ],
      isPrinted: true,
    },
    {
      parts: [
        corridor,
        drawEtcd(false),
        ...drawGates(2),
        {
          ...drawRequest('pod', getRequestPosition(2), 'Pod B', third, api, onApi),
          comes: { from: 'translate(-100px, 168px)' },
        },
        createPart(
          'clue',
          [
            write(layout.note.x, layout.note.y, t('clue', { seconds: facts.seconds }), {
              ...middle,
              size: 26,
              weight: 720,
              fill: api,
            }),
          ],
          { turn: 1 },
        ),
      ],
      isPrinted: true,
    },
    {
      parts: [
        corridor,
        drawEtcd(true),
        ...drawGates(5),
        createPart(
          'way',
          [
            createPath(way.line, { stroke: getColour('replicaset-controller'), width: 12, cap: 'butt' }),
            createPath(way.head, { fill: getColour('replicaset-controller') }),
          ],
          { comes: 'right' },
        ),
        drawRequest('pod', stored, 'Pod B', third, getColour('etcd')),
        createPart(
          'number',
          [
            write(version.x, version.y, 'resourceVersion', { ...middle, size: 19, fill: getColour('etcd', 'on') }),
            write(version.x + 2, version.y + 36, String(facts.number), {
              ...middle,
              size: 40,
              weight: 750,
              fill: getColour('etcd', 'on'),
            }),
          ],
          { turn: 1 },
        ),
      ],
      isPrinted: true,
    },
  ]
}

export default defineIllustration({ clicks: 3, portraitBox: [0, 0, 560, 740], isFullBleed: true, draw: drawFiveChecks })
