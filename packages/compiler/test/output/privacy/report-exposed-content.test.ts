import { describe, expect, it } from 'vitest'
import { buildReadingView, compile } from '../../../index.ts'
import { compileOutline, readCitedArticle, readOutline } from '../../../outline.ts'
import { isLeak } from '../../../utils.ts'

const PUBLIC = '<!-- slide: public -->'
const KEY = `ghp_${'aB3dE6gH9'.repeat(4)}`
const FILES: Record<string, string> = { 'prod.env': 'DB_PASSWORD=hunter2hunter2\n' }

function createArticle(body: string): string {
  return `# Ponds\n\n## Frogs\n\nFrogs swim.\n\n${body}\n\n## Toads\n\nToads walk.\n`
}

function compileSource(source: string, part = '') {
  const options = { file: 'a.md', findText: (address: string) => FILES[address] ?? part }
  const deck = compile(source, options)
  const published = deck.text + JSON.stringify(buildReadingView(source, options))
  return { ...deck, published, leaks: deck.warnings.filter(isLeak) }
}

function compileBody(body: string, part?: string) {
  return compileSource(createArticle(body), part)
}

const LEAKS = [
  ...['hdie', 'skp', 'private', 'hiden', 'notes', 'night, hdie', 'this, skip', 'title Exam, hide'].map(
    directive => `<!-- slide: ${directive} -->\n\nText.`,
  ),
  '<!-- silde: hide -->',
  '<!-- private -->',
  '## Eggs\n\n<!-- slide: hdie -->\n\nText.',
  '## Instructor notes\n\nText.',
  '::: instructor\nText.\n:::',
  'Eggs.\nMore <!- ask about this -->',
  'Eggs. %% Check this',
  'Eggs. <!-- Check this',
  'Take x %% 2 first. %% Check this %% Then stop.',
  'Note: tell them about the eggs.',
  'Speakers note: ask the class.',
  'Speaker note - remind Tom.',
  'Eggs. &#x25;% Check this &#x25;%',
  '## Exam :noexport:\n\nText.',
  '<!-- hdie -->',
  '<!-- Slide hdie -->',
  '<!-- slides: private -->',
  '::: {.content-hiden}\nText.\n:::',
  '////\nText.\n////',
  `- One\n\n- ${KEY}`,
  `| A |\n| - |\n| ${KEY} |`,
  `> One.\n>\n> ${KEY}`,
  `<div>\n<p>${KEY}</p>\n</div>`,
  `\`\`\`sh\nls\n\nexport TOKEN=${KEY}\n\`\`\``,
  '```sh\npsql postgres://admin:k8Tq2vLx9w@db.shop.io/shop\n```',
  '```python\n# <!-- slide: hide start -->\nx = 1\n# <!-- slide: hide end -->\n```',
  '$$\nx\n% slide: hide start\ny\n$$',
  '{{#include prod.env}}',
]

describe.each(LEAKS)('%j', body => {
  it('is a leak, unless slide: public is above it', () => {
    expect(compileBody(body).leaks).not.toEqual([])

    for (const gap of ['\n', '\n\n']) {
      const { leaks, published } = compileBody(PUBLIC + gap + body)
      expect(leaks).toEqual([])
      expect(published).not.toContain('slide: public')
    }
  })

  it('is the same in an included file', () => {
    expect(compileBody('{{#include b.md}}', `${PUBLIC}\n\nOne.\n\n${body}`).leaks).not.toEqual([])
    expect(compileBody('{{#include b.md}}', `One.\n\n${PUBLIC}\n\n${body}`).leaks).toEqual([])
    expect(compileBody(`${PUBLIC}\n{{#include b.md}}`, body).leaks).toEqual([])
  })
})

it.each([
  ...['incremntal', 'wide', 'time 2', 'video', 'titel Eggs', 'pubic'].map(name => `<!-- slide: ${name} -->\n\nText.`),
  'Note: this needs Node 26.',
  '<!-- slide -->\n\n<!-- Slide: hidden costs -->\n\n<!-- wide -->',
  'Take x %% 2, and then y %% 3.',
  '`postgres://user:password123@db.example.org` and `redis://app:k8Tq2vLx9w@localhost`',
])('finds no leak in %j', body => {
  expect(compileBody(body).leaks).toEqual([])
})

it.each([
  '---\ntheme: default\nhide: true\n---\n\n# Exam\n\nText.',
  '# Ponds\n\nText.\n\n---\nfoo: bar\nlayout: center\nhide: yes\n---\n\nText.',
  '---\ntitle: Exam\n---\n\n<!-- slide: hide -->\n\n## One\n\nText.',
  '# Ponds\n\nText.\n\n---\n\n## Eggs\n\nText.\n\nNote: eggs float.',
])('finds a leak in the file %j', source => {
  expect(compileSource(source).leaks).toHaveLength(1)
})

