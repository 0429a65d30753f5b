import type { ApiServerConfig } from '../../src/apiserver/request-context.ts'
import type { Unstructured } from '../../src/apiserver/status-errors.ts'
import type { DirectServer } from './direct-server.ts'
import { beforeEach, describe, expect, it } from 'vitest'
import { createDirectServer, handleDirectRequest } from './direct-server.ts'
import { createGatedPod } from './scheduling-gate-cases.ts'

const configMaps = '/api/v1/namespaces/default/configmaps'
const json = { 'content-type': 'application/json-patch+json' }
const alice = { name: 'alice', groups: ['developers', 'system:authenticated'] }
const admin = { name: 'admin', groups: ['system:masters', 'system:authenticated'] }

let direct: DirectServer

function start(config: Partial<ApiServerConfig> = {}): void {
  direct = createDirectServer({ authorization: 'AlwaysAllow', ...config })
}

function send(
  method: string,
  path: string,
  body?: unknown,
  headers: Record<string, string> = {},
): { status: number; body: Unstructured } {
  const type: Record<string, string> = method === 'PATCH' ? { 'content-type': 'application/merge-patch+json' } : {}
  const { status, body: answer } = handleDirectRequest(
    direct,
    { method, path, headers: { ...type, ...headers }, ...(body !== undefined && { body }) },
    1000,
  )
  return { status, body: answer as Unstructured }
}

function sendForError(...request: Parameters<typeof send>) {
  const { status, body } = send(...request)
  return `${status} ${body.message}`
}

beforeEach(() => start())

