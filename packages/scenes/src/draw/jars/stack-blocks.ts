/** Fills a jar that has a capacity. Positions are in px above its floor. */
import type { Jar, JarPod } from './jar-types.ts'

interface Span {
  from: number
  height: number
}

export interface BlockStack {
  blocks: (Span & { pod: JarPod })[]
  free: Span & { amount: number }
  /** The pods that have left, as one. They take no room, so they are above the rim. */
  left?: JarPod
  /** By how much a refused pod sticks out. */
  overflow: number
}

/** A block with room for a name. */
export const NAMED_HEIGHT = 25
const MIN_HEIGHT = 6
/** By how much small blocks may grow in all to hold their names, as a share of the jar. */
const MAX_GROWTH = 0.3
const OVERFLOW = { min: 12, max: 68 }
/** Amounts are rounded to thousandths. */
const EPSILON = 1e-6

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}

function sumAmounts(pods: readonly JarPod[]): number {
  return sum(pods.map(({ amount = 0 }) => amount))
}

function getMinHeight({ state }: JarPod): number {
  return state === 'other' ? MIN_HEIGHT : NAMED_HEIGHT
}

/** One pod that stands for several, such as `web-1, web-2` or `web-1 +2`. */
export function mergePods(pods: readonly JarPod[]): JarPod {
  const [first, ...others] = pods as [JarPod, ...JarPod[]]
  if (others.length === 0) return first

  const names = pods.map(({ texts }) => texts[0]).join(', ')
  const texts = [names, ...first.texts.map(text => `${text} +${others.length}`), `+${pods.length}`]
  return { ...first, texts, amount: sumAmounts(pods), amountText: undefined, detail: undefined }
}

/** Neighbours in the same state share a block, the smallest first, until their names no longer distort the level. */
function mergeSmallPods(pods: readonly JarPod[], unit: number, height: number): JarPod[] {
  const groups = pods.map(pod => [pod])
  const getGrowth = (group: JarPod[]) => Math.max(0, getMinHeight(group[0]!) - sumAmounts(group) * unit)
  const isDistorted = () => sum(groups.map(getGrowth)) > height * MAX_GROWTH
  const lacksRoom = () => sum(groups.map(([pod]) => getMinHeight(pod!))) > height

  while (isDistorted() || lacksRoom()) {
    const pairs = groups.slice(1).map((upper, index) => ({ index, lower: groups[index]!, upper }))
    const getCost = ({ lower, upper }: (typeof pairs)[number]) =>
      sumAmounts([...lower, ...upper]) * unit + (lower[0]!.colour === upper[0]!.colour ? 0 : height)
    const alike = pairs.filter(({ lower, upper }) => lower[0]!.state === upper[0]!.state)
    const small = alike.filter(({ lower, upper }) => getGrowth(lower) * getGrowth(upper) > 0)
    // Without room for every name, no block would have one, so a large block is shared too.
    const [pair] = (small.length === 0 && lacksRoom() ? alike : small).sort((a, b) => getCost(a) - getCost(b))
    if (!pair) break

    groups.splice(pair.index, 2, [...pair.lower, ...pair.upper])
  }

  return groups.map(mergePods)
}

/** What small blocks gain is taken from the free room first, so that the other blocks keep their places. */
function distributeHeight(pods: readonly JarPod[], freeAmount: number, unit: number, height: number): number[] {
  const wanted = pods.map(pod => Math.max(getMinHeight(pod), (pod.amount ?? 0) * unit))
  const free = Math.max(height - sum(wanted), (freeAmount * unit) / 2)
  const excess = sum(wanted) + free - height
  if (excess <= EPSILON) return wanted

  const slack = [...pods.map((pod, index) => wanted[index]! - getMinHeight(pod)), Math.max(0, free - MIN_HEIGHT)]
  const share = Math.min(1, excess / (sum(slack) || 1))
  const shrunk = [...wanted, free].map((value, index) => value - slack[index]! * share)

  return shrunk.slice(0, -1).map(value => (value * height) / sum(shrunk))
}

/** `height` is that of the whole capacity. A pod that fits never looks as if it didn't, nor the reverse. */
export function stackBlocks({ capacity, pods }: Jar, height: number): BlockStack {
  const total = capacity!.amount
  const unit = total > 0 ? height / total : 0
  const left = pods.filter(({ state }) => state === 'left')
  const present = pods.filter(({ state }) => state !== 'left')
  const excess = sumAmounts(present) - total
  const overflowing = excess > EPSILON ? present.find(({ state }) => state === 'refused') : undefined

  const fitting = present.filter(pod => pod !== overflowing)
  const inside = mergeSmallPods(fitting, unit, height)
  const freeAmount = Math.max(0, total - sumAmounts(inside))
  const heights = distributeHeight(inside, freeAmount, unit, height)
  const blocks = inside.map((pod, index) => ({ pod, from: sum(heights.slice(0, index)), height: heights[index]! }))

  const level = sum(heights)
  const free = { from: level, height: height - level, amount: freeAmount }
  const stack = { blocks, free, left: left.length > 0 ? mergePods(left) : undefined, overflow: 0 }
  if (!overflowing) return stack

  const maxOverflow = overflowing.isToScale ? Infinity : OVERFLOW.max
  const overflow = Math.max(OVERFLOW.min, NAMED_HEIGHT - free.height, Math.min(maxOverflow, excess * unit))
  const refused = { pod: overflowing, from: level, height: free.height + overflow }
  return { ...stack, blocks: [...blocks, refused], free: { ...free, amount: 0 }, overflow }
}
