import fc from 'fast-check'
import { expect, it } from 'vitest'
import { compile } from '../../src/compiler/compile.ts'
import { readingOf } from '../../src/compiler/reading/reading.ts'
import { plainText } from '../../src/compiler/tree.ts'

const SAID = 'Ask the back row first, since they have not said a word all week.'

it.each([
  ['a short first line', `Secret\n${SAID}`],
  ['a number', `1. Secret\n\n${SAID}`],
  ['a line by itself', `Secret\n\n${SAID}`],
  ['three short lines', 'Secret\nAsk the back row\nThen wait'],
  ['a heading', `## Secret\n\n${SAID}`],
])('a note with %s stays the speaker’s in a text without headings, whose own are found', (_, note) => {
  const aside = `<aside class="notes">\n\n${note}\n\n</aside>`
  const source = `Bees\n\nThey fly far.\n\n${aside}\n\nHoney\n\nIt keeps for years.\n`
  const { slides } = compile(source, { file: 'bees.md', language: 'en' })
  expect(slides.map(({ title, body }) => plainText([...title, ...body])).join()).not.toMatch(/Secret|back row/)
  expect(plainText(slides.flatMap(({ notes }) => notes))).toMatch(/Secret[\s\S]*back row/)
  expect(slides.map(({ title }) => plainText(title))).toContain('Honey')
})

/** What the compiler takes for something else than a paragraph, in articles. */
const shapes = [
  'X',
  '**X**',
  'X.',
  'X\nX\nX',
  'X\nX goes on for many more words than the line above it has.',
  'X and so on, up to the end of the',
  'page X.',
  '1. X',
  '- X\n- X',
  '## X',
  '> X',
  '| X | X |\n| - | - |\n| X | X |',
  'Table: X',
  '```sh\n$ X\n```',
  '$$X$$',
  '<b>X</b>',
  '![X](x.png)',
  '[X](https://example.org)',
  'X[^X]\n\n[^X]: X',
  '[^X]: X',
  'X[^X]\n\n> [^X]: X',
]
const ways = fc.constantFrom('<aside class="notes">\n\nX\n\n</aside>', '<!-- note:\nX\n-->', '::: notes\nX\n:::')
function blocks(word: string) {
  return fc.array(fc.constantFrom(...shapes), { minLength: 1, maxLength: 4 })
    .map(all => all.join('\n\n').replaceAll('X', word))
}

it('takes no title from a note, where a slide needs one of its own', () => {
  const source = `${'Bees\nBees\nBees\n\n'.repeat(4)}<aside class="notes">\n\nTable: Secret\n\n</aside>\n\nHoney\n`
  const { slides } = compile(source, { file: 'bees.md', language: 'en' })
  expect(slides.map(({ title }) => plainText(title)).join()).not.toContain('Secret')
})

it('publishes no note, whatever it and the text around it look like', () => {
  fc.assert(fc.property(blocks('Bees'), ways, blocks('Secret'), blocks('Honey'), (above, way, note, below) => {
    const source = `${above}\n\n${way.replace('X', () => note)}\n\n${below}\n`
    const options = { file: 'bees.md', language: 'en' }
    const shown = compile(source, options).slides.map(({ title, body, slots, props }) => [title, body, slots, props])
    expect(JSON.stringify(shown)).not.toContain('Secret')
    expect(JSON.stringify(readingOf(source, options))).not.toContain('Secret')
  }), { numRuns: Number(process.env.FC_RUNS ?? 200) })
})
