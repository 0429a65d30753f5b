import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'

function runVitest(folder: string, { slowTestThreshold = 120_000, env = {} } = {}): string {
  const vitest = resolveProjectPath('node_modules/vitest/vitest.mjs')
  const reporter = resolveProjectPath('scripts/summary-reporter.ts')
  const args = ['run', '--globals', '--reporter', reporter, `--slowTestThreshold=${slowTestThreshold}`]

  const { stdout, stderr } = spawnSync(process.execPath, [vitest, ...args], {
    cwd: folder,
    env: { ...process.env, ...env, NO_COLOR: '1', TEST_FAILURES_FILE: join(folder, 'failures') },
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

it.each([
  ['sample', /Files over 0.01 s:\n(?: {2}\w\.test\.js: [\d.]+ s\n){4}\n/],
  [undefined, /Files over 0.01 s:\n(?: {2}\w\.test\.js: [\d.]+ s\n){3} {2}and 1 more\n/],
])('lists the slow files if SLOW_TESTS is %s', (mode, list) => {
  const test = 'it("waits", () => new Promise(resolve => setTimeout(resolve, 20)))'
  const folder = createProject({ 'a.test.js': test, 'b.test.js': test, 'c.test.js': test, 'd.test.js': test })

  expect(runVitest(folder, { slowTestThreshold: 10, env: { SLOW_TESTS: mode } })).toMatch(list)
})

it('counts the slow tests outside the sample of each table, without naming them', () => {
  const setupFiles = [resolveProjectPath('tests/sample-slow-tests.ts')]
  const test = { setupFiles, tags: [{ name: 'slow' }], includeTaskLocation: true }
  const folder = createProject({
    'vitest.config.mjs': `export default ${JSON.stringify({ test })}`,
    'pond.test.js': `
      const fail = () => { throw new Error('ran') }
      it('fast', fail)
      it('alone', { tags: 'slow' }, fail)
      it.each([...Array(18).keys()])('frog %i', { tags: 'slow' }, fail)
      describe.each([0, 1])('pond %i', { tags: 'slow' }, () => {
        it('newt', fail)
        it.each([0, 1])('toad %i', fail)
      })`,
  })

  const output = runVitest(folder)

  const ran = ['fast', 'frog 0', 'frog 16', 'pond 0 > newt', 'pond 0 > toad 0']
  expect(readProject(folder).failures).toBe(ran.map(name => `FAIL pond.test.js > ${name}: ran\n`).join(''))
  expect(output).toContain('Skipped, slow:\n  21 tests, which npm run test:integration runs\n\n')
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
