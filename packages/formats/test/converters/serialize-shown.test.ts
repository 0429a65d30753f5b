import { expect, it } from 'vitest'
import { compile } from '#compiler'
import { serializeShown } from '../../src/converters/serialize-markdown.ts'

const createParagraph = (value: string) => ({ type: 'paragraph', children: [{ type: 'text', value }] })

function compileShown(block: object) {
  const heading = { type: 'heading', depth: 2, children: [{ type: 'text', value: 'Markers' }] }
  const markdown = serializeShown([heading, block, createParagraph('Frogs stay.')] as never)
  return compile(`---\ntitle: T\nlang: en\n---\n\n${markdown}`, { file: 'a.md' })
}

it.each([
  createParagraph('<!-- slide: hide -->'),
  createParagraph('Write <!-- slide: skip --> above it.'),
  createParagraph('Write <!-- note: this --> for a note.'),
  createParagraph('It is hidden. %% like this %%'),
  { type: 'code', value: '<!-- slide: hide start -->' },
])('publishes the marker in %j as text, without an error', block => {
  const { text, warnings } = compileShown(block)

  expect(warnings).toEqual([])
  expect(text).toMatch(/slide: (?:hide|skip)|note: this|like this/)
  expect(text).toContain('Frogs stay.')
})

it('still stops at a title that calls its text private', () => {
  const { warnings } = compileShown(createParagraph('Speaker notes: the answer is 4.'))

  expect(warnings.map(({ code }) => code)).toEqual(['not-hidden'])
})
