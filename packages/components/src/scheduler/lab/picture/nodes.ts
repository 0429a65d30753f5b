/** Draws a node: its jar with its pods, its lids, its name, what is requested of it, and its labels. */
import type { LabNode } from '#scenes/frames'
import type { Box, Motion, Shape } from '#scenes/shapes'
import type { JarItem } from '../../picture/jar-contents.ts'
import type { LabChart, LabContext } from './lab-context.ts'
import type { LabLane } from './lab-layout.ts'
import type { JarSize, PodBlock } from './stack-pods.ts'
import { centreLabel, CHANGE, fadeIn, LEAD, morph, slideIn, TRIP } from '#scenes/charts'
import { edge, ink, raised, round, soft } from '#scenes/shapes'
import { createItem, drawName, drawOutline, getAvailableLength, getItemBox, STYLES } from '../../picture/jars.ts'
import { listNameTexts, pickFittingText } from '../../picture/text.ts'
import { LINE_HEIGHT } from '../../picture/theme.ts'
import { createLid, createNodeLabel, listLidLines, selectLabels, selectLids, TAG_HEIGHT } from './node-tags.ts'
import { stackPods, sumAmounts } from './stack-pods.ts'
import { POD_LANDS_AT, POD_MOVES_AT } from './timing.ts'

const SLOT = { landscape: 25, portrait: 84 }
const POD_LENGTH = { landscape: 36, portrait: 118 }

const TEXT_PADDING = 6
/** A jar holds at least this many blocks, however small its node is. */
const MIN_SLOTS = 2

/** A pod that leaves is drawn as a victim is, but in grey. */
const LAB_STYLES: typeof STYLES = {
  ...STYLES,
  victim: { box: { fill: raised, stroke: edge, width: 1.5 }, text: { fill: soft }, isStruck: true },
}

function getJarSize({ canvas, charts, chart, layout }: LabContext, lane: LabLane, { allocatable }: LabNode): JarSize {
  const orientation = canvas.isPortrait ? 'portrait' : 'landscape'
  const slot = SLOT[orientation]
  const length = getAvailableLength(canvas, lane) - layout.lidSpace
  if (!chart.isScaled) return { rim: length, slot, podLength: POD_LENGTH[orientation] }

  const largest = Math.max(...charts.at(-1)!.nodes.map(node => node.allocatable))
  const rim = Math.max(Math.min(length, MIN_SLOTS * slot), largest && (length * allocatable) / largest)
  return { rim, slot, unit: allocatable && rim / allocatable, podLength: slot }
}

function createPodItem({ canvas, chart }: LabContext, { pods, from, to }: PodBlock, isIncoming: boolean): JarItem {
  const names = listNameTexts(pods.map(({ name }) => name))
  const count = sumAmounts(pods)
  const quantity = canvas.t('quantity', { unit: chart.unit, count })
  const leavingKind = pods.every(({ state }) => state === 'terminating') ? 'victim' : 'other'
  const item = { id: `pod/${pods[0]!.id}`, kind: isIncoming ? 'bound' : leavingKind, from, to } as const

  if (count === 0 || chart.unit === 'pods') return { ...item, texts: names }

  const texts = [...names.map(pod => canvas.t('pod-quantity', { pod, quantity })), ...names]
  return { ...item, texts, details: [quantity] }
}

/** If a pod's request doesn't fit after its name, a block that is tall enough has it on a second line. */
function createPodShapes({ canvas }: LabContext, item: JarItem, box: Box): Shape[] {
  const style = LAB_STYLES[item.kind].text
  const isWrapped =
    !canvas.isPortrait &&
    box.h >= 2 * LINE_HEIGHT &&
    pickFittingText(item.texts, box.w - TEXT_PADDING, style) !== item.texts[0]
  if (!isWrapped || !item.details) return createItem({ ...item, details: undefined }, box, LAB_STYLES)

  const middle = { ...box, y: box.y + box.h / 2 - LINE_HEIGHT, h: 2 * LINE_HEIGHT }
  const names = item.texts.slice(item.texts.length / 2)
  const [, ...labels] = createItem({ ...item, texts: names }, middle, LAB_STYLES)
  return [...createItem({ ...item, isBlank: true }, box, LAB_STYLES), ...labels]
}

