import { expect, it } from 'vitest'
import { getSlideActions, hideSlide } from '../src/edits/actions.ts'
import { compileEditorDeck, getEditOutcome } from './helpers.ts'

/** It has no blank lines, and a page break in the middle of a sentence. */
const text = `Tea Through the Ages
A discovery in China
A story says that leaves fell into the hot water of an emperor nearly five thousand years
ago. He liked the smell, drank a cup of it, and told everybody at his court to do the same.
Whether that is true or not, people in the south of China were the first to grow the plant,
and for a long time they used it as a medicine. Soup was made of it too, with salt and onions.
Monks took the plant with them to Japan, where preparing a cup became an art of its own that
1
Tea Through the Ages
people still learn for years.
Tea comes to Europe
Ships brought the first boxes to Amsterdam in 1610. For a long time only rich people could
afford a cup, and they locked the leaves away so that nobody in the house would steal them.
Clippers raced each other around Africa, since the first cargo of a year had the best price.
The winner's crew was paid twice.
Tea today
After water, no drink is more common. It is grown in more than thirty countries, and most of
it is picked by hand: a good worker fills a basket with thirty kilograms of leaves in a day.
2
`

it('edits slides of text that was copied from a PDF', () => {
  const deck = compileEditorDeck(text)
  expect(deck.slides.map(({ frontmatter: { title } }) => title).slice(0, -1)).toEqual([
    'Tea Through the Ages',
    'A discovery in China',
    'A discovery in China',
    'A discovery in China',
    'Tea comes to Europe',
    'Tea today',
  ])
  const outcomes = [1, 2, 3, 4, 5].flatMap(at => {
    const actions = getSlideActions(text, deck, at)!
    return [
      actions.setTitle('Leaves'),
      actions.addQuestion('Why?'),
      actions.keepAsText!(),
      hideSlide(text, deck, at)!,
    ].map(edit => getEditOutcome(edit, deck))
  })
  expect(new Set(outcomes)).toEqual(new Set(['right']))
})

it('leaves page headers and numbers out of the passages', () => {
  const { passages } = compileEditorDeck(text)
  const sources = passages.map(({ start, end }) => text.slice(start, end))
  expect(passages.filter(({ kind }) => kind === 'heading')).toHaveLength(4)
  expect(sources.filter(words => words.includes('Through the Ages'))).toHaveLength(1)
  expect(sources.filter(words => /^\d$/m.test(words))).toEqual([])
})
