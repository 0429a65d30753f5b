import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { isLeak } from '../../../src/model/blocking-codes.ts'
import { readCitedArticle } from '../../../src/outline/cited-article.ts'

const INCLUDE = '{{#include part.md}}'
const GRADING = '## Setup\n\nFill a jar.\n\n### ZQ\n<!-- slide: hide -->\n\nZQ\n'
const SOLUTIONS = '# Lab\n\n## ZQ (teachers only) {#key}\n\n### First\n\nZQ\n\n## Tasks\n\n### Second\n\nCount.\n'

/** `markdown` starts on line 5. */
function publish(markdown: string, part: string) {
  const source = `# Pond\n\n## Experiment\n\n${markdown}\n\n## Results\n\nGreen.\n`
  const files: Record<string, string> = { 'part.md': part, 'outer.md': `${INCLUDE}\n\nZQ\n` }
  const options = { file: 'a.md', findText: (address: string) => files[address] }

  const deck = compile(source, options)
  expect(JSON.stringify(deck.warnings)).not.toContain('ZQ')
  return { ...deck, stopsModel: readCitedArticle(source, options).warnings.some(isLeak) }
}

describe('a directive in an included file', () => {
  it.each([
    [`${INCLUDE}\n\nZQ`, GRADING, 'line 7.'],
    ['![[part#Setup]]\n\nZQ\n\n#### ZQ\n\nZQ', GRADING, 'lines 7-11.'],
    ['{{#include outer.md}}', GRADING, 'line 3 of outer.md.'],
    [`${INCLUDE}\n\nZQ`, 'Fill a jar.\n\n### ZQ {.hidden}\n\nZQ', 'line 7.'],
    [`${INCLUDE}\n\nWear gloves.`, 'Fill a jar.\n\n<!-- slide: skip -->\n\nAsk why.', 'line 7.'],
  ])('names the other lines that it hides: %j, %j', (markdown, part, lines) => {
    const { text, warnings } = publish(markdown, part)

    expect(text).not.toContain('ZQ')
    expect(warnings).toMatchObject([{ code: 'ambiguous-hide', line: 5, message: expect.stringContaining(lines) }])
  })

  it.each([
    `${INCLUDE}\n\n### Safety\n\nWear gloves.`,
    `${INCLUDE}\n\n<!-- To do -->\n\n[a]: https://example.org`,
    `<!-- slide: hide -->\n\n${INCLUDE}\n\nZQ`,
  ])('is fine if nothing is lost: %j', markdown => {
    expect(publish(markdown, GRADING).warnings).toEqual([])
  })
})

describe('included Markdown', () => {
  it.each([
    ['![[part#First]]', SOLUTIONS],
    ['{{#include part.md:7:7}}', SOLUTIONS],
    ['```md file=part.md#L7\n```', SOLUTIONS],
    ['<<< part.md md', 'Text. <!-- ZQ -->'],
    ['<<< part.md md', GRADING],
    ['<<< part.md md', 'Text.\n\n<!-- prettier-ignore ZQ -->'],
    [`\`\`\`md\n${INCLUDE}\n\`\`\``, 'Text. %% ZQ %%'],
  ])('warns if it publishes private text: %j, %j', (markdown, part) => {
    expect(publish(markdown, part)).toMatchObject({ warnings: [{ code: 'not-hidden', line: 5 }], stopsModel: true })
  })

  it.each([
    ['![[part#Tasks]]', SOLUTIONS],
    ['![[part#Second]]', SOLUTIONS],
    ['<!-- slide: hide -->\n\n![[part#First]]', SOLUTIONS],
    ['<<< part.md#L1 md', 'Text.\n\n<!-- ZQ -->'],
    ['<<< part.md md', '## A\n<!-- slide: incremental -->\n\n```html\n<!-- A tag -->\n```'],
    ['<<< part.md md', 'Text.\n\n<!-- more -->\n\n<!-- markdownlint-disable MD013 -->'],
    ['<<< part.md md', '---\ntitle: [\n---\n\nText.'],
  ])('is fine otherwise: %j, %j', (markdown, part) => {
    expect(publish(markdown, part).warnings).toEqual([])
  })
})
