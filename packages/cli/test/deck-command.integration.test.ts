import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it, onTestFinished } from 'vitest'
import { PODIUM_CLI } from './run-podium.ts'

it('keeps separate decks for articles with the same name in different folders, across runs', () => {
  const folder = mkdtempSync(join(tmpdir(), 'podium-deck-command-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const write = (name: string) => {
    mkdirSync(join(folder, name), { recursive: true })
    writeFileSync(join(folder, name, 'index.md'), `# About ${name}\n\n## A heading\n\nWords.\n`)
    const { stdout } = spawnSync(
      process.execPath,
      [PODIUM_CLI, 'deck', join(name, 'index.md'), '--lang', 'en', '--out', 'decks'],
      { cwd: folder, encoding: 'utf8' },
    )
    return stdout.split(':')[0]!
  }
  const [birds, fish] = [write('birds'), write('fish')]
  expect(write('birds')).toBe(birds)
  expect(readFileSync(join(folder, birds), 'utf8')).toContain('About birds')
  expect(readFileSync(join(folder, fish), 'utf8')).toContain('About fish')
})
