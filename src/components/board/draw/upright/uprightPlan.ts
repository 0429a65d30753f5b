import type { Translate } from '../../../../locales/translate.ts'
import type { Writer } from '../../../../scenes/writers.ts'
import type { Frame } from '../drawing.ts'
import type { Plan } from '../plan.ts'
import type { Box } from '../shapes.ts'
import type { Places } from './uprightExtras.ts'
import { hangingIn } from '../columns.ts'
import { setLines } from '../message.ts'
import { podRadius } from '../pods.ts'
import { narrowHeight, signWidth } from '../signs.ts'
import { placesBelow } from './uprightExtras.ts'
import { kindOf, machinesOf } from './uprightMachines.ts'
import { linesOf, width } from './uprightParts.ts'
import { rowsOf } from './uprightRows.ts'

/** Where lines run, with a word on them: below the signs, and above the nodes. */
const lane = 52
const widestSign = 220
export const tag = { width: 118, height: 27 }
/** The cloud stands above the signs, with room for two lines and their words. */
const cloudLane = 74
const edge = 6
const podsInRow = 6

/** The signs from left to right: who begins, who turns goals into objects, who finds a place, who looks outside. */
const order = ['kubectl', 'kube-controller-manager', 'kube-scheduler', 'cloud-controller-manager']

export interface UprightPlan { plan: Plan, places: Places, height: number, hasRoom: boolean }

export function planOf(
  frames: readonly Frame[],
  { tag: tagWidths, translate }: { tag: { w: number, bare: number }, translate: Translate },
): UprightPlan {
  const hasCloud = frames.some(({ cloud }) => cloud)
  const signTop = hasCloud ? 40 + cloudLane : 0
  const { signs, height: signHeight } = signsOf(frames, signTop, translate)
  const board = signs.size ? signTop + signHeight + lane : 0
  const kind = kindOf(frames)
  const isFlat = kind !== 'plain' || hasCloud
  const ids = [...new Set(frames.flatMap(({ nodes = [] }) => nodes.map(({ id }) => id)))]
  const { cards, bottom, hasRoom } = rowsOf(frames, board + edge, ids, isFlat)
  const boardBox = { x: 0, y: board, w: width, h: Math.max(bottom + edge - board, 60) }
  const under = board + boardBox.h + tag.height

  const hangs = [...hangingIn(frames)].flatMap(([id, pods]) => pods.length ? [[id, pods] as const] : [])
  const hangingAt = under + 26 + podRadius
  const hanging = hangingPlaces(frames, hangs)
  const count = hanging.size

  // A message hangs where lines run at other times.
  const lines = Math.max(
    0,
    ...frames.map(({ message }) =>
      message
        ? Math.max(...setLines(message.words, message.important ?? '', width - 28).map(({ line }) => line)) + 1
        : 0),
  )
  const top = under + (count ? 2 * podRadius + 38 : 0) + Math.max(lane - tag.height / 2, lines && lines * 20 + 30)
  const { nodes, unit, pitch, bottom: floor } = machinesOf(frames, top)
  const end = nodes.size ? floor : count ? hangingAt + podRadius + 30 : under + 4
  const { places, height } = placesBelow(frames, {
    board: boardBox,
    tag: { ...tagWidths, h: tag.height },
    cards,
    nodes,
    hanging,
    end,
    signs,
  })
  return {
    height,
    hasRoom,
    places,
    plan: {
      stage: {
        sign: { top: signTop, height: signHeight },
        board,
        isFlat,
        node: { top, floor, width: 106, pitch },
        ...(kind === 'proxies' && { hasProxies: 'above' }),
      },
      board: boardBox,
      name: ['', ''],
      signs,
      cards,
      nodes,
      hanging,
      hangingAt,
      hasRoom: true,
      ...(unit && { unit }),
    },
  }
}

/** Middles of the pods that hang under cards; where there are many, one takes the place of another that has gone. */
function hangingPlaces(
  frames: readonly Frame[],
  hangs: readonly (readonly [string, readonly string[]])[],
): Map<string, number> {
  const all = hangs.flatMap(([, pods]) => pods)
  const shown = frames.map(({ cards = [] }) => cards.flatMap(({ pods = [] }) => pods.map(({ id }) => id)))
  const places: string[][] = []
  for (const pod of all) {
    const free = all.length > podsInRow
      ? places.find(ids => !shown.some(together => together.includes(pod) && ids.some(id => together.includes(id))))
      : undefined
    if (free)
      free.push(pod)
    else
      places.push([pod])
  }
  const room = Math.min(72, (width - 2 * podRadius) / Math.max(1, places.length - 1))
  return new Map(places.flatMap((ids, at) => ids.map(id => [id, podRadius + at * room] as const)))
}

/** Signs share the width equally, unless somebody's name needs more. */
function signsOf(
  frames: readonly Frame[],
  y: number,
  translate: Translate,
): { signs: Map<Writer, { lines: readonly string[], place: Box }>, height: 44 | typeof narrowHeight } {
  const present = [...new Set(frames.flatMap(({ actors = [] }) => actors.map(({ id }) => id)))].sort(
    (a, b) => ((order.indexOf(a) + 9) % 9) - ((order.indexOf(b) + 9) % 9),
  )
  const pitch = width / Math.max(present.length, 1)
  const neededIn = (isTight: boolean) =>
    present.map(id => signWidth(linesOf(translate({ key: `scene.writer.${id}` }), isTight), isTight))
  const lengthOf = (all: readonly number[]) => all.reduce((sum, w) => sum + w, 0)
  const isTight = lengthOf(neededIn(false)) > width
  const needed = neededIn(isTight)
  const all = lengthOf(needed)
  const height = isTight ? narrowHeight : 44
  const widths = needed.every(w => w <= pitch) ? needed.map(() => pitch) : needed.map(w => w * width / all)
  const signs = new Map(present.map((id, at) => {
    const w = Math.min(widths[at]! - (isTight ? 2 : 8), widestSign)
    return [
      id,
      {
        lines: [],
        place: { x: widths.slice(0, at).reduce((sum, w) => sum + w, 0) + (widths[at]! - w) / 2, y, w, h: height },
      },
    ] as const
  }))
  return { signs, height }
}
