import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'

function runVitest(folder: string): string {
  const vitest = resolveProjectPath('node_modules/vitest/vitest.mjs')
  const reporter = resolveProjectPath('scripts/summary-reporter.ts')

  const { stdout, stderr } = spawnSync(process.execPath, [vitest, 'run', '--globals', '--reporter', reporter], {
    cwd: folder,
    env: { ...process.env, NO_COLOR: '1', TEST_FAILURES_FILE: join(folder, 'failures') },
    encoding: 'utf8',
  })
  return stdout + stderr
}

it('prints the names and logs of failed tests only', () => {
  const folder = createProject({
    'green.test.js': 'it("passes", () => console.log("statistics"))',
    'red.test.js': 'it("fails", () => { console.log(["a", "clue"].join(" ")); throw new Error("no") })',
  })
  const output = runVitest(folder)

  expect(output).toMatch(/red\.test\.js > fails[\s\S]*a clue[\s\S]*Tests +1 failed \| 1 passed/)
  expect(output).not.toMatch(/green|statistics/)
})

it('adds each kind of failure to those of earlier suites', () => {
  const folder = createProject({
    'failures': 'Earlier\n',
    'import.test.js': 'throw new Error("no import")',
    'hook.test.js': 'describe("pond", () => { beforeAll(() => { throw new Error("no setup") }); it("a", () => {}) })',
    'test.test.js': 'it("passes", () => {}); it("fails", () => { throw new Error("two\\nlines") })',
    'late.test.js': 'it("a", () => { Promise.reject(new Error("late")); return new Promise(setImmediate) })',
  })

  runVitest(folder)

  expect(readProject(folder).failures!.trim().split('\n').sort()).toEqual([
    'Earlier',
    'FAIL Unhandled error: late',
    'FAIL hook.test.js > pond: no setup',
    'FAIL import.test.js: no import',
    'FAIL test.test.js > fails: two lines',
  ])
})
