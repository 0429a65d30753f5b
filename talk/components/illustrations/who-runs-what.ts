import type { Shape } from '../../../src/kubernetes/view/draw/shapes.ts'
import type { Language } from '../../../src/locales/translate.ts'
import type { IllustrationFrame } from './frame-parts.ts'
import { HIGHLIGHT } from '../../../src/kubernetes/view/draw/charts/chart-builder.ts'
import {
  createPath,
  createRect,
  createSymbol,
  createText,
  edge,
  faint,
  getColour,
  ink,
  paper,
  round,
  soft,
  splitInTwoLines,
} from '../../../src/kubernetes/view/draw/shapes.ts'
import { measureText } from '../../../src/kubernetes/view/draw/text-metrics.ts'
import { getMessages } from '../../../src/locales/messages.ts'
import { DASH, drawBox, drawName } from './component-shapes.ts'
import { createPart } from './frame-parts.ts'
import { drawLines, drawMachine, drawPod, middle } from './shapes.ts'

/** Certified Kubernetes offerings by kind. A test checks them against talk/article/landscape.json. */
export const CERTIFIED_OFFERINGS = { managed: 62, distribution: 60, installer: 16 }

const ROWS = { 'apps': 162, 'nodes': 206, 'control-plane': 262, 'hardware': 342 }
const CONTROL_PLANE = ['kube-controller-manager', 'kube-scheduler', 'kube-apiserver', 'etcd'] as const

const LANDSCAPE_LAYOUT = {
  grid: { x: 152, pitch: 243, w: 229 },
  machine: { pitch: 67, w: 59, podRadius: 24 },
  symbols: { dx: 38, pitch: 43 },
  headingY: 38,
  examplesY: 63,
  bottom: 375,
  header: { baseline: 104, bottom: 116 },
} as const
const PORTRAIT_LAYOUT = {
  grid: { x: 116, pitch: 178, w: 174 },
  machine: { pitch: 48, w: 43, podRadius: 21 },
  symbols: { dx: 25, pitch: 33 },
  headingY: 14,
  examplesY: 39,
  bottom: 398,
  header: { baseline: 98, bottom: 130 },
} as const

