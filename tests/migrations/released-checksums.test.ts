/** The slide of checksums that ends a slides.md since 0.12.0. */
import { expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { isEditedDeck, removeChecksums } from '../../packages/cli/src/deck/deck-checksum.ts'
import { findChecksumDamage } from '../../packages/cli/src/deck/merge/find-damage.ts'
import { addPartChecksums, mergeDecks } from '../../packages/cli/src/deck/merge/merge-decks.ts'
import { splitDeck } from '../../packages/cli/src/deck/merge/slide-parts.ts'
import { generate } from '../../packages/cli/test/deck/sample-deck.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

const talk = readText(FIXTURES, '0.12.0/slides.md')
const editTalk = (deck: string) => deck.replace('# Four words you’ll need', '# Vocabulary')

/** Two edited titles have words of hidden lines. "Fish" was removed by hand, and "Ducks" has left the article. */
const merged = readText(FIXTURES, '0.12.0/merged/slides.md')
const article = readText(FIXTURES, '0.12.0/merged/article.md')

it('detects edits with the checksums of 0.12.0', () => {
  const decks = [talk, editTalk(talk), merged]

  expect(decks.flatMap(deck => findChecksumDamage(deck) ?? [])).toEqual([])
  expect(decks.map(isEditedDeck)).toEqual([false, true, true])
})

it.each(['0.12.0', '0.13.0', '0.14.0', '0.15.0'])('merges the edited talk of %s with the current one', release => {
  const saved = readText(FIXTURES, release, 'slides.md')
  const generated = { text: removeChecksums(readText(projectRoot, 'slides.md')), hidden: [] }
  const { text, warnings } = mergeDecks(editTalk(saved), generated, 'slides.md')

  expect(warnings).toEqual([])
  expect(text).toContain('# Vocabulary')
  expect(mergeDecks(saved, generated, 'slides.md').text).toBe(addPartChecksums(generated))
})

it('recognizes the hidden lines, the removed slide and the former slide that 0.12.0 recorded', async () => {
  const { text, warnings } = mergeDecks(merged, await generate(article.replace('Lilies', 'Reeds')), 'slides.md')
  const listTitles = (deck: string) => splitDeck(deck).map(({ title }) => title)

  expect(warnings).toEqual([])
  expect(listTitles(text)).toEqual(listTitles(merged))
  expect(text).toContain('Reeds give shade.')
})

it('hides new text in a slide that was edited in 0.12.0', async () => {
  const { text, warnings } = mergeDecks(merged, await generate(article.replace('in the mud', '%% $& %%')), 'slides.md')

  expect(text).not.toContain('in the mud')
  expect(warnings).toEqual([expect.stringContaining('slide "frogs" now has the article\'s version')])
})
