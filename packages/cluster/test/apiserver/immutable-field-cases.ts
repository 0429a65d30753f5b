/** Objects, merge patches, and a part of the error that kubectl prints. */
function define(apiVersion: string, kind: string, name: string, fields: object) {
  return { apiVersion, kind, metadata: { name }, ...fields }
}

const STORAGE = 'storage.k8s.io/v1'
const container = { name: 'main', image: 'busybox', command: ['sleep', '999'] }
const template = { spec: { restartPolicy: 'Never', containers: [container] } }
const toleration = { key: 'a', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 }
const accessModes = ['ReadWriteOnce']
const nodeAffinity = (value: string) => ({
  required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'zone', operator: 'In', values: [value] }] }] },
})
const request = (storage: string) => ({ resources: { requests: { storage } } })
const volume = { accessModes, capacity: { storage: '2Gi' }, hostPath: { path: '/mnt' } }
const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' }
const version = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }

export const OBJECTS = [
  define('batch/v1', 'Job', 'once', { spec: { template } }),
  define('batch/v1', 'Job', 'held', { spec: { template, suspend: true } }),
  define('batch/v1', 'Job', 'indexed', { spec: { template, completionMode: 'Indexed', completions: 1 } }),
  define('v1', 'Pod', 'box', {
    spec: { containers: [container], activeDeadlineSeconds: 900, tolerations: [toleration] },
  }),
  define('v1', 'Node', 'spare', { spec: { providerID: 'a://1', podCIDR: '10.9.0.0/24' } }),
  define('v1', 'Service', 'web', {
    spec: { type: 'LoadBalancer', loadBalancerClass: 'a.io/b', ports: [{ port: 80 }] },
  }),
  define('v1', 'Secret', 'keys', {}),
  define('v1', 'ResourceQuota', 'quota', { spec: { hard: { pods: '99' } } }),
  define('v1', 'PersistentVolume', 'disk', { spec: volume }),
  define('v1', 'PersistentVolume', 'zonal', {
    spec: { ...volume, storageClassName: 'fast', nodeAffinity: nodeAffinity('a') },
  }),
  define('v1', 'PersistentVolume', 'elastic', { spec: { ...volume, storageClassName: 'elastic' } }),
  define('v1', 'PersistentVolumeClaim', 'bound', { spec: { accessModes, ...request('2Gi') } }),
  define('v1', 'PersistentVolumeClaim', 'elastic', {
    spec: { accessModes, storageClassName: 'elastic', ...request('2Gi') },
  }),
  define('v1', 'PersistentVolumeClaim', 'pending', { spec: { accessModes, ...request('9Gi') } }),
  define(STORAGE, 'StorageClass', 'elastic', { provisioner: 'a.io/b', allowVolumeExpansion: true }),
  define(STORAGE, 'CSIDriver', 'a.io', { spec: {} }),
  define(STORAGE, 'CSINode', 'spare', { spec: { drivers: [{ name: 'a.io', nodeID: '1' }] } }),
  define(STORAGE, 'CSIStorageCapacity', 'pool', { storageClassName: 'fast' }),
  define(STORAGE, 'VolumeAttachment', 'link', {
    spec: { attacher: 'a.io', nodeName: 'spare', source: { persistentVolumeName: 'disk' } },
  }),
  define('networking.k8s.io/v1', 'IngressClass', 'edge', { spec: { controller: 'a.io/b' } }),
  define('node.k8s.io/v1', 'RuntimeClass', 'safe', { handler: 'runsc' }),
  define('scheduling.k8s.io/v1', 'PriorityClass', 'high', { value: 10 }),
  define('apps/v1', 'ControllerRevision', 'first', { revision: 1, data: { a: 1 } }),
  define('rbac.authorization.k8s.io/v1', 'RoleBinding', 'read', { roleRef }),
  define('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'trains.a.io', {
    spec: { group: 'a.io', scope: 'Namespaced', names: { plural: 'trains', kind: 'Train' }, versions: [version] },
  }),
]

const immutable = (field: string, value: string) => `${field}: Invalid value: ${value}: field is immutable`
const withPodSpec = (spec: object) => ({ spec: { template: { spec } } })

