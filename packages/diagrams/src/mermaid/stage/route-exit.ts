/** Leads an arrow from a node to the border of a group that is already laid out. */
import type { Position } from '#base/geometry'
import type { Box } from '../flowchart/types.ts'
import { crosses, overlaps } from './geometry.ts'

const SIDES = {
  NORTH: { x: 0, y: -1 },
  SOUTH: { x: 0, y: 1 },
  WEST: { x: -1, y: 0 },
  EAST: { x: 1, y: 0 },
}

export type Side = keyof typeof SIDES

export interface Exit {
  /** From the node to the border. */
  points: Position[]
  /** The side of the group on which it ends. */
  side: Side
}

interface Surroundings {
  group: Box
  boxes: Box[]
  lines: Position[][]
}

/** Where else an arrow may meet a node, as shares of the side's length from its middle. */
const OFFSETS = [0, 0.25, -0.25, 0.38, -0.38]
/** In px: how far an arrow runs before it turns, and its distance from boxes and parallel lines. */
const TURN_DISTANCES = [24, 36]
const CLEARANCE = 9
/** A quarter turn from the wanted side counts twice, since the arrow must then run around the group. */
const COSTS = { bend: 1, quarterTurn: 2, crossing: 2.5 }

function listSegments(points: Position[]): Box[] {
  return points.slice(1).map((end, i) => {
    const start = points[i]!
    const centre = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 }
    return { ...centre, width: Math.abs(start.x - end.x), height: Math.abs(start.y - end.y) }
  })
}

function countQuarterTurns(from: Side, to: Side): number {
  return 1 - SIDES[from].x * SIDES[to].x - SIDES[from].y * SIDES[to].y
}

function getSidePoint(box: Box, side: Side, offset: number): Position {
  const { x, y } = SIDES[side]
  return { x: box.x + box.width * (x / 2 || offset), y: box.y + box.height * (y / 2 || offset) }
}

function extendToBorder(points: Position[], group: Box, side: Side): Exit {
  const axis = SIDES[side].x ? 'x' : 'y'
  return { side, points: [...points, { ...points.at(-1)!, [axis]: getSidePoint(group, side, 0)[axis] }] }
}

/** Lists the straight ways out, and those that turn once towards the wanted side. */
function listExits(node: Box, wanted: Side, offset: number, group: Box): Exit[] {
  const sides = Object.keys(SIDES) as Side[]

  return [offset, ...OFFSETS].flatMap(share =>
    sides.flatMap(side => {
      const start = getSidePoint(node, side, share)
      // Above a node, the arrow could run through the group's name.
      const corners = (side !== 'NORTH' && countQuarterTurns(side, wanted) === 1 ? TURN_DISTANCES : [])
        .map(distance => ({ x: start.x + SIDES[side].x * distance, y: start.y + SIDES[side].y * distance }))
        .filter(corner => crosses([corner, corner], group, -CLEARANCE))

      return [
        extendToBorder([start], group, side),
        ...corners.map(corner => extendToBorder([start, corner], group, wanted)),
      ]
    }),
  )
}

/** Returns Infinity if the exit hits a box or runs along a line. */
function getCost({ points, side }: Exit, wanted: Side, { boxes, lines }: Surroundings): number {
  if (boxes.some(box => crosses(points, box, CLEARANCE))) return Infinity

  let crossings = 0
  for (const segment of listSegments(points)) {
    const lane = { ...segment, width: segment.width + 2 * CLEARANCE, height: segment.height + 2 * CLEARANCE }
    const touched = lines.flatMap(listSegments).filter(other => overlaps(lane, other))
    if (touched.some(other => other.width > other.height === segment.width > segment.height)) return Infinity
    crossings += touched.length
  }

  const bends = points.length - 2
  return bends * COSTS.bend + countQuarterTurns(side, wanted) * COSTS.quarterTurn + crossings * COSTS.crossing
}

/**
 * Finds the simplest way out of a group. Returns undefined if the node is walled in.
 * @param node where the arrow starts or ends
 * @param wanted the side that faces its other end
 * @param offset the preferred place on the node's side, as a share of its length from the middle
 * @param surroundings the group, and what else is in it
 */
export function routeExit(node: Box, wanted: Side, offset: number, surroundings: Surroundings): Exit | undefined {
  const exits = listExits(node, wanted, offset, surroundings.group)
  const costs = exits.map(exit => getCost(exit, wanted, surroundings))
  const lowest = Math.min(...costs)

  return lowest < Infinity ? exits[costs.indexOf(lowest)] : undefined
}
