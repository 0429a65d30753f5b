import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '../../src/paths.ts'
import { createProject, readProject } from '../cli/run-podium.ts'

it('adds each kind of failure to those of earlier suites', () => {
  const folder = createProject({
    'failures': 'Earlier\n',
    'import.test.js': 'throw new Error("no import")',
    'hook.test.js': 'describe("pond", () => { beforeAll(() => { throw new Error("no setup") }); it("a", () => {}) })',
    'test.test.js': 'it("passes", () => {}); it("fails", () => { throw new Error("two\\nlines") })',
    'late.test.js': 'it("a", () => { Promise.reject(new Error("late")); return new Promise(setImmediate) })',
  })
  const vitest = resolveProjectPath('node_modules/vitest/vitest.mjs')
  const reporter = resolveProjectPath('scripts/summary-reporter.ts')

  spawnSync(process.execPath, [vitest, 'run', '--globals', '--reporter', reporter], {
    cwd: folder,
    env: { ...process.env, TEST_FAILURES_FILE: join(folder, 'failures') },
  })

  expect(readProject(folder).failures!.trim().split('\n').sort()).toEqual([
    'Earlier',
    'FAIL Unhandled error: late',
    'FAIL hook.test.js > pond: no setup',
    'FAIL import.test.js: no import',
    'FAIL test.test.js > fails: two lines',
  ])
})
