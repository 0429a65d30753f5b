import type { Box } from './shapes.ts'
import type { Link, Route } from './ways.ts'
import { routesOf, touch } from './ways.ts'

/** So many of a line's ways are tried beside those of the others. */
const kept = 200
/** A crossing, or a word on another line. */
const clashCost = 600

/**
 * Finds ways for all lines of a step at once, so that none crosses another or runs over anything, and each word lies on
 * its own line.
 * Where that can't be had, the least bad.
 *
 * @param links a few; one with several ends on both sides has one trunk
 * @param obstacles what no line and no word may touch
 * @param limits where words must stay
 */
export function routeAll(
  links: readonly Link[],
  obstacles: readonly Box[],
  limits: Box,
): { routes: Route[], cost: number } {
  if (!links.length)
    return { routes: [], cost: 0 }
  const choices = links.map((link) => {
    const all = routesOf(link, obstacles, limits).sort((a, b) => a.cost - b.cost)
    const isMute = (route: Route) => link.word > 0 && !route.word
    return [...all.filter(route => !isMute(route)).slice(0, kept), ...all.filter(isMute).slice(0, kept / 5)].sort(
      (a, b) => a.cost - b.cost,
    )
  })
  const clashes = choices.map((routes, at) =>
    choices.slice(0, at).map(others => routes.map(() => new Float64Array(others.length).fill(-1))))
  const clashOf = (one: number, route: number, other: number, otherRoute: number) => {
    const known = clashes[one]![other]![route]!
    if (known[otherRoute]! < 0)
      known[otherRoute] = clash(choices[one]![route]!, choices[other]![otherRoute]!)
    return known[otherRoute]!
  }
  /** What a link's nth way costs beside the ways of others. */
  const costOf = (at: number, nth: number, chosen: ReadonlyMap<number, number>) => {
    let sum = choices[at]![nth]!.cost
    for (const [other, way] of chosen)
      sum += other === at ? 0 : other < at ? clashOf(at, nth, other, way) : clashOf(other, way, at, nth)
    return sum
  }
  const bestFor = (at: number, chosen: ReadonlyMap<number, number>) => {
    let best = 0
    let least = Infinity
    for (let nth = 0; nth < choices[at]!.length && choices[at]![nth]!.cost < least; nth++) {
      const cost = costOf(at, nth, chosen)
      if (cost < least)
        [best, least] = [nth, cost]
    }
    return best
  }
  /**
   * Two that still clash, that push each other onto something else, or that go to and fro between the same two, may
   * have to move both. Gives how much better that is.
   */
  function yieldToEachOther(chosen: Map<number, number>): number {
    let saved = 0
    const pairs = links.flatMap((_, at) =>
      links.slice(at + 1).map((_, more) => [at, at + 1 + more] as const),
    )
    for (const [one, other] of pairs) {
      const areBeside = links[one]!.from[0] === links[other]!.to[0] && links[one]!.to[0] === links[other]!.from[0]
      const isBad = [one, other].some(at => choices[at]![chosen.get(at)!]!.cost > clashCost / 2)
      if (!areBeside && !isBad && !clashOf(other, chosen.get(other)!, one, chosen.get(one)!))
        continue
      const pairCost = (tried: ReadonlyMap<number, number>) =>
        costOf(one, tried.get(one)!, tried)
        + costOf(other, tried.get(other)!, tried)
        - clashOf(other, tried.get(other)!, one, tried.get(one)!)
      const before = pairCost(chosen)
      let least = before
      let best: ReadonlyMap<number, number> = chosen
      for (let nth = 0; nth < choices[one]!.length && choices[one]![nth]!.cost < least; nth++) {
        const tried = new Map(chosen).set(one, nth)
        tried.set(other, bestFor(other, tried))
        const cost = pairCost(tried)
        if (cost < least)
          [best, least] = [tried, cost]
      }
      best.forEach((nth, at) => chosen.set(at, nth))
      saved += before - least
    }
    return saved
  }
  /** The best way of a link at each height that its longest piece could have. */
  const levelsOf = (at: number) => {
    const levels = new Map<number, number>()
    choices[at]!.forEach(({ paths }, nth) => {
      const level = paths[0]![1]![1]
      levels.set(level, levels.get(level) ?? nth)
    })
    return [...levels.values()].slice(0, links.length > 3 ? 1 : 6)
  }
  // Each link in turn takes its best way beside those before it, then all look again.
  // Who begins, and where, decides much: so all are tried.
  let best: { chosen: ReadonlyMap<number, number>, cost: number } = { chosen: new Map(), cost: Infinity }
  for (const order of ordersOf(links.length)) {
    for (const first of levelsOf(order[0]!)) {
      const chosen = new Map([[order[0]!, first]])
      for (const at of [...order.slice(1), ...order, ...order])
        chosen.set(at, bestFor(at, chosen))
      // Each clash is counted at both of its lines.
      const cost = order.reduce(
        (sum, at) => sum + (costOf(at, chosen.get(at)!, chosen) + choices[at]![chosen.get(at)!]!.cost) / 2,
        0,
      )
      if (cost < best.cost)
        best = { chosen, cost }
    }
  }
  const chosen = new Map(best.chosen)
  let cost = best.cost
  for (let saved = 1; saved > 0.5; cost -= saved)
    saved = yieldToEachOther(chosen)
  return { routes: links.map((_, at) => choices[at]![chosen.get(at)!]!), cost }
}

/** All orders of a few, or as many as there are of more, each beginning with another. */
function ordersOf(count: number): number[][] {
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

/** How badly two lines get into each other's way. */
function clash(a: Route, b: Route): number {
  let count = a.word && b.word && touch(a.word, b.word, 4) ? 1 : 0
  const areTogether = a.hub && b.hub && a.hub[0] === b.hub[0] && a.hub[1] === b.hub[1]
  for (const piece of a.room) {
    for (const other of b.room)
      count += areTogether && (piece === a.room[0] || other === b.room[0]) ? 0 : Number(touch(piece, other, 0))
    count += Number(b.word !== undefined && touch(b.word, piece, 0))
  }
  for (const other of b.room)
    count += Number(a.word !== undefined && touch(a.word, other, 0))
  return count * clashCost
}
