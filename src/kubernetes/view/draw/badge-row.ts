import type { Translate } from '../../../locales/translate.ts'
import type { Writer } from '../../scenes/program-by-writer.ts'
import type { LocalizedFrame } from './drawing-pieces.ts'
import type { LayoutPreset } from './layout-presets.ts'
import type { SceneLayout } from './layout.ts'
import type { Box } from './shapes.ts'
import { writers } from '../../scenes/program-by-writer.ts'
import { alignRow } from './align-row.ts'
import { listBadgeWidths, REMARK_HEIGHT, wrapBadgeName } from './component-badges.ts'
import { getBoundingBox } from './shapes.ts'
import { measureText } from './text-metrics.ts'
import { VIEW_SIZE } from './view-size.ts'

const MANAGER = 'kube-controller-manager'
const CLOUD_WIDTH = 180
/** Margin of kube-controller-manager's area around its controllers, in px. */
const GROUP_MARGIN = 6

/** From the most spacious to the most compact. `size` is an index into `listBadgeWidths`. */
const DENSITIES = [
  { size: 0, gap: 16 },
  { size: 1, gap: 16 },
  { size: 1, gap: 0 },
  { size: 2, gap: 0 },
] as const

const isController = (id?: Writer) => id !== undefined && id !== MANAGER && writers[id] === MANAGER

/** Places component badges in a fixed order, each near the objects it touches. The cloud shares their row. */
export function layOutBadges(
  frames: readonly LocalizedFrame[],
  cards: ReadonlyMap<string, Box>,
  { top, height }: LayoutPreset['badge'],
  translate: Translate,
): Pick<SceneLayout, 'badges' | 'cloud' | 'controllerGroup'> {
  const actors = frames.flatMap(({ actors = [] }) => actors)
  const ids = (Object.keys(writers) as Writer[]).filter(id => actors.some(actor => actor.id === id))
  const hasCloud = frames.some(({ cloud }) => cloud)
  const controllerCount = ids.filter(isController).length
  // The manager's name needs the line above the badges, which remarks use too.
  const canGroup =
    controllerCount > 0 && top >= REMARK_HEIGHT && !actors.some(({ id, label }) => label || id === MANAGER)

  const rows = DENSITIES.map(({ size, gap }) => {
    const isGrouped = canGroup && gap > 0
    const items: { id?: Writer; lines: string[]; w: number; ideal: number }[] = ids.map(id => {
      // Use the scheduler's full name if the controller manager is shown with its own.
      const hasFullName = id === 'kube-scheduler' && (isGrouped || ids.includes(MANAGER))
      const name = hasFullName ? id : translate({ key: `scene.writer.${id}` })
      const lines = height >= 44 ? wrapBadgeName(name) : [name]
      const minWidth = isGrouped && isController(id) ? Math.ceil((measureText(MANAGER) + 8) / controllerCount) : 0
      // Leave room for a straight line from kubectl down to the first card.
      const w = listBadgeWidths(lines)[size] + (id === 'kubectl' && gap ? 14 : 0)
      const isLeft = id === 'kubectl' || (hasCloud && isController(id))
      return { id, lines, w: Math.max(w, minWidth), ideal: isLeft ? 0 : getPreferredX(id, frames, cards) }
    })
    // kubectl and the controllers go to the cloud's left, out of the way of its lines.
    if (hasCloud)
      items.splice(items.filter(({ ideal }) => !ideal).length, 0, {
        lines: [],
        w: CLOUD_WIDTH,
        ideal: VIEW_SIZE.width * 0.35,
      })
    const margin = isGrouped ? GROUP_MARGIN : 0
    const fits = items.reduce((sum, { w }) => sum + w + gap, 2 * margin - gap) <= VIEW_SIZE.width
    return { items, gap, isGrouped, fits }
  })
  const { items, gap, isGrouped } = rows.find(({ fits }) => fits) ?? rows.at(-1)!
  const getMargin = (item?: { id?: Writer }) => (isGrouped && isController(item?.id) ? GROUP_MARGIN : 0)
  const lefts = alignRow(items, gap, getMargin(items[0]), VIEW_SIZE.width - getMargin(items.at(-1)))
  const placed = items.map(({ id, lines, w }, at) => ({ id, lines, place: { x: lefts[at]!, y: top, w, h: height } }))
  const cloud = placed.find(({ id }) => !id)?.place
  const controllers = placed.filter(({ id }) => isController(id)).map(({ place }) => place)
  return {
    badges: new Map(placed.flatMap(({ id, ...rest }) => (id ? [[id, rest] as const] : []))),
    ...(cloud && { cloud }),
    ...(isGrouped && { controllerGroup: getGroupBox(controllers) }),
  }
}

function getGroupBox(controllers: readonly Box[]): Box {
  const { x, y, w, h } = getBoundingBox(controllers)
  return { x: x - GROUP_MARGIN, y: 0, w: w + 2 * GROUP_MARGIN, h: y + h + GROUP_MARGIN }
}

function getPreferredX(id: Writer, frames: readonly LocalizedFrame[], cards: ReadonlyMap<string, Box>): number {
  // The scheduler, which acts last, and the cloud controller go on the right.
  if (id === 'kube-scheduler' || id === 'cloud-controller-manager') return VIEW_SIZE.width
  const touched = frames.flatMap(({ messages = [] }) =>
    messages.filter(({ from, to }) => [from, to].flat().includes(id)).flatMap(({ from, to }) => [from, to].flat()),
  )
  const places = (isPod: boolean) =>
    touched
      .filter(one => cards.has(one) && one.startsWith('Pod/') === isPod)
      .map(one => cards.get(one)!)
      .map(({ x, w }) => x + w / 2)
  const near = places(false).length ? places(false) : places(true)
  return near.length ? near.reduce((sum, x) => sum + x, 0) / near.length : VIEW_SIZE.width * 0.4
}
