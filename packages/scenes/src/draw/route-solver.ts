import type { Route, RouteRequest } from './edge-routing.ts'
import type { Box } from './shapes.ts'
import { intersects, listCandidateRoutes } from './edge-routing.ts'

/** Candidate routes kept per line. */
const MAX_CANDIDATES = 200
/** Penalty for a crossing, or for a label on another line. */
const clashCost = 600

/**
 * Routes all lines of a step together, minimizing crossings, overlaps and misplaced labels.
 * @param links a few links; one with several ends on both sides has a single trunk
 * @param obstacles boxes that lines and labels must avoid
 * @param limits bounds for labels
 */
export function routeAll(
  links: readonly RouteRequest[],
  obstacles: readonly Box[],
  limits: Box,
): { routes: Route[]; cost: number } {
  if (!links.length) return { routes: [], cost: 0 }
  const choices = links.map(link => {
    const all = listCandidateRoutes(link, obstacles, limits).sort((a, b) => a.cost - b.cost)
    const isUnlabelled = (route: Route) => link.word > 0 && !route.word
    return [
      ...all.filter(route => !isUnlabelled(route)).slice(0, MAX_CANDIDATES),
      ...all.filter(isUnlabelled).slice(0, MAX_CANDIDATES / 5),
    ].sort((a, b) => a.cost - b.cost)
  })
  const clashes = choices.map((routes, at) =>
    choices.slice(0, at).map(others => routes.map(() => new Float64Array(others.length).fill(-1))),
  )
  const getCachedClashCost = (one: number, route: number, other: number, otherRoute: number) => {
    const known = clashes[one]![other]![route]!
    if (known[otherRoute]! < 0) known[otherRoute] = getClashCost(choices[one]![route]!, choices[other]![otherRoute]!)
    return known[otherRoute]!
  }
  /** Cost of a link's nth route, given the other links' routes. */
  const getCost = (at: number, nth: number, chosen: ReadonlyMap<number, number>) => {
    let sum = choices[at]![nth]!.cost
    for (const [other, way] of chosen)
      sum +=
        other === at
          ? 0
          : other < at
            ? getCachedClashCost(at, nth, other, way)
            : getCachedClashCost(other, way, at, nth)
    return sum
  }
  const findBestRoute = (at: number, chosen: ReadonlyMap<number, number>) => {
    let best = 0
    let minCost = Infinity
    for (let nth = 0; nth < choices[at]!.length && choices[at]![nth]!.cost < minCost; nth++) {
      const cost = getCost(at, nth, chosen)
      if (cost < minCost) [best, minCost] = [nth, cost]
    }
    return best
  }
  /**
   * Reroutes pairs of lines together if they clash, are costly or run in opposite directions between the same ends.
   * Returns the cost saved.
   */
  function improvePairs(chosen: Map<number, number>): number {
    let saved = 0
    const pairs = links.flatMap((_, at) => links.slice(at + 1).map((_, more) => [at, at + 1 + more] as const))
    for (const [one, other] of pairs) {
      const areBeside = links[one]!.from[0] === links[other]!.to[0] && links[one]!.to[0] === links[other]!.from[0]
      const isBad = [one, other].some(at => choices[at]![chosen.get(at)!]!.cost > clashCost / 2)
      if (!areBeside && !isBad && !getCachedClashCost(other, chosen.get(other)!, one, chosen.get(one)!)) continue
      const getPairCost = (tried: ReadonlyMap<number, number>) =>
        getCost(one, tried.get(one)!, tried) +
        getCost(other, tried.get(other)!, tried) -
        getCachedClashCost(other, tried.get(other)!, one, tried.get(one)!)
      const before = getPairCost(chosen)
      let minCost = before
      let best: ReadonlyMap<number, number> = chosen
      for (let nth = 0; nth < choices[one]!.length && choices[one]![nth]!.cost < minCost; nth++) {
        const tried = new Map(chosen).set(one, nth)
        tried.set(other, findBestRoute(other, tried))
        const cost = getPairCost(tried)
        if (cost < minCost) [best, minCost] = [tried, cost]
      }
      best.forEach((nth, at) => chosen.set(at, nth))
      saved += before - minCost
    }
    return saved
  }
  /** A link's best route for each trunk height. */
  const listBestPerLevel = (at: number) => {
    const levels = new Map<number, number>()
    choices[at]!.forEach(({ paths }, nth) => {
      const level = paths[0]![1]![1]
      levels.set(level, levels.get(level) ?? nth)
    })
    return [...levels.values()].slice(0, links.length > 3 ? 1 : 6)
  }
  // Route greedily, then refine twice. The result depends heavily on the first link and its route, so try each.
  let best: { chosen: ReadonlyMap<number, number>; cost: number } = { chosen: new Map(), cost: Infinity }
  for (const order of listOrders(links.length)) {
    for (const first of listBestPerLevel(order[0]!)) {
      const chosen = new Map([[order[0]!, first]])
      for (const at of [...order.slice(1), ...order, ...order]) chosen.set(at, findBestRoute(at, chosen))
      // Each clash is counted for both lines.
      const cost = order.reduce(
        (sum, at) => sum + (getCost(at, chosen.get(at)!, chosen) + choices[at]![chosen.get(at)!]!.cost) / 2,
        0,
      )
      if (cost < best.cost) best = { chosen, cost }
    }
  }
  const chosen = new Map(best.chosen)
  let cost = best.cost
  for (let saved = 1; saved > 0.5; cost -= saved) saved = improvePairs(chosen)
  return { routes: links.map((_, at) => choices[at]![chosen.get(at)!]!), cost }
}

/** All permutations of up to four items. For more, each rotation and its reverse. */
function listOrders(count: number): number[][] {
  const all = Array.from({ length: count }, (_, at) => at)
  const permute = (rest: number[]): number[][] =>
    rest.length < 2
      ? [rest]
      : rest.flatMap(one => permute(rest.filter(other => other !== one)).map(order => [one, ...order]))
  return count < 5
    ? permute(all)
    : all.flatMap((_, at) => [
        [...all.slice(at), ...all.slice(0, at)],
        [...all.slice(at), ...all.slice(0, at)].reverse(),
      ])
}

function getClashCost(a: Route, b: Route): number {
  let count = a.word && b.word && intersects(a.word, b.word, 4) ? 1 : 0
  const areTogether = a.hub && b.hub && a.hub[0] === b.hub[0] && a.hub[1] === b.hub[1]
  for (const piece of a.room) {
    for (const other of b.room)
      count += areTogether && (piece === a.room[0] || other === b.room[0]) ? 0 : Number(intersects(piece, other, 0))
    count += Number(b.word !== undefined && intersects(b.word, piece, 0))
  }
  for (const other of b.room) count += Number(a.word !== undefined && intersects(a.word, other, 0))
  return count * clashCost
}
