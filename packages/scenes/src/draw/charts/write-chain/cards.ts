/** The cards on the board. What a step writes has its writer's colour. */
import type { ChainOwner, ChainPod } from '../../../frames/write-chain-types.ts'
import type { Motion } from '../../drawing-pieces.ts'
import type { Box, Shape } from '../../shapes.ts'
import type { LabelStyle } from '../chart-builder.ts'
import type { ChainStep } from './step.ts'
import { createPath, faint, getBoundingBox, getColour, soft } from '../../shapes.ts'
import { drawCard, drawPod, READY } from '../board-cards.ts'
import { centreLabel, createBox, createLabel, drawText, fillBox, getCentre, measureLabel } from '../chart-builder.ts'
import { fadeIn } from '../motion-presets.ts'
import { getColumn, getRowBox } from './layout.ts'
import { getWriteEnd, LINKS, ROWS } from './step.ts'

/** Lengths are in px, except the baseline's offset from the middle of its line, in em. */
const OWNER = { padding: 14, wordGap: 7, fieldWidth: 142, baselineOffset: 0.36 }
const POD = { radius: 24, kindShare: 0.48, fieldOverlap: 4 }
const FIELD_PADDING = 2

function getWriterColour({ activeRow }: ChainStep, row: number): string | undefined {
  return row === activeRow ? getColour(LINKS[row]!.writer) : undefined
}

/** What the step writes waits for the write to arrive. The previous step's colours fade at once. */
function getEntrance({ activeRow }: ChainStep, ...rows: number[]): Motion | false {
  return rows.includes(activeRow) && fadeIn(getWriteEnd(activeRow))
}

/** A value, on its writer's colour in the step that writes it. */
function drawField(step: ChainStep, row: number, box: Box, text: string, style: LabelStyle = {}): Shape[] {
  const size = step.layout.fontSize
  const fill = getWriterColour(step, row)
  const inner = createBox(box.x + FIELD_PADDING, box.y, box.w - 2 * FIELD_PADDING, box.h)
  if (!fill) return drawText(inner, text, { size, ...style })

  return [fillBox(box, { r: 3, fill }), ...drawText(inner, text, { size, fill: getColour(LINKS[row]!.writer, 'on') })]
}

function addOwnerCard(step: ChainStep, { kind, name, replicas }: ChainOwner, row: number): void {
  const { canvas, layout } = step
  const box = getRowBox(layout, row)
  const field = canvas.isPortrait
    ? createBox(box.x, box.y + box.h / 2, box.w, box.h / 2)
    : createBox(box.x + box.w - OWNER.fieldWidth, box.y, OWNER.fieldWidth, box.h)

  const kindStyle = { size: layout.fontSize, weight: 600, fill: soft }
  const left = box.x + OWNER.padding
  const baseline = box.y + field.h / 2 + OWNER.baselineOffset * layout.fontSize
  const nameLeft = left + measureLabel(kind, kindStyle) + OWNER.wordGap

  const contents = [
    createLabel(left, baseline, kind, kindStyle),
    createLabel(nameLeft, baseline, name, { size: layout.fontSize, weight: 700 }),
    ...drawField(step, row, field, canvas.t('chain.replicas', { replicas })),
  ]
  const card = drawCard(box, { border: getWriterColour(step, row) }, contents)
  canvas.add(`card/${kind}`, box, card, getEntrance(step, row))
}

/** Divides the top of a pod's card between its kind and its hexagon. */
function splitHead({ x, y, w, h }: Box, isPortrait: boolean): { kind: Box; hexagon: Box } {
  if (isPortrait) return { kind: createBox(x, y + 10, w, 28), hexagon: createBox(x, y + 38, w, h - 38) }

  const kindWidth = POD.kindShare * w
  return {
    kind: createBox(x + 4, y + 3, kindWidth, h),
    hexagon: createBox(x + kindWidth, y + 3, w - kindWidth - 4, h),
  }
}

function addPodCard(step: ChainStep, pod: ChainPod, index: number): void {
  const { canvas, chart, layout } = step
  const getCell = (row: number) => getColumn(getRowBox(layout, row), index, chart.pods.length, layout.podGap)
  const head = getCell(ROWS.pods)
  const box = getBoundingBox([head, getCell(ROWS.status)])
  const statusTop = getCell(ROWS.status).y - POD.fieldOverlap
  const nodeTop = getCell(ROWS.node).y - POD.fieldOverlap
  const node = createBox(box.x, nodeTop, box.w, statusTop - nodeTop)
  const status = createBox(box.x, statusTop, box.w, box.y + box.h - statusTop)

  const { kind, hexagon } = splitHead(head, canvas.isPortrait)
  const card = drawCard(box, { border: getWriterColour(step, ROWS.pods) }, [
    centreLabel(kind, 'Pod', { size: layout.fontSize, weight: 600, fill: soft }),
    createPath(`M${box.x} ${nodeTop}h${box.w}M${box.x} ${statusTop}h${box.w}`, { stroke: faint, width: 1.5 }),
  ])
  canvas.add(`card/${pod.name}`, box, card, getEntrance(step, ROWS.pods))

  const isReady = pod.status === READY.text
  const unset = { size: layout.pendingFontSize, weight: 500, fill: soft }
  const addDetail = (id: string, row: number, place: Box, shapes: Shape[]) =>
    canvas.add(`card/${pod.name}/${id}`, place, shapes, getEntrance(step, ROWS.pods, row))

  const symbol = drawPod(getCentre(hexagon), POD.radius, pod.name, isReady ? 'ready' : 'pending')
  const nodeField = drawField(step, ROWS.node, node, pod.node ?? canvas.t('chain.no-node'), pod.node ? {} : unset)
  const statusField = drawField(step, ROWS.status, status, pod.status, isReady ? { fill: READY.colour } : unset)
  addDetail('symbol', ROWS.status, hexagon, symbol)
  addDetail('node', ROWS.node, node, nodeField)
  addDetail('status', ROWS.status, status, statusField)
}

export function addCards(step: ChainStep): void {
  step.chart.owners.forEach((owner, row) => addOwnerCard(step, owner, row))
  step.chart.pods.forEach((pod, index) => addPodCard(step, pod, index))
}
