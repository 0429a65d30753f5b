import { parseSync } from '@slidev/parser'
import { expect, it } from 'vitest'
import { restoreDeck } from '../../src/slidev/restore-deck.ts'
import { createDeck } from '../deck/sample-deck.ts'

const DECK = await createDeck(
  '# Course\n\n## 3:07. Pods {#pods}\n\nOne.\n\n## Run `kubectl` {#run}\n\nTwo.\n\n## Nodes\n\nThree.\n',
)

async function listTitles(deck: string): Promise<string[]> {
  const { slides } = parseSync(await restoreDeck(deck, 'slides.md'), 'slides.md')
  return slides.map(({ title }) => title!.replaceAll('\u2060', ''))
}

const TITLES = await listTitles(DECK)

it.each([
  ['Course', /^# Course$/m],
  ['3:07. Pods', /^# 3:07.*/m],
  ['Run kubectl', /^# Run .*/m],
  ['Nodes', /^# Nodes$/m],
])('takes the title of "%s" from its edited heading', async (title, heading) => {
  expect(TITLES).toContain(title)
  expect(await listTitles(DECK.replace(heading, '# Mine'))).toEqual(TITLES.with(TITLES.indexOf(title), 'Mine'))
})

it('keeps a generated title if only the text below the heading is edited', async () => {
  expect(await listTitles(DECK.replace(/^# (?:Run|3:07).*/gm, '$&\n\nMore.'))).toEqual(TITLES)
})

it('keeps a title that was written by hand', async () => {
  const deck = DECK.replace(/^title: .*Pods.*/m, 'title: Short').replace(/^# 3:07.*/m, '# Mine')
  expect(await listTitles(deck)).toEqual(TITLES.with(TITLES.indexOf('3:07. Pods'), 'Short'))
})
