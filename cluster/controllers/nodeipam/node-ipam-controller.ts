/** Gives each node a range of addresses for its pods. Models pkg/controller/nodeipam/ipam/range_allocator.go */
import type { Node } from '../../objects.ts'
import type { Controller, Sync } from '../controller.ts'
import { event, get, list, patching, recall, remember, send, setting } from '../controller.ts'

const nodeBits = 24

/** The nth range of a cluster's: `10.244.0.0/16` has 256 of `/24`. */
function rangeAt(cluster: string, index: number): string {
  const [address = ''] = cluster.split('/')
  const start = address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0)
  const first = start + index * 2 ** (32 - nodeBits)
  const parts = [24, 16, 8, 0].map(shift => Math.floor(first / 2 ** shift) % 256)
  return `${parts.join('.')}/${nodeBits}`
}

/**
 * The next range, after the last one given, that no node has; all of them in turn.
 * The first of all is that of the machine on which the control plane runs.
 */
function* freeRange(name: string): Sync<string | undefined> {
  const cluster = yield* setting('cluster-cidr', '10.244.0.0/16')
  const given = (yield* recall<Record<string, string>>('given')) ?? {}
  const taken = new Set([...(yield* list<Node>('nodes')).map(({ spec }) => spec?.podCIDR), ...Object.values(given)])
  const start = (yield* recall<number>('next')) ?? 1
  const ranges = 2 ** (nodeBits - Number(cluster.split('/')[1]))
  for (let step = 0; step < ranges; step++) {
    const index = (start + step) % ranges
    const range = rangeAt(cluster, index)
    if (taken.has(range))
      continue
    yield* remember('next', index + 1)
    yield* remember('given', { ...given, [name]: range })
    return range
  }
  return undefined
}

function* sync(name: string): Sync {
  const node = yield* get<Node>('nodes', name)
  const given = (yield* recall<Record<string, string>>('given')) ?? {}
  if (!node || node.spec?.podCIDR) {
    const { [name]: _, ...others } = given
    return yield* remember('given', others)
  }
  if (!(yield* setting('allocate-node-cidrs', true)))
    return
  const podCIDR = given[name] ?? (yield* freeRange(name))
  if (podCIDR)
    yield* send(patching('nodes', node, { spec: { podCIDR, podCIDRs: [podCIDR] } }))
  else
    yield* event(node, 'Normal', 'CIDRNotAvailable', `Node ${name} status is now: CIDRNotAvailable`)
}

export const nodeIpamController: Controller = {
  name: 'cidrAllocator',
  watches: ['nodes'],
  keysOf: ({ key, before, object }) =>
    (before as Node | undefined)?.spec?.podCIDR === (object as Node | undefined)?.spec?.podCIDR && before && object
      ? []
      : [key],
  sync,
}
