import { expect, it } from 'vitest'
import { splitNotes } from '#formats/read-slides'
import { ARTICLE } from '../../compiler/test/helpers/outline-fixtures.ts'
import { buildEditorDeck } from '../src/worker/build-deck.ts'
import { InputFiles } from '../src/worker/input-files.ts'

function build(source: string, files: Record<string, string>, note = '', isForAudience = false) {
  const outline = `---\nsource: ${source}\n---\n\n## Tests are slow\n<!-- from: "The tests take" -->\n\nThey take 41 minutes\n\n${note}`
  const inputs = Object.entries(files).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }))
  const request = { source: outline, file: 'a.outline.md', missing: 'is missing', notHere: '', isForAudience }
  return buildEditorDeck(request, new InputFiles(inputs), new Map())
}

it.each(['builds.md', '../posts/builds.docx'])('shows the cited passage of %s and the warnings', async source => {
  const deck = await build(source, { 'posts/builds.md': ARTICLE })
  expect(deck.citedPassages?.[1]).toEqual(['The tests take 40 minutes.'])
  expect(deck.warnings).toMatchObject([
    { line: 8, message: expect.stringContaining('"41 minutes" is not in the article') },
  ])
  expect(JSON.stringify(deck)).not.toContain('bonus')
})

it('prints the cited passage in the lesson only with publishSource', async () => {
  const files = { 'builds.md': ARTICLE }
  const own = await build('builds.md', files)
  const withSource = await build('builds.md\npublishSource: true', files)

  expect(JSON.stringify(own.lesson)).toContain('They take 41 minutes')
  expect(JSON.stringify(own.lesson)).not.toContain('40 minutes')
  expect(withSource.lesson[1]).toMatchObject([{ texts: ['The tests take 40 minutes.'] }])
})

it('has an error for a leak in the article, and presents no slide that cites it', async () => {
  const files = { 'a.md': '# Builds\n\n## Tests\n\n<!-- slide: hdie -->\n\nThe tests take 41 minutes.\n' }
  const { errors, text } = await build('a.md', files, '', true)

  expect(errors).toMatchObject([{ message: expect.stringMatching(/^a\.md:5: /) }])
  expect(text).not.toContain('41 minutes')
})

it('has an error for an unverified slide, but presents it', async () => {
  const { errors, text } = await build('a.md', { 'a.md': ARTICLE }, '<!-- unverified: 41 minutes -->', true)

  expect(errors).toMatchObject([{ code: 'unverified' }])
  expect(text).toContain('They take 41 minutes')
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
