import type { ActorName } from '#kubernetes/drawing'

/** The first command to run when a component is suspect. Long commands are continued with a backslash. */
export const FIRST_COMMANDS: readonly { component: ActorName; command: string; runsOnNode?: boolean }[] = [
  { component: 'kube-apiserver', command: 'kubectl cluster-info' },
  // Not /readyz: in our recording of a lost quorum, it still answered "ok".
  { component: 'etcd', command: 'kubectl get \\\n  --raw /livez/etcd' },
  { component: 'kube-scheduler', command: 'kubectl describe pod NAME' },
  { component: 'kube-controller-manager', command: 'kubectl get replicasets' },
  { component: 'cloud-controller-manager', command: 'kubectl describe svc NAME' },
  { component: 'kubelet', command: 'kubectl describe node NAME' },
  { component: 'container-runtime', command: 'crictl ps -a', runsOnNode: true },
  { component: 'kube-proxy', command: 'kubectl -n kube-system \\\n  logs kube-proxy-XXXXX' },
]
