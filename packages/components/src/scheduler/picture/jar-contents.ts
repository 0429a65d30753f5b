/** Lists what is in and on a node's jar. Positions are distances from the jar's floor. */
import type { ChartCanvas } from '#scenes/charts'
import type { CandidateNode, NodePod, SchedulingChart } from '#scenes/frames'
import { measureLabel } from '#scenes/charts'
import { getRejection, NODE_UNSCHEDULABLE, stripPrefix } from '../script/scheduler-filters.ts'
import {
  BALANCED_ALLOCATION,
  findDecidingAdvantage,
  isBoundTo,
  RESOURCES_FIT,
  TAINT_TOLERATION,
} from '../script/scheduler-plugins.ts'
import { isScored } from './rows.ts'
import { formatAmount, formatTaint, listNameTexts } from './text.ts'
import { LINE_HEIGHT } from './theme.ts'

export interface JarItem {
  id: string
  /**
   * `trial` and `refused` are where the pod would go, `evicted` is a victim that has left,
   * and `intolerant` a pod that a taint evicts.
   */
  kind:
    | 'other'
    | 'match'
    | 'victim'
    | 'trial'
    | 'refused'
    | 'bound'
    | 'lid'
    | 'softLid'
    | 'capacity'
    | 'evicted'
    | 'intolerant'
  /** From the fullest wording to the shortest. */
  texts: readonly string[]
  /** The texts of a second line. */
  details?: readonly string[]
  /** The running pods that it stands for. */
  names?: readonly string[]
  from: number
  to: number
  /** It is too small for its text. */
  isBlank?: boolean
  /** It names a blank block. */
  isLabel?: boolean
}

export interface JarContents {
  rim: number
  /** The length of one unit of the resource. Missing if the jar isn't to scale. */
  unit?: number
  items: JarItem[]
}

export interface JarScale {
  /** The length of the largest jar. */
  length: number
  slot: number
  /** The largest allocatable amount of each resource. Missing if the jars aren't to scale. */
  largest?: ReadonlyMap<string, number>
  /** How many pods a jar has room for if it isn't to scale. */
  podCount: number
}

type Block = Pick<JarItem, 'id' | 'kind' | 'texts' | 'details' | 'names'> & { length: number }

/** The length of a block that has room for a name. */
export const SLOT = { landscape: 26, portrait: 76 }

const PORTRAIT_TEXT = { maxWidth: 104, maxLidWidth: 170, padding: 10 }
const MIN_BLOCK_LENGTH = 6
const MIN_RIM = 10
/** By how much the small pods of a jar may grow in all, so that their names fit. */
const MAX_GROWTH = SLOT.landscape
/** How far a pod that doesn't fit is drawn above its jar, as a share of the largest jar. */
const MAX_OVERFLOW = 0.6
/** With these, the pod doesn't get into the jar. */
const CLOSING_PLUGINS = [NODE_UNSCHEDULABLE, TAINT_TOLERATION]

/** Whether resources rule out a node, or else choose among the nodes where no rule about other pods does. */
export function isDecidedByResources(charts: readonly SchedulingChart[]): boolean {
  const rejections = charts.flatMap(({ nodes }) => nodes.flatMap(node => getRejection(node)?.plugin ?? []))
  if (rejections.includes(RESOURCES_FIT)) return true
  if (charts.some(({ podRules, target }) => target || podRules?.length)) return false

  const deciding = findDecidingAdvantage(charts[0]!)?.plugin
  return deciding ? deciding === RESOURCES_FIT || deciding === BALANCED_ALLOCATION : rejections.length === 0
}

