import type { Point } from '#base/geometry'
import type { Route } from './edge-routing.ts'
import type { Box } from './shapes.ts'
import { intersects } from './edge-routing.ts'
import { getLabelWidth } from './message-lines.ts'
import { LABEL_SIZES } from './text-metrics.ts'

/** How much of a line must stay visible at each end, in px. */
const END_LENGTH = 18

const getEndBox = ([x, y]: Point): Box => ({
  x: x - END_LENGTH,
  y: y - END_LENGTH,
  w: 2 * END_LENGTH,
  h: 2 * END_LENGTH,
})

/**
 * Widens a step's labels for the large font size. Lines are routed for the small size, so that size never costs a
 * detour.
 * @returns undefined if any label would leave the view or touch something that it didn't touch before
 */
export function enlargeLineLabels(
  routes: readonly Route[],
  words: readonly string[],
  obstacles: readonly Box[],
  viewWidth: number,
): Route[] | undefined {
  const enlarged = routes.map((route, index): Route => {
    if (!route.word) return route
    const w = getLabelWidth(words[index]!, LABEL_SIZES.large)
    return { ...route, word: { ...route.word, x: route.word.x - (w - route.word.w) / 2, w } }
  })
  const occupied = [
    ...obstacles,
    ...routes.flatMap(({ room, tails, heads }) => [
      ...room,
      ...[...tails, ...heads.map(([tip]) => tip)].map(getEndBox),
    ]),
  ]
  const isClear = enlarged.every(({ word }, index) => {
    if (!word) return true
    const isInView = word.x >= 0 && word.x + word.w <= viewWidth
    const touchesLabel = enlarged.some((other, at) => at !== index && other.word && intersects(word, other.word, 0))
    const touchesMore = occupied.some(box => intersects(word, box, 0) && !intersects(routes[index]!.word!, box, 0))
    return isInView && !touchesLabel && !touchesMore
  })
  return isClear ? enlarged : undefined
}
