import { expect, it } from 'vitest'
import { getSlideActions, hideSlide, splitSlideAt } from '../src/edits/actions.ts'
import { findSameRange, findSameSlide } from '../src/edits/find-target.ts'
import { compileEditorDeck } from './helpers.ts'

const SOURCE = '# Ponds\n\n## Frogs\n\nFrogs jump.\n\nThey lay eggs.\n\n## Toads\n\nToads walk. They are dry.\n'
const clicked = compileEditorDeck(SOURCE)
const frogs = getSlideActions(SOURCE, clicked, 1)!

it.each([
  ['a title', frogs.setTitle('Spawn'), 2],
  ['a question', frogs.addQuestion('Why?'), 2],
  ['Keep as public text', frogs.keepAsText!(), 1],
  ['Hide', hideSlide(SOURCE, clicked, 1)!, 1],
  ['a split', splitSlideAt(SOURCE, clicked.passages[3]!), 3],
])('finds the next slide and its sentence after %s', (_, { text }, index) => {
  const current = compileEditorDeck(text)
  const sentences = current.passages.flatMap(({ sentences }) => sentences)
  const { start, end } = findSameRange(clicked, clicked.passages.at(-1)!.sentences[1]!, current, sentences)!

  expect(findSameSlide(clicked, 2, current)).toBe(index)
  expect(text.slice(start, end)).toBe('They are dry.')
})

it('doesn’t take the next slide for one that was hidden, as on a double click', () => {
  const current = compileEditorDeck(hideSlide(SOURCE, clicked, 1)!.text)
  expect(findSameSlide(clicked, 1, current)).toBeUndefined()
})
