/**
 * How fast pods may be driven off lost nodes:
 * when many nodes of a zone are lost at once, it is rather the network that is broken.
 *
 * Models handleDisruption of pkg/controller/nodelifecycle/node_lifecycle_controller.go and
 * scheduler/rate_limited_queue.go there
 */
import type { Node } from '../../objects.ts'
import { readyStatus } from './taints.ts'

type State = 'normal' | 'partly lost' | 'lost'

/** Plain data, never changed. */
export interface Zone {
  state: State
  /** Nodes tainted a second. */
  rate: number
  /** What is left of the one that may be tainted at once, and when that was, ms. */
  tokens: number
  at: number
}

export type Zones = Readonly<Record<string, Zone>>

const rates = { normal: 0.1, few: 0.01 }
const largeZone = 50
const partlyLost = { nodes: 3, share: 0.55 }

export function zoneOf({ metadata: { labels = {} } }: Node): string {
  const [region = '', zone = ''] = ['region', 'zone'].map(place => labels[`topology.kubernetes.io/${place}`])
  return `${region} ${zone}`
}

function stateOf(nodes: readonly Node[]): State {
  const lost = nodes.filter(node => readyStatus(node) !== 'True').length
  if (lost === nodes.length)
    return 'lost'
  return lost >= partlyLost.nodes && lost / nodes.length >= partlyLost.share ? 'partly lost' : 'normal'
}

function rateIn(state: State, size: number): number {
  if (state !== 'partly lost')
    return rates.normal
  return size > largeZone ? rates.few : 0
}

/** The zone with what it has been allowed since. */
function refilled(zone: Zone, now: number): Zone {
  return { ...zone, tokens: Math.min(1, zone.tokens + (now - zone.at) / 1000 * zone.rate), at: now }
}

/** A new rate begins with what the old one had left, so that a change of state allows nothing by itself. */
function withRate(zone: Zone, state: State, rate: number, now: number): Zone {
  const { tokens } = refilled(zone, now)
  return rate === zone.rate ? { ...zone, state } : { state, rate, tokens: tokens >= 1 ? 1 : 0, at: now }
}

/** The zones after a look at all nodes, and whether every one of them has just been lost or is so no longer. */
export function assessZones(
  before: Zones,
  nodes: readonly Node[],
  now: number,
): { zones: Zones, turned?: 'all lost' | 'some back' } {
  const counted = nodes.filter(
    ({ metadata }) => !Object.hasOwn(metadata.labels ?? {}, 'node.kubernetes.io/exclude-disruption'),
  )
  const members = Object.entries(Object.groupBy(counted, zoneOf)) as [string, Node[]][]
  const isAllLost = members.every(([, zone]) => stateOf(zone) === 'lost')
  const wasAllLost = Object.values(before).every(({ state }) => state === 'lost') && Object.keys(before).length > 0
  const zones = Object.fromEntries(members.map(([name, zone]) => {
    const state = stateOf(zone)
    const known = before[name] ?? { state: 'normal', rate: rates.normal, tokens: 1, at: now }
    return [name, withRate(known, state, isAllLost ? 0 : rateIn(state, zone.length), now)]
  }))
  return { zones, ...(isAllLost !== wasAllLost && { turned: isAllLost ? 'all lost' : 'some back' }) }
}

/** Takes the allowance for one node; otherwise tells how many ms to wait (Infinity: until the zone changes). */
export function allow(zone: Zone, now: number): { zone: Zone, wait: number } {
  const full = refilled(zone, now)
  // The bucket is full but for what a sum of fractions loses.
  if (full.rate && full.tokens > 0.999_999)
    return { zone: { ...full, tokens: 0 }, wait: 0 }
  return { zone: full, wait: full.rate ? Math.ceil((1 - full.tokens) / full.rate * 1000) : Infinity }
}