describe('preconditions', () => {
  it('returns 409 for a UID mismatch even if the object is gone', () => {
    const uid = '11111111-2222-3333-4444-555555555555'
    expect(sendForError('PUT', `${configMaps}/gone`, { metadata: { name: 'gone', uid } })).toBe(
      '409 Operation cannot be fulfilled on configmaps "gone": StorageError: invalid object, Code: ' +
        '4, Key: /registry/configmaps/default/gone, ResourceVersion: 0, AdditionalErrorMsg: ' +
        `Precondition failed: UID in precondition: ${uid}, UID in object meta: `,
    )
    expect(sendForError('PUT', `${configMaps}/gone`, { metadata: { name: 'gone' } })).toBe(
      '404 configmaps "gone" not found',
    )
  })

  it('uses different messages for namespaces', () => {
    const {
      body: { metadata },
    } = send('POST', '/api/v1/namespaces', { metadata: { name: 'shop' } })
    expect(sendForError('DELETE', '/api/v1/namespaces/shop', { preconditions: { uid: 'x' } })).toBe(
      '409 Operation cannot be fulfilled on namespaces "shop": Precondition failed: ' +
        `UID in precondition: x, UID in object meta: ${metadata.uid}`,
    )
    expect(sendForError('DELETE', '/api/v1/namespaces/shop', { preconditions: { resourceVersion: '1' } })).toBe(
      '409 Operation cannot be fulfilled on namespaces "shop": Precondition failed: ' +
        `ResourceVersion in precondition: 1, ResourceVersion in object meta: ${metadata.resourceVersion}`,
    )
  })

  it('reports the missing namespace of a binding, not the pod', () => {
    expect(
      sendForError('POST', '/api/v1/namespaces/nowhere/pods/p/binding', {
        metadata: { name: 'p' },
        target: { name: 'n' },
      }),
    ).toBe('404 namespaces "nowhere" not found')
  })

  it('refuses to bind a gated pod', () => {
    const pods = '/api/v1/namespaces/default/pods'
    send('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } })
    send('POST', pods, createGatedPod('gated'))

    expect(sendForError('POST', `${pods}/gated/binding`, { metadata: { name: 'gated' }, target: { name: 'n' } })).toBe(
      '409 Operation cannot be fulfilled on pods/binding "gated": pod gated has non-empty .spec.schedulingGates',
    )
  })
})

describe('a patch', () => {
  it('is only parsed if its object exists', () => {
    expect(sendForError('PATCH', `${configMaps}/none`, [1])).toBe('404 configmaps "none" not found')
    send('POST', configMaps, { metadata: { name: 'a' } })
    expect(sendForError('PATCH', `${configMaps}/a`, [1])).toBe(
      '400 error decoding patch: json: cannot unmarshal array into Go value of type map[string]interface {}',
    )
  })

  it('is rejected if truncated, or if it is an apply without a field manager', () => {
    send('POST', configMaps, { metadata: { name: 'a' } })
    expect(sendForError('PATCH', `${configMaps}/a`, '{"data":')).toBe(
      '400 error decoding patch: unexpected end of JSON input',
    )
    expect(sendForError('PATCH', `${configMaps}/a`, {}, { 'content-type': 'application/apply-patch+yaml' })).toBe(
      '422 PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch',
    )
  })

  it.each([
    [{ op: 'test', path: '/data/none', value: null }],
    [{ op: 'add', path: '/data/a' }],
    [{ op: 'remove', path: '/metadata/finalizers/-' }],
  ])('is not modelled where JSON patch libraries disagree: %j', operation => {
    send('POST', configMaps, { metadata: { name: 'a' }, data: { a: '1' } })
    expect(send('PATCH', `${configMaps}/a`, [operation], json).status).toBe(501)
  })
})

it('reports a type error with the Go type name', () => {
  expect(
    sendForError('POST', '/api/v1/namespaces/default/pods', { metadata: { name: 'a' }, spec: { restartPolicy: 5 } }),
  ).toBe(
    '400 Pod in version "v1" cannot be handled as a Pod: json: ' +
      'cannot unmarshal number into Go struct field PodSpec.spec.restartPolicy of type v1.RestartPolicy',
  )
})

describe('a list', () => {
  it('may end in a slash', () => {
    expect(send('GET', `${configMaps}/`).body.kind).toBe('ConfigMapList')
  })

  it('of one name has no next page', () => {
    for (const name of ['a', 'b']) send('POST', configMaps, { metadata: { name } })
    const { body } = send('GET', `${configMaps}?limit=1&fieldSelector=metadata.name%3Da`)
    expect(body.items).toHaveLength(1)
    expect(body.metadata).toEqual({ resourceVersion: expect.any(String) })
    expect(send('GET', `${configMaps}?limit=1`).body.metadata.continue).toBeDefined()
  })
})

it.each([
  [
    'resourceVersionMatch=Newest',
    'resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden unless resourceVersion is provided, ' +
      'resourceVersionMatch: Unsupported value: "Newest": supported values: "Exact", "NotOlderThan", ""',
  ],
  [
    'watch=1&resourceVersion=1&resourceVersionMatch=Exact',
    'resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden for watch unless sendInitialEvents ' +
      'is provided, resourceVersionMatch: Unsupported value: "Exact": supported values: "NotOlderThan"',
  ],
])('reports every error of a list with %s', (query, problems) => {
  expect(sendForError('GET', `${configMaps}?${query}`)).toBe(`422 ListOptions.meta.k8s.io "" is invalid: [${problems}]`)
})

it('ignores unknown query parameters', () => {
  expect(send('GET', `${configMaps}?pretty=true&limit=1&limit=x`).status).toBe(200)
})

describe('an eviction', () => {
  const pods = '/api/v1/namespaces/default/pods'
  const eviction = { metadata: { name: 'p' } }
  beforeEach(() => {
    send('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } })
    send('POST', pods, { metadata: { name: 'p' }, spec: { containers: [{ name: 'c', image: 'i' }] } })
  })

  it('changes nothing in a dry run, and fails on a UID mismatch', () => {
    expect(send('POST', `${pods}/p/eviction?dryRun=All`, eviction).status).toBe(201)
    expect(
      sendForError('POST', `${pods}/p/eviction`, { ...eviction, deleteOptions: { preconditions: { uid: 'x' } } }),
    ).toContain('409 Operation cannot be fulfilled on Pod "p": the UID in the precondition (x) does not match')
    expect(send('GET', `${pods}/p`).status).toBe(200)
    expect(send('POST', `${pods}/p/eviction`, eviction).status).toBe(201)
    expect(send('GET', `${pods}/p`).status).toBe(404)
  })
})

it('rejects an empty dryRun', () => {
  expect(sendForError('POST', `${configMaps}?dryRun=`, { metadata: { name: 'a' } })).toBe(
    '422 CreateOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: [""]: supported values: "All"',
  )
})

describe('not modelled rather than guessed', () => {
  it.each([
    ['GET', `${configMaps}?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&resourceVersion=9999`],
    ['GET', `${configMaps}?limit=1&resourceVersion=0&resourceVersionMatch=NotOlderThan`],
    ['GET', `${configMaps}?resourceVersion=18446744073709551616`],
    ['GET', `${configMaps}?labelSelector=a,%3Db`],
    ['GET', `${configMaps}?labelSelector=%zz`],
    ['GET', '/api/v1/namespaces//configmaps'],
    ['POST', configMaps, { metadata: { name: 'a', generation: 3 } }],
    ['POST', '/api/v1/namespaces/default/resourcequotas', { metadata: { name: 'q' }, spec: { hard: { pods: '1.5' } } }],
    ['POST', '/api/v1/namespaces', { metadata: { name: 'n' }, spec: { finalizers: ['plain'] } }],
  ])('%s %s %j', (...request) => {
    expect(sendForError(...(request as Parameters<typeof send>))).toMatch(/^501 not modelled: /)
  })
})

describe('authorization', () => {
  beforeEach(() => start({ authorization: 'RBAC', tokens: { 'alice-token': alice, 'admin-token': admin } }))

  it('accepts the bearer scheme in any case', () => {
    expect(sendForError('GET', '/api/v1/nodes', undefined, { authorization: 'bearer alice-token' })).toContain(
      '403 nodes is forbidden: User "alice"',
    )
  })

  it('takes the object name from a field selector with several terms', () => {
    expect(
      sendForError('GET', `${configMaps}?fieldSelector=metadata.namespace%3Ddefault,metadata.name%3Done`, undefined, {
        authorization: 'Bearer alice-token',
      }),
    ).toContain('403 configmaps "one" is forbidden')
  })

  it('lets cluster-admin access non-resource paths', () => {
    const getUnknownPathStatus = () =>
      send('GET', '/nothing', undefined, { authorization: 'Bearer alice-token' }).status
    expect(getUnknownPathStatus()).toBe(403)
    const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' }
    send(
      'POST',
      '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings',
      { metadata: { name: 'all' }, roleRef, subjects: [{ kind: 'User', name: 'alice' }] },
      { authorization: 'Bearer admin-token' },
    )
    expect(getUnknownPathStatus()).toBe(404)
  })
})
