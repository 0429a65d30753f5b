import { spawnSync } from 'node:child_process'
import { readdirSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '../../src/paths.ts'
import { createProject } from './run-podium.ts'

it.skipIf(!process.features.typescript)('never runs a stale or damaged cache entry (needs Node 22.18)', () => {
  const folder = createProject({ 'answer.ts': 'console.log("one" as string)', 'not-a-folder': '' })
  const run = (cache: string) => {
    const code = `
      import { registerTypeStripping } from ${JSON.stringify(pathToFileURL(resolveProjectPath('bin/strip-types.js')))}
      registerTypeStripping(${JSON.stringify([folder])}, ${JSON.stringify(join(folder, cache))})
      await import('./answer.ts')`
    return spawnSync(process.execPath, ['--input-type=module', '-e', code], { cwd: folder, encoding: 'utf8' }).stdout
  }
  expect([run('cache'), run('cache')]).toEqual(['one\n', 'one\n'])
  writeFileSync(join(folder, 'answer.ts'), 'console.log("two" as string)')
  expect(run('cache')).toBe('two\n')
  const entries = readdirSync(join(folder, 'cache'))
  expect(entries).toHaveLength(1)
  truncateSync(join(folder, 'cache', entries[0]!), 10)
  expect([run('cache'), run('not-a-folder')]).toEqual(['two\n', 'two\n'])
})