export function listJarContents(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  node: CandidateNode,
  scale: JarScale,
): JarContents {
  const { name, allocatable, request, unit: unitName } = node.resource
  const unit = scale.largest && scale.length / (scale.largest.get(name) || request || 1)
  const rim = unit === undefined ? scale.length : Math.max(MIN_RIM, allocatable * unit)

  const pods = listOccupants(canvas, node)
  const evicted = node.victims && isBoundTo(chart, node) ? pods.filter(pod => pod.isVictim) : []
  const staying = pods.filter(pod => !evicted.includes(pod))
  const blocks =
    unit === undefined
      ? listPodBlocks(canvas, chart, node, staying, scale)
      : listScaledBlocks(canvas, chart, node, staying, unit, scale)

  const incoming = createIncomingBlock(canvas, chart, node, unit, scale)
  const limit = rim + Math.max(MAX_OVERFLOW * scale.length, scale.slot)
  const items = stack([], incoming ? [...blocks, incoming] : blocks, 0, limit).map(item =>
    item.to - item.from < Math.min(scale.slot, getTextLength(canvas, item.texts.at(-1)!)) - 0.5
      ? { ...item, isBlank: true }
      : item,
  )

  // On top of a pod that sticks out, a lid would suggest that it fits, and a bare capacity that it is that large.
  const sticksOut = unit !== undefined && items.some(({ kind, to }) => kind === 'refused' && to > rim)
  const above = sticksOut ? [] : listLids(canvas, node)
  const capacity = canvas.t('quantity', { unit: unitName, count: allocatable })
  if (unit !== undefined && !canvas.isPortrait)
    above.push({
      id: 'capacity',
      kind: 'capacity',
      texts: [sticksOut ? canvas.t('maximum', { quantity: capacity }) : capacity],
    })
  if (evicted.length > 0) above.push({ id: 'victims', kind: 'evicted', texts: listPodTexts(canvas, chart, evicted) })
  if (node.evicted?.length)
    above.push({ id: 'evicted', kind: 'intolerant', texts: listEvictedTexts(canvas, node.evicted) })

  const labelled = stack(items, listLabels(canvas, items))
  const aboveBlocks = above.map(block => ({
    ...block,
    length: getTextLength(canvas, block.texts[0]!, block.id === 'taint') + (block.details ? LINE_HEIGHT : 0),
  }))
  return { rim, unit, items: stack(labelled, aboveBlocks, rim) }
}

/** How much of a jar's length a text takes. On a phone, that is its width. */
function getTextLength({ isPortrait }: ChartCanvas, text: string, isLid = false): number {
  if (!isPortrait) return SLOT.landscape

  const maxWidth = isLid ? PORTRAIT_TEXT.maxLidWidth : PORTRAIT_TEXT.maxWidth
  return Math.min(maxWidth, measureLabel(text, { size: 18, weight: 700 }) + PORTRAIT_TEXT.padding)
}

/** Adds blocks on top of the items, from `start` at the lowest. No block reaches much past `limit`. */
function stack(items: readonly JarItem[], blocks: readonly Block[], start = 0, limit = Infinity): JarItem[] {
  const stacked = [...items]

  for (const { length, ...block } of blocks) {
    const from = Math.max(start, stacked.at(-1)?.to ?? 0)
    stacked.push({ ...block, from, to: from + Math.max(MIN_BLOCK_LENGTH, Math.min(length, limit - from)) })
  }

  return stacked
}

/** Released scenes have only the names of the replicas and the victims, and the sum of the requests. */
function listOccupants(
  { t }: ChartCanvas,
  { occupants, replicas = [], victims, resource }: CandidateNode,
): readonly NodePod[] {
  if (occupants) return occupants

  const pods: NodePod[] = replicas.map(name => ({ name, amount: resource.request, priority: 0, isMatch: true }))
  if (victims) {
    const name = t('victims', { kind: victims.kind, names: victims.names })
    pods.push({ name, amount: victims.requested, priority: 0, isMatch: false, isVictim: true })
  }

  const amount = pods.reduce((rest, pod) => rest - pod.amount, resource.requested)
  return amount > 0 ? [{ amount, priority: 0, isMatch: false }, ...pods] : pods
}

function getKind({ victims }: CandidateNode, { isMatch, isVictim }: NodePod): JarItem['kind'] {
  if (isVictim && victims) return 'victim'
  return isMatch ? 'match' : 'other'
}

function listPodTexts(
  { t }: ChartCanvas,
  chart: SchedulingChart,
  pods: readonly NodePod[],
  quantity?: string,
): string[] {
  const names = pods.flatMap(({ name }) => name ?? [])
  if (names.length === 0) return [t('requested'), t('others')]
  if (names.length < pods.length) return listNameTexts([...names, t('others')])

  const [{ name, priority }] = pods as [NodePod]
  const hasPriority = pods.length === 1 && (chart.pod.priority || priority)
  return [
    ...(hasPriority ? [t('with-priority', { name: name!, priority }), `${name} (${priority})`] : []),
    ...(quantity ? listNameTexts(names).map(pod => t('pod-quantity', { pod, quantity })) : []),
    ...listNameTexts(names),
  ]
}

