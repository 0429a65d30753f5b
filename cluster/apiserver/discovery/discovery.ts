/**
 * What the server tells of itself: groups, versions, kinds;
 * in the old form, a request a version, and in the aggregated one.
 *
 * Models staging/src/k8s.io/apiserver/pkg/endpoints/discovery and pkg/endpoints/discovery/aggregated
 */
import type { Doc } from '../status.ts'
import type { Catalogue, ToldKind } from './kinds.ts'
import { sha256 } from '@noble/hashes/sha2.js'
import { base64 } from '../schema/base64.ts'

/** The server's own address, for those who come from anywhere. */
const serverAddressByClientCIDRs = [{ clientCIDR: '0.0.0.0/0', serverAddress: '192.0.2.1:6443' }]

/** Tells a client when the form in etcd has changed: of group, version and kind. */
const storageVersionHash = (stored: string) => base64(sha256(new TextEncoder().encode(stored)).slice(0, 8))

function versionOf(group: string, version: string) {
  return {
    groupVersion: group ? `${group}/${version}` : version,
    version,
  }
}

function groupOf([name, ...versions]: readonly [string, ...string[]]): Doc {
  const all = versions.map(version => versionOf(name, version))
  return { name, versions: all, preferredVersion: all[0] }
}

function namesOf({ shortNames, categories }: ToldKind) {
  return {
    ...(shortNames?.length && { shortNames }),
    ...(categories?.length && { categories }),
  }
}

/** GET /api/v1, /apis/GROUP/VERSION. */
function resourceList(group: string, version: string, { kinds }: Catalogue): Doc {
  const resources = kinds.filter(kind => kind.group === group && kind.version === version).flatMap((told) => {
    const { resource: name, kind, namespaced, verbs, stored, subresources } = told
    return [
      {
        name,
        singularName: kind.toLowerCase(),
        namespaced,
        kind,
        verbs,
        ...namesOf(told),
        ...(stored && { storageVersionHash: storageVersionHash(stored) }),
      },
      ...subresources.map(({ name: part, kind: own = kind, verbs, ...of }) => ({
        name: `${name}/${part}`,
        singularName: '',
        namespaced,
        ...of,
        kind: own,
        verbs,
      })),
    ]
  })
  return {
    kind: 'APIResourceList',
    ...(group && { apiVersion: 'v1' }),
    groupVersion: versionOf(group, version).groupVersion,
    resources,
  }
}

/** One group in the aggregated form; the core has no name. */
function aggregated(group: string, versions: readonly string[], { kinds }: Catalogue): Doc {
  return {
    metadata: { ...(group && { name: group }) },
    versions: versions.map(version => ({
      version,
      resources: kinds.filter(kind => kind.group === group && kind.version === version).map((told) => {
        const { resource, kind, namespaced, verbs, subresources } = told
        const parts = subresources.map(each => ({
          subresource: each.name,
          responseKind: { group: each.group ?? group, version: each.version ?? version, kind: each.kind ?? kind },
          verbs: each.verbs,
        }))
        return {
          resource,
          responseKind: { group, version, kind },
          scope: namespaced ? 'Namespaced' : 'Cluster',
          singularResource: kind.toLowerCase(),
          verbs,
          ...namesOf(told),
          ...(parts.length && { subresources: parts }),
        }
      }),
      freshness: 'Current',
    })),
  }
}

/** The type of an aggregated answer, which clients ask for and look for. */
export const aggregatedType = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'

/** The aggregated form of `/api` and `/apis`. */
export function aggregatedDiscovery(path: string, all: Catalogue): Doc {
  const items = path.startsWith('/apis')
    ? all.groups.map(([name, ...versions]) => aggregated(name, versions, all))
    : [aggregated('', ['v1'], all)]
  return { kind: 'APIGroupDiscoveryList', apiVersion: 'apidiscovery.k8s.io/v2', metadata: {}, items }
}

/** What stands at a path of discovery; undefined: nothing does. */
export function discover(path: string, all: Catalogue): Doc | undefined {
  const { groups } = all
  const [root, name, version, ...more] = path.split('/').filter(Boolean)
  if (more.length)
    return undefined
  if (root === 'api') {
    return name === undefined
      ? { kind: 'APIVersions', versions: ['v1'], serverAddressByClientCIDRs }
      : name === 'v1' && !version
        ? resourceList('', 'v1', all)
        : undefined
  }
  if (name === undefined)
    return { kind: 'APIGroupList', apiVersion: 'v1', groups: groups.map(groupOf) }
  const group = groups.find(([each]) => each === name)
  if (!group || version === undefined)
    return group && { kind: 'APIGroup', apiVersion: 'v1', ...groupOf(group) }
  return group.slice(1).includes(version) ? resourceList(name, version, all) : undefined
}
