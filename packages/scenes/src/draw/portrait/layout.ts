import type { Translate } from '#client/translate'
import type { Writer } from '../../frames/program-by-writer.ts'
import type { LocalizedFrame } from '../drawing-pieces.ts'
import type { SceneLayout } from '../layout.ts'
import type { Box } from '../shapes.ts'
import type { ExtrasLayout } from './optional-elements.ts'
import { listHangingPods } from '../card-column-layout.ts'
import { getBadgeWidth, narrowHeight } from '../component-badges.ts'
import { podRadius } from '../pods.ts'
import { wrapRuns } from '../status-message.ts'
import { layOutCardRows } from './card-rows.ts'
import { width, wrapName } from './drawing-helpers.ts'
import { getNodeArrangement, layOutPortraitNodes } from './node-layout.ts'
import { layOutExtras } from './optional-elements.ts'

/** Room for labelled lines below the badges and above the nodes. */
const lane = 52
const MAX_BADGE_WIDTH = 220
export const tag = { width: 118, height: 27 }
/** Room between the cloud and the badges for two labelled lines. */
const cloudLane = 74
const edge = 6
const podsInRow = 6

/** Badge order from left to right. */
const order = ['kubectl', 'kube-controller-manager', 'kube-scheduler', 'cloud-controller-manager']

export interface PortraitLayout {
  layout: SceneLayout
  places: ExtrasLayout
  height: number
  hasRoom: boolean
}

export function layOutPortraitScene(
  frames: readonly LocalizedFrame[],
  { tag: tagWidths, translate }: { tag: { w: number; bare: number }; translate: Translate },
): PortraitLayout {
  const hasCloud = frames.some(({ cloud }) => cloud)
  const badgeTop = hasCloud ? 40 + cloudLane : 0
  const { badges, height: badgeHeight } = layOutBadges(frames, badgeTop, translate)
  const apiServer = badges.size ? badgeTop + badgeHeight + lane : 0
  const kind = getNodeArrangement(frames)
  const isFlat = kind !== 'plain' || hasCloud
  const ids = [...new Set(frames.flatMap(({ nodes = [] }) => nodes.map(({ id }) => id)))]
  const { cards, bottom, hasRoom } = layOutCardRows(frames, apiServer + edge, ids, isFlat)
  const apiServerBox = { x: 0, y: apiServer, w: width, h: Math.max(bottom + edge - apiServer, 60) }
  const under = apiServer + apiServerBox.h + tag.height

  const hangs = [...listHangingPods(frames)].flatMap(([id, pods]) => (pods.length ? [[id, pods] as const] : []))
  const hangingAt = under + 26 + podRadius
  const hanging = layOutHangingPods(frames, hangs)
  const count = hanging.size

  // A status message uses the space that lines take in other steps.
  const lines = Math.max(
    0,
    ...frames.map(({ message }) =>
      message
        ? Math.max(...wrapRuns(message.words, message.important ?? '', width - 28).map(({ line }) => line)) + 1
        : 0,
    ),
  )
  const top = under + (count ? 2 * podRadius + 38 : 0) + Math.max(lane - tag.height / 2, lines && lines * 20 + 30)
  const { nodes, unit, pitch, bottom: floor } = layOutPortraitNodes(frames, top)
  const end = nodes.size ? floor : count ? hangingAt + podRadius + 30 : under + 4
  const { places, height } = layOutExtras(frames, {
    apiServer: apiServerBox,
    tag: { ...tagWidths, h: tag.height },
    cards,
    nodes,
    hanging,
    end,
    badges,
  })
  return {
    height,
    hasRoom,
    places,
    layout: {
      isPortrait: true,
      stage: {
        badge: { top: badgeTop, height: badgeHeight },
        apiServer,
        isFlat,
        node: { top, floor, width: 106, pitch },
        ...(kind === 'proxies' && { hasProxies: 'above' }),
      },
      apiServer: apiServerBox,
      name: ['', ''],
      badges,
      cards,
      nodes,
      hanging,
      hangingAt,
      hasRoom: true,
      ...(unit && { unit }),
    },
  }
}

/** Centre x of each hanging pod. If there are many, a pod reuses the position of a deleted one. */
function layOutHangingPods(
  frames: readonly LocalizedFrame[],
  hangs: readonly (readonly [string, readonly string[]])[],
): Map<string, number> {
  const all = hangs.flatMap(([, pods]) => pods)
  const shown = frames.map(({ cards = [] }) => cards.flatMap(({ pods = [] }) => pods.map(({ id }) => id)))
  const places: string[][] = []
  for (const pod of all) {
    const free =
      all.length > podsInRow
        ? places.find(ids => !shown.some(together => together.includes(pod) && ids.some(id => together.includes(id))))
        : undefined
    if (free) free.push(pod)
    else places.push([pod])
  }
  const room = Math.min(72, (width - 2 * podRadius) / Math.max(1, places.length - 1))
  return new Map(places.flatMap((ids, at) => ids.map(id => [id, podRadius + at * room] as const)))
}

/** Badges share the width equally unless a name needs more. */
function layOutBadges(
  frames: readonly LocalizedFrame[],
  y: number,
  translate: Translate,
): { badges: Map<Writer, { lines: readonly string[]; place: Box }>; height: 44 | typeof narrowHeight } {
  const present = [...new Set(frames.flatMap(({ actors = [] }) => actors.map(({ id }) => id)))].sort(
    (a, b) => ((order.indexOf(a) + 9) % 9) - ((order.indexOf(b) + 9) % 9),
  )
  const pitch = width / Math.max(present.length, 1)
  const getRequiredWidths = (isTight: boolean) =>
    present.map(id => getBadgeWidth(wrapName(translate({ key: `scene.writer.${id}` }), isTight), isTight))
  const sumWidths = (all: readonly number[]) => all.reduce((sum, w) => sum + w, 0)
  const isTight = sumWidths(getRequiredWidths(false)) > width
  const needed = getRequiredWidths(isTight)
  const all = sumWidths(needed)
  const height = isTight ? narrowHeight : 44
  const widths = needed.every(w => w <= pitch) ? needed.map(() => pitch) : needed.map(w => (w * width) / all)
  const badges = new Map(
    present.map((id, at) => {
      const w = Math.min(widths[at]! - (isTight ? 2 : 8), MAX_BADGE_WIDTH)
      return [
        id,
        {
          lines: [],
          place: { x: widths.slice(0, at).reduce((sum, w) => sum + w, 0) + (widths[at]! - w) / 2, y, w, h: height },
        },
      ] as const
    }),
  )
  return { badges, height }
}
