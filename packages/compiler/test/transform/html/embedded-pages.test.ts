import { expect, it } from 'vitest'
import { compile } from '../../../index.ts'

const compileSection = (html: string) =>
  compile(`# Water\n\n## Last week\n\n${html}\n\n## Next week\n\nThe water rises.\n`, { file: 'a.md' })

it.each([
  '<iframe src="plots/levels.html" width="800"></iframe>',
  '<iframe src="plots/levels.html#week">\nYour browser has no frames.\n</iframe>',
  '<iframe src="plots/levels.html" />',
  '<embed src="plots/levels.html">',
  '<object data="plots/levels.html"></object>',
])('keeps the slide of %j, and says how to publish the file', html => {
  const { text, links, warnings } = compileSection(html)

  expect(text).toMatch(/# Last week[\s\S]*levels\\?\.html/)
  expect(text).not.toContain('plots')
  expect(links).toEqual([])
  expect(warnings.map(({ message }) => message)).toContainEqual(
    expect.stringContaining('downloads: [plots/levels.html]'),
  )
})

it('links to a remote page that has fallback text and no scheme', () => {
  expect(compileSection('<iframe src="//example.org/a">No frames</iframe>').text).toContain('https://example.org/a')
})

it('ignores an element in a comment', () => {
  const { text, warnings } = compileSection('<div>Low tide.<!-- <embed src="answers.pdf"> --></div>')

  expect(text).not.toContain('answers')
  expect(warnings).toEqual([])
})

it.each([
  '<iframe src="https://example.org/?ZQ" width="0" height="0">No frames</iframe>',
  '<!-- slide: hide start -->\n\nLow tide.\n\n<iframe src="ZQ.html"></iframe>\n\n<!-- slide: hide end -->',
  '<!-- slide: hide start -->\n\n<embed src="https://example.org/ZQ">\n\nLow tide.\n\n<!-- slide: hide end -->',
  '<!-- slide: hide start -->\n\n<iframe src="ZQ.html"></iframe>\n\n<!-- slide: hide end -->',
])('publishes nothing of %j', html => {
  expect(compileSection(html).text).not.toContain('ZQ')
})

it('keeps the text between two elements', () => {
  const { text } = compileSection('<div><embed src="a.pdf"><p>Low tide.</p><embed src="b.pdf"></embed></div>')

  expect(text).toContain('Low tide')
})

it("doesn't split a sentence", () => {
  expect(compileSection('See <embed src="a.pdf" title="the plot"> for more.').text).toContain('See the plot for more')
})
