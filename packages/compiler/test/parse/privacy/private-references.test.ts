/** Private text stays private where something copies it out of its context. */
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { BLOCK_MARKERS, fill } from '../../helpers/private-content.ts'

function render(source: string, included = '') {
  const options = { file: 'a.md', language: 'en', findText: () => included }
  const { slides, text, warnings, notices } = compile(source, options)
  const shown = slides.map(({ title, section, alias, body, footnotes }) => [title, section, alias, body, footnotes])
  const published = JSON.stringify([shown, buildReadingView(source, options)])

  return { published, text, warnings, notices }
}

describe('a part of an included file', () => {
  const region = '<!-- ANCHOR: key -->\n\nZQ is private.\n\n<!-- ANCHOR_END: key -->'
  const include = (part: string) => `# T\n\n## A\n\nText.\n\n{{#include b.md:${part}}}`

  const templates = Object.entries(BLOCK_MARKERS).map(([name, { template }]) => [name, template])
  it.each(templates)('leaves out a line inside %s', (_, template) => {
    const file = `---\ntitle: B\n---\n\n## B\n\nText.\n\n${fill(template, 'First.\n\nZQ is private.\n\nLast.')}\n`
    const line = file.split('\n').findIndex(text => text.includes('ZQ is private')) + 1

    expect(render(include(String(line)), file.replaceAll('\n', '\r\n')).published).not.toMatch(/zq/i)
  })

  it.each(['hide', 'skip'])('leaves out an anchor below slide: %s, with a warning', directive => {
    const { text, warnings } = render(include('key'), `## Key\n\n<!-- slide: ${directive} -->\n\n${region}`)

    expect(text).not.toContain('ZQ')
    expect(warnings).toMatchObject([{ code: 'private-reference', line: 7 }])
  })

  describe.each([
    ['a MyST role', '{term}`Frogs` jump.\n\n:::{note}\nText.\n:::', 1, 1],
    ['a MyST code block', '```{code-block} text\n:caption: Pond\n\nFrogs\n```', 2, 4],
    ['a list table', '```{list-table}\n* - Name\n  - Legs\n* - Frogs\n  - Four\n```', 2, 5],
    ['a grid table', '+-----+---+\n|Name |Leg|\n|Frogs|4  |\n+-----+---+', 2, 3],
  ])('with %s', (_, block, first, last) => {
    const source = include(`${first + 4}:${last + 4}`)

    it('is kept without a warning if it is public', () => {
      const { published, warnings } = render(source, `## B\n\nText.\n\n${block}\n\n% A comment`)

      expect(published).toContain('Frogs')
      expect(warnings).toEqual([])
    })

    it.each(['hide', 'skip', 'hide start'])('is left out below slide: %s', directive => {
      expect(render(source, `## B\n\n<!-- slide: ${directive} -->\n\n${block}`).published).not.toMatch(/Frogs|Pond/)
    })
  })

  it.each(['%%\nZQ %% Kept %% ZQ\n%%', ':::{note}\n% ZQ\n:::'])('leaves out the comment in %j', file => {
    expect(render(include('2'), file).published).not.toContain('ZQ')
  })

  it('keeps public lines, and applies the markers that it contains without a warning', () => {
    const file = '## Key\n\n<!-- slide: hide -->\n\nZQ\n\n## Task\n\nKept %% ZQ %% too.\n\n<!-- note: Ask. -->'
    const { published, text, warnings } = render(include('7:11'), file)

    expect(published).toContain('Kept too.')
    expect(text).toContain('Ask.')
    expect(warnings).toEqual([])
  })
})

describe.each([
  ['@sec-key', '## ZQ wins {#sec-key}'],
  ['\\@ref(key)', '## ZQ wins {#key}'],
  ['{ref}`key`', '(key)=\n## ZQ wins'],
])('the cross-reference %s', (reference, heading) => {
  const start = `# T\n\n## A\n\nSee ${reference} below.\n\n:::{note}\nThis is MyST.\n:::\n\n`

  it.each([
    'X\n\n<!-- slide: hide -->\n\nText.',
    'X\n\n<!-- slide: skip -->\n\nText.',
    '<!--\nX\n\nText.\n-->',
    '<!-- slide: hide start -->\n\nX\n\nText.\n\n<!-- slide: hide end -->',
  ])('shows the ID of a heading in %j', template => {
    const { published, warnings, notices } = render(start + template.replace('X', heading))

    expect(published).not.toMatch(/zq/i)
    expect(published).toContain('See key below.')
    expect(warnings).toEqual([])
    expect(notices.map(({ code }) => code)).toContain('private-reference')
  })

  it('shows the title of a public section that has a note', () => {
    expect(render(`${start}${heading}\n\nText.\n\n<!-- slide: skip -->\n\nNote.`).text).toMatch(/See \[?ZQ wins/)
  })
})

it.each([
  ['[answers]', 1],
  ['Model answers', 1],
  ['"#answers"', 1],
  ['[toc, navigation]', 0],
  ['[hidden]', 0],
  ['true', 0],
])('warns about hide: %s without extends only if it names a public section', (value, count) => {
  const body = '## Navigation\n\nA.\n\n## Model answers {#answers}\n\nB.\n\n## Hidden\n\n<!-- slide: hide -->\n\nC.'
  const { warnings } = render(`---\ntitle: T\nhide: ${value}\n---\n\n${body}`)

  expect(warnings).toMatchObject(Array.from({ length: count }, () => ({ code: 'not-hidden', line: 3 })))
})

it.each([
  'Text.[^1]\n\n[^1]: Kept. <!-- slide: skip --> ZQ',
  'Text.[^1]\n\n[^1]: Kept.\n\n    <!-- slide: skip -->\n\n    - ZQ[^2]\n\n[^2]: ZQ',
  'Text.^[Kept. <!-- slide: skip --> ZQ]',
  'Kept.[^1]\n\n> [^1]: <!-- slide: skip --> ZQ',
])('makes the rest of a footnote a speaker note: %j', body => {
  const { published, text } = render(`# T\n\n## A\n\n${body}`)

  expect(published).toContain('Kept.')
  expect(published).not.toContain('ZQ')
  expect(text).toContain('ZQ')
})
