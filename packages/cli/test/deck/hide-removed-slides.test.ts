import { expect, it } from 'vitest'
import { hideRemovedSlides } from '../../src/deck/merge/hide-removed-slides.ts'
import { addPartChecksums } from '../../src/deck/merge/merge-decks.ts'
import { splitDeck } from '../../src/deck/merge/slide-parts.ts'

const createSlide = (alias: string, body: string) => `---\nrouteAlias: ${alias}\n---\n\n${body}\n`
const PRICES = createSlide('prices', '# Prices\n\n- Acme pays double\n- Others pay less\n\n<!--\nSmile\n-->')
const DECK = [createSlide('cover', '# Plans'), PRICES, createSlide('end', '# Thanks')].join('\n')

function listShown(saved: string, deck = DECK): string {
  const text = hideRemovedSlides(deck, deck, saved, 'slides.md')!
  expect(text).not.toContain('ZQ')
  return splitDeck(text)
    .flatMap(({ alias, isHidden }) => (isHidden ? [] : alias))
    .join(' ')
}

it.each([
  ['routeAlias: prices', 'routeAlias: prices\nhide: true', 'cover end'],
  ['routeAlias: prices', 'routeAlias: prices\ndisabled: true', 'cover end'],
  ['routeAlias: prices', 'routeAlias: ZQ\nhide: true', 'cover end'],
  [PRICES, '', 'cover end'],
  ['- Acme pays double\n', '', 'cover end'],
  ['Acme', 'ZQ', 'cover end'],
  ['pay less', 'pay less ZQ', 'cover prices end'],
  ['Smile', 'ZQ', 'cover prices end'],
  [PRICES, `${PRICES}\n---\n\n# ZQ\n`, 'cover prices end'],
])('follows the edit of %j to %j, with and without checksums', (before, after, shown) => {
  expect(listShown(addPartChecksums({ text: DECK, hidden: [] }).replace(before, after))).toBe(shown)
  expect(listShown(DECK.replace(before, after))).toBe(shown)
})

it('shows what the article has added since', () => {
  const deck = `${DECK.replace('less', 'half')}\n${createSlide('new', '# New')}`
  expect(listShown(addPartChecksums({ text: DECK, hidden: [] }), deck)).toBe('cover prices end new')
})
