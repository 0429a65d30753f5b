import type { Illustration } from '../src/model/illustration-types.ts'
import { parseSync } from '@slidev/parser'
import { expect, it } from 'vitest'
import { compile } from '../src/compile.ts'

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

it.each([
  ['Keys', true],
  ['Keys/members', false],
  ['Locks', false],
])('shows a list for %s only under that picture', (id, isShown) => {
  const { slides, warnings, notices } = compileSection(`<!-- slide: captions for ${id} -->\n\n${LIST}`)
  expect(warnings).toEqual([])
  expect(slides.map(({ raw }) => raw.includes('Restore it.'))).toEqual([isShown])
  expect(notices.some(({ message }) => message.includes(`for ${id} are left out`))).toBe(!isShown)
})

it('warns about "for" without an ID', () => {
  expect(compileSection(`<!-- slide: captions for -->\n\n${LIST}`).warnings).toEqual([expect.stringMatching(/^7 /)])
})
