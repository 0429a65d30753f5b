/** What looks like an attempt to hide something, but isn't a marker, gets a warning that doesn't quote it. */
import { describe, expect, it } from 'vitest'
import { compile } from '../src/compile.ts'
import { createArticle } from './private-content.ts'

/** The line on which `createArticle` puts a fragment. */
const FIRST_LINE = 7

function getWarnings(fragment: string, files: Record<string, string> = {}) {
  const { warnings } = compile(createArticle(fragment), { file: 'a.md', findText: path => files[path] })
  expect(JSON.stringify(warnings)).not.toContain('ZQ')
  return warnings.map(({ code, line = 0 }) => [code, line - FIRST_LINE])
}

it.each([
  '<!-- slide: skip -->\n## Mine\n\nZQ',
  '<!-- slide: skip -->\n\n<!-- Why not -->\n\n### Mine\n\nZQ',
  'ZQ is above it. <!-- slide: skip -->',
  '<!-- hide -->\n\nZQ',
  '<!--HIDDEN-->\nZQ',
  '<!-- _hide: true -->\n\nZQ',
  '<!-- skip this section -->\n\nZQ',
  '<!-- private:start -->\n\nZQ\n\n<!-- private:end -->',
  '<!-- BEGIN SOLUTION -->\n\nZQ\n\n<!-- END SOLUTION -->',
  '<!-- speaker notes -->\n\nZQ',
  '<!-- ne pas publier -->\n\nZQ',
  '%% hide %%\n\nZQ',
  'Text. <!- ZQ ->',
  'Text. <-- ZQ -->',
  'Text. < !-- ZQ -->',
  '### Speaker notes\n\nZQ',
  '## Notes de l’orateur\n\n### ZQ\n\nZQ',
  'Presenter Notes\n---------------\n\nZQ',
  '### Instructor notes (ZQ)\n\nZQ',
  '**Speaker notes**\n\nZQ',
  '**Note to self:** ZQ',
  'Teacher notes: ZQ',
  '> **Speaker notes**\n> ZQ',
  '::: private\nZQ\n:::',
  '::: {.instructor}\nZQ\n:::',
  '<div class="box hide">ZQ</div>',
  '\\begin{solution}\nZQ\n\\end{solution}',
])('warns that %j is public', fragment => {
  expect(getWarnings(fragment)).toContainEqual(['not-hidden', 0])
})

it.each([
  '<details><summary>Speaker notes</summary>\n\nZQ\n\n</details>',
  '!!! note "Speaker notes"\n\n    ZQ',
  '> [!NOTE] Speaker notes\n> ZQ',
  '```python\nx = 1\n### BEGIN SOLUTION\nZQ\n### END SOLUTION\n```',
])('warns about %j', fragment => {
  expect(getWarnings(fragment)).toEqual([['not-hidden', expect.any(Number)]])
})

it.each([
  ['<!-- slide: this, hide -->\n## Mine\n\nZQ', 0],
  ['## Empty\n\n<!-- slide: hide -->\n## Mine\n\nZQ', 2],
])('warns that %j hides what is above it', (fragment, line) => {
  expect(getWarnings(fragment)).toEqual([['ambiguous-hide', line]])
})

it.each([
  'Text. <!-- ZQ',
  'Text. <!-- ZQ ->\n\nMore. <!-- Closed -->',
  '<!-- note: ZQ',
  'Text. %% ZQ is unsure',
  'Text {/* ZQ',
  '{% comment %}\nZQ',
])('warns that %j is never closed', fragment => {
  expect(getWarnings(fragment)).toContainEqual(['unclosed-comment', 0])
})

