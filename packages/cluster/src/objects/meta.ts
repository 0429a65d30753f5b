// Models staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/types.go and the generic parts of core/v1/types.go

/** A label map, as in `metadata.labels`. */
export type Labels = Record<string, string>

export interface OwnerReference {
  apiVersion: string
  kind: string
  name: string
  uid: string
  controller?: boolean
  blockOwnerDeletion?: boolean
}

export interface ObjectMeta {
  name?: string
  generateName?: string
  namespace?: string
  uid?: string
  resourceVersion?: string
  generation?: number
  creationTimestamp?: string
  deletionTimestamp?: string
  deletionGracePeriodSeconds?: number
  labels?: Labels
  annotations?: Record<string, string>
  finalizers?: string[]
  ownerReferences?: OwnerReference[]
}

/** Fields common to all stored objects. */
export interface KubernetesObject {
  apiVersion?: string
  kind?: string
  metadata: ObjectMeta
}

/** An object as the API server returns it. It has its identity, and its `spec` and `status` even if they are empty. */
export type Stored<T extends KubernetesObject = KubernetesObject> = T &
  Required<Pick<T, keyof T & ('spec' | 'status')>> & {
    metadata: Required<Pick<ObjectMeta, 'name' | 'uid' | 'creationTimestamp'>>
  }

export interface List<T extends KubernetesObject> {
  items: Stored<T>[]
}

export interface LabelSelectorRequirement {
  key: string
  operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist' | (string & {})
  values?: string[]
}

export interface LabelSelector {
  matchLabels?: Labels
  matchExpressions?: LabelSelectorRequirement[]
}

export interface Condition {
  type: string
  status: 'True' | 'False' | 'Unknown'
  reason?: string
  message?: string
  lastTransitionTime?: string
  lastUpdateTime?: string
  lastProbeTime?: string | null
  lastHeartbeatTime?: string
  observedGeneration?: number
}

export interface ObjectReference {
  apiVersion?: string
  kind?: string
  namespace?: string
  name?: string
  uid?: string
  resourceVersion?: string
  fieldPath?: string
}

/** A core/v1 Event. Every event can be read in this form. */
export interface CoreEvent extends KubernetesObject {
  involvedObject: ObjectReference
  reason?: string
  message?: string
  source?: { component?: string; host?: string }
  firstTimestamp?: string | null
  lastTimestamp?: string | null
  count?: number
  type?: 'Normal' | 'Warning'
  eventTime?: string
  action?: string
  related?: ObjectReference
  reportingComponent?: string
  reportingInstance?: string
  series?: { count: number; lastObservedTime: string }
}

export interface Namespace extends KubernetesObject {
  spec?: { finalizers?: string[] }
  status?: { phase?: 'Active' | 'Terminating'; conditions?: Condition[] }
}
