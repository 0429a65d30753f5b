import { spawnSync } from 'node:child_process'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'

const root = fileURLToPath(new URL('../../../..', import.meta.url))
const program = `
  const { createDirectServer, handleDirectRequest } = await import('./packages/cluster/test/apiserver/direct-server.ts')
  await import('./packages/cluster/src/apiserver/client-actor.ts')
  const patch = { method: 'PATCH', path: '/api/v1/namespaces/default', headers: { 'content-type': 'application/json-patch+json' }, body: [{ op: 'add', path: '/metadata/labels/a', value: 'b' }] }
  console.log(handleDirectRequest(createDirectServer(), patch, 0).body.metadata.labels.a)
`

// The deck's notes are generated in plain Node, which loads CommonJS packages differently from a bundler.
it('the model runs in plain Node, without a bundler', () => {
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['--input-type=module', '--disable-warning=ExperimentalWarning', '-e', program],
    { cwd: root, encoding: 'utf8', env: process.env },
  )
  expect(stderr).toBe('')
  expect(stdout.trim()).toBe('b')
})
