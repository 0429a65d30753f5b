/** Labs as an instructor would write them. */
import { stringify } from 'yaml'

interface LabProps {
  commands: string[]
  [prop: string]: unknown
}

export function createNodes(...nodes: object[]): object[] {
  return nodes.map((node, index) => ({ name: `node-${index + 1}`, cpu: 4, memory: '8Gi', ...node }))
}

function createSpec(cpu: number | string, spec: object): object {
  return { containers: [{ name: 'app', image: 'nginx', resources: { requests: { cpu } } }], ...spec }
}

export function createPod(name: string, cpu: number | string, spec: object = {}): string {
  return stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: name } },
    spec: createSpec(cpu, spec),
  })
}

export function createWorkload(
  kind: string,
  name: string,
  replicas: number | undefined,
  cpu: number | string,
  spec: object = {},
): string {
  const template = { metadata: { labels: { app: name } }, spec: createSpec(cpu, spec) }
  const selector = { matchLabels: { app: name } }
  return stringify({ apiVersion: 'apps/v1', kind, metadata: { name }, spec: { replicas, selector, template } })
}

export const NEW_NODE = stringify({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: 'node-3' },
  status: { allocatable: { cpu: 4, memory: '8Gi' } },
})
export const PRIORITY_CLASS = stringify({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name: 'high' },
  value: 1000,
})
const WEB_PODS = { matchLabels: { app: 'web' } }
export const BUDGET = stringify({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'web' },
  spec: { minAvailable: 3, selector: WEB_PODS },
})
export const ANTI_AFFINITY = {
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: 'kubernetes.io/hostname', labelSelector: WEB_PODS },
      ],
    },
  },
}
const ZONE = 'topology.kubernetes.io/zone'

