import { describe, expect, it } from 'vitest'
import { ArticleError, formatDiagnostic } from '../../src/model/diagnostics.ts'
import { splitFrontMatter } from '../../src/parse/frontmatter/frontmatter.ts'

function getErrorMessage(source: string): string {
  try {
    splitFrontMatter(source, 'a.md')
  } catch (error) {
    if (error instanceof ArticleError) return formatDiagnostic(error)
    throw error
  }
  return 'none'
}

describe('front matter', () => {
  it('keeps an unknown entity as typed', () => {
    expect(splitFrontMatter('---\ntitle: "&constructor; &amp; co"\n---\n', 'a.md').meta.title).toBe(
      '&constructor; & co',
    )
  })

  it('is read from TOML, YAML, TOML after white space and TOML without its opening fence', () => {
    const sources = [
      '+++\ntitle = "T"\ndate = 2021-12-09T13:49:54+00:00\n[taxonomies]\nauthors = ["A"]\n+++\nBody',
      '---\ntitle: T\ndate: 2021-12-09\nauthors: [A]\n---\nBody',
      '\n  \n+++\ntitle = "T"\ndate = 2021-12-09\nauthors = ["A"]\n+++\nBody',
      'title = "T"\ndate = 2021-12-09\n[taxonomies]\nauthors = ["A"]\n+++\nBody',
    ]
    for (const source of sources) {
      const { meta, body, bodyLine } = splitFrontMatter(source, 'a.md')
      expect(meta).toMatchObject({ title: 'T', date: '2021-12-09', authors: ['A'], draft: false })
      expect(body).toBe('Body')
      expect(source.split('\n')[bodyLine - 1]).toBe('Body')
    }
  })

  it('ignores unknown keys and does not pollute the prototype', () => {
    const { meta } = splitFrontMatter(
      '---\ntitle: T\nlayout: iframe\nsrc: x\nconstructor: 1\n__proto__: {draft: true}\n---\n',
      'a.md',
    )
    expect(Object.keys(meta).sort()).toEqual([
      'authors',
      'date',
      'description',
      'draft',
      'language',
      'refused',
      'subtitle',
      'tags',
      'title',
      'updated',
    ])
    expect(meta.draft).toBe(false)
  })

  it('accepts language codes, including Jekyll-style ones, and ignores anything else', () => {
    const language = (value: string) => splitFrontMatter(`---\nlang: ${value}\n---\n`, 'a.md').meta.language
    expect(['fr', 'pt_BR', 'zh-hans', 'English', 'python', 'xx', '""'].map(language)).toEqual([
      'fr',
      'pt-BR',
      'zh-Hans',
      undefined,
      undefined,
      undefined,
      undefined,
    ])
  })

  it('is not confused with a rule, a setext heading or a list', () => {
    for (const source of ['---\n\nText', '---\nText\n---\n', '---\n- a\n---\n', '+++\n', 'Text\n---\n', ''])
      expect(splitFrontMatter(source, 'a.md')).toMatchObject({ body: source, bodyLine: 1 })
  })

  it('reports syntax errors with the line in the article', () => {
    expect(getErrorMessage('+++\ntitle = "x"\n\n## S')).toBe(
      'a.md:1: the front matter opened by +++ is never closed: add a line +++ after it',
    )
    expect(getErrorMessage('---\ntitle: x\n\n## S')).toBe(
      'a.md:1: the front matter opened by --- is never closed: add a line --- after it',
    )
    expect(getErrorMessage('+++\ntitle = "x"\ndate = tomorrow\n+++\n')).toMatch(/^a\.md:3: invalid TOML front matter: /)
    const toml = (lines: string) =>
      getErrorMessage(`+++\nx = 1\n${lines}\n+++\n`).replace('invalid TOML front matter: ', '')
    expect(toml('title = "open\ny = 1')).toBe('a.md:3: add the missing closing quote on this line')
    expect(toml('y = 1\ntags = ["a", \'b]')).toBe('a.md:4: add the missing closing quote on this line')
    expect(toml('title = Three words')).toBe('a.md:3: put the text between straight quotes: title = "Three words"')
    expect(toml('title = “Curly”')).toBe('a.md:3: put the text between straight quotes: title = "Curly"')
    expect(toml('draft = Yes')).toBe('a.md:3: write true or false, in lowercase: draft = true')
    expect(toml('title =')).toBe('a.md:3: write a value after title =, or remove the line')
    expect(toml('title = "\u0001"')).toBe('a.md:3: control characters are not allowed in strings')
    expect(toml('lang: de')).toBe('a.md:3: use = instead of : on this line, or use --- instead of +++ for YAML')
    expect(toml('title = "a "b" c"')).toBe('a.md:3: escape quotes inside a string as \\"')
    expect(toml('title = "C:\\path"')).toBe('a.md:3: write \\\\ for a backslash in the text')
    expect(toml('x = 2')).toBe('a.md:3: trying to redefine an already defined table or value')
    const yaml = (lines: string) =>
      getErrorMessage(`---\nx: 1\n${lines}\n---\n`).replace('invalid YAML front matter: ', '')
    expect(yaml('title: x\n  y: z')).toBe(
      'a.md:3: quote any value that contains a colon, and remove the indentation before keys',
    )
    expect(yaml('title: "open\ny: 1')).toBe('a.md:4: add the missing closing quote on or above this line')
    expect(getErrorMessage('---\ntitle: x\n  bad: [\n---\n')).toMatch(/^a\.md:[234]: invalid YAML front matter: /)
    expect(getErrorMessage('---\nx: 1\ntitle: [a]\n---\n')).toBe('a.md:3: front matter: title must be a string')
    expect(getErrorMessage('+++\ndraft = "soon"\n+++\n')).toBe('a.md:2: front matter: draft must be true or false')
    expect(getErrorMessage('+++\nauthors = [1, [2]]\n+++\n')).toBe(
      'a.md:2: front matter: authors must be a string or a list of strings',
    )
  })

  it('accepts unquoted values with a warning', () => {
    const parseWithTitle = (value: string) =>
      splitFrontMatter(`---\nx: 1\ntitle: ${value}\ntags:\n\t- a\n---\n`, 'a.md').meta
    for (const title of ['One: two', '@home', "'it's'", '"the "old" one"', '[Draft] One', '*One* and two']) {
      expect(parseWithTitle(title)).toMatchObject({
        title: title.replace(/^(["'])(.*)\1$/, '$2'),
        tags: ['a'],
        refused: [
          {
            line: 3,
            message: 'front matter: this value is not valid YAML and was read as plain text. Put it in quotes',
          },
        ],
      })
    }
    expect(splitFrontMatter('---\ntitle: {{ title }}\ndraft: "no"\n---\n', 'a.md').meta).toMatchObject({
      title: undefined,
      draft: false,
      refused: [],
    })
  })

  it('accepts JSON and common date formats', () => {
    expect(splitFrontMatter('{\n  "title": "T",\n  "date": "2.3.2026"\n}\n\nBody', 'a.md')).toMatchObject({
      meta: { title: 'T', date: '2026-03-02' },
      bodyLine: 5,
    })
    const date = (value: string) => splitFrontMatter(`---\ndate: ${value}\n---\n`, 'a.md').meta.date
    expect(['25/12/2026', '12/25/2026', '01/02/2026', '31.02.2026'].map(date)).toEqual([
      '2026-12-25',
      '2026-12-25',
      undefined,
      undefined,
    ])
  })

  it('accepts a quoted string with unindented continuation lines', () => {
    expect(splitFrontMatter('---\ntitle: "One\ntwo"\ndate: 2026-01-02\n---\n\nx', 'a.md').meta).toMatchObject({
      title: 'One two',
      date: '2026-01-02',
    })
  })
})

describe('affiliations', () => {
  it.each([
    'author: [{ name: Ann, affiliation: North }, { name: Bo, affiliation: [South, North] }]',
    'author: { name: Ann, affiliations: [{ name: North, city: Oslo }, { department: South }] }',
    'author: [{ name: Ann, affiliations: [{ ref: n }] }]\naffiliations: [{ id: s, name: South }, { id: n, name: North }]',
    'authors: [{ name: Ann, affiliations: "n; s" }]\naffiliations: [{ id: n, institution: North }, { id: s, name: South }]',
    'authors: [{ name: Ann, affiliation: "1, 2" }]\naffiliations: [{ index: 1, name: North }, { index: 2, name: South }]',
    'author: [{ name: Ann, institute: [n] }]\ninstitute: [{ n: North }, { s: South }]',
    'Institute: ["^1^North", "<sup>2</sup>South <!-- private -->"]',
    'institute: North \\and South',
  ])('are read from %j', yaml => {
    expect(splitFrontMatter(`---\n${yaml}\n---\n`, 'a.md').meta.affiliations).toEqual(['North', 'South'])
  })

  it.each(['affiliation: false', 'author: [{ name: Ann, affiliation: [1, { ref: gone }] }]'])('ignore %j', yaml => {
    expect(splitFrontMatter(`---\n${yaml}\n---\n`, 'a.md').meta.affiliations).toBeUndefined()
  })
})