it.each([
  'In R, 7 %% 2 is ZQ and 8 %% 2 is 0.',
  'Test x%%2 for ZQ or y%%3.',
  'If count %% 2 is ZQ, total %% 2 is too.',
  'The %% operator is ZQ, and %% binds tightly.',
  'Use %%time for ZQ or %%bash.',
  'Type %% for ZQ.\n\n## Later\n\nSo %% is special.',
])('warns that %j loses text', fragment => {
  expect(getWarnings(fragment)).toEqual([['ambiguous-comment', 0]])
})

it.each([
  '## Mine\n\n<!-- slide: skip -->\n\nText.',
  '## Mine <!-- slide: skip -->\n\nText.',
  '## Empty\n<!-- slide: hide -->',
  '<!-- slide: skip -->\n\n![Pond](pond.png)',
  '### Speaker notes:\n\nText.',
  '### Speaker notes\n\n<!-- slide: skip -->\n\nText.',
  '### Speaker notes\n\n<!-- slide: hide -->\n\nText.',
  '**Speaker notes** help you to remember.',
  '### Private methods\n\nText.',
  '<!-- hide the logo on phones -->',
  '<!-- prettier-ignore-start -->\n\nText.',
  'Write `<!-- hide -->` or `<!--`.',
  '```html\n<!-- hide -->\n<p class="private">\n<!--\n```',
  '<div class="private-beta hide-on-phone">Text.</div>',
  'Frogs lay eggs %% 2 sources needed %% in spring.',
  'It was in 1999 %% check this %% and later.',
  'Frogs %%check%% lay eggs.',
  'In R, `7 %% 2` is 1 and 8 \\%% 2 is 0, and 9 %% 2 is 1.',
  'Pass {--force} or {--all.',
])('accepts %j', fragment => {
  expect(getWarnings(fragment)).toEqual([])
})

describe('a string shaped like an API key', () => {
  // Assembled here, so that secret scanners don't report this file.
  const random = 'ZQ7kT2mB9wX4nR6pL1vC8hJ3dF5gS0aYeUiO4qWz'
  const key = `sk-proj-${random}`

  it.each([
    key,
    `sk-ant-api03-${random}`,
    `ghp_${random}`,
    `AKIA${random.toUpperCase().slice(0, 16)}`,
    `AIza${random}`,
    `xoxb-1-${random}`,
    `hf_${random}`,
    `api_key = "${random}"`,
    `-----BEGIN RSA ${'PRIVATE'} KEY-----\n${random}${random}`,
  ])('is reported with its line: %#', secret => {
    expect(getWarnings(`\`\`\`sh\nrun\n${secret}\n\`\`\``)).toEqual([['possible-secret', 2]])
  })

  it('is found in prose, tables, links and included files', () => {
    for (const text of [
      `Use ${key}.`,
      `| ${key} |\n| - |`,
      `[Map](https://example.org/?k=${key})`,
      '{{#include a.py}}',
    ])
      expect(getWarnings(text, { 'a.py': `a\nb\n${key}` })).toEqual([['possible-secret', 0]])
  })

  it.each([
    `\`\`\`scene\nkubectl get pods\nkubectl run a --env=A=${key}\n\`\`\``,
    `\`\`\`exercise\ngoal: Run it\nbegin: [kubectl run a --env=A=${key}]\nsolved: [1 pods -l run=a ready]\n\`\`\``,
  ])('is found in a scene and an exercise: %#', block => {
    expect(getWarnings(block)).toEqual([['possible-secret', 2]])
    expect(getWarnings(`<!-- slide: hide -->\n\n${block}`)).toEqual([])
  })

  it.each([
    `<!-- note: ${key} -->`,
    `<!-- slide: skip -->\n\n${key}`,
    `\`sk-${'x'.repeat(40)}1\` and AKIAIOSFODNN7${'EXAMPLE'}`,
    'sk-learn-is-a-library-for-machine-learning-in-python-3',
    '`api_key = os.environ["OPENAI_API_KEY"]`',
  ])('is ignored if it is private or a placeholder: %#', fragment => {
    expect(getWarnings(fragment)).toEqual([])
  })
})
