import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { collectAssetRequests } from '../../../src/asset-requests.ts'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { sampleCases, scaleRuns } from '../../sweep.ts'

const NOTE_TEXT = 'Ask the back row first, since they have not said a word all week.'

it.each([
  ['a short first line', `Secret\n${NOTE_TEXT}`],
  ['a number', `1. Secret\n\n${NOTE_TEXT}`],
  ['a line by itself', `Secret\n\n${NOTE_TEXT}`],
  ['three short lines', 'Secret\nAsk the back row\nThen wait'],
  ['a heading', `## Secret\n\n${NOTE_TEXT}`],
])('a note with %s stays private when headings are inferred from plain text', (_, note) => {
  const aside = `<aside class="notes">\n\n${note}\n\n</aside>`
  const source = `Bees\n\nThey fly far.\n\n${aside}\n\nHoney\n\nIt keeps for years.\n`
  const { slides } = compile(source, { file: 'bees.md', language: 'en' })
  expect(slides.map(({ title, body }) => toPlainText([...title, ...body])).join()).not.toMatch(/Secret|back row/)
  expect(toPlainText(slides.flatMap(({ notes }) => notes))).toMatch(/Secret[\s\S]*back row/)
  expect(slides.map(({ title }) => toPlainText(title))).toContain('Honey')
})

/** Text that the compiler may interpret as something other than a paragraph. */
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
  '![X](X.png)',
  '[X](https://example.org)',
  'X[^X]\n\n[^X]: X',
  '[^X]: X',
  'X[^X]\n\n> [^X]: X',
  '<img src="X.png" alt="X">',
  '```mermaid\ngraph LR\n  X --- B\n```',
  'Is it X?\n\n- [x] X\n- [ ] no',
  '```exercise\ngoal: X\nsolved:\n- 3 pods -l app=shop ready\n```',
]
const NOTE_SYNTAXES = ['<aside class="notes">\n\nX\n\n</aside>', '<!-- note:\nX\n-->', '::: notes\nX\n:::']
/** A note is in the article or in an included file. */
const PLACES = ['X', '{{#include note.md}}', '- Wax\n\n  {{#include note.md}}']

function createBlocksArbitrary(word: string) {
  return fc
    .array(fc.constantFrom(...shapes), { minLength: 1, maxLength: 4 })
    .map(all => all.join('\n\n').replaceAll('X', word))
}

it('never derives a slide title from a note', () => {
  const source = `${'Bees\nBees\nBees\n\n'.repeat(4)}<aside class="notes">\n\nTable: Secret\n\n</aside>\n\nHoney\n`
  const { slides } = compile(source, { file: 'bees.md', language: 'en' })
  expect(slides.map(({ title }) => toPlainText(title)).join()).not.toContain('Secret')
})

/** Everything that is published: slides, the reading view, rendered assets and copied files. */
function getPublishedOutput(source: string, includedText = ''): string {
  const files: string[] = []
  const findImage = (url: string) => {
    files.push(url)
    return { url, width: 400, height: 300 }
  }
  const findText = () => includedText
  const requests = collectAssetRequests(source, 'bees.md', findText)
  const createDiagram = (title: string) => [{ name: 'diagram', width: 400, height: 300, title }]
  const diagrams = new Map(requests.diagrams.map(({ source }) => [source, createDiagram(source)]))
  const options = { file: 'bees.md', language: 'en', findImage, findText, diagrams }
  const shown = compile(source, options).slides.map(({ title, body, slots, props }) => [title, body, slots, props])
  return JSON.stringify([shown, buildReadingView(source, options), requests, files])
}

it.each(shapes)('publishes no note that looks like %j', { tags: 'slow' }, shape => {
  for (const syntax of sampleCases(NOTE_SYNTAXES, shapes.indexOf(shape))) {
    const note = syntax.replace('X', () => shape.replaceAll('X', 'Secret'))
    for (const place of PLACES)
      expect(getPublishedOutput(`## Bees\n\nThey fly.\n\n${place.replace('X', () => note)}\n`, note)).not.toContain(
        'Secret',
      )
  }
})

it('publishes no note, whatever it and the text around it look like', async () => {
  const [syntaxes, places] = [fc.constantFrom(...NOTE_SYNTAXES), fc.constantFrom(...PLACES)]
  const parts = fc.tuple(
    createBlocksArbitrary('Bees'),
    syntaxes,
    places,
    createBlocksArbitrary('Secret'),
    createBlocksArbitrary('Honey'),
  )
  await fc.assert(
    fc.property(parts, ([above, syntax, place, content, below]) => {
      const note = syntax.replace('X', () => content)
      expect(getPublishedOutput(`${above}\n\n${place.replace('X', () => note)}\n\n${below}\n`, note)).not.toContain(
        'Secret',
      )
    }),
    { numRuns: scaleRuns(8, 250) },
  )
})

it('publishes nothing after `slide: skip`', async () => {
  const skipped = createBlocksArbitrary('Secret').filter(content => !content.includes('## '))
  await fc.assert(
    fc.property(createBlocksArbitrary('Bees'), skipped, createBlocksArbitrary('Honey'), (above, content, below) => {
      const source = `## Bees\n\n${above}\n\n<!-- slide: skip -->\n\n${content}\n\n## Honey\n\n${below}\n`
      expect(getPublishedOutput(source)).not.toContain('Secret')
    }),
    { numRuns: scaleRuns(8, 250) },
  )
})

it.each(['skip', 'hide'])('publishes no footnote of content removed by `slide: %s`', directive => {
  const source = `## Bees\n\nThey fly.\n\n## Wax\n\n<!-- slide: ${directive} -->\n\nSoft.[^1]\n\n## Honey\n\nSweet.[^2]\n\n`
  const all = getPublishedOutput(`${source}[^1]: Secret\n\n[^2]: For years.\n`)
  expect(all).not.toContain('Secret')
  expect(all).toContain('For years.')
})

it('shows the whole answer to readers and none of it on the slide', () => {
  const source = '## Bees\n\nHow many?\n\n<!-- answer: Twice as many:\n\n$$2n$$\n-->\n'
  const options = { file: 'bees.md', language: 'en' }
  expect(buildReadingView(source, options).passages[0]!.answerHtml).toMatch(/Twice as many[\s\S]*2n/)
  expect(JSON.stringify(compile(source, options).slides.map(({ body }) => body))).not.toMatch(/Twice|2n/)
})

it('publishes no footnote of a hidden range', () => {
  const slides = [
    'They fly.[^1]',
    '<!-- slide: hide start -->\nWax is soft.[^2][^3]\n<!-- slide: hide end -->',
    'Honey keeps.[^3]',
  ]
  const footnotes = '[^1]: Far.\n\n[^2]: Secret\n\n[^3]: For years.'
  const source = `## Bees\n\n${slides.join('\n\n<!-- slide: break -->\n\n')}\n\n${footnotes}\n`
  expect(getPublishedOutput(source)).not.toMatch(/Secret|Wax/)
  expect(getPublishedOutput(source)).toMatch(/Far\.[\s\S]*For years\./)
})
