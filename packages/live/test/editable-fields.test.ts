import { expect, it } from 'vitest'
import { startCluster } from '#cluster'
import { isValidFieldValue } from '../src/editable-fields.ts'

it('rejects a patch with an invalid quantity like the real API server', async () => {
  const cluster = startCluster({ nodes: 1 })
  await cluster.kubectl('create deployment web --image=nginx')
  const container = { name: 'nginx', resources: { requests: { cpu: 'six' } } }
  const patch = JSON.stringify({ spec: { template: { spec: { containers: [container] } } } })
  const { errors, code } = await cluster.kubectl(`patch deployment web -p '${patch}'`)
  const quoted = 'map[name:nginx resources:map[requests:map[cpu:six]]]'
  expect(errors).toContain('The request is invalid: patch: Invalid value: ')
  expect(errors).toContain(`containers:[${quoted}]`)
  expect(errors).toContain('quantities must match the regular expression')
  expect(code).toBe(1)
})

it('accepts the same CPU and memory quantities as Kubernetes', () => {
  expect(['2', '0.5', '500m', ''].map(value => isValidFieldValue('cpu', value))).toEqual([true, true, true, true])
  expect([
    isValidFieldValue('cpu', 'six'),
    isValidFieldValue('memory', '1 GB'),
    isValidFieldValue('memory', '1Gi'),
  ]).toEqual([false, false, true])
  // Other fields are validated by the API server.
  expect([isValidFieldValue('image', 'six'), isValidFieldValue('replicas', 'six')]).toEqual([true, true])
})