describe('slide: public', () => {
  it.each([
    `${PUBLIC}\n\nOne.\n\n${KEY}`,
    `${PUBLIC}\n\n## Eggs\n\n${KEY}`,
    `${PUBLIC}\n\n%% One. %%\n\n${KEY}`,
    `- One\n\n  ${PUBLIC}\n  ${KEY}\n\n- ${KEY}`,
    `<!-- slide: hide start -->\n${PUBLIC}\n<!-- slide: hide end -->\n${KEY}`,
    `\`${PUBLIC}\`\n\n${KEY}`,
    `${PUBLIC}\nNote: ask about eggs.\n\nNote: ask about legs.`,
  ])('covers only one block in %j', body => {
    expect(compileBody(body).leaks).toHaveLength(1)
  })

  it.each([
    `${PUBLIC}\n## ZQ\n\n<!-- slide: hide -->\n\nZQ`,
    `${PUBLIC}\n<!-- slide: hide start -->\n${PUBLIC}\nZQ\n<!-- slide: hide end -->`,
    `<!-- slide: skip -->\n\nZQ\n\n${PUBLIC}\n\nZQ`,
    `Speaker notes: ZQ\n\n${PUBLIC}\n\nZQ`,
    `^ ZQ\n${PUBLIC}\nZQ`,
    `${PUBLIC}\n::: notes\nZQ\n:::`,
  ])('unhides nothing in %j', body => {
    expect(JSON.stringify(compileBody(body).publicBlocks)).not.toContain('ZQ')
  })

  it('changes no slide, and keeps other warnings', () => {
    const body = '<!-- slide: text -->\n\nOne.\n\n§\n\n<!-- slide: incremntal -->\nTwo.'
    const marked = compileBody(body.replace('§', PUBLIC))
    expect(marked.text).toBe(compileBody(body.replace('§', '')).text)
    expect(marked.warnings).toMatchObject([{ code: 'invalid-directive' }])
  })

  it('works in an outline', () => {
    const file = 'a.outline.md'
    const cited = readCitedArticle(createArticle(''), { file: 'a.md' })
    const countLeaks = (marker: string) => {
      const source = `---\nsource: a.md\n---\n# T\n\n## A\n<!-- from: "Frogs swim" -->\n\n${marker}\n- ${KEY}\n`
      return compileOutline(readOutline(source, file)!, cited, { file }).warnings.filter(isLeak).length
    }
    expect([countLeaks(''), countLeaks(PUBLIC)]).toEqual([1, 0])
  })

  it('covers a custom slide’s file', () => {
    const files = [{ file: 'a.slide.md', text: '<!-- slide: skip -->', kind: 'custom slide' as const }]
    const findSlide = () => ({ slides: [{ src: 'a.slide.md' }], files })
    const countLeaks = (marker: string) =>
      compile(createArticle(`${marker}\n<!-- slide: file a.slide.md -->`), { file: 'a.md', findSlide }).warnings.length
    expect([countLeaks(''), countLeaks(PUBLIC)]).toEqual([1, 0])
  })
})

describe('hidden always wins', () => {
  const DEFINITIONS = '[plan]: https://example.org/ZQ\n\n[^a]: ZQ'

  it.each([
    `<!-- slide: hide start -->\n${DEFINITIONS}\n<!-- slide: hide end -->`,
    `::: {.content-hidden}\n${DEFINITIONS}\n:::`,
    `## Exam\n\n<!-- slide: hide -->\n\n${DEFINITIONS}`,
  ])('leaves out the definitions in %j', hidden => {
    const { published, warnings } = compileBody(`See [the plan][plan] today.[^a]\n\n${hidden}`)
    expect(published).not.toContain('ZQ')
    expect(published).toContain('<p>See the plan today.</p>')
    expect(warnings).toMatchObject([{ code: 'private-reference', line: 7 }])
  })

  it.each([
    ['.content-hidden when-format="pdf"', false],
    ['.content-hidden when-format="pptx"', false],
    ['.content-hidden unless-format="html"', false],
    ['.content-visible unless-format="pdf"', false],
    ['.content-visible when-format="docx"', false],
    ['.content-hidden when-format="docx"', true],
    ['.content-visible when-format="html"', true],
    ['.content-visible unless-format="epub"', true],
  ])('evaluates %s', (attributes, isPublic) => {
    expect(compileBody(`::: {${attributes}}\nZQ\n:::`).published.includes('ZQ')).toBe(isPublic)
  })

  const EXAM = '# Exam\n\n<!-- slide: hide -->\n\nZQ\n\n## One\n\nZQ\n'

  it('stops at slide: hide below the title', () => {
    expect(compileSource(EXAM).leaks).toMatchObject([
      { line: 3, message: expect.stringMatching(/hide start.*draft: true/) },
    ])
  })

  it('hides the lines of such a file in an include', () => {
    expect(compileBody('{{#include b.md:9:9}}', EXAM).published).not.toContain('ZQ')
  })
})

it('suggests hide only for a word that may mean it', () => {
  const suggestsHide = (name: string) => compileBody(`<!-- slide: ${name} -->`).warnings[0]!.message.includes('"hide"?')
  expect(['hdie', 'wide'].map(suggestsHide)).toEqual([true, false])
})
