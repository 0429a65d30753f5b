import type { ActorId } from './actors.ts'

/**
 * Maps each component or controller (by upstream name) to the program whose colour and symbol it uses. Listed in
 * display order.
 */
export const writers = {
  'kubectl': 'kubectl',
  'deployment-controller': 'kube-controller-manager',
  'replicaset-controller': 'kube-controller-manager',
  'daemonset-controller': 'kube-controller-manager',
  'job-controller': 'kube-controller-manager',
  'namespace-controller': 'kube-controller-manager',
  'serviceaccount-controller': 'kube-controller-manager',
  'garbage-collector-controller': 'kube-controller-manager',
  'endpointslice-controller': 'kube-controller-manager',
  'node-lifecycle-controller': 'kube-controller-manager',
  'taint-eviction-controller': 'kube-controller-manager',
  'kube-controller-manager': 'kube-controller-manager',
  'cloud-controller-manager': 'cloud-controller-manager',
  'kube-scheduler': 'kube-scheduler',
  'kubelet': 'kubelet',
  'container-runtime': 'container-runtime',
  'kube-proxy': 'kube-proxy',
  'kube-apiserver': 'kube-apiserver',
  'etcd': 'etcd',
} as const satisfies Record<string, ActorId>

export type Writer = keyof typeof writers

export const isWriter = (id: string): id is Writer => Object.hasOwn(writers, id)
