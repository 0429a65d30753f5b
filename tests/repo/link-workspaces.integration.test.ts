import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { createProject } from '../../packages/cli/test/run-podium.ts'

it('names the folder to delete if a ZIP has replaced its links with copies', () => {
  const copy = 'packages/node_modules/base/package.json'
  const root = createProject({ 'packages/base/package.json': '{ "name": "base" }', [copy]: '{}' })
  const url = new URL('../../scripts/link-workspaces.js', import.meta.url)
  const script = `import(${JSON.stringify(url)}).then(({ linkWorkspaces }) => linkWorkspaces(process.argv[1]))`

  const { status, stderr } = spawnSync(process.execPath, ['-e', script, root], { encoding: 'utf8' })
  expect(status).toBe(1)
  expect(stderr).toContain(`error: ${join(root, 'packages/node_modules')}: this folder has copies`)
  expect(existsSync(join(root, copy))).toBe(true)
})