/** Who runs each layer of a cluster, by kind of offering, followed by the article's two examples. */
export function drawWhoRunsWhat(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.who-runs-what', language)
  const { grid, machine, header, headingY, examplesY } = layout
  const getLeft = (column: number) => grid.x + column * grid.pitch
  const wrap = (text: string) => (isPortrait ? splitInTwoLines(text).join('\n') : text)

  /** The area that you run, from the top of some columns down to `bottom`. */
  function drawOwnArea(column: number, bottom: number, w: number = grid.w, top = 100): Shape {
    const style = { fill: getColour('kube-scheduler', 'soft'), stroke: HIGHLIGHT.fill, width: 3 }
    return createRect(getLeft(column) + 1.5, top, w - 3, bottom - top, style)
  }

  const wide = { x: getLeft(1), w: grid.pitch + grid.w }
  const note = { ...middle, size: 19, fill: soft }
  const areas = createPart('areas', [
    Object.entries(ROWS).flatMap(([key, y]) =>
      drawLines(isPortrait ? -14 : 0, y, wrap(t(`parts.${key}`)), {
        size: 19,
        weight: isPortrait ? 500 : 600,
        fill: soft,
      }),
    ),
    createRect(getLeft(0), 130, grid.w, layout.bottom - 129, { fill: faint }),
    drawOwnArea(0, 190),
    drawOwnArea(1, 292),
    drawOwnArea(2, 292),
  ])
  const columns = createPart(
    'columns',
    Object.keys(CERTIFIED_OFFERINGS).map((kind, column) => {
      const [x, centre] = [getLeft(column), getLeft(column) + grid.w / 2]
      const operator = wrap(t(`offers.${kind}.operator`))
      const operatorWidth = Math.max(...operator.split('\n').map(line => measureText(line, 20, 650)))
      const phoneX = round(centre - operatorWidth / 2 - 12)
      return [
        createText(centre, headingY, t(`offers.${kind}.name`), { ...middle, size: 25, weight: 720 }),
        ...(column ? drawLines(centre, examplesY, wrap(t(`offers.${kind}.examples`)), note) : []),
        createPath(`M${x} ${header.bottom}V86q0 -9 9 -9h${grid.w - 18}q9 0 9 9V${header.bottom}z`, {
          fill: HIGHLIGHT.fill,
        }),
        createRect(phoneX, 87, 11, 20, { r: 2, stroke: HIGHLIGHT.text, width: 2 }),
        createPath(`M${phoneX - 5} 92q-3 5 0 10m21 -10q3 5 0 10`, { stroke: HIGHLIGHT.text, width: 2 }),
        ...drawLines(phoneX + 27, header.baseline, operator, { size: 20, weight: 650, fill: HIGHLIGHT.text }),
        ...[...'ABC'].flatMap((letter, at) => [
          ...drawMachine(x + 18 + at * machine.pitch, 144, machine.w, 70, { width: 3 }),
          ...drawPod(x + 18 + machine.w / 2 + at * machine.pitch, 155, machine.podRadius, letter),
        ]),
        drawBox('kube-apiserver', { x: x + 17, y: 232, w: grid.w - 34, h: 45 }, 'idle').shape,
        ...CONTROL_PLANE.map((id, at) =>
          createSymbol(id, x + layout.symbols.dx + at * layout.symbols.pitch, 242, 25, getColour(id)),
        ),
      ]
    }),
  )
  const bareMetal = createPart(
    'bare-metal',
    [
      createRect(wide.x + 9, 304, wide.w - 18, layout.bottom - 312, { fill: ink }),
      drawName('node', [wide.x + wide.w / 2, 324], t('cases.bare-metal.name'), paper, 22),
      drawLines(wide.x + wide.w / 2, 356, wrap(t('cases.bare-metal.text')), {
        ...middle,
        size: isPortrait ? 19 : 18,
        fill: paper,
      }),
    ],
    { turn: 1 },
  )
  const examples = t('offers.managed.examples')
  const managed = createPart('managed', [createText(getLeft(0) + grid.w / 2, examplesY, examples, note)])
  // OVHcloud joins the managed offerings. The column's left is free, so the longer list extends there.
  const ovhcloud = t('cases.ovhcloud.name')
  const ovhcloudWidth = measureText(ovhcloud, isPortrait ? 22 : 19, 700) + 14
  const ovhcloudX = getLeft(0) + (grid.w - ovhcloudWidth) / (isPortrait ? 2 : 1)
  const remark = t.has('cases.ovhcloud.text') && t('cases.ovhcloud.text')
  const highlighted = createPart('with-ovhcloud', [
    createText(isPortrait ? getLeft(1) - 20 : ovhcloudX - 4, examplesY, `${examples},`, { ...note, anchor: 'end' }),
    createRect(ovhcloudX, 45, ovhcloudWidth, 26, { fill: ink }),
    createText(ovhcloudX + ovhcloudWidth / 2, 64, ovhcloud, { ...note, weight: 700, fill: paper }),
  ])
  const listed = createPart('all-managed', [
    createText(getLeft(0) + grid.w, 63, `${examples}, ${ovhcloud}`, { ...note, anchor: 'end' }),
  ])
  const ovhcloudRemark = createPart('ovhcloud-remark', [
    remark ? [createText(getLeft(0) + grid.w / 2, 369, `${ovhcloud} ${remark}`, { ...note, size: 18 })] : [],
  ])
  const provider = createPart('provider', [
    isPortrait
      ? [
          createSymbol('cloud-provider', getLeft(0) + grid.w / 2 - 13, 296, 26, ink),
          createText(getLeft(0) + grid.w / 2, 344, t('provider'), { ...middle, size: 22, weight: 650 }),
        ]
      : drawName('cloud-provider', [getLeft(0) + grid.w / 2, 336], t('provider'), ink, 22),
  ])
  const anyHardware = createPart('any-hardware', [
    createRect(wide.x + 1, 304, wide.w - 2, layout.bottom - 304, { stroke: edge, width: 1.5, dash: DASH }),
    createText(wide.x + wide.w / 2, 346, t('rented-or-owned'), { ...middle, size: 20, fill: soft }),
  ])
  const ownHardware = createPart(
    'own-hardware',
    [
      drawOwnArea(1, layout.bottom, wide.w, 292),
      // Opens the columns' floors.
      [1, 2].map(column =>
        createRect(getLeft(column) + 3, 282, grid.w - 6, 20, { r: 0, fill: getColour('kube-scheduler', 'soft') }),
      ),
      createPath(
        [wide.x + 1.5, wide.x + grid.w - 1.5, getLeft(2) + 1.5, wide.x + wide.w - 1.5]
          .map((x, at) => `M${x} 280V${at % 3 ? 292 : 304}`)
          .join(''),
        { stroke: HIGHLIGHT.fill, width: 3 },
      ),
    ],
    { comes: 'down' },
  )
  return [
    [areas, columns, managed, provider, anyHardware],
    [areas, columns, highlighted, ovhcloudRemark, provider, anyHardware],
    [areas, ownHardware, columns, listed, ovhcloudRemark, provider, bareMetal],
  ].map((parts, step) => ({
    parts,
    altText: t('description'),
    isPrinted: step !== 1,
  }))
}
