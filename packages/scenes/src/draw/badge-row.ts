import type { Translate } from '#client/translate'
import type { Writer } from '../frames/program-by-writer.ts'
import type { RowItem } from './align-row.ts'
import type { LocalizedFrame } from './drawing-pieces.ts'
import type { LayoutPreset } from './layout-presets.ts'
import type { SceneLayout } from './layout.ts'
import type { Box } from './shapes.ts'
import { writers } from '../frames/program-by-writer.ts'
import { alignRow } from './align-row.ts'
import { listBadgeWidths, wrapBadgeName } from './component-badges.ts'
import { listParticipants } from './message-order.ts'
import { getBoundingBox } from './shapes.ts'
import { measureText } from './text-metrics.ts'
import { VIEW_SIZE } from './view-size.ts'

type BadgeLayout = Pick<SceneLayout, 'badges' | 'cloud' | 'controllerGroup'>

interface Component {
  id: Writer
  name: string
  preferredX: number
}

/** What the row shows at any density. */
interface RowContent {
  components: readonly Component[]
  hasCloud: boolean
  canWrapNames: boolean
}

interface Density {
  /** An index into `listBadgeWidths`. */
  size: 0 | 1 | 2
  gap: number
  /** Whether kube-controller-manager's area is drawn around its controllers. */
  isGrouped: boolean
}

interface Badge extends RowItem {
  id: Writer | 'cloud'
  lines: readonly string[]
}

interface Row extends Density {
  badges: readonly Badge[]
}

const MANAGER = 'kube-controller-manager'

// Lengths are in px.
const LEFT_EDGE = 0
const DEFAULT_BADGE_X = VIEW_SIZE.width * 0.4
const BADGE_GAP = 16
const MIN_TWO_LINE_HEIGHT = 44
/** Leaves room for a straight line from kubectl down to the first card. */
const KUBECTL_EXTRA_WIDTH = 14
/** Margin of kube-controller-manager's area around its controllers. */
const GROUP_MARGIN = 6
const GROUP_NAME_PADDING = 8
const GROUP_NAME_HEIGHT = 24
const CLOUD: Badge = { id: 'cloud', lines: [], w: 180, ideal: VIEW_SIZE.width * 0.35 }

/** Places component badges in a fixed order, each near the objects it touches. The cloud shares their row. */
export function layOutBadges(
  frames: readonly LocalizedFrame[],
  cards: ReadonlyMap<string, Box>,
  preset: LayoutPreset['badge'],
  translate: Translate,
): BadgeLayout {
  const hasCloud = frames.some(frame => frame.cloud)
  const components = listComponentIds(frames).map(id => ({
    id,
    name: translate({ key: `scene.writer.${id}` }),
    preferredX: getPinnedX(id, hasCloud) ?? getTouchedCardsX(id, frames, cards),
  }))
  const content: RowContent = { components, hasCloud, canWrapNames: preset.height >= MIN_TWO_LINE_HEIGHT }

  const densities = listDensities(canGroupControllers(frames, preset.top))
  const rows = densities.map(density => measureRow(content, density))

  return placeRow(rows.find(fitsInView) ?? rows.at(-1)!, preset)
}

function listComponentIds(frames: readonly LocalizedFrame[]): Writer[] {
  const shownIds = new Set(frames.flatMap(({ actors = [] }) => actors.map(actor => actor.id)))
  return (Object.keys(writers) as Writer[]).filter(id => shownIds.has(id))
}

function isController(id: Badge['id']): boolean {
  return id !== 'cloud' && id !== MANAGER && writers[id] === MANAGER
}

/** The edge of the view at which a component belongs, whichever objects it touches. */
function getPinnedX(id: Writer, hasCloud: boolean): number | undefined {
  // kubectl acts first and the scheduler last. Controllers stay out of the way of the cloud's lines.
  if (id === 'kubectl' || (hasCloud && isController(id))) return LEFT_EDGE
  if (id === 'kube-scheduler' || id === 'cloud-controller-manager') return VIEW_SIZE.width
  return undefined
}

/** The mean centre of the cards in a component's messages. Pods count only if there are no other cards. */
function getTouchedCardsX(writer: Writer, frames: readonly LocalizedFrame[], cards: ReadonlyMap<string, Box>): number {
  const touchedIds = listTouchedIds(writer, frames).filter(id => cards.has(id))
  if (touchedIds.length === 0) return DEFAULT_BADGE_X

  const otherThanPods = touchedIds.filter(id => !id.startsWith('Pod/'))
  const anchorIds = otherThanPods.length > 0 ? otherThanPods : touchedIds
  const centres = anchorIds.map(id => cards.get(id)!).map(({ x, w }) => x + w / 2)

  return centres.reduce((sum, centre) => sum + centre, 0) / centres.length
}