export const LABS = {
  taints: {
    nodes: createNodes({ taints: ['maintenance:NoSchedule'] }, { taints: ['spray:NoSchedule'] }),
    pod: createPod('moth', 1),
    files: { 'bee.yaml': createPod('bee', 1, { tolerations: [{ key: 'spray', operator: 'Exists' }] }) },
    commands: ['kubectl apply -f bee.yaml', 'kubectl taint node node-1 maintenance:NoSchedule-'],
  },
  noExecute: {
    nodes: createNodes({}, {}),
    pods: [
      createPod('agent', '100m', { nodeName: 'node-1', tolerations: [{ key: 'outage', operator: 'Exists' }] }),
      createPod('cache', 1, {
        nodeName: 'node-1',
        tolerations: [{ key: 'outage', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 60 }],
      }),
      createWorkload('Deployment', 'web', 2, '500m'),
    ],
    commands: ['kubectl taint nodes node-1 outage=true:NoExecute'],
  },
  drain: {
    nodes: createNodes({}, {}, {}),
    pods: [createWorkload('DaemonSet', 'logs', undefined, '100m'), createWorkload('Deployment', 'web', 3, 1)],
    commands: ['kubectl cordon node-1', 'kubectl drain node-1 --ignore-daemonsets', 'kubectl uncordon node-1'],
  },
  retry: {
    nodes: createNodes({}, {}),
    pods: [
      { name: 'batch', node: 'node-1', cpu: 3 },
      { name: 'db', node: 'node-2', cpu: 3 },
    ],
    pod: { name: 'api', cpu: 2 },
    commands: ['kubectl delete pod batch'],
  },
  newNode: {
    nodes: createNodes({ cpu: 2 }, { cpu: 2 }),
    pods: createWorkload('Deployment', 'web', 3, 1),
    files: { 'node-3.yaml': NEW_NODE },
    commands: ['kubectl scale deployment web --replicas=6', 'kubectl apply -f node-3.yaml'],
  },
  label: {
    nodes: createNodes({ labels: { disk: 'hdd' } }, {}, {}),
    pod: { name: 'db', cpu: 1, nodeSelector: { disk: 'ssd' } },
    commands: ['kubectl label node node-2 disk=ssd', 'kubectl label node node-2 disk-'],
  },
  antiAffinity: {
    nodes: createNodes({}, {}),
    pod: createWorkload('Deployment', 'web', 3, '500m', ANTI_AFFINITY),
    commands: ['kubectl delete pod web-1'],
  },
  spread: {
    nodes: createNodes(...['a', 'a', 'b', 'c'].map(zone => ({ labels: { [ZONE]: zone } }))),
    pods: createWorkload('Deployment', 'web', 3, '250m', {
      topologySpreadConstraints: [
        { maxSkew: 1, topologyKey: ZONE, whenUnsatisfiable: 'DoNotSchedule', labelSelector: WEB_PODS },
      ],
    }),
    commands: ['kubectl cordon node-4', 'kubectl scale deploy/web --replicas 6'],
  },
  preemption: {
    nodes: createNodes({ cpu: 2 }, { cpu: 2 }),
    pods: createWorkload('Deployment', 'batch', 2, 2),
    files: { 'api.yaml': `${PRIORITY_CLASS}---\n${createPod('api', 1, { priorityClassName: 'high' })}` },
    commands: ['kubectl apply -f api.yaml'],
  },
  imperative: {
    commands: ['kubectl run nginx --image=nginx', 'kubectl create deployment shop --image=nginx --replicas=2'],
  },
  statefulSet: {
    nodes: createNodes({}, {}, { cpu: 8 }),
    pod: createWorkload('StatefulSet', 'db', 2, 1),
    commands: ['kubectl drain node-3', 'kubectl scale sts db --replicas=1'],
  },
  budget: {
    nodes: createNodes({ cpu: 2 }, { cpu: 2 }),
    pods: [createWorkload('Deployment', 'web', 4, 1), BUDGET],
    commands: ['kubectl drain node-1'],
  },
  rollout: {
    nodes: createNodes({}, { labels: { disk: 'ssd' } }, ...Array.from({ length: 5 }, () => ({}))),
    pods: createWorkload('Deployment', 'web', 2, 1),
    files: { 'web.yaml': createWorkload('Deployment', 'web', 2, 1, { nodeSelector: { disk: 'ssd' } }) },
    commands: ['kubectl apply -f web.yaml'],
  },
  removedLabel: {
    nodes: createNodes({}, { labels: { disk: 'ssd' } }),
    pod: createPod('db', 0, { nodeSelector: { disk: 'ssd' } }),
    files: { 'db2.yaml': createPod('db2', 0, { nodeSelector: { disk: 'ssd' } }) },
    commands: ['kubectl label node node-2 disk-', 'kubectl apply -f db2.yaml'],
  },
  blockedRollout: {
    nodes: createNodes({}, {}),
    pods: createWorkload('Deployment', 'web', 2, 0, ANTI_AFFINITY),
    commands: ['kubectl set image deployment/web app=nginx:1.28'],
  },
  badImage: {
    nodes: createNodes({}, {}),
    pods: createWorkload('Deployment', 'web', 3, '100m'),
    commands: ['kubectl set image deploy web app=nginx:doesnotexist', 'kubectl rollout undo deploy/web'],
  },
  crowded: {
    nodes: createNodes({}, {}),
    pods: [
      createWorkload('Deployment', 'web', 290, '100m'),
      ...[5, 6, 7, 8, 9, 10, 11].map(cpu => createPod(`batch-${cpu}`, cpu)),
    ],
    commands: ['kubectl drain node-1'],
  },
  longNames: {
    nodes: createNodes(
      ...[1, 2, 4, 16, 96].map(cpu => ({ cpu, name: `ip-10-0-${cpu}-17.eu-west-1.compute.internal` })),
    ),
    pods: createWorkload('Deployment', 'payment-gateway-frontend', 4, 1),
    pod: createWorkload('StatefulSet', 'elasticsearch-master', 1, 20),
    commands: ['kubectl drain ip-10-0-96-17.eu-west-1.compute.internal --ignore-daemonsets --delete-emptydir-data'],
  },
} satisfies Record<string, LabProps>
