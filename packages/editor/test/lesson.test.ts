import { expect, it } from 'vitest'
import { compileEditorDeck } from './helpers.ts'

it('prints prose and footnotes beside their slide, without placeholders for missing images', () => {
  const source = '# Ponds\n\n## Frogs\n\nThey jump.[^1]\n\n![A frog](frog.png)\n\n## Toads\n\nThey walk.\n\n[^1]: Far.'
  const paragraphs = compileEditorDeck(source).lesson.map(blocks =>
    blocks.filter(({ kind }) => kind === 'paragraph').flatMap(({ texts }) => texts),
  )
  expect(paragraphs).toEqual([[], ['They jump.', '[1] Far.'], ['They walk.'], []])
})
