import type { Position } from '#base/geometry'

/** The nine Kubernetes components that scenes show. Colours and symbols are keyed by these ids. */
export const actorIds = [
  'kubectl',
  'kube-apiserver',
  'etcd',
  'kube-scheduler',
  'kube-controller-manager',
  'cloud-controller-manager',
  'kubelet',
  'container-runtime',
  'kube-proxy',
] as const

export type ActorId = (typeof actorIds)[number]

export interface Actor {
  id: ActorId
  /** The label. Program names are not translated. */
  name: string
  /** Centre of the label. */
  place: Position
  /** Width of the label in pixels. */
  width: number
}

/**
 * Positions shared by scenes and the cluster map. From left to right: kubectl and etcd, the API server, the
 * controllers, the node.
 */
export const actors: Readonly<Record<ActorId, Actor>> = {
  'kubectl': { id: 'kubectl', name: 'kubectl', place: { x: 75, y: 20 }, width: 112 },
  'etcd': { id: 'etcd', name: 'etcd', place: { x: 75, y: 284 }, width: 112 },
  'kube-apiserver': { id: 'kube-apiserver', name: 'kube-apiserver', place: { x: 305, y: 20 }, width: 170 },
  'kube-scheduler': { id: 'kube-scheduler', name: 'kube-scheduler', place: { x: 575, y: 20 }, width: 170 },
  'kube-controller-manager': {
    id: 'kube-controller-manager',
    name: 'kube-controller-manager',
    place: { x: 575, y: 130 },
    width: 240,
  },
  'cloud-controller-manager': {
    id: 'cloud-controller-manager',
    name: 'cloud-controller-manager',
    place: { x: 575, y: 230 },
    width: 240,
  },
  'kubelet': { id: 'kubelet', name: 'kubelet', place: { x: 785, y: 92 }, width: 150 },
  'container-runtime': { id: 'container-runtime', name: 'container runtime', place: { x: 780, y: 182 }, width: 170 },
  'kube-proxy': { id: 'kube-proxy', name: 'kube-proxy', place: { x: 785, y: 284 }, width: 150 },
}

/** Which components communicate. All of them call the API server, and only the API server calls etcd. */
export const connections: readonly (readonly [ActorId, ActorId])[] = [
  ['kubectl', 'kube-apiserver'],
  ['kube-apiserver', 'etcd'],
  ['kube-scheduler', 'kube-apiserver'],
  ['kube-controller-manager', 'kube-apiserver'],
  ['cloud-controller-manager', 'kube-apiserver'],
  ['kubelet', 'kube-apiserver'],
  ['kube-proxy', 'kube-apiserver'],
  ['kubelet', 'container-runtime'],
]
