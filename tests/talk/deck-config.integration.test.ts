// @module-tag full
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { withTemporaryFolder } from '../../packages/cli/src/safe-write/temporary-folder.ts'

const root = join(import.meta.dirname, '../..')

const runDeck = (...args: string[]) =>
  spawnSync(process.execPath, ['--no-warnings', join(root, 'packages/cli/src/podium.ts'), 'deck', ...args], {
    cwd: root,
    encoding: 'utf8',
  })

it('the decks are up to date and the config names only existing headings, diagrams and scenes', () => {
  const { status, stdout, stderr } = runDeck('--check')
  expect(stderr).toBe('')
  expect(stdout).toMatch(/^slides\.md: \d+ slides/)
  expect(status).toBe(0)
}, 120_000)

it('--minutes shortens the talk or fails, and leaves the committed decks alone', async () => {
  const before = readFileSync(join(root, 'slides.md'), 'utf8')
  await withTemporaryFolder(tmpdir(), async folder => {
    const refused = runDeck('--lang', 'en', '--minutes', '10', '--output', folder)
    expect(refused.stderr).toMatch(/error: the slides that must stay take 1\d min.*, more than 10 min\. .*#node-lost/)
    expect(refused.status).toBe(1)
    expect(readdirSync(folder)).toEqual([])

    const { status, stdout } = runDeck('--lang', 'en', '--minutes', '20', '--output', folder)
    expect(stdout).toMatch(/ slides, (?:19 min|20 min$)/m)
    expect(status).toBe(0)
  })
  expect(readFileSync(join(root, 'slides.md'), 'utf8')).toBe(before)
}, 120_000)