function listTouchedIds(writer: Writer, frames: readonly LocalizedFrame[]): string[] {
  const participantsByMessage = frames.flatMap(({ messages = [] }) => messages.map(listParticipants))
  return participantsByMessage.filter(ids => ids.includes(writer)).flat()
}

function canGroupControllers(frames: readonly LocalizedFrame[], rowTop: number): boolean {
  const actors = frames.flatMap(frame => frame.actors ?? [])
  const hasControllers = actors.some(actor => isController(actor.id))
  const hasManagerBadge = actors.some(actor => actor.id === MANAGER)
  // The manager's name needs the line above the badges.
  const hasRoomForName = rowTop >= GROUP_NAME_HEIGHT

  return hasControllers && !hasManagerBadge && hasRoomForName
}

/** From the most spacious to the most compact. */
function listDensities(canGroup: boolean): Density[] {
  return [
    { size: 0, gap: BADGE_GAP, isGrouped: canGroup },
    { size: 1, gap: BADGE_GAP, isGrouped: canGroup },
    { size: 1, gap: 0, isGrouped: false },
    { size: 2, gap: 0, isGrouped: false },
  ]
}

function measureRow(content: RowContent, density: Density): Row {
  const badges = content.components.map(component => measureBadge(component, content, density))

  if (content.hasCloud) {
    const pinnedLeft = badges.filter(badge => badge.ideal === LEFT_EDGE)
    badges.splice(pinnedLeft.length, 0, CLOUD)
  }

  return { ...density, badges }
}

function measureBadge({ id, name, preferredX }: Component, content: RowContent, density: Density): Badge {
  // The scheduler gets its full name if the controller manager is shown with its own.
  const showsManager = density.isGrouped || content.components.some(component => component.id === MANAGER)
  const shownName = id === 'kube-scheduler' && showsManager ? id : name
  const lines = content.canWrapNames ? wrapBadgeName(shownName) : [shownName]

  const extraWidth = id === 'kubectl' && density.gap > 0 ? KUBECTL_EXTRA_WIDTH : 0
  const minWidth = density.isGrouped && isController(id) ? getMinControllerWidth(content.components) : 0
  const width = Math.max(listBadgeWidths(lines)[density.size] + extraWidth, minWidth)

  return { id, lines, w: width, ideal: preferredX }
}

/** Together, the controllers must be as wide as the manager's name above them. */
function getMinControllerWidth(components: readonly Component[]): number {
  const controllers = components.filter(component => isController(component.id))
  return Math.ceil((measureText(MANAGER) + GROUP_NAME_PADDING) / controllers.length)
}

function fitsInView({ badges, gap, isGrouped }: Row): boolean {
  const widths = badges.reduce((sum, badge) => sum + badge.w, 0)
  const gaps = (badges.length - 1) * gap
  const margins = isGrouped ? 2 * GROUP_MARGIN : 0

  return widths + gaps + margins <= VIEW_SIZE.width
}

function placeRow({ badges, gap, isGrouped }: Row, { top, height }: LayoutPreset['badge']): BadgeLayout {
  const getMargin = (badge?: Badge) => (isGrouped && badge && isController(badge.id) ? GROUP_MARGIN : 0)
  const lefts = alignRow(badges, gap, getMargin(badges[0]), VIEW_SIZE.width - getMargin(badges.at(-1)))
  const placed = badges.map(({ id, lines, w }, index) => ({
    id,
    lines,
    place: { x: lefts[index]!, y: top, w, h: height },
  }))

  const components = placed.flatMap(({ id, ...badge }) => (id === 'cloud' ? [] : [[id, badge] as const]))
  const controllers = placed.filter(badge => isController(badge.id))
  const cloud = placed.find(badge => badge.id === 'cloud')

  const layout: BadgeLayout = { badges: new Map(components) }
  if (cloud) layout.cloud = cloud.place
  if (isGrouped) layout.controllerGroup = getGroupBox(controllers.map(badge => badge.place))

  return layout
}

function getGroupBox(controllers: readonly Box[]): Box {
  const { x, y, w, h } = getBoundingBox(controllers)
  return { x: x - GROUP_MARGIN, y: 0, w: w + 2 * GROUP_MARGIN, h: y + h + GROUP_MARGIN }
}