function listEvictedTexts({ t }: ChartCanvas, names: readonly string[]): string[] {
  return [...listNameTexts(names), String(names.length)].map(pods => t('evicted', { pods, count: names.length }))
}

function createPodBlock(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  node: CandidateNode,
  pods: NodePod[],
  length: number,
  quantity?: string,
): Block {
  const id = `pod/${pods.map(({ name }) => name ?? '').join()}`
  const names = pods.flatMap(({ name }) => name ?? [])
  return { id, kind: getKind(node, pods[0]!), texts: listPodTexts(canvas, chart, pods, quantity), names, length }
}

/** Groups pods by how they are drawn, from the floor: others, those that a rule matches, and possible victims. */
function listLayers(pods: readonly NodePod[]): NodePod[][] {
  const getLayer = ({ isVictim, isMatch }: NodePod) => (isVictim ? 2 : Number(isMatch))
  return [0, 1, 2].map(layer => pods.filter(pod => getLayer(pod) === layer)).filter(layer => layer.length > 0)
}

/** What named pods request in all. A replica's request is on the card. */
function formatRequest({ t }: ChartCanvas, { resource }: CandidateNode, pods: readonly NodePod[]): string | undefined {
  const amount = pods.reduce((sum, pod) => sum + pod.amount, 0)
  if (resource.name === 'pods' || amount === 0 || pods.some(({ isMatch }) => isMatch)) return undefined
  return formatAmount(t, resource.unit, amount)
}

/**
 * Below a larger block, a small one has no room for a label above it, so it grows to hold its name. If that would distort
 * the jar, or make the incoming pod seem not to fit, the small pods of each layer share a block.
 */
function listScaledBlocks(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  node: CandidateNode,
  pods: readonly NodePod[],
  unit: number,
  { slot, length }: JarScale,
): Block[] {
  const isLarge = ({ amount }: NodePod) => amount * unit >= slot
  const getLength = (group: readonly NodePod[]) => group.reduce((sum, { amount }) => sum + amount * unit, 0)
  const createBlock = (group: NodePod[]) =>
    createPodBlock(canvas, chart, node, group, getLength(group), formatRequest(canvas, node, group))

  const groups = listLayers(pods.filter(({ name, amount, isVictim }) => name || amount > 0 || isVictim))
    .flatMap(layer => [...layer.filter(isLarge).map(pod => [pod]), layer.filter(pod => !isLarge(pod))])
    .filter(group => group.length > 0)
  const shared = groups.map(createBlock)
  const separate = pods.length * slot <= length ? groups.flat().map(pod => createBlock([pod])) : shared

  const incomingLength = node.resource.request * unit
  const free = node.resource.allocatable * unit - getLength(pods)
  const maxGrowth = Math.min(MAX_GROWTH, free >= incomingLength ? free - incomingLength : free)
  const grow = (blocks: Block[]) => growCoveredBlocks(blocks, incomingLength, slot, maxGrowth)

  return grow(separate) ?? grow(shared) ?? shared
}

/** Returns undefined if the blocks would grow by more than `maxGrowth`, or if several stay too small for their names. */
function growCoveredBlocks(
  blocks: readonly Block[],
  incomingLength: number,
  slot: number,
  maxGrowth: number,
): Block[] | undefined {
  const coveredCount = [...blocks.map(({ length }) => length), incomingLength].findLastIndex(length => length >= slot)
  const grown = blocks.map((block, index) =>
    index < coveredCount && block.length > 0 && block.names!.length > 0
      ? { ...block, length: Math.max(slot, block.length) }
      : block,
  )
  const growth = grown.reduce((sum, { length }, index) => sum + length - blocks[index]!.length, 0)

  return growth <= maxGrowth && grown.filter(({ length }) => length < slot).length <= 1 ? grown : undefined
}

function getPodLength({ length, slot, podCount }: JarScale): number {
  return Math.max(slot, length / podCount)
}

