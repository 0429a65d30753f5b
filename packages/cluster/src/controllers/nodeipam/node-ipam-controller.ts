/** Allocates a pod CIDR to each node. Models pkg/controller/nodeipam/ipam/range_allocator.go */
import type { Node } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import {
  buildPatchRequest,
  emitEvent,
  getCached,
  getSetting,
  listCached,
  readMemory,
  send,
  writeMemory,
} from '../controller-interface.ts'

const NODE_MASK_SIZE = 24

/** Returns the nth node CIDR of the cluster CIDR: `10.244.0.0/16` contains 256 `/24` blocks. */
function getCidrAtIndex(cluster: string, index: number): string {
  const [address = ''] = cluster.split('/')
  const start = address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0)
  const first = start + index * 2 ** (32 - NODE_MASK_SIZE)
  const parts = [24, 16, 8, 0].map(shift => Math.floor(first / 2 ** shift) % 256)
  return `${parts.join('.')}/${NODE_MASK_SIZE}`
}

/**
 * Allocates the next free CIDR round-robin. Starts at index 1, because index 0 belongs to the control plane machine.
 */
function* allocateNextCidr(name: string): Sync<string | undefined> {
  const cluster = yield* getSetting('cluster-cidr', '10.244.0.0/16')
  const allocated = (yield* readMemory<Record<string, string>>('allocated')) ?? {}
  const used = new Set([
    ...(yield* listCached<Node>('nodes')).map(({ spec }) => spec?.podCIDR),
    ...Object.values(allocated),
  ])
  const start = (yield* readMemory<number>('next')) ?? 1
  const ranges = 2 ** (NODE_MASK_SIZE - Number(cluster.split('/')[1]))
  for (let step = 0; step < ranges; step++) {
    const index = (start + step) % ranges
    const range = getCidrAtIndex(cluster, index)
    if (used.has(range)) continue
    yield* writeMemory('next', index + 1)
    yield* writeMemory('allocated', { ...allocated, [name]: range })
    return range
  }
  return undefined
}

function* sync(name: string): Sync {
  const node = yield* getCached<Node>('nodes', name)
  const allocated = (yield* readMemory<Record<string, string>>('allocated')) ?? {}
  if (!node || node.spec?.podCIDR) {
    const { [name]: _, ...others } = allocated
    return yield* writeMemory('allocated', others)
  }
  if (!(yield* getSetting('allocate-node-cidrs', true))) return
  const podCIDR = allocated[name] ?? (yield* allocateNextCidr(name))
  if (podCIDR) yield* send(buildPatchRequest('nodes', node, { spec: { podCIDR, podCIDRs: [podCIDR] } }))
  else yield* emitEvent(node, 'Normal', 'CIDRNotAvailable', `Node ${name} status is now: CIDRNotAvailable`)
}

export const nodeIpamController: Controller = {
  name: 'cidrAllocator',
  watches: ['nodes'],
  getKeys: ({ key, before, object }) =>
    (before as Node | undefined)?.spec?.podCIDR === (object as Node | undefined)?.spec?.podCIDR && before && object
      ? []
      : [key],
  sync,
}
