/** Chooses what the jars measure, once for a whole scene. */
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import { getRejection, parseShortages } from '../script/scheduler-filters.ts'
import {
  BALANCED_ALLOCATION,
  findDecidingAdvantage,
  isEqualOnAllNodes,
  listTellingResources,
  RESOURCES_FIT,
} from '../script/scheduler-plugins.ts'

/** Whether the pod, or any that runs, requests something. */
export function hasRequests(nodes: readonly CandidateNode[]): boolean {
  return nodes
    .flatMap(node => node.resources)
    .some(({ name, request, requested }) => name !== 'pods' && request + requested > 0)
}

function listShortages(nodes: readonly CandidateNode[]): string[] {
  return nodes.flatMap(node => parseShortages(getRejection(node)))
}

function findMostFrequent(names: readonly string[]): string | undefined {
  const count = (name: string) => names.filter(other => other === name).length
  return names.toSorted((a, b) => count(b) - count(a))[0]
}

/** Where every node has room: whether requests choose among them, or there is nothing else to show. */
function isDecidedByRequests(charts: readonly SchedulingChart[]): boolean {
  const first = charts[0]!
  if (first.target || !hasRequests(first.nodes)) return false

  const deciding = findDecidingAdvantage(first)?.plugin
  if (deciding === BALANCED_ALLOCATION || !isEqualOnAllNodes(first.nodes, RESOURCES_FIT)) return true

  const hasRule = Boolean(first.podRules?.length) || first.nodes.some(node => getRejection(node))
  return !deciding && !hasRule && first.pod.requests !== ''
}

/** The one whose free share has the same leaders as the score. A requested one is preferred. */
function selectScoredResource(chart: SchedulingChart): string {
  const [node] = chart.nodes as [CandidateNode]
  const telling = node.resources.filter(({ name }) => listTellingResources(chart).includes(name))

  return (telling.find(({ request }) => request > 0) ?? telling[0] ?? node.resource).name
}

/** Returns the resource of each drawn node, by its name. It is empty if no request matters. */
export function selectResources(charts: readonly SchedulingChart[]): Map<string, string> {
  const drawn = charts.flatMap(({ nodes }) => nodes.filter(node => !node.isHidden))
  const scarcest = findMostFrequent(listShortages(drawn))
  if (!scarcest && !isDecidedByRequests(charts)) return new Map()

  // A node that is only short of another resource is drawn with that one.
  const main = scarcest ?? selectScoredResource(charts[0]!)
  const selectResource = (nodeName: string) => {
    const shortages = listShortages(drawn.filter(({ name }) => name === nodeName))
    return shortages.includes(main) ? main : (shortages[0] ?? main)
  }

  return new Map(drawn.map(({ name }) => [name, selectResource(name)]))
}
