import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { mergeDecks } from '../../src/deck/merge/merge-decks.ts'
import { createDeck, formatSection, generate, SAMPLE_ARTICLE, SECTION_IDS } from './sample-deck.ts'

const folder = mkdtempSync(join(tmpdir(), 'git-merge-'))
afterAll(() => rmSync(folder, { recursive: true }))

function mergeWithGit(versions: Record<'ours' | 'base' | 'theirs', string>): string {
  for (const [name, text] of Object.entries(versions)) writeFileSync(join(folder, name), text)

  const args = ['merge-file', '--stdout', 'ours', 'base', 'theirs']
  const { status, stdout } = spawnSync('git', args, { cwd: folder, encoding: 'utf8' })
  expect(status, stdout).toBe(0)
  return stdout
}

/** Changes the section's public text and its hidden line, and adds another. */
function reword(article: string, id: string): string {
  const section = formatSection(id)
  return article.replace(
    section,
    `${section.replace('is short', 'has changed').replace('Draft', 'Idea')}\n%% TODO %%\n`,
  )
}

const PAIRS = SECTION_IDS.flatMap((id, index) => SECTION_IDS.slice(index + 2).map(other => [id, other] as const))
const withoutHidden = (article: string) => article.replace(/^%%.*\n/gm, '')

it.each(PAIRS)('merges the branches that reword %s and %s into an up-to-date deck', async (first, second) => {
  for (const prepare of [(article: string) => article, withoutHidden]) {
    const create = (...ids: string[]) => createDeck(prepare(ids.reduce(reword, SAMPLE_ARTICLE)))
    const merged = mergeWithGit({ ours: await create(first), base: await create(), theirs: await create(second) })

    expect(merged).toBe(await create(first, second))
  }
})

it('merges the branches of a deck that was edited by hand', async () => {
  const base = (await createDeck(SAMPLE_ARTICLE)).replace('# About leases', '# Mine')
  const update = async (deck: string, ...ids: string[]) =>
    mergeDecks(deck, await generate(ids.reduce(reword, SAMPLE_ARTICLE)), 'slides.md').text
  const merged = mergeWithGit({ ours: await update(base, 'pods'), base, theirs: await update(base, 'labels') })

  expect(merged).toContain('# Mine')
  expect(await update(merged, 'pods', 'labels')).toBe(merged)
})
