/** Manifests of every kind that has a table printer, with a marker in each field that a watch may not publish. */

/** Besides the word, there are a port, a quantity and addresses in the simulator's own networks. */
export const RE_MARKER = /quokka|cXVva2th|47771|\.77\.77/i

const WORD = 'quokka'
const NUMBER = 47771

const MARKED_DEFINITION = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'backups.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'backups', kind: 'Backup' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { 'type': 'object', 'x-kubernetes-preserve-unknown-fields': true } },
        additionalPrinterColumns: ['Status', 'Ready', WORD].map(name => ({
          name,
          type: 'string',
          jsonPath: '.spec.target',
        })),
      },
    ],
  },
}

/** By resource. Fields that can change have `version` in their marker. */
function createMarkedObjects(name: string, version: number): Record<string, object> {
  const word = `${WORD}${version}`
  const metadata = { name, annotations: { note: word } }
  const define = (apiVersion: string, kind: string, fields: object) => ({ apiVersion, kind, metadata, ...fields })

  const containers = [
    { name: WORD, image: 'nginx', env: [{ name: 'A', value: WORD }], ports: [{ containerPort: NUMBER }] },
  ]
  const labels = { tier: 'web' }
  const template = { metadata: { labels, annotations: { note: word } }, spec: { containers } }
  const workload = { replicas: 1, selector: { matchLabels: labels }, template }
  const job = { template: { spec: { containers, restartPolicy: 'Never' } } }
  const storage = { accessModes: ['ReadWriteOnce'], storageClassName: WORD }
  const subjects = [{ kind: 'User', name: word, apiGroup: 'rbac.authorization.k8s.io' }]
  const roleRef = { kind: 'ClusterRole', name: WORD, apiGroup: 'rbac.authorization.k8s.io' }
  const rules = [{ apiGroups: [''], resources: ['pods'], verbs: ['get'], resourceNames: [word] }]
  const ip = '10.244.77.77'
  const targetRef = { kind: 'Pod', name: word, namespace: 'default' }
  const clusterIP = name.includes(WORD) ? '10.96.78.1' : '10.96.77.77'

  return {
    pods: define('v1', 'Pod', { spec: { containers } }),
    deployments: define('apps/v1', 'Deployment', { spec: workload }),
    replicasets: define('apps/v1', 'ReplicaSet', { spec: workload }),
    statefulsets: define('apps/v1', 'StatefulSet', { spec: { ...workload, serviceName: WORD } }),
    daemonsets: define('apps/v1', 'DaemonSet', {
      spec: {
        selector: workload.selector,
        template: { ...template, spec: { containers, nodeSelector: { disk: word } } },
      },
    }),
    controllerrevisions: define('apps/v1', 'ControllerRevision', { revision: NUMBER, data: { note: WORD } }),
    jobs: define('batch/v1', 'Job', { spec: job }),
    cronjobs: define('batch/v1', 'CronJob', { spec: { schedule: `0 0 1 1 ${version}`, jobTemplate: { spec: job } } }),
    services: define('v1', 'Service', { spec: { clusterIP, selector: { app: word }, ports: [{ port: NUMBER }] } }),
    endpoints: define('v1', 'Endpoints', { subsets: [{ addresses: [{ ip, targetRef }], ports: [{ port: NUMBER }] }] }),
    endpointslices: define('discovery.k8s.io/v1', 'EndpointSlice', {
      addressType: 'IPv4',
      endpoints: [{ addresses: [ip], hostname: word, targetRef }],
      ports: [{ name: word, port: NUMBER }],
    }),
    ingresses: define('networking.k8s.io/v1', 'Ingress', {
      spec: { ingressClassName: word, rules: [{ host: `${word}.example.com` }], tls: [{ secretName: word }] },
    }),
    ingressclasses: define('networking.k8s.io/v1', 'IngressClass', {
      spec: { controller: `example.com/${WORD}`, parameters: { kind: 'Config', name: word } },
    }),
    networkpolicies: define('networking.k8s.io/v1', 'NetworkPolicy', {
      spec: { podSelector: { matchLabels: { app: word } } },
    }),
    configmaps: define('v1', 'ConfigMap', { data: { key: word } }),
    secrets: define('v1', 'Secret', { type: `example.com/${WORD}`, stringData: { key: word } }),
    persistentvolumes: define('v1', 'PersistentVolume', {
      spec: { ...storage, capacity: { storage: `${NUMBER}Mi` }, hostPath: { path: `/${WORD}` } },
    }),
    persistentvolumeclaims: define('v1', 'PersistentVolumeClaim', {
      spec: { ...storage, volumeName: WORD, resources: { requests: { storage: `${NUMBER}Mi` } } },
    }),
    storageclasses: define('storage.k8s.io/v1', 'StorageClass', {
      provisioner: `example.com/${WORD}`,
      parameters: { key: WORD },
    }),
    serviceaccounts: define('v1', 'ServiceAccount', { imagePullSecrets: [{ name: word }] }),
    roles: define('rbac.authorization.k8s.io/v1', 'Role', { rules }),
    rolebindings: define('rbac.authorization.k8s.io/v1', 'RoleBinding', { roleRef, subjects }),
    clusterrolebindings: define('rbac.authorization.k8s.io/v1', 'ClusterRoleBinding', { roleRef, subjects }),
    namespaces: define('v1', 'Namespace', {}),
    nodes: define('v1', 'Node', {
      spec: { providerID: WORD },
      status: { addresses: [{ type: 'InternalIP', address: ip }], nodeInfo: { kubeletVersion: WORD, osImage: WORD } },
    }),
    events: define('v1', 'Event', {
      reason: word,
      message: word,
      type: 'Normal',
      count: NUMBER,
      involvedObject: targetRef,
    }),
    leases: define('coordination.k8s.io/v1', 'Lease', { spec: { holderIdentity: word } }),
    priorityclasses: define('scheduling.k8s.io/v1', 'PriorityClass', { value: NUMBER, description: word }),
    resourcequotas: define('v1', 'ResourceQuota', { spec: { hard: { pods: `${NUMBER}${version}` } } }),
    poddisruptionbudgets: define('policy/v1', 'PodDisruptionBudget', {
      spec: { minAvailable: NUMBER, selector: { matchLabels: { app: word } } },
    }),
    horizontalpodautoscalers: define('autoscaling/v2', 'HorizontalPodAutoscaler', {
      spec: { maxReplicas: NUMBER, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: word } },
    }),
    backups: define('example.com/v1', 'Backup', {
      spec: { target: word, taints: Array.from({ length: version }, () => ({ word })) },
    }),
  }
}

export const MARKED_RESOURCES = Object.keys(createMarkedObjects(WORD, 1))

/** A watch that starts with objects whose names are private, and then creates and changes others. */
export function createMarkedWatch(resources: readonly string[]) {
  const formatObjects = (name: string, version: number) =>
    resources.map(resource => JSON.stringify(createMarkedObjects(name, version)[resource])).join('\n---\n')

  return {
    watchers: resources.map(resource => ({ name: resource, resource })),
    files: {
      'definition.yaml': JSON.stringify(MARKED_DEFINITION),
      'listed.yaml': formatObjects(WORD, 1),
      'first.yaml': formatObjects('public', 1),
      'second.yaml': formatObjects('public', 2),
    },
    setup: ['kubectl apply -f definition.yaml', 'kubectl apply -f listed.yaml', 'sleep 60'],
    writes: ['kubectl apply -f first.yaml', 'kubectl apply -f second.yaml'],
  }
}