/** Leaves room for the incoming pod. Those that don't fit share the lowest block of their layer. */
function listPodBlocks(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  node: CandidateNode,
  pods: readonly NodePod[],
  scale: JarScale,
): Block[] {
  const length = getPodLength(scale)
  const layers = listLayers(pods)
  const groups: NodePod[][] = []
  let spareCount = Math.max(0, Math.floor(scale.length / length + 0.01) - 1 - layers.length)

  for (const layer of layers.toReversed()) {
    const sharedCount = Math.max(1, layer.length - spareCount)
    spareCount -= layer.length - sharedCount
    groups.unshift(layer.slice(0, sharedCount), ...layer.slice(sharedCount).map(pod => [pod]))
  }

  return groups.map(group => createPodBlock(canvas, chart, node, group, length))
}

function createIncomingBlock(
  { t }: ChartCanvas,
  chart: SchedulingChart,
  node: CandidateNode,
  unit: number | undefined,
  scale: JarScale,
): Block | undefined {
  const kind = getIncomingKind(chart, node)
  const { name } = chart.pod
  const id = `pod/${name}`
  if (unit === undefined) return kind && { id, kind, texts: listNameTexts([name]), length: getPodLength(scale) }

  const { request } = node.resource
  const quantity = formatAmount(t, node.resource.unit, request)
  const texts = [...(request > 0 ? [t('pod-quantity', { pod: name, quantity })] : []), ...listNameTexts([name])]
  return kind && { id, kind, texts, length: request * unit }
}

/** The pod is tried on each open node. It stays on those that are still in the running, or that explain its failure. */
function getIncomingKind(chart: SchedulingChart, node: CandidateNode): JarItem['kind'] | undefined {
  if (isBoundTo(chart, node)) return 'bound'
  if (chart.target && node.name !== chart.target.node) return undefined
  if (chart.stage === 'pending' || chart.stage === 'required' || node.victims) return undefined
  if (!node.rejection) return chart.stage === 'bind' || chart.stage === 'next' ? undefined : 'trial'

  const isPlaced = isScored(chart) || chart.stage === 'preempt' || chart.nodes.some(other => isBoundTo(chart, other))
  return isPlaced || node.rejection.isPreFilter || CLOSING_PLUGINS.includes(node.rejection.plugin)
    ? undefined
    : 'refused'
}

/** Names the blocks that are too small for their text. */
function listLabels(canvas: ChartCanvas, items: readonly JarItem[]): (Block & { isLabel: true })[] {
  const topIndex = items.findLastIndex(({ isBlank }) => !isBlank) + 1
  const labels: Omit<Block, 'length'>[] = items
    .slice(topIndex)
    .filter(({ kind, names }) => kind !== 'other' || names?.length)

  // Above a larger block, a bare name would seem to belong to that one.
  const covered = items.slice(0, topIndex).flatMap(({ isBlank, names = [] }) => (isBlank ? names : []))
  const coveredTexts = [...listNameTexts(covered).map(text => `+ ${text}`), `+${covered.length}`]
  if (covered.length > 0) labels.push({ id: 'covered', kind: 'other', texts: coveredTexts })

  return labels.map(({ id, kind, texts }) => ({
    id: `${id}/label`,
    kind,
    texts,
    length: getTextLength(canvas, texts.at(-1)!),
    isLabel: true,
  }))
}

/** A taint has its effect below it, or on a phone after it. There, its key gives way to the evicted pods. */
function listLids(
  { t, isPortrait }: ChartCanvas,
  { rejection, taint, evicted }: CandidateNode,
): Omit<Block, 'length'>[] {
  if (rejection?.plugin === NODE_UNSCHEDULABLE) return [{ id: 'taint', kind: 'lid', texts: [t('cordoned')] }]
  if (!taint) return []

  const { name, effect } = taint
  const kind = effect === 'PreferNoSchedule' ? 'softLid' : 'lid'
  const keys = [formatTaint(taint), stripPrefix(name)]
  const format = (key: string) => (taint.outcome === 'discourages' ? t('soft-taint', { name: key }) : `taint: ${key}`)
  const lid = { id: 'taint', kind, texts: keys.flatMap(key => [format(key), key]) } as const
  if (!effect) return [lid]

  const effects = kind === 'softLid' ? [effect, 'PreferNo…'] : [effect]
  if (isPortrait && evicted?.length) return [{ ...lid, texts: effects }]
  if (isPortrait) return [{ ...lid, texts: [...keys.map(key => `${key}:${effect}`), ...effects] }]
  return [{ ...lid, details: effects }]
}
