import { expect, it } from 'vitest'
import { correctHtml } from '../../src/reading-view/correct-html.ts'

const PASSAGE =
  '<p>A <em>pod</em> has 3 <a href="#ip">addresses</a>, as you saw. It has 3 names. Nodes run pods.</p>' +
  '<ul><li>Ask our lawyer</li><li>Restart it</li></ul>'

it.each([
  ['a word of a shortened sentence', 'A pod has 3 addresses.', 'A pod has <2 addresses.', 'has 3 <a', 'has &lt;2 <a'],
  ['an inserted word', 'Nodes run pods.', 'Worker Nodes run pods.', 'Nodes run', 'Worker Nodes run'],
  ['a deleted item', 'Ask our lawyer', undefined, '<li>Ask our lawyer</li>', ''],
  ['a rewritten item', 'Ask our lawyer', 'Call support', 'Ask our lawyer', 'Call support'],
])('applies %s, and keeps the rest', (_, before, after, from, to) => {
  const result = correctHtml(PASSAGE, [before, 'Restart it'], [after ?? [], 'Restart it'].flat())
  expect(result).toEqual({ html: PASSAGE.replace(from, to), added: [] })
})

it('deletes sentences that are apart in the passage', () => {
  const { html } = correctHtml(PASSAGE, ['A pod has 3 addresses. Nodes run pods.'], [])
  expect(html).not.toMatch(/addresses|Nodes/)
  expect(html).toContain('It has 3 names.')
})

it('returns only the new lines that the passage lacks', () => {
  expect(correctHtml(PASSAGE, [], ['It has 3 names.', 'Mine'])).toEqual({ html: PASSAGE, added: ['Mine'] })
})
