import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { getSectionMarkdown, getSectionText } from '../../helpers/compile-section.ts'

describe('admonitions', () => {
  it.each([
    ['mdBook', '```admonish warning title="Mind the step"\nIt is **wet**.\n```'],
    ['Obsidian', '```ad-note\ntitle: Mind the step\ncollapse: open\nIt is **wet**.\n```'],
    ['javascript.info', '````smart header="Mind the step"\nIt is **wet**.\n````'],
    ['MyST', '```{admonition} Mind the step\n:class: tip\n:name: step\n\nIt is **wet**.\n```'],
    ['MyST, with colons', ':::{prf:remark} Mind the step\n:label: step\nIt is **wet**.\n:::'],
  ])('parses the fenced syntax of %s as Markdown', (_, markdown) => {
    expect(getSectionText(markdown)).toBe('Mind the step It is wet.')
  })

  it('supports nested code and admonitions, and leaves examples in code alone', () => {
    const deck = getSectionMarkdown(
      '````warn header="`lock` comes first"\nTwice:\n\n```js run\n*!*lock*/!*()\n\n*!*\nlock()\n*/!*\n```\n````',
    )
    expect(deck).toContain('```js {1,3}\nlock()\n\nlock()\n```')
    expect(getSectionMarkdown('````md\n```admonish\nIt is wet.\n```\n````')).toContain(
      '````md\n```admonish\nIt is wet.\n```\n````',
    )
    expect(getSectionText('````{note}\n```{tip}\nOne.\n```\nTwo.\n````')).toBe('One. / Two.')
  })
})

describe('raw fences', () => {
  it('keeps math and HTML and drops LaTeX', () => {
    expect(getSectionMarkdown('```math\nw = 2 r\n```')).toContain('$$ w = 2 r $$')
    expect(getSectionText('```{=html}\n<p>One <b>two</b>.</p>\n```\n\n```{=latex}\n\\newpage\n```')).toBe('One two.')
    expect(getSectionMarkdown('````md\n```math\nw\n```\n````')).toContain('```math')
  })
})

describe('myST', () => {
  it('converts list tables, equation labels and roles', () => {
    const { text, slides } = compile(
      `# Ponds

(deep)=
## How deep

\`\`\`{list-table} Depths
:header-rows: 1

* - Pond
  - Depth
* - Mill
  - 2 m
\`\`\`

## How wide

% measured in June
See {ref}\`deep\`, {numref}\`Figure %s <map>\`, {py:func}\`wade\` and H{sub}\`2\`O.

+++ {"tags": []}

$$
w = 2 r
$$ (width)`,
      { file: 'a.md' },
    )
    expect(slides[1]!.body.map(block => toPlainText(block)).join()).toBe('Depths,Pond Depth Mill 2 m')
    expect(text).toContain('See How deep, Figure, `wade` and H<sub>2</sub>O.')
    expect(text).toContain('$$ w = 2 r $$')
    expect(text).not.toMatch(/June|tags"|\(width\)/)
  })
})

describe('a heading in a container', () => {
  const createArticle = (heading: string) =>
    '# Bread\n\n## Knead\n\nTen minutes, see [hands](#wet-hands).\n\n::: tip\n' +
    `${heading}\n\nThey keep the dough off.\n:::\n\n## Rise\n\nAn hour.`
  const getTitles = (markdown: string, options = {}) =>
    compile(markdown, { file: 'a.md', ...options })
      .slides.slice(1, -1)
      .map(({ title }) => toPlainText(title))

  it('starts no slide and remains a link target', () => {
    expect(getTitles(createArticle('## Wet hands'))).toEqual(['Knead', 'Rise'])
    expect(compile(createArticle('## Wet hands'), { file: 'a.md' }).warnings).toEqual([])
  })

  it.each([
    ['an id', '## Wet hands {#hands}', {}],
    ['a mark', '## Wet hands\n\n<!-- slide: minutes 2 -->', {}],
    [
      'an entry of the plan',
      '## Wet hands',
      { deckConfig: { article: 'a.md', output: 'a.md', language: 'en', slides: { 'wet-hands': { minutes: 2 } } } },
    ],
  ])('starts a slide if it has %s', (_, heading, options) => {
    const { slides, warnings } = compile(createArticle(heading), { file: 'a.md', ...options })
    expect(getTitles(createArticle(heading), options)).toEqual(['Knead', 'Wet hands', 'Rise'])
    expect(warnings).toEqual([])
    expect(slides[2]!.config.minutes).toBe(heading.includes('{#') ? undefined : 2)
  })
})
