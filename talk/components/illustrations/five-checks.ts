import type { Shape } from '../../../src/kubernetes/view/draw/shapes.ts'
import type { Language } from '../../../src/locales/translate.ts'
import type { IllustrationFrame, IllustrationPart } from './frame-parts.ts'
import {
  apiServerFill,
  createCross,
  createPath,
  createRect,
  createSymbol,
  createTick,
  edge,
  getColour,
  ink,
  paper,
  red,
  soft,
  createText as write,
} from '../../../src/kubernetes/view/draw/shapes.ts'
import { getMessages } from '../../../src/locales/messages.ts'
import { createPart } from './frame-parts.ts'
import { drawArrow, drawPod, middle } from './shapes.ts'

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
const [wide, pitch, top, floor, end] = [118, 149, 118, 300, 757]
/** The top of the corridor. The questions are above it. */
const ceiling = 102
const getCenterX = (at: number) => 8 + at * pitch + wide / 2

/** Draws a stage as a gate with its question above. `ahead`: not reached yet. */
function drawGate(
  at: number,
  lines: readonly string[],
  name: readonly string[],
  state: 'ahead' | 'asks' | 'passed' | 'refuses',
): Shape[] {
  const x = getCenterX(at)
  const colour = state === 'refuses' ? red : state === 'ahead' ? edge : api
  const on = state === 'ahead' ? soft : getColour(state === 'refuses' ? 'failure' : 'kube-apiserver', 'on')
  const size = 21.5
  return [
    createRect(x - 70, 20, 140, 64, { r: 12, fill: state === 'ahead' ? paper : colour, stroke: colour, width: 2 }),
    createPath(`M${x - 11} 83h22l-11 15z`, { fill: colour }),
    ...lines.map((line, nth) => write(x, 47 + nth * 25, line, { ...middle, size, weight: 700, fill: on })),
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
    ...name.map((line, nth) => write(x, floor + 25 + nth * 22, line, { ...middle, size: 20, weight: 650 })),
  ]
}

/** Draws an object centred at `x`. If `on` is given, its field is highlighted with that text colour. */
function drawRequest(
  id: string,
  x: number,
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
    { at: [x, 168] },
  )
}

/** The API server's five request stages. One object is rejected; the other is mutated and stored in etcd. */
export function drawFiveChecks(language: Language): IllustrationFrame[] {
  const t = getMessages('illustrations.five-checks', language)
  const onApi = getColour('kube-apiserver', 'on')
  const corridor = createPart('corridor', [
    createRect(-80, ceiling, 1040, floor - ceiling, { r: 0, fill: apiServerFill }),
    createPath(`M-80 ${ceiling}H960M-80 ${floor}H960`, { stroke: api, width: 3, cap: 'butt' }),
  ])
  const drawEtcd = (keeps: boolean): IllustrationPart =>
    createPart(`etcd-${keeps}`, [
      createRect(end, ceiling, 203, floor - ceiling, { r: 0, fill: getColour('etcd', keeps ? undefined : 'soft') }),
      createSymbol('etcd', end + 18, floor - 46, 34, getColour('etcd', keeps ? 'on' : undefined)),
      write(end + 62, floor - 19, 'etcd', { size: 28, weight: 700, fill: getColour('etcd', keeps ? 'on' : undefined) }),
    ])
  const drawGates = (now?: number, refuses = false): IllustrationPart[] =>
    CHECKS.map((check, at) =>
      createPart(`gate-${at}`, [
        drawGate(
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
          drawArrow([getCenterX(0) + 42, 207], [end + 44, 207], edge, { width: 5, head: 11, dotted: true }),
          drawPod(getCenterX(0), 207, 40, 'B', 'coming'),
        ]),
      ],
    },
    {
      parts: [
        corridor,
        drawEtcd(false),
        ...drawGates(3, true),
        {
          ...drawRequest('web', getCenterX(3), 'web', t('negative-replicas'), red, getColour('failure', 'on')),
          comes: { from: 'translate(-100px, 168px)' },
        },
        createPart('refusal', [write(0, 381, facts.refusal, { size: 20.5, weight: 650, fill: red })], {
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
          ...drawRequest('pod', getCenterX(2), 'Pod B', third, api, onApi),
          comes: { from: 'translate(-100px, 168px)' },
        },
        createPart(
          'clue',
          [
            write(getCenterX(2), 380, t('clue', { seconds: facts.seconds }), {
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
            createPath(`M-80 222H${end - 34}`, { stroke: getColour('replicaset-controller'), width: 12, cap: 'butt' }),
            createPath(`M${end - 4} 222l-34 -25v50z`, { fill: getColour('replicaset-controller') }),
          ],
          { comes: 'right' },
        ),
        drawRequest('pod', end + 82, 'Pod B', third, getColour('etcd')),
        createPart(
          'number',
          [
            write(end + 80, 124, 'resourceVersion', { ...middle, size: 19, fill: getColour('etcd', 'on') }),
            write(end + 82, 160, String(facts.number), {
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
