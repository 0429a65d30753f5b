import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { BLOCK_MARKERS, createArticle, fill, INLINE_MARKERS } from '../../helpers/private-content.ts'

function read(
  body: string,
  { file = 'a.md', frontmatter = '', projectFiles = [''], files = {} as Record<string, string> } = {},
) {
  const findText = Object.assign((path: string) => files[path], {
    hasProjectFile: (name: string) => projectFiles.includes(name),
  })
  const deck = compile(`---\nlang: en\n${frontmatter}\n---\n\n# Ponds\n\n## Frogs\n\n${body}\n`, { file, findText })

  return {
    ...deck,
    text: deck.publicBlocks
      .slice(2)
      .map(({ block }) => toPlainText(block))
      .join(' / '),
    markdown: deck.text,
    names: deck.dialects.map(({ name }) => name),
  }
}

describe('a plain file', () => {
  it.each([
    'Take the column with df[[name]] first. The slot [[Prototype]] holds the parent.',
    'Both x[[a/b]] and x[[a|b]] are indexes.',
    'The largest value is 2 ^n-1',
    'The size grows as n ^height',
    'The sum is 2^n+2^-1 in all.',
    'Prefix it with std:: in every file.',
    'Write ++i++ and :list[str] and move(:x:) here.',
    'The option [caption] is gone.',
    '!!! Back up your files first',
    "import { a } from 'b' is the usual form, and this is prose.",
    "import x from 'y'",
    'export const is how a module shares a = b.',
    'The call returns {:ok, value}',
    'Write {% if user %} or {{ name }} in the template.',
    'Thanks to [@maria] and @def-jam for the fix.',
    '(@maria) fixed it.',
    '?> ends a PHP block.',
    'It is true if a ==b== c.',
    'The pattern ^[a-z]+ matches a word.',
    '. . .',
    '{#name}',
    'Jinja has {% if user %} and {% endif %}.',
    'The decorator @tbl-name marks it.',
    '\\item is a LaTeX command.',
    'Use \\cite{key} and \\ref{label} in LaTeX.',
    '/// starts a doc comment',
  ])('keeps %s', text => {
    expect(read(text)).toMatchObject({ text, names: [], warnings: [] })
  })

  it.each(['The set { 1, 2, 3 }', 'The case {n=1}', 'Fix [#123]'])('keeps the heading %s', heading => {
    expect(read(`Text.\n\n## ${heading}\n\nText.`).text).toContain(heading)
  })

  it.each(['Details', 'Pressure limits', 'Expanding macros'])('keeps the summary %s', summary => {
    expect(read(`<details>\n<summary>${summary}</summary>\n\nIt is wet.\n\n</details>`).text).toContain(summary)
  })

  it('keeps braces after a link, unless they are attributes', () => {
    expect(read('See [sets](https://example.org){1, 2}.').text).toBe('See sets{1, 2}.')
    expect(read('See [sets](https://example.org){target=_blank}.').text).toBe('See sets.')
  })

  it('gets one notice for wikilinks and one for highlights, unless it names its dialect', () => {
    const body = 'See [[Toads]] and [[Newts]].\n\nThey are ==green==.'

    expect(read(body).notices).toMatchObject([
      { code: 'dialect-not-selected', line: 10, message: expect.stringContaining('dialect: obsidian') },
      { code: 'dialect-not-selected', line: 12 },
    ])
    expect(read(body, { frontmatter: 'dialect: gfm' }).notices).toEqual([])
    expect(read('Use `[[Toads]]` or df[[name]].').notices).toEqual([])
  })
})

describe('a defined link', () => {
  it.each(['dialect: gfm', 'dialect: [obsidian, quarto]', 'references: [{ id: maria, title: Ponds }]'])(
    'wins with %s',
    frontmatter => {
      const definitions = '[@maria]: https://example.org/maria\n[RFC-12]: https://example.org/12'
      const { text, markdown } = read(`Thanks to [@maria] for [[RFC-12]].\n\n${definitions}`, { frontmatter })

      expect(text).toBe('Thanks to @maria for [RFC-12].')
      expect(markdown).toContain('https://example.org/maria')
      expect(markdown).toContain('https://example.org/12')
    },
  )
})

describe('a selected dialect', () => {
  it.each([
    ['pandoc', 'The set { 1, 2, 3 } has 2^n+2^-1 parts.'],
    ['mkdocs', '!!! Back up your files first'],
    ['mdx', "import { a } from 'b' is the usual form."],
    ['jekyll', 'The call returns {:ok, value}'],
    ['obsidian', 'Prefix it with std:: in every file.'],
    ['github', 'Call move(:x:) now.'],
    ['blogs', 'The option [caption] is gone.'],
  ])('%s keeps what its tool would show', (dialect, text) => {
    expect(read(text, { frontmatter: `dialect: ${dialect}` }).text).toBe(text)
  })
})

