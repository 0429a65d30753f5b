import type { Doc } from '../../../cluster/apiserver/status.ts'
import type { Direct } from './direct.ts'
import { beforeEach, expect, it } from 'vitest'
import { createDirect, handle } from './direct.ts'

const services = '/api/v1/namespaces/default/services'
let direct: Direct

function send(method: string, path: string, body?: unknown): { status: number, body: Doc } {
  const { status, body: answer } = handle(
    direct,
    {
      method,
      path,
      headers: method === 'PATCH' ? { 'content-type': 'application/merge-patch+json' } : {},
      ...(body !== undefined && { body }),
    },
    1000,
  )
  return { status, body: answer as Doc }
}

beforeEach(() => {
  direct = createDirect({ authorization: 'RBAC' })
})

it('a service may ask for an address of its own, which nobody else gets until it is gone', () => {
  const wanting = (name: string) => ({ metadata: { name }, spec: { clusterIP: '10.96.7.7', ports: [{ port: 80 }] } })
  expect(send('POST', services, wanting('first'))).toMatchObject({
    status: 201,
    body: { spec: { clusterIP: '10.96.7.7', clusterIPs: ['10.96.7.7'] } },
  })
  expect(send('POST', services, wanting('second')).body.message).toContain('provided IP is already allocated')
  send('DELETE', `${services}/first`)
  expect(send('POST', services, wanting('second')).status).toBe(201)
})

it('an address is free again once the last finalizer of its service is gone', () => {
  const wanting = (name: string, finalizers: string[]) => ({
    metadata: { name, finalizers },
    spec: { clusterIP: '10.96.7.7', ports: [{ port: 80 }] },
  })
  send('POST', services, wanting('first', ['example.com/wait']))
  send('DELETE', `${services}/first`)
  expect(send('POST', services, wanting('second', [])).status).toBe(422)
  send('PATCH', `${services}/first`, { metadata: { finalizers: null } })
  expect(send('POST', services, wanting('second', [])).status).toBe(201)
})

it('a node port comes and goes with the type, and stays when an update leaves it out', () => {
  send('POST', services, { metadata: { name: 's' }, spec: { ports: [{ port: 80 }] } })
  expect(send('PATCH', `${services}/s`, { spec: { ports: [{ port: 80, nodePort: 30005 }] } }).body.message).toContain(
    'may not be used when `type` is \'ClusterIP\'',
  )
  expect(
    send('PATCH', `${services}/s`, { spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 30005 }] } }).status,
  ).toBe(200)
  expect(
    send('PATCH', `${services}/s`, {
      spec: { ports: [{ port: 80 }, { port: 81, name: 'b' }].map((port, index) => ({ name: `p${index}`, ...port })) },
    }).body.spec.ports[0].nodePort,
  ).toBe(30005)
  const other = { metadata: { name: 'other' }, spec: { type: 'LoadBalancer', ports: [{ port: 80, nodePort: 30005 }] } }
  expect(send('POST', services, other).body.message).toContain('provided port is already allocated')
  expect(send('PATCH', `${services}/s`, { spec: { type: 'ClusterIP' } }).body.spec.ports[0]).not.toHaveProperty(
    'nodePort',
  )
  expect(send('POST', services, other).status).toBe(201)
})

it('a dry run gives nothing away', () => {
  const body = {
    metadata: { name: 's' },
    spec: { type: 'NodePort', clusterIP: '10.96.7.7', ports: [{ port: 80, nodePort: 30005 }] },
  }
  expect(send('POST', `${services}?dryRun=All`, body).status).toBe(201)
  expect(send('GET', `${services}/s`).status).toBe(404)
  expect(send('POST', services, body).status).toBe(201)
})

it('a collection of services goes one by one, each with its addresses, and is told as it was', () => {
  for (const name of ['a', 'b']) {
    send('POST', services, {
      metadata: { name, labels: { gone: '1' } },
      spec: { clusterIP: `10.96.7.${name === 'a' ? 1 : 2}`, ports: [{ port: 80 }] },
    })
  }
  expect(send('DELETE', `${services}?labelSelector=gone`).body.items.map((each: Doc) => each.metadata.name)).toEqual([
    'a',
    'b',
  ])
  expect(
    send('POST', services, { metadata: { name: 'c' }, spec: { clusterIP: '10.96.7.1', ports: [{ port: 80 }] } }).status,
  ).toBe(201)
})
