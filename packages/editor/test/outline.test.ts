import { expect, it } from 'vitest'
import { splitNotes } from '#formats/read-slides'
import { ARTICLE } from '../../compiler/test/outline-fixtures.ts'
import { buildEditorDeck } from '../src/worker/build-deck.ts'
import { InputFiles } from '../src/worker/input-files.ts'

function build(source: string, files: Record<string, string>, note = '') {
  const outline = `---\nsource: ${source}\n---\n\n## Tests are slow\n<!-- from: "The tests take" -->\n\nThey take 41 minutes\n\n${note}`
  const inputs = Object.entries(files).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }))
  const request = { source: outline, file: 'a.outline.md', missing: 'is missing', notHere: '' }
  return buildEditorDeck(request, new InputFiles(inputs), new Map())
}

it.each(['builds.md', '../posts/builds.docx'])('shows the cited passage of %s and the warnings', async source => {
  const deck = await build(source, { 'posts/builds.md': ARTICLE })
  expect(deck.citedPassages?.[1]).toEqual(['The tests take 40 minutes.'])
  expect(deck.lesson[1]).toMatchObject([{ texts: ['The tests take 40 minutes.'] }])
  expect(deck.warnings).toMatchObject([
    { line: 8, message: expect.stringContaining('"41 minutes" is not in the article') },
  ])
  expect(JSON.stringify(deck)).not.toContain('bonus')
})

it('divides rendered notes only at their markers, and keeps the passage apart', async () => {
  const article = 'The tests take [click] as input.\n'
  const deck = await build('a.md', { 'a.md': article }, '<!-- note: Type `[click]`. [click] Done. -->')
  const { pages, background } = splitNotes(deck.slides[1]!.note, [0, 1])

  expect([...pages, background].map(html => html.replaceAll(/<[^>]*>/g, '').trim())).toEqual([
    expect.stringMatching(/Type \[click\]\.$/),
    'Done.',
    'The tests take [click] as input.',
  ])
})

it('asks for a missing article', async () => {
  await expect(build('builds.md', {})).rejects.toMatchObject({
    code: 'source-not-found',
    message: 'builds.md is missing',
  })
})
