/** A node drawn as a jar. Its height is its CPUs and its fill is the requested CPUs. `lid`: it is tainted. */
export interface Jar {
  name: string
  cpu: number
  promised: number
  lid?: boolean
}

/** The story's fixed nodes at 18:00, before the example's pods arrive. Other pods request two CPUs on four of them. */
export const jars: readonly Jar[] = [
  { name: 'node-1', cpu: 4, promised: 2 },
  { name: 'node-2', cpu: 8, promised: 2 },
  { name: 'node-3', cpu: 2, promised: 2 },
  { name: 'node-4', cpu: 4, promised: 2 },
  { name: 'gpu-1', cpu: 4, promised: 0, lid: true },
]
/** CPUs that one example pod requests. */
export const asks = 2
export const chosen = 'node-2'
/** Another team's shop: its new version's request, the node added for it, and the scheduler's earlier message. */
export const shop = {
  asks: 6,
  node: 'node-5',
  cpu: 8,
  refusal: '0/5 nodes are available: 1 node(s) had untolerated taint(s), 4 Insufficient cpu.',
}