export const REFUSED_PATCHES: [target: string, patch: object, message: string][] = [
  ['job once', { spec: { completions: 2 } }, immutable('spec.completions', '2')],
  ['job once', { spec: { completionMode: 'Indexed' } }, immutable('spec.completionMode', '"Indexed"')],
  ['job once', { spec: { managedBy: 'a.io/b' } }, immutable('spec.managedBy', '"a.io/b"')],
  [
    'job once',
    {
      spec: {
        podFailurePolicy: { rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [1] } }] },
        podReplacementPolicy: 'Failed',
      },
    },
    'spec.podFailurePolicy: Invalid value: {"Rules":',
  ],
  ['job once', withPodSpec({ nodeSelector: { a: 'b' } }), 'spec.template: Invalid value: {"labels":'],
  ['job held', withPodSpec({ restartPolicy: 'OnFailure' }), 'spec.template.spec: Invalid value: {"Volumes":null'],
  ['job indexed', { spec: { completions: 3 } }, 'can only be modified in tandem with spec.parallelism'],
  ['pod box', { spec: { activeDeadlineSeconds: 901 } }, 'must be less than or equal to previous value'],
  ['pod box', { spec: { activeDeadlineSeconds: null } }, 'must not update from a positive integer to nil value'],
  ['pod box', { spec: { tolerations: null } }, 'existing toleration can not be modified except its tolerationSeconds'],
  ['node spare', { spec: { providerID: 'a://2' } }, 'node updates may not change providerID except from "" to valid'],
  ['node spare', { spec: { podCIDR: '10.8.0.0/24' } }, 'node updates may not change podCIDR except from "" to valid'],
  ['svc web', { spec: { loadBalancerClass: 'a.io/c' } }, 'Invalid value: "a.io/c": may not change once set'],
  ['svc web', { spec: { clusterIP: '10.96.0.77' } }, 'Invalid value: ["10.96.0.77"]: may not change once set'],
  ['secret keys', { type: 'a.io/b' }, immutable('type', '"a.io/b"')],
  ['quota quota', { spec: { scopes: ['BestEffort'] } }, immutable('spec.scopes', '["BestEffort"]')],
  ['pv disk', { spec: { hostPath: { path: '/srv' } } }, 'spec.persistentvolumesource is immutable after creation'],
  ['pv disk', { spec: { volumeMode: 'Block' } }, immutable('volumeMode', '"Block"')],
  ['pv zonal', { spec: { nodeAffinity: nodeAffinity('b') } }, 'except for updating from beta label to GA'],
  ['pvc bound', { spec: { accessModes: ['ReadWriteMany'] } }, '+  "ReadWriteMany"'],
  ['pvc bound', { spec: request('1Gi') }, 'field can not be less than status.capacity'],
  ['pvc bound', { spec: request('3Gi') }, 'only dynamically provisioned pvc can be resized'],
  ['pvc pending', { spec: request('10Gi') }, 'spec is immutable after creation except resources.requests'],
  ['pvc elastic', { spec: { storageClassName: 'fast' } }, '+ "StorageClassName": "fast"'],
  ['sc elastic', { reclaimPolicy: 'Retain' }, immutable('reclaimPolicy', '"Retain"')],
  ['csidriver a.io', { spec: { attachRequired: false } }, immutable('spec.attachedRequired', 'false')],
  ['csinode spare', { spec: { drivers: [{ name: 'a.io', nodeID: '2' }] } }, 'spec.drivers: Invalid value'],
  ['csistoragecapacity pool', { storageClassName: 'slow' }, immutable('storageClassName', '"slow"')],
  ['volumeattachment link', { spec: { nodeName: 'other' } }, 'spec: Invalid value: {"Attacher":"a.io"'],
  ['ingressclass edge', { spec: { controller: 'a.io/c' } }, immutable('spec.controller', '"a.io/c"')],
  ['runtimeclass safe', { handler: 'runc' }, immutable('handler', '"runc"')],
  ['pc high', { value: 11 }, 'value: Forbidden: may not be changed in an update.'],
  ['pc high', { preemptionPolicy: 'Never' }, immutable('preemptionPolicy', '"Never"')],
  ['controllerrevision first', { data: { a: 2 } }, immutable('data', '{"a":2}')],
  ['rolebinding read', { roleRef: { name: 'edit' } }, '"Name":"edit"}: cannot change roleRef'],
  ['crd trains.a.io', { spec: { scope: 'Cluster' } }, immutable('spec.scope', '"Cluster"')],
]

export const ALLOWED_PATCHES: [target: string, patch: object][] = [
  ['job once', { spec: { parallelism: 2, backoffLimit: 1, suspend: true } }],
  ['job held', withPodSpec({ nodeSelector: { a: 'b' } })],
  ['job held', withPodSpec({ containers: [{ ...container, resources: { requests: { cpu: '1' } } }] })],
  ['job indexed', { spec: { completions: 3, parallelism: 3 } }],
  ['pod box', { spec: { activeDeadlineSeconds: 60, tolerations: [{ ...toleration, tolerationSeconds: 9 }] } }],
  ['svc web', { spec: { type: 'NodePort' } }],
  ['pv disk', { spec: { persistentVolumeReclaimPolicy: 'Delete', nodeAffinity: nodeAffinity('a') } }],
  ['pvc pending', { spec: { storageClassName: 'fast', volumeName: 'zonal' } }],
  ['pvc elastic', { spec: request('3Gi') }],
  ['sc elastic', { allowVolumeExpansion: false }],
  ['csidriver a.io', { spec: { attachRequired: true } }],
]
