import type { WatchedResource, WatcherInput } from '../../src/watch/etcd-watch.ts'

/** Inputs of `etcd-watch`. */
export const OWN_WATCHES = {
  label: {
    watchers: [{ name: 'frontend', labelSelector: 'app=web' }, { name: 'audit' }],
    setup: ['kubectl run a --image=nginx -l app=web'],
    writes: ['kubectl label pod a app-'],
  },
  kubelets: {
    watchers: [
      { name: 'scheduler', fieldSelector: 'spec.nodeName=' },
      { name: 'kubelet 1', fieldSelector: 'spec.nodeName=node-1' },
      { name: 'kubelet 2', fieldSelector: 'spec.nodeName=node-2' },
      { name: 'dashboard', fieldSelector: 'status.phase=Running' },
    ],
    writes: ['kubectl run web --image=nginx', 'kubectl delete pod web'],
  },
  replicas: {
    watchers: [
      { name: 'ReplicaSet controller', labelSelector: 'app=shop' },
      { name: 'etcd' },
      { name: 'canary', labelSelector: 'track=canary' },
    ],
    setup: ['kubectl create deployment shop --image=nginx'],
    writes: [
      'kubectl scale deployment shop --replicas=3',
      'kubectl label pods --all track=canary',
      'kubectl delete deployment shop',
    ],
  },
  long: {
    resource: 'configmaps',
    watchers: [
      { name: 'prometheus-config-reloader-sidecar', labelSelector: 'app.kubernetes.io/part-of=monitoring' },
      {
        name: 'release manager',
        labelSelector: 'environment notin (production, staging)',
        fieldSelector: 'metadata.name!=kube-root-ca.crt',
      },
      { name: 'sauvegarde régulière' },
      { name: 'grafana', labelSelector: 'grafana_dashboard' },
    ],
    writes: [
      'kubectl create configmap alertmanager-routing-rules --from-literal=receiver=team-platform',
      'kubectl label configmap alertmanager-routing-rules app.kubernetes.io/part-of=monitoring environment=production',
    ],
  },
  nodes: {
    resource: 'nodes',
    watchers: [{ name: 'autoscaler', fieldSelector: 'spec.unschedulable=false' }],
    writes: ['kubectl cordon node-3'],
  },
} satisfies Record<string, { resource?: WatchedResource; watchers: WatcherInput[]; setup?: string[]; writes: string[] }>