function getPodMotion({ chart }: LabContext, box: Box, origin?: Box): Motion {
  if (origin) return slideIn(round(origin.x - box.x), round(origin.y - box.y), POD_MOVES_AT, TRIP)
  return chart.decision ? morph(0, CHANGE) : fadeIn(LEAD + CHANGE)
}

function drawPods(context: LabContext, lane: LabLane, size: JarSize, rows: ReadonlyMap<string, Box>): void {
  const { canvas, chart, layout } = context
  const occupants = chart.pods.filter(({ node, state }) => node === lane.name && state !== 'gone')
  const isIncoming = ({ name, state }: LabChart['pods'][number]) =>
    state === 'bound' && name === chart.decision?.pod.name
  const incoming = occupants.find(isIncoming)
  const ordered = occupants.toSorted((a, b) => a.arrival - b.arrival)

  for (const block of stackPods(ordered, size, incoming)) {
    const hasIncoming = incoming !== undefined && block.pods.includes(incoming)
    const item = createPodItem(context, block, hasIncoming)
    const box = getItemBox(canvas, lane, item)
    const origin = hasIncoming ? (rows.get(incoming.id) ?? layout.header) : undefined
    canvas.add(`${lane.name}/${item.id}`, box, createPodShapes(context, item, box), getPodMotion(context, box, origin))
  }
}

/** On a slide, the lids are on the jar's rim. On a phone, they are beside the name, like the labels. */
function drawTags(context: LabContext, lane: LabLane, node: LabNode, rim: number): void {
  const { canvas } = context
  let row = 0
  const takeRow = (): Box => ({ ...lane.tags, y: lane.tags.y + row++ * TAG_HEIGHT, h: TAG_HEIGHT - 1 })
  let from = rim

  for (const lid of selectLids(context, node)) {
    const lines = canvas.isPortrait ? [`${lid.taint}:${lid.effect}`] : listLidLines(lid, lane.jar.w)
    const to = from + lines.length * TAG_HEIGHT
    const box = canvas.isPortrait ? takeRow() : getItemBox(canvas, lane, { kind: 'lid', from, to })
    canvas.add(
      `${node.name}/lid/${lid.taint ?? ''}:${lid.effect ?? ''}`,
      box,
      createLid(context, lid, lines, box),
      fadeIn(LEAD),
    )
    from = to
  }

  for (const label of selectLabels(node)) {
    const box = takeRow()
    canvas.add(`${node.name}/label/${label.name}`, box, createNodeLabel(label, box), fadeIn(LEAD))
  }
}

function drawAmount(
  { canvas, chart, t }: LabContext,
  { amount: box }: LabLane,
  { name, requested, allocatable }: LabNode,
): void {
  if (!box) return

  const texts = [
    t('requested', { requested, quantity: canvas.t('quantity', { unit: chart.unit, count: allocatable }) }),
    canvas.t('amount', { requested, allocatable }),
  ]
  const label = centreLabel(box, pickFittingText(texts, box.w - TEXT_PADDING), { size: 18, fill: soft })
  canvas.add(`${name}/amount`, box, [label], fadeIn(chart.decision ? POD_LANDS_AT : LEAD))
}

/** `rows` has the pods' places in the list, from which they move to their nodes. */
export function drawNode(context: LabContext, lane: LabLane, rows: ReadonlyMap<string, Box>): void {
  const { canvas, chart } = context
  const node = chart.nodes.find(({ name }) => name === lane.name)!
  const size = getJarSize(context, lane, node)
  const motion = canvas.frame.index > 0 && fadeIn(LEAD)

  drawOutline(canvas, lane, { rim: size.rim, items: [] }, ink, motion)
  drawName(canvas, node, lane, ink, motion)
  drawAmount(context, lane, node)
  drawTags(context, lane, node, size.rim)
  drawPods(context, lane, size, rows)
}
