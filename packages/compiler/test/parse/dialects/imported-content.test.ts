import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { getSectionMarkdown, getSectionText, getSectionWarnings } from '../../helpers/compile-section.ts'

const findImage = (url: string) => ({ url: `./images/${url}`, width: 400, height: 300 })

/** Regression tests for content written for other tools. */
describe('a MyST directive with a nested fence', () => {
  it('becomes an image with its caption, followed by its other content', () => {
    expect(
      getSectionMarkdown('::::{figure} a.png\nThe mill,\nin June\n\n```{note}\nIt is *wet*.\n```\n::::'),
    ).toContain('alt="The mill, in June"')
    expect(getSectionText('````{figure} a.png\n```js\nrun()\n```\n````')).toContain('run()')
  })

  it('becomes a table that keeps its code', () => {
    expect(
      getSectionMarkdown(
        '````{list-table}\n* - Written\n  * ```yaml\n    a: 1\n    b: 2\n    ```\n* -\n  - none | two\n````',
      ),
    ).toContain('| Written | `a: 1`<br>`b: 2` |\n| --- | --- |\n|  | none \\| two |')
  })
})

it.each([
  ['MyST', ':::{figure} a.png\n:alt: A mill\nThe *old* mill, in June\n:::'],
  ['Hugo', '{{< figure src="a.png" alt="A mill" caption="The *old* mill, in June" >}}'],
  ['MDX', '<Figure src="a.png" alt="A mill" caption="The *old* mill, in June" />'],
])('keeps a caption on the slide of its image: %s', (_, figure) => {
  expect(getSectionMarkdown(figure)).toMatch(/The \S+ mill, in June\S*\n[\s\S]*<img [^>]*alt="A mill"/)
})

describe('an included file', () => {
  it.each([
    ['HonKit', '[import, a.js](a.js)'],
    ['HonKit, a part', '[import:2-2, lang:"js"](a.js)'],
    ['HonKit, by a name', '[include:"two"](./a.js)'],
    ['remark-directive', '::js{file="a.js" title="a.js"}'],
  ])('becomes code if it exists, and a warning if not: %s', (_, line) => {
    const file = '// #region two\nrun()\n// #endregion\n'
    expect(getSectionMarkdown(line, { 'a.js': file, './a.js': file })).toMatch(/```js\n[^`]*run\(\)/)
    expect(getSectionWarnings(line)).toEqual([expect.stringMatching(/is left out: can't read (?:\.\/)?a\.js/)])
  })

  it('warns about a directive that only its site can render', () => {
    expect(getSectionWarnings('::gauge{level=3}')).toEqual([
      '::gauge{level=3} is left out: only its site generator can render it. Replace it with Markdown',
    ])
    expect(getSectionText('::youtube[The mill]{#abc123}\n\nAn :abbr[HTML]{title="x"} page, at 10:30[2].')).toBe(
      'The mill / An HTML page, at 10:30[2].',
    )
  })
})

describe('a table caption', () => {
  it.each([': Its *depth* {#tbl-depth}', 'Table: Its *depth*', 'Tableau\u00A0: Its *depth* {.striped}'])(
    'precedes the table, without its markers: %s',
    caption => {
      for (const markdown of [
        `| a | b |\n|---|---|\n| 1 | 2 |\n\n${caption}`,
        `${caption}\n\n| a | b |\n|---|---|\n| 1 | 2 |`,
      ]) {
        expect(getSectionMarkdown(markdown)).toContain('Its *depth*\n\n| a | b |')
      }
    },
  )

  it('is a definition if there is no adjacent table', () => {
    expect(getSectionText('Mill\n\n: Its depth')).toBe('Mill – Its depth')
  })
})

describe('a later image in a section', () => {
  it('takes its title from its alt text and shows the text before it', () => {
    const { slides } = compile(
      `## Downloads

Many were fetched.

![Downloads of the first package](a.png)

- one
- two

It grows by the minute, and half of all take it.

![Downloads of the second package](b.png)

Downloads stopped in May.`,
      { file: 'a.md', findImage },
    )
    const last = slides.at(-2)!
    expect(toPlainText(last.title)).toBe('Downloads of the second package')
    expect(last.body.map(block => toPlainText(block))).toEqual(['It grows by the minute, and half of all take it.'])
  })
})

describe('the authors on the cover', () => {
  it.each([
    [
      '<a href="https://example.org/~ada/">Ada Moreau</a>, <a href="/lin">Lin Okafor</a>, and <a>Tom Ritter</a>',
      ['Ada Moreau', 'Lin Okafor', 'Tom Ritter'],
    ],
    ['Ada Moreau<sup>1</sup>, <b>Lin Okafor</b>', ['Ada Moreau', 'Lin Okafor']],
    ['Zoé Le Gall et [Lin Okafor](x) (hôte)', ['Zoé Le Gall', 'Lin Okafor']],
    ['Ada Moreau <ada@example.org>', ['Ada Moreau']],
  ])('are reduced to names: %s', (author, names) => {
    const { slides } = compile(
      `---\ntitle: The <em>small</em> pond\nauthor: ${JSON.stringify(author)}\n---\n\n## A\n\nOne.`,
      { file: 'a.md' },
    )
    expect(slides[0]!.props.authors).toEqual(names)
    expect(toPlainText(slides[0]!.title)).toBe('The small pond')
  })
})

describe('a Pandoc pause', () => {
  it('is removed, and the following content stays on the slide', () => {
    const source = '---\ndialect: pandoc\n---\n\n## Tides\n\nThe moon pulls.\n\n. . .\n\nThe far side rises.'

    expect(buildReadingView(source, { file: 'a.md' } as never).passages[0]!.bodyHtml).toBe(
      '<p>The moon pulls.</p>\n<p>The far side rises.</p>',
    )
    expect(compile(source, { file: 'a.md' }).slides[1]!.body.map(block => toPlainText(block))).toEqual([
      'The moon pulls.',
      'The far side rises.',
    ])
    expect(compile(`${source}\n\n- twice a day\n- later each day`, { file: 'a.md' }).text).toContain(
      '# Tides\n\nThe moon pulls.\n\nThe far side rises.\n\n- twice a day',
    )
  })
})
