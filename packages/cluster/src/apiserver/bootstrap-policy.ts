/**
 * The default ClusterRoles and bindings, for users and for the simulated components. All controllers share one user
 * here, so the per-controller roles are omitted.
 * Models plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go
 */
import type { PolicyRule, Role, RoleBinding } from '../objects.ts'

const read = ['get', 'list', 'watch']
const write = ['create', 'delete', 'deletecollection', 'patch', 'update']
const verbGroups: Record<string, readonly string[]> = {
  read,
  write,
  all: [...write, ...read],
  record: ['create', 'patch', 'update'],
  change: [...read, 'patch', 'update'],
}

/**
 * Parses one rule per line: verbs, API groups (`core` for '') and resources, optionally with a name
 * (`leases=kube-scheduler`); or verbs and paths.
 */
function parseRules(text: string): PolicyRule[] {
  return text
    .trim()
    .split('\n')
    .map(line => {
      const [verb = '', ...rest] = line.trim().split(' ')
      const verbs = [...(verbGroups[verb] ?? verb.split(','))].sort()
      if (rest[0]!.startsWith('/')) return { verbs, nonResourceURLs: rest.map(path => (path === '/*' ? '*' : path)) }
      const [groups = '', ...resources] = rest
      const resourceNames = resources.flatMap(each => each.split('=')[1] ?? [])
      return {
        verbs,
        apiGroups: groups.split(',').map(group => (group === 'core' ? '' : group)),
        resources: resources.map(each => each.split('=')[0]!).sort(),
        ...(resourceNames.length && { resourceNames }),
      }
    })
}

const eventRules = 'record core,events.k8s.io events'
const authDelegationRules = `create authentication.k8s.io tokenreviews
  create authorization.k8s.io subjectaccessreviews`

const rules: Record<string, PolicyRule[]> = Object.fromEntries(
  Object.entries({
    'cluster-admin': `* * *
  * /*`,
    'system:aggregate-to-admin': `create authorization.k8s.io localsubjectaccessreviews
  all rbac.authorization.k8s.io roles rolebindings`,
    'system:aggregate-to-edit': `read core pods/attach pods/proxy pods/exec pods/portforward secrets services/proxy
  impersonate core serviceaccounts
  write core pods pods/attach pods/proxy pods/exec pods/portforward
  create core pods/eviction
  write core replicationcontrollers replicationcontrollers/scale serviceaccounts services services/proxy persistentvolumeclaims configmaps secrets
  create core serviceaccounts/token
  write core,events.k8s.io events
  write apps statefulsets statefulsets/scale daemonsets deployments deployments/scale deployments/rollback replicasets replicasets/scale
  write autoscaling horizontalpodautoscalers
  write batch jobs cronjobs
  write extensions daemonsets deployments deployments/scale deployments/rollback ingresses replicasets replicasets/scale replicationcontrollers/scale networkpolicies
  write policy poddisruptionbudgets
  write networking.k8s.io networkpolicies ingresses
  all coordination.k8s.io leases
  write resource.k8s.io resourceclaims resourceclaimtemplates`,
    'system:aggregate-to-view': `read core pods replicationcontrollers replicationcontrollers/scale serviceaccounts services services/status endpoints persistentvolumeclaims persistentvolumeclaims/status configmaps
  read core limitranges resourcequotas bindings pods/status resourcequotas/status namespaces/status replicationcontrollers/status pods/log
  read core namespaces
  read core,events.k8s.io events
  read discovery.k8s.io endpointslices
  read apps controllerrevisions statefulsets statefulsets/status statefulsets/scale daemonsets daemonsets/status deployments deployments/status deployments/scale replicasets replicasets/status replicasets/scale
  read autoscaling horizontalpodautoscalers horizontalpodautoscalers/status
  read batch jobs cronjobs cronjobs/status jobs/status
  read extensions daemonsets daemonsets/status deployments deployments/scale deployments/status ingresses ingresses/status replicasets replicasets/scale replicasets/status replicationcontrollers/scale networkpolicies
  read policy poddisruptionbudgets poddisruptionbudgets/status
  read networking.k8s.io networkpolicies ingresses ingresses/status
  read resource.k8s.io resourceclaims resourceclaims/status resourceclaimtemplates`,
    'system:auth-delegator': authDelegationRules,
    'system:basic-user': `create authorization.k8s.io selfsubjectaccessreviews selfsubjectrulesreviews
  create authentication.k8s.io selfsubjectreviews`,
    'system:discovery': 'get /livez /readyz /healthz /version /version/ /openapi /openapi/* /api /api/* /apis /apis/*',
    'system:kube-controller-manager': `${eventRules}
  create coordination.k8s.io leases
  get,update coordination.k8s.io leases=kube-controller-manager
  create core secrets serviceaccounts
  delete core secrets
  get core namespaces secrets serviceaccounts configmaps
  update core secrets serviceaccounts
  ${authDelegationRules}
  list,watch * *
  create core serviceaccounts/token`,
    'system:kube-dns': 'list,watch core endpoints services',
    'system:kube-scheduler': `${eventRules}
  create coordination.k8s.io leases
  get,update,list,watch coordination.k8s.io leases=kube-scheduler
  all coordination.k8s.io leasecandidates
  read core nodes
  get,list,watch,delete core pods
  create core pods/binding bindings
  patch,update core pods/status
  read core services replicationcontrollers
  read apps,extensions replicasets
  read apps statefulsets
  read policy poddisruptionbudgets
  read core persistentvolumeclaims persistentvolumes
  ${authDelegationRules}
  read storage.k8s.io csinodes
  read storage.k8s.io volumeattachments
  read core namespaces
  read storage.k8s.io csidrivers
  read storage.k8s.io csistoragecapacities`,
    'system:monitoring': `get /metrics /metrics/slis /livez /readyz /healthz /livez/* /readyz/* /healthz/*
  get core nodes/metrics`,
    'system:node': `create authentication.k8s.io tokenreviews
  create authorization.k8s.io subjectaccessreviews localsubjectaccessreviews
  read core services
  create,get,list,watch core nodes
  patch,update core nodes/status
  patch,update core nodes
  ${eventRules}
  read core pods
  create,delete core pods
  patch,update core pods/status
  create core pods/eviction
  read core secrets configmaps
  get core persistentvolumeclaims persistentvolumes
  get core endpoints
  create,get,list,watch certificates.k8s.io certificatesigningrequests
  create,delete,get,patch,update coordination.k8s.io leases
  get storage.k8s.io volumeattachments
  create core serviceaccounts/token
  get,patch,update core persistentvolumeclaims/status
  read storage.k8s.io csidrivers
  create,delete,get,patch,update storage.k8s.io csinodes
  read node.k8s.io runtimeclasses
  get resource.k8s.io resourceclaims
  deletecollection resource.k8s.io resourceslices
  get core serviceaccounts`,
    'system:node-proxier': `list,watch core services endpoints
  read core nodes
  ${eventRules}
  list,watch networking.k8s.io servicecidrs
  list,watch discovery.k8s.io endpointslices`,
    'system:persistent-volume-provisioner': `create,delete,get,list,watch core persistentvolumes
  get,list,update,watch core persistentvolumeclaims
  read storage.k8s.io storageclasses
  watch core events
  ${eventRules}`,
    'system:public-info-viewer': 'get /livez /readyz /healthz /version /version/',
    'system:volume-scheduler': `change core persistentvolumes
  read storage.k8s.io storageclasses
  change core persistentvolumeclaims`,
  }).map(([name, text]) => [name, parseRules(text)]),
)

