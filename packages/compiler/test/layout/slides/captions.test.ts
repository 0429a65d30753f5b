import type { Illustration } from '../../../src/model/illustration-types.ts'
import { parseSync } from '@slidev/parser'
import { expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'

const LIST = '1. One *key*.\n2. Back it\n   up.\n   - Ask who has a backup.\n3. Restore it.'

function compileSection(body: string, illustration: Illustration = { markup: '<Keys />', captionCounts: [3] }) {
  const { text, warnings, notices } = compile(`# T\n\n## Keys {#keys}\n\nSome text.\n\n${body}\n`, {
    file: 'a.md',
    deckConfig: { article: 'a.md', language: 'en', output: 'slides.md', slides: { keys: { component: 'Keys' } } },
    illustrations: new Map([['keys', illustration]]),
  })
  const slides = parseSync(text, 'slides.md').slides.slice(1, -1)
  return { slides, notices, warnings: warnings.map(({ line, code }) => `${line} ${code}`) }
}

it('puts the captions in the front matter, and the cues in the notes', () => {
  const { slides, warnings } = compileSection(`<!-- slide: captions -->\n\n${LIST}`)
  expect(warnings).toEqual([])
  expect(slides.map(({ frontmatter }) => frontmatter.captions)).toEqual([['One key.', 'Back it up.', 'Restore it.']])
  expect(slides[0]!.note!.match(/\[click\].*/g)).toEqual(['[click] Ask who has a backup.', '[click] Restore it.'])
})

it('leaves an unmarked list alone', () => {
  const { slides } = compileSection(LIST)
  expect(slides.filter(({ frontmatter }) => frontmatter.captions)).toEqual([])
  expect(slides.at(-1)!.content).toContain('Restore it.')
})

it.each([
  ['too few items', '1. One.', undefined, '9 caption-count'],
  ['no list', 'A paragraph.', undefined, '7 directive-not-applied'],
  ['a scene', LIST, { markup: '<Scene />' }, '9 directive-not-applied'],
])('warns about %s', (_, body, illustration, warning) => {
  expect(compileSection(`<!-- slide: captions -->\n\n${body}`, illustration).warnings).toEqual([warning])
})

it('warns on a slide without an illustration, and shows the list', () => {
  const { text, warnings } = compile(`# T\n\n## A\n\n<!-- slide: captions -->\n\n${LIST}\n`, { file: 'a.md' })
  expect(warnings.map(({ code }) => code)).toEqual(['directive-not-applied'])
  expect(text).toContain('Restore it.')
})

it('doesn’t publish a list that is a speaker note', () => {
  const { slides } = compileSection(`<!-- slide: skip -->\n\n<!-- slide: captions -->\n\n${LIST}`)
  expect(slides.filter(({ frontmatter }) => frontmatter.captions)).toEqual([])
})

it('shows a list for its own picture without a message', () => {
  const { slides, warnings, notices } = compileSection(`<!-- slide: captions for Keys -->\n\n${LIST}`)
  expect([...warnings, ...notices]).toEqual([])
  expect(slides[0]!.frontmatter.captions).toHaveLength(3)
})

it.each([
  ['Keys/members', 3, ['One key.', 'Back it up.', 'Restore it.']],
  ['Locks', 2, ['One key.', 'Back it up. Restore it.']],
  ['Locks', 4, ['One key.', 'Back it up.', 'Restore it.', '']],
])('keeps the captions for %s under another picture of %i steps, with one warning', (id, count, captions) => {
  const illustration = { markup: '<Keys />', captionCounts: [count] }
  const { slides, warnings } = compileSection(`<!-- slide: captions for ${id} -->\n\n${LIST}`, illustration)

  expect(warnings).toEqual(['9 picture-changed'])
  expect(slides.map(({ frontmatter }) => frontmatter.captions)).toEqual([captions])
  expect(slides[0]!.note).toContain('Ask who has a backup.')
  expect(slides[0]!.content).not.toContain('Ask who')
})

it('leaves out the list for another picture if the slide has one for its own', () => {
  const lists = `<!-- slide: captions for Locks -->\n\n- A lock.\n\n<!-- slide: captions for Keys -->\n\n${LIST}`
  const { slides, warnings, notices } = compileSection(lists)

  expect(warnings).toEqual([])
  expect(notices).toMatchObject([{ line: 9, message: expect.stringContaining('for Locks are left out') }])
  expect(slides[0]!.raw).not.toContain('A lock.')
})

it('leaves out the extended talk’s list if the config gives its slide another picture', () => {
  const { text, warnings } = compile('---\nextends: kubernetes\n---\n', {
    file: 'a.md',
    base: { file: 'talk.md', source: `# T\n\n## Keys\n\nText.\n\n<!-- slide: captions for Locks -->\n\n${LIST}\n` },
    deckConfig: { article: 'a.md', language: 'en', output: 'slides.md', slides: { keys: { component: 'Keys' } } },
    illustrations: new Map([['keys', { markup: '<Keys />', captionCounts: [3] }]]),
  })

  expect(warnings).toEqual([])
  expect(text).not.toContain('Restore it.')
})

it('warns about "for" without an ID', () => {
  expect(compileSection(`<!-- slide: captions for -->\n\n${LIST}`).warnings).toEqual([expect.stringMatching(/^7 /)])
})
