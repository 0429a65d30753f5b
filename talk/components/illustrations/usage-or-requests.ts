import type { IllustrationFrame, Language, Shape } from '#kubernetes/drawing'
import {
  createCross,
  createPart,
  createPath,
  createRect,
  createText,
  defineIllustration,
  faint,
  getColour,
  getMessages,
  ink,
  moveParts,
  round,
} from '#kubernetes/drawing'
import { DASH, drawTickBadge } from './component-shapes.ts'
import { drawMachine, drawPod, middle } from './shapes.ts'

/** The usage is an example. */
const NODES = [
  { name: 'node-1', cpu: 4, requested: 2, usage: 0.9 },
  { name: 'node-3', cpu: 2, requested: 2, usage: 0 },
]
const POD_CPU = 2
const JAR = { w: 168, pitch: 208, floor: 348, cpuHeight: 67 }
const REQUESTS_LEFT = 482

const getTop = (cpu: number) => JAR.floor - cpu * JAR.cpuHeight

/** A busy node that has room next to an idle one that is full: the scheduler counts requests, not usage. */
export function drawUsageOrRequests(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.usage-or-requests', language)
  const hue = getColour('kube-scheduler')
  const mapNodes = (left: number, draw: (node: (typeof NODES)[number], x: number, centre: number) => Shape[]) =>
    NODES.map((node, at) => draw(node, left + at * JAR.pitch, left + at * JAR.pitch + JAR.w / 2))
  const drawJars = (left: number) =>
    mapNodes(left, ({ name, cpu }, x, centre) => [
      ...drawMachine(x, getTop(cpu), JAR.w, cpu * JAR.cpuHeight, { width: 3.5 }),
      createPath(Array.from({ length: cpu }, (_, at) => `M${x} ${getTop(at + 1) + 1}h10`).join(''), {
        stroke: ink,
        width: 2,
      }),
      createText(centre, JAR.floor + 27, `${name} · ${t('cpus', { count: cpu })}`, {
        ...middle,
        size: 20,
        weight: 600,
      }),
    ])
  const usage = createPart('usage', [
    createText(0, 50, t('usage'), { size: 25, weight: 680 }),
    ...mapNodes(2, ({ cpu, usage }, x, centre) => {
      const colour = usage ? getColour('kubectl', 'on') : ink
      const baseline = round(getTop(cpu * (usage || 1)) / 2 + JAR.floor / 2)
      const waves = `M${x} ${round(getTop(cpu * usage))}q14 -9 28 0t28 0t28 0t28 0t28 0t28 0V${JAR.floor}H${x}z`
      return [
        ...(usage ? [createPath(waves, { fill: getColour('kubectl') })] : []),
        createText(centre, baseline, t('percent', { value: usage * 100 }), {
          ...middle,
          size: 46,
          weight: 750,
          fill: colour,
        }),
        createText(centre, baseline + 32, t('used'), { ...middle, size: 22, fill: colour }),
      ]
    }),
    ...drawJars(2),
    isPortrait ? [] : createPath('M432 28V378', { stroke: faint, width: 1.5 }),
  ])
  const pod = createPart('pod', [
    drawPod(668, 176, 84, 'B', 'coming'),
    createText(668, 304, t('pod-request', { count: POD_CPU }), {
      ...middle,
      size: 26,
      weight: 680,
      fill: getColour('kubelet'),
    }),
  ])
  const requests = [
    createPart(
      'requested',
      mapNodes(REQUESTS_LEFT, ({ requested }, x, centre) => [
        createRect(x, getTop(requested), JAR.w, requested * JAR.cpuHeight, { r: 0, fill: faint }),
        createText(centre, getTop(requested / 2) - 2, t('cpus', { count: requested }), {
          ...middle,
          size: 25,
          weight: 700,
        }),
        createText(centre, getTop(requested / 2) + 25, t('requested'), { ...middle, size: 22 }),
      ]),
      { comes: { from: 'translateY(-90px)' }, turn: 1 },
    ),
    createPart('requests', [
      createText(REQUESTS_LEFT - 2, 50, t('requests'), { size: 25, weight: 680, fill: hue }),
      ...drawJars(REQUESTS_LEFT),
    ]),
  ]
  const free = createPart(
    'free',
    mapNodes(REQUESTS_LEFT, ({ cpu, requested }, _, centre) => [
      createText(centre, getTop(3) + 10, t('free', { count: cpu - requested }), {
        ...middle,
        size: 31,
        weight: 750,
        fill: hue,
      }),
    ]),
    { turn: 2 },
  )
  const trials = createPart(
    'trials',
    mapNodes(REQUESTS_LEFT, ({ cpu, requested }, x, centre) => {
      const fits = requested + POD_CPU <= cpu
      const [owner, top] = [fits ? 'kube-scheduler' : 'failure', getTop(requested + POD_CPU)] as const
      const colour = getColour(owner)
      const style = { fill: getColour(owner, 'soft'), stroke: colour, width: 2.5, dash: DASH }
      return [
        createRect(x + 6, top + 1, JAR.w - 12, POD_CPU * JAR.cpuHeight - 6, style),
        ...drawPod(centre, top + 52, 35, 'B', 'coming'),
        createText(centre, top + 116, fits ? t('fits') : 'Insufficient cpu', {
          ...middle,
          size: 19,
          weight: isPortrait ? 450 : 680,
          fill: colour,
        }),
        ...(fits ? drawTickBadge([x + JAR.w - 9, top + 3], owner) : createCross(x + JAR.w - 9, top + 3, 16)),
      ]
    }),
    { comes: { from: 'translateY(-50px)' } },
  )
  return [[pod], [...requests, free], [...requests, trials]].map((parts, step) => ({
    parts: [usage, ...moveParts(parts, isPortrait ? [2 - REQUESTS_LEFT, 368] : [0, 0])],
    altText: t(step ? 'descriptions.requests' : 'descriptions.usage'),
  }))
}

export default defineIllustration({ clicks: 2, portraitBox: [-10, 26, 410, 724], draw: drawUsageOrRequests })