/** Aggregated roles and their sources. They are aggregated once, here. */
const aggregated: Record<string, string[]> = {
  view: ['system:aggregate-to-view'],
  edit: ['system:aggregate-to-edit', 'view'],
  admin: ['edit', 'system:aggregate-to-admin'],
}
for (const [name, parts] of Object.entries(aggregated)) rules[name] = parts.flatMap(part => rules[part]!)

const getAggregationLabel = (name: string) => `rbac.authorization.k8s.io/aggregate-to-${name}`

/** One binding per line: `NAME[=ROLE]`, then its subjects. The role defaults to the name. */
const bindings = `
cluster-admin Group:system:masters
kubeadm:cluster-admins=cluster-admin Group:kubeadm:cluster-admins
system:basic-user Group:system:authenticated
system:discovery Group:system:authenticated
system:kube-controller-manager User:system:kube-controller-manager
system:kube-dns ServiceAccount:kube-dns
system:kube-scheduler User:system:kube-scheduler
system:monitoring Group:system:monitoring
system:node
system:node-proxier User:system:kube-proxy
system:public-info-viewer Group:system:authenticated Group:system:unauthenticated
system:volume-scheduler User:system:kube-scheduler`

const group = 'rbac.authorization.k8s.io'
const labels = { 'kubernetes.io/bootstrapping': 'rbac-defaults' }
const annotations = { 'rbac.authorization.kubernetes.io/autoupdate': 'true' }

function createClusterRole(name: string): Role {
  const into = Object.keys(aggregated).find(each => aggregated[each]!.includes(name))
  const selector = { matchLabels: { [getAggregationLabel(name)]: 'true' } }
  return {
    kind: 'ClusterRole',
    apiVersion: `${group}/v1`,
    metadata: { name, labels: { ...labels, ...(into && { [getAggregationLabel(into)]: 'true' }) }, annotations },
    rules: rules[name],
    ...(aggregated[name] && { aggregationRule: { clusterRoleSelectors: [selector] } }),
  }
}

function parseBinding(line: string): RoleBinding {
  const [names = '', ...subjects] = line.split(' ')
  const [name = '', role = name] = names.split('=')
  const parseSubject = (text: string) => {
    const [kind = '', ...rest] = text.split(':')
    return kind === 'ServiceAccount'
      ? { kind, name: rest[0]!, namespace: 'kube-system' }
      : { kind, apiGroup: group, name: rest.join(':') }
  }
  return {
    kind: 'ClusterRoleBinding',
    apiVersion: `${group}/v1`,
    metadata: { name, labels, annotations },
    ...(subjects.length && { subjects: subjects.map(parseSubject) }),
    roleRef: { apiGroup: group, kind: 'ClusterRole', name: role },
  }
}

export const bootstrapRoles: ReadonlyMap<string, Role> = new Map(
  Object.keys(rules).map(name => [name, createClusterRole(name)]),
)
export const bootstrapBindings: readonly RoleBinding[] = bindings.trim().split('\n').map(parseBinding)
