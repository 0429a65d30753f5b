import type { OutlineDeck } from '#compiler/outline'
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it, onTestFinished } from 'vitest'
import { saveDotfile, saveOutline } from '../../src/outline/outline-file.ts'

it.skipIf(process.platform === 'win32')('keeps the copies of a private outline private (needs POSIX)', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'podium-outline-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'long.outline.md')
  writeFileSync(file, 'Long', { mode: 0o400 })

  const original = { file, bytes: readFileSync(file), deck: {} as OutlineDeck, verifyMerge: () => true }
  const files = { output: join(folder, 'short.outline.md'), original }
  const result = saveDotfile(files, 'result', 'Short')
  await saveOutline('Short', files)

  expect([result, files.output].map(path => statSync(path).mode & 0o777)).toEqual([0o600, 0o600])
})
