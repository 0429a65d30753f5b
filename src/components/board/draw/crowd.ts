import type { Pod } from '../../../scenes/board-parts.ts'
import type { Piece } from './drawing.ts'
import type { Said } from './said.ts'
import type { Box, Shape } from './shapes.ts'
import { piece } from './drawing.ts'
import { block, looks, pod } from './pods.ts'
import { hexagon, path, round, words } from './shapes.ts'

/** So many pods can be named one above the other in a node that has no other size. */
const named = 3
/** Hexagons that can still be told apart: of more pods, each stands for several. */
const mostShown = 400
/** Height that the number of a crowd takes, px. */
const heading = 24

/** So many pods that all can be seen, with as many of each state as there are in proportion: at least one. */
function sample(pods: readonly Said<Pod>[]): readonly Said<Pod>[] {
  const share = Math.ceil(pods.length / mostShown)
  const states = new Set(pods.map(({ state }) => state))
  return share === 1
    ? pods
    : [...states].flatMap(state => pods.filter(pod => pod.state === state).filter((_, at) => at % share === 0))
}

/** Pods without names, each a small hexagon of its state: as large as there is room for all. */
function swarm(pods: readonly Said<Pod>[], { x, y, w, h }: Box): Shape[] {
  const fits = (r: number) => Math.floor(w / (1.9 * r)) * Math.floor((h - 0.5 * r) / (1.7 * r)) >= pods.length
  let r = 15
  while (r > 2 && !fits(r))
    r -= 0.5
  const columns = Math.floor(w / (1.9 * r))
  const states = new Set(pods.map(({ state }) => state))
  const left = x + (w - columns * 1.9 * r) / 2
  const corners = (at: number) =>
    hexagon(
      round(left + ((at % columns) + 0.5) * 1.9 * r),
      round(y + h - r - Math.floor(at / columns) * 1.7 * r),
      r * 0.86,
    )
  return [...states].map((state) => {
    const { fill, stroke } = looks[state]
    return path(pods.flatMap((pod, at) => (pod.state === state ? [corners(at)] : [])).join(''), {
      fill,
      stroke,
      width: Math.min(2, r / 4),
    })
  })
}

/**
 * The pods of a node whose height says nothing:
 * one is a large hexagon, a few are named one above the other, of many one sees how many there are and how they are.
 *
 * @param id of the node
 * @param pods in it
 * @param inside what its walls hold, px
 * @param ground what is behind them, as a CSS colour, where that is of one colour
 * @param missed ids of those that somebody calls in vain
 * @returns the pieces, and where each pod is
 */
export function podsIn(
  id: string,
  pods: readonly Said<Pod>[],
  inside: Box,
  ground?: string,
  missed: readonly string[] = [],
): { pieces: Piece[], places: Map<string, Box> } {
  const { x, y, w, h } = inside
  if (pods.length <= named) {
    const height = Math.min(30, h / pods.length)
    const pieces = pods.length === 1
      ? [{ ...pod(pods[0]!, x + w / 2, y + h / 2, missed.includes(pods[0]!.id)), ...(ground && { ground }) }]
      : pods.map((each, at) => block(each, { x, y: y + h - (at + 1) * height, w, h: height }, false))
    return { pieces, places: new Map(pieces.map(one => [one.id, one])) }
  }
  const crowd = piece(`${id}/pods`, inside, [
    words(x + w / 2, y + 18, String(pods.length), { anchor: 'middle', weight: 700 }),
    ...swarm(sample(pods), { x: x + 4, y: y + heading, w: w - 8, h: h - heading - 3 }),
  ])
  return { pieces: [crowd], places: new Map(pods.map(each => [each.id, inside])) }
}