describe('selectors', () => {
  it.each([
    ['obsidian', 'See [[Toads|the toads]] and [[Newts]].', 'See the toads and Newts.'],
    ['mkdocs', '!!! note "Wet"\n\n    Press ++ctrl++.', 'Wet / Press Ctrl.'],
    ['mdx', "import Pond from './pond'\n\nPress :kbd[Enter].", 'Press Enter.'],
    ['mdx', 'export const answer = "12"\n\nIt is wet.', 'It is wet.'],
    ['templates', '{{< note >}}\nIt is wet.\n{{< /note >}}', 'It is wet.'],
    ['kramdown', 'It is wet.\n{: .note }', 'It is wet.'],
    ['superscripts', 'It is H~2~O, 10^9^ times.', 'It is H₂O, 10⁹ times.'],
    ['containers', '::: tip\nIt is wet.\n:::', 'It is wet.'],
    ['github', 'It works :tada:', 'It works 🎉'],
  ])('markup selects %s', (name, body, text) => {
    const result = read(body)

    expect(result.dialects).toEqual([{ name, reason: expect.stringMatching(/^line 1[01]$/) }])
    expect(result.text.replaceAll('\n', ' ')).toContain(text)
  })

  it('markup in code or in a comment selects nothing', () => {
    const body = 'Write `![[a.png]]`.\n\n````md\n```{note}\n```\n{{< note >}}\n````\n\n<!-- :tada: -->'
    expect(read(body).dialects).toEqual([])
  })

  it('a file name, a project file or the front matter selects one', () => {
    expect(read('See [@maria].', { file: 'a.qmd' })).toMatchObject({
      text: 'See (maria).',
      dialects: [{ name: 'quarto', reason: 'file name' }],
    })
    expect(read('See [[Toads]].', { projectFiles: ['.obsidian'] })).toMatchObject({
      text: 'See Toads.',
      dialects: [{ name: 'obsidian', reason: '.obsidian' }],
    })
    expect(read('See [[Toads]].', { frontmatter: 'dialect: Obsidian' }).text).toBe('See Toads.')
  })

  it('`dialect: hedgedoc` has that tool’s shared syntax', () => {
    const { text } = read('[TOC]\n\n{%youtube abc %}\n\nThey jump.^[Far.]', { frontmatter: 'dialect: hedgedoc' })

    expect(text).toContain('https://youtu.be/abc')
    expect(text).not.toMatch(/TOC|\^\[/)
  })

  it('`dialect:` wins over all others', () => {
    const text = 'See [[Toads|the toads]] and [@maria] :tada:'
    const options = { file: 'a.qmd', projectFiles: ['.obsidian'], frontmatter: 'dialect: gfm' }

    expect(read(text, options)).toMatchObject({ text, dialects: [] })
  })

  it('an unknown `dialect:` gets a warning, and the other selectors apply', () => {
    expect(read('It works :tada:', { frontmatter: 'dialect: obsidan' })).toMatchObject({
      names: ['github'],
      warnings: [{ line: 3, message: expect.stringContaining('did you mean obsidian?') }],
    })
  })

  it('a speaker note has its own, which change no public text', () => {
    const { text, markdown } = read('See [[Toads]]. <!-- note: First.\n\nShow [[Newts|the newts]].\n\n-->')

    expect(text).toBe('See [[Toads]].')
    expect(markdown).toContain('Show the newts.')
  })

  it('an included file has the article’s dialects, and its own', () => {
    const files = { 'part.md': 'See [[Toads]] :tada:' }

    expect(read('{{#include part.md}}', { files, projectFiles: ['.obsidian'] }).text).toBe('See Toads 🎉')
    expect(read('--8<-- "part.md"', { files }).text).toBe('See [[Toads]] 🎉')
    expect(read('--8<-- "part.md"', { files, frontmatter: 'dialect: gfm' }).text).toBe('See [[Toads]] :tada:')
  })
})

describe('privacy markers work without any dialect', () => {
  const fragments = [
    ...Object.values(BLOCK_MARKERS).map(({ template }) => fill(template, 'ZQ is private.')),
    ...INLINE_MARKERS.map(marker => `Frogs ${marker} jump.`),
    '## ZQ title {.hidden}\n\nZQ is private.',
    'ZQ is private.\n{: .hidden}',
    '```{=html}\n<div hidden>ZQ</div>\n```',
    '```{notes}\nZQ is private.\n```',
    '```{note}\nIt is wet.\n```\n\n% ZQ is private.',
    '```{r, include=FALSE}\nZQ\n```',
    '{% # ZQ is private. %}',
    '!!! note\n\n    It is wet.\n\n    <!-- ZQ is private. -->',
    '=== "Ponds"\n\n    It is wet. <!-- ZQ is private. -->',
    'Pond\n\n:   It is wet.\n\n    <!-- ZQ is private. -->',
    '```ad-note\nIt is wet. %% ZQ is private. %%\n```',
    '```{note}\nIt is wet.\n<!-- ZQ is private. -->\n```',
    '```{=html}\n<!-- ZQ is private. -->\n```',
    '---\nlayout: center\n---\n\nIt is wet.\n\n<!-- ZQ is private. -->\n\n---',
  ]

  it.each(fragments)('%j', fragment => {
    const text = JSON.stringify(
      buildReadingView(`---\ndialect: gfm\n---\n\n${createArticle(fragment)}`, { file: 'a.md' }),
    )

    expect(text).toContain('Publicbefore')
    expect(text).not.toContain('ZQ')
  })
})
