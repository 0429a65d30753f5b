import { beforeAll, expect, it } from 'vitest'
import { startCluster } from '../../src/index.ts'
import { ALLOWED_PATCHES, OBJECTS, REFUSED_PATCHES } from './immutable-field-cases.ts'

const base = startCluster({ nodes: 1 })

function patch(target: string, body: object) {
  return base.checkpoint().kubectl(`patch ${target} --type=merge -p '${JSON.stringify(body)}'`)
}

beforeAll(async () => {
  for (const object of OBJECTS) expect((await base.kubectl('create -f -', JSON.stringify(object))).code).toBe(0)
  base.pass(20_000)
})

it.each(REFUSED_PATCHES)('refuses to patch %s with %j', async (target, body, message) => {
  expect(await patch(target, body)).toMatchObject({ code: 1, errors: expect.stringContaining(message) })
})

it.each(ALLOWED_PATCHES)('patches %s with %j', async (target, body) => {
  expect(await patch(target, body)).toMatchObject({ code: 0, output: expect.stringContaining('patched') })
})
