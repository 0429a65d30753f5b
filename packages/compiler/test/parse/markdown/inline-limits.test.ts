// @module-tag slow
import { expect, it } from 'vitest'
import { collectAssetRequests } from '../../../src/asset-requests.ts'
import { compile } from '../../../src/compile.ts'
import { MAX_INLINE_MARKERS } from '../../../src/parse/markdown/inline-limits.ts'

const createArticle = (block: string) => `---\ntitle: Limits\n---\n\n## A section\n\n${block}\n`
const compileBlock = (block: string) => compile(createArticle(block), { file: 'a.md' })
const createError = (message: string) =>
  expect.objectContaining({ name: 'ArticleError', file: 'a.md', line: 7, message: expect.stringContaining(message) })

it.each(['](', '{~~', 'a* ', 'a_ ', 'a]', '[^a', '<a '])(
  'refuses a paragraph that repeats %j, and names its line',
  unit => {
    expect(() => compileBlock(`Text ${unit.repeat(20_000)}`)).toThrow(createError('more than 2000 of * _ ~ [ ] <'))
  },
)

it.each(['<!--', '<?', '<![CDATA[', '[a](b ('])('refuses a long paragraph with many unclosed %j', unit => {
  const block = `Text ${unit.repeat(200)}${' word'.repeat(2000)}`
  expect(() => compileBlock(block)).toThrow(createError('too many unclosed comments, tags or links'))
})

it('reports the line of such a paragraph in a speaker note', () => {
  const source = createArticle(`<!-- note: ${'a* '.repeat(3000)} -->`)
  expect(() => compile(source, { file: 'a.md' })).toThrow(createError('more than 2000'))
  expect(() => collectAssetRequests(source, 'a.md')).toThrow(createError('more than 2000'))
})

it.each([
  ['a paragraph at the limit', '[a](https://example.com/a_b) '.repeat(MAX_INLINE_MARKERS / 2)],
  ['several paragraphs', `${'a* '.repeat(MAX_INLINE_MARKERS)}\n\n`.repeat(2)],
  ['a code block', `\`\`\`\n${`${'a[0]* '.repeat(10)}\n`.repeat(150)}\`\`\``],
])('accepts the markers of %s', (_, block) => {
  expect(compileBlock(block).slides.length).toBeGreaterThan(2)
})

it.each([
  ['tags', `${'<b>'.repeat(1900)}text`],
  ['tables', `${'<table><tr><td>'.repeat(1500)}text`],
  ['lists in HTML', `${'<ul><li>'.repeat(3000)}text`],
  ['tags in a note', `<!-- note: ${'<b>'.repeat(1900)}text -->`],
  ['quotes', `${'>'.repeat(20_000)} text`],
  ['lists', `${'- '.repeat(5000)}text`],
  ['quotes in a note', `<!-- note: ${'>'.repeat(9000)} text -->`],
])('refuses deeply nested %s in one line', (_, fragment) => {
  expect(() => compile(`# Title\n\n${fragment}\n`, { file: 'a.md' })).toThrow(
    expect.objectContaining({
      name: 'ArticleError',
      line: 3,
      message: expect.stringMatching(/^.* nested more than .*$/),
    }),
  )
})

it('accepts a long table whose end tags are left out', () => {
  const table = `<table>${'<tr><td><b>a<td><font>b<br>'.repeat(300)}</table>`
  expect(() => compile(`# Title\n\n${table}\n`, { file: 'a.md' })).not.toThrow()
})
