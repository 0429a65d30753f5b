import type { Pod } from '../frames/frame-parts.ts'
import type { Piece } from './drawing-pieces.ts'
import type { Localized } from './localize.ts'
import type { Box, Shape } from './shapes.ts'
import { createPiece } from './drawing-pieces.ts'
import { drawPod, drawPodBlock, POD_STYLES } from './pods.ts'
import { createPath, createText, getHexagonPathData, round } from './shapes.ts'

/** How many named pods fit in a node of default size. */
const MAX_NAMED_PODS = 3
/** Above this count, each hexagon represents several pods. */
const MAX_HEXAGONS = 400
/** Height of the pod count label, in px. */
const heading = 24

/** Samples pods proportionally by state, keeping at least one of each. */
function samplePods(pods: readonly Localized<Pod>[]): readonly Localized<Pod>[] {
  const share = Math.ceil(pods.length / MAX_HEXAGONS)
  const states = new Set(pods.map(({ state }) => state))
  return share === 1
    ? pods
    : [...states].flatMap(state => pods.filter(pod => pod.state === state).filter((_, at) => at % share === 0))
}

/** Draws unnamed pods as hexagons coloured by state, as large as they fit. */
function drawPodGrid(pods: readonly Localized<Pod>[], { x, y, w, h }: Box): Shape[] {
  const fits = (r: number) => Math.floor(w / (1.9 * r)) * Math.floor((h - 0.5 * r) / (1.7 * r)) >= pods.length
  let r = 15
  while (r > 2 && !fits(r)) r -= 0.5
  const columns = Math.floor(w / (1.9 * r))
  const states = new Set(pods.map(({ state }) => state))
  const left = x + (w - columns * 1.9 * r) / 2
  const getHexagonPath = (at: number) =>
    getHexagonPathData(
      round(left + ((at % columns) + 0.5) * 1.9 * r),
      round(y + h - r - Math.floor(at / columns) * 1.7 * r),
      r * 0.86,
    )
  return [...states].map(state => {
    const { fill, stroke } = POD_STYLES[state]
    return createPath(pods.flatMap((pod, at) => (pod.state === state ? [getHexagonPath(at)] : [])).join(''), {
      fill,
      stroke,
      width: Math.min(2, r / 4),
    })
  })
}

/**
 * Draws the pods of a fixed-height node: one as a large hexagon, a few as named rows, many as a count and a grid.
 * @param id the node's ID
 * @param pods its pods
 * @param inside its inner area in px
 * @param ground CSS background colour, if uniform
 * @param missed IDs of pods that a failed message targets
 * @returns the pieces and each pod's position
 */
export function drawNodePods(
  id: string,
  pods: readonly Localized<Pod>[],
  inside: Box,
  ground?: string,
  missed: readonly string[] = [],
): { pieces: Piece[]; places: Map<string, Box> } {
  const { x, y, w, h } = inside
  if (pods.length <= MAX_NAMED_PODS) {
    const height = Math.min(30, h / pods.length)
    const pieces =
      pods.length === 1
        ? [{ ...drawPod(pods[0]!, x + w / 2, y + h / 2, missed.includes(pods[0]!.id)), ...(ground && { ground }) }]
        : pods.map((each, at) => drawPodBlock(each, { x, y: y + h - (at + 1) * height, w, h: height }, false))
    return { pieces, places: new Map(pieces.map(one => [one.id, one])) }
  }
  const crowd = createPiece(`${id}/pods`, inside, [
    createText(x + w / 2, y + 18, String(pods.length), { anchor: 'middle', weight: 700 }),
    ...drawPodGrid(samplePods(pods), { x: x + 4, y: y + heading, w: w - 8, h: h - heading - 3 }),
  ])
  return { pieces: [crowd], places: new Map(pods.map(each => [each.id, inside])) }
}
