// @module-tag full
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'

function runVitest(folder: string, { slowTestThreshold = 120_000, options = [] as string[] } = {}): string {
  const vitest = resolveProjectPath('node_modules/vitest/vitest.mjs')
  const reporter = resolveProjectPath('scripts/summary-reporter.ts')
  const args = ['run', '--globals', '--reporter', reporter, `--slowTestThreshold=${slowTestThreshold}`]

  const { stdout, stderr } = spawnSync(process.execPath, [vitest, ...args, ...options], {
    cwd: folder,
    env: { ...process.env, NO_COLOR: '1', TEST_REPORT_FILE: join(folder, 'failures') },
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

it('lists the slow files, and records the duration of each file', () => {
  const test = 'it("waits", () => new Promise(resolve => setTimeout(resolve, 20)))'
  const folder = createProject({ 'a.test.js': test, 'b.test.js': test })

  const output = runVitest(folder, { slowTestThreshold: 10 })

  expect(output).toMatch(/Files over 0.01 s:\n(?: {2}\w\.test\.js: [\d.]+ s\n){2}\n/)
  const durationsFile = /Durations: (.+)/.exec(output)![1]!
  expect(readProject(folder)[durationsFile]).toMatch(/^(?:[\d.]+\tpassed\t[ab]\.test\.js\n){2}$/)
})

it('reports a failure while its file is still running', () => {
  const folder = createProject({
    'pond.test.js': `
      import { existsSync } from 'node:fs'
      it('fails', () => { throw new Error('no') })
      it('sees it', () => vi.waitUntil(() => existsSync('failures'), 60_000), 60_000)`,
  })

  expect(runVitest(folder)).toMatch(/FAIL pond\.test\.js > fails: no\n[\s\S]*Tests +1 failed \| 1 passed/)
})

it.each([
  [
    ['!slow', '!full'],
    ['npm run test:integration: 2 tests', 'npm run test:full: 3 tests'],
  ],
  [
    ['slow', '!full'],
    ['npm test: 1 tests', 'npm run test:full: 3 tests'],
  ],
])('counts the tests that the tag filters %s leave to other suites', (filters, expected) => {
  const folder = createProject({
    'vitest.config.mjs': 'export default { test: { tags: [{ name: "slow" }, { name: "full" }] } }',
    'pond.test.js': `
      it('fast', () => {})
      it.each([0, 1])('frog %i', { tags: 'slow' }, () => {})
      it.each([0, 1, 2])('toad %i', { tags: ['slow', 'full'] }, () => {})`,
  })

  const output = runVitest(folder, { options: filters.map(filter => `--tagsFilter=${filter}`) })

  expect(output.match(/(?<=^Left to ).+/gm)).toEqual(expected)
  expect(output).not.toContain('SKIP')
})

it('reports a test that no suite runs, with the reason from its name', () => {
  const folder = createProject({ 'pond.test.js': 'it("passes", () => {}); it.skip("swims (needs water)", () => {})' })

  runVitest(folder)

  expect(readProject(folder).failures).toBe('SKIP pond.test.js > swims: needs water\n')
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
    'SKIP hook.test.js > pond > a: filtered out, or its setup failed',
  ])
})
