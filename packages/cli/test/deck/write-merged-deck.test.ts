import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { addPartChecksums } from '../../src/deck/merge/merge-decks.ts'
import { writeMergedDeck } from '../../src/deck/merge/write-merged-deck.ts'

const DECK = addPartChecksums({ text: '---\nrouteAlias: cover\n---\n\n# Old\n', hidden: [] })
const merge = (saved: string) => ({ text: saved.replace('# Old', '# New'), notices: [], warnings: [], leaks: [] })

function createDeck() {
  const folder = mkdtempSync(join(tmpdir(), 'merged-deck-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'slides.md'), DECK)
  return { folder, path: join(folder, 'slides.md'), backup: join(folder, 'slides.backup-merge.md') }
}

it('merges again if the rest of a save arrives during the merge', async () => {
  const { folder, path, backup } = createDeck()
  await writeMergedDeck(path, saved => {
    if (saved === DECK) appendFileSync(path, 'The rest\n')
    return merge(saved)
  })

  expect(readFileSync(path, 'utf8')).toBe(`${DECK.replace('# Old', '# New')}The rest\n`)
  expect(readFileSync(backup, 'utf8')).toBe(`${DECK}The rest\n`)
  expect(readdirSync(folder)).toHaveLength(2)
})

it('changes nothing if a user’s file has the backup’s name', async () => {
  const { path, backup } = createDeck()
  writeFileSync(backup, 'Mine')

  await expect(writeMergedDeck(path, merge)).rejects.toThrow('slides.backup-merge.md')
  expect([path, backup].map(file => readFileSync(file, 'utf8'))).toEqual([DECK, 'Mine'])
})
