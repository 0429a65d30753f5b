/**
 * Every kind that the server tells of:
 * those that it keeps, those of which there are none, and those that are only asked.
 */
import type { ResourceType } from '../registry/resource-type.ts'
import type { Doc } from '../status.ts'
import { customTypes, definitions } from '../custom/kinds.ts'
import { absentKinds, unknownKinds } from '../registry/absent.ts'
import { resourceTypes } from '../registry/resources.ts'

/** A kind as discovery tells it. `stored`: the group, version and kind in which etcd has it. */
export interface ToldKind {
  group: string
  version: string
  resource: string
  kind: string
  namespaced: boolean
  verbs: readonly string[]
  shortNames?: readonly string[]
  categories?: readonly string[]
  stored?: string
  subresources: ToldSubresource[]
}

/** Of the kind's own group, version and kind where they are left out. */
interface ToldSubresource { name: string, kind?: string, group?: string, version?: string, verbs: readonly string[] }

const all = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch']
const written = ['get', 'patch', 'update']
const proxied = ['create', 'delete', 'get', 'patch', 'update']
const scale = { name: 'scale', kind: 'Scale', group: 'autoscaling', version: 'v1', verbs: written }

/** What only some kinds have, besides `status` and `scale`. */
const special: Record<string, ToldSubresource[]> = {
  namespaces: [{ name: 'finalize', verbs: ['update'] }],
  nodes: [{ name: 'proxy', kind: 'NodeProxyOptions', verbs: proxied }],
  pods: [
    { name: 'attach', kind: 'PodAttachOptions', verbs: ['create', 'get'] },
    { name: 'binding', kind: 'Binding', verbs: ['create'] },
    { name: 'ephemeralcontainers', verbs: written },
    { name: 'eviction', kind: 'Eviction', group: 'policy', version: 'v1', verbs: ['create'] },
    { name: 'exec', kind: 'PodExecOptions', verbs: ['create', 'get'] },
    { name: 'log', verbs: ['get'] },
    { name: 'portforward', kind: 'PodPortForwardOptions', verbs: ['create', 'get'] },
    { name: 'proxy', kind: 'PodProxyOptions', verbs: proxied },
    { name: 'resize', verbs: written },
  ],
  replicationcontrollers: [scale, { name: 'status', verbs: written }],
  serviceaccounts: [
    { name: 'token', kind: 'TokenRequest', group: 'authentication.k8s.io', version: 'v1', verbs: ['create'] },
  ],
  services: [{ name: 'proxy', kind: 'ServiceProxyOptions', verbs: proxied }],
  certificatesigningrequests: [{ name: 'approval', verbs: written }, { name: 'status', verbs: written }],
  resourceclaims: [{ name: 'status', verbs: written }],
  validatingadmissionpolicies: [{ name: 'status', verbs: written }],
}

function subresourcesOf(resource: string, names: readonly string[]): ToldSubresource[] {
  const own = [
    ...(names.includes('scale') ? [scale] : []),
    ...(names.includes('status') ? [{ name: 'status', verbs: written }] : []),
    ...(special[resource] ?? []),
  ]
  return own.sort((a, b) => a.name < b.name ? -1 : 1)
}

function storedAs({ group, version, kind }: Pick<ToldKind, 'group' | 'version' | 'kind'>) {
  return `${group && `${group}/`}${version}/${kind}`
}

function told(type: Omit<ToldKind, 'verbs' | 'subresources'>, subresources: readonly string[], verbs = all): ToldKind {
  const { group, version, resource, kind, namespaced, shortNames, categories } = type
  return {
    group,
    version,
    resource,
    kind,
    namespaced,
    verbs,
    shortNames,
    categories,
    stored: storedAs(type),
    subresources: subresourcesOf(resource, subresources),
  }
}

/** Asked, and not kept. */
function asked(group: string, kinds: string[], namespaced = false): ToldKind[] {
  return kinds.map(kind => ({
    group,
    version: 'v1',
    resource: `${kind.toLowerCase()}s`,
    kind,
    namespaced,
    verbs: ['create'],
    subresources: [],
  }))
}

const others: ToldKind[] = [
  ...asked('', ['Binding'], true),
  {
    group: '',
    version: 'v1',
    resource: 'componentstatuses',
    kind: 'ComponentStatus',
    namespaced: false,
    verbs: ['get', 'list'],
    shortNames: ['cs'],
    subresources: [],
  },
  ...asked('authentication.k8s.io', ['SelfSubjectReview', 'TokenReview']),
  ...asked('authorization.k8s.io', ['LocalSubjectAccessReview'], true),
  ...asked('authorization.k8s.io', ['SelfSubjectAccessReview', 'SelfSubjectRulesReview', 'SubjectAccessReview']),
  {
    group: 'events.k8s.io',
    version: 'v1',
    resource: 'events',
    kind: 'Event',
    namespaced: true,
    verbs: all,
    shortNames: ['ev'],
    stored: 'v1/Event',
    subresources: [],
  },
]

const withoutCollection = all.filter(verb => verb !== 'deletecollection')

function toldType(type: ResourceType): ToldKind {
  return told(type, type.subresources, type.deleteCollection ? all : withoutCollection)
}

/** By group, version and name. */
export const toldKinds: readonly ToldKind[] = [
  ...[...resourceTypes, definitions].map(toldType),
  ...[...absentKinds, ...unknownKinds].map(kind => told(kind, [])),
  ...others,
].sort((a, b) => a.resource < b.resource ? -1 : 1)

/** Groups in the order of their weight, with their versions; the core isn't one. */
export const groups: readonly [name: string, ...versions: string[]][] = [
  ['apiregistration.k8s.io', 'v1'],
  ['apps', 'v1'],
  ['events.k8s.io', 'v1'],
  ['authentication.k8s.io', 'v1'],
  ['authorization.k8s.io', 'v1'],
  ['autoscaling', 'v2', 'v1'],
  ['batch', 'v1'],
  ['certificates.k8s.io', 'v1'],
  ['networking.k8s.io', 'v1'],
  ['policy', 'v1'],
  ['rbac.authorization.k8s.io', 'v1'],
  ['storage.k8s.io', 'v1'],
  ['admissionregistration.k8s.io', 'v1'],
  ['apiextensions.k8s.io', 'v1'],
  ['scheduling.k8s.io', 'v1'],
  ['coordination.k8s.io', 'v1'],
  ['node.k8s.io', 'v1'],
  ['discovery.k8s.io', 'v1'],
  ['resource.k8s.io', 'v1'],
  ['flowcontrol.apiserver.k8s.io', 'v1'],
]

/** What the server tells of: its own kinds, and those that somebody has defined. */
export interface Catalogue { kinds: readonly ToldKind[], groups: typeof groups }

/** With the kinds of these definitions; the older version of a group comes last, as they are written. */
export function catalogue(definitions: readonly Doc[]): Catalogue {
  if (!definitions.length)
    return { kinds: toldKinds, groups }
  const types = customTypes(definitions)
  const versions = new Map<string, Set<string>>()
  types.forEach(({ group, version }) => versions.set(group, (versions.get(group) ?? new Set()).add(version)))
  return {
    kinds: [...toldKinds, ...types.map(toldType)],
    groups: [...groups, ...[...versions].map(([group, all]): [string, ...string[]] => [group, ...all])],
  }
}
