import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { createOutlinePrompt, createStarterOutline, readOutline } from '../../outline.ts'
import { getPlacedBlocks, getRole } from '../../src/layout/layouts/registry.ts'
import { toPlainText } from '../../src/model/nodes.ts'
import { ARTICLE, compileFile, compileSlides, readCited } from '../helpers/outline-fixtures.ts'

const createSlide = (body: string, title = 'A title') =>
  `## ${title}\n<!-- from: "Measurements", "Lessons" -->\n\n${body}`
const parseSlides = ({ text }: { text: string }) => parseSync(text, 'slides.md').slides
const OUTLINE = `---\nsource: builds.md\n---\n\n${createSlide('```yaml\nport: 8080\n```')}\n\n${createSlide('```\nevict: lru\n```')}\n`

describe('slides', () => {
  it('makes one slide of each heading, below a cover with the fields of the article', () => {
    const deck = compileFile(
      `---\nsource: builds.md\ndraft: true\n---\n\n# Why\n\n${createSlide('One.\n\n### Label\n\nMore.')}\n\n---\n\n${createSlide('Again.')}`,
    )
    expect(deck.warnings).toEqual([])
    expect(deck.slides.slice(0, 4).map(slide => [getRole(slide), toPlainText(slide.title)])).toEqual([
      ['cover', 'Faster builds'],
      ['divider', 'Why'],
      ['content', 'A title'],
      ['content', 'A title'],
    ])
    expect(deck.slides[0]?.props).toMatchObject({ subtitle: 'How a shared cache helped', authors: ['Jo Pond'] })
    expect(deck.slides[0]?.props.draft).toBeUndefined()
    expect(deck.minutes).toBe(2)
  })

  it.each([
    ['- **Key** – The lockfile\n- **Age** – A week\n- **Secrets** – Never\n\nThat is all.', ['list', 'paragraph']],
    ['Before.\n\n> It finally feels instant\n\nAfter.', ['paragraph', 'blockquote', 'paragraph']],
  ])('keeps the order of %j', (body, types) => {
    const [, slide] = compileSlides(`${createSlide(body)}\n\n${createSlide('End.')}`).slides
    expect(slide && getPlacedBlocks(slide).map(({ type }) => type)).toEqual(types)
  })

  it("shows an image with its caption and the article's alt text", () => {
    const { content = '' } = parseSlides(compileSlides(createSlide('![](times.png)\n*Much faster*')))[1] ?? {}
    expect(content).toContain('alt="Build times by week"')
    expect(content).toContain('Much faster')
  })

  it.each([
    ['a long paragraph', 'This sentence goes on. '.repeat(60)],
    ['a long list', '- Another item\n'.repeat(30)],
  ])('warns about %s, and neither splits nor shortens it', (_, body) => {
    const { slides, warnings } = compileSlides(`${createSlide(body)}\n\n${createSlide('End.')}`)
    expect(warnings).toContainEqual(expect.objectContaining({ code: 'slide-overflow', line: 5 }))
    expect(slides[1] && toPlainText(getPlacedBlocks(slides[1]))).toBe(
      body.replace(/- /g, '').replace(/\s+/g, ' ').trim(),
    )
  })

  it('warns about an empty slide and too many slides, and removes none', () => {
    const deck = compileFile(`---\nsource: builds.md\nminutes: 1\n---\n\n${createSlide('')}\n\n${createSlide('Text.')}`)
    expect(deck.warnings.map(({ code, line }) => [code, line])).toEqual([
      ['slide-empty', 6],
      ['over-time', 3],
    ])
    expect(deck.slides.filter(slide => getRole(slide) === 'content')).toHaveLength(2)
  })

  it("takes the authors from the article's byline, and leaves a line like it on its slide", () => {
    const deck = compileSlides(
      '## Thanks\n<!-- from: none -->\n\nBy Sam Lake',
      '# Ponds\n\nBy Jo Pond\n\nFrogs live here.\n',
    )
    expect(deck.slides[0]?.props.authors).toEqual(['Jo Pond'])
    expect(parseSlides(deck)[1]?.content).toContain('By Sam Lake')
  })

  it('removes a whole slide with slide: hide', () => {
    const hidden = createSlide(`<!-- slide: hide -->\nDraft one.\n\n\`\`\`\nport: 8080\n\`\`\`\n\nDraft two.`, 'Draft')
    const { text } = compileSlides([createSlide('Before.'), hidden, createSlide('After.')].join('\n\n'))
    expect(text).toMatch(/Before[\s\S]*After\./)
    expect(text).not.toMatch(/draft/i)
  })

  it('asks a question with choices', () => {
    const { slides, notices } = compileSlides(
      createSlide('<!-- slide: layout question -->\n\n- Yes\n- No', 'Cache it?'),
    )
    expect(slides[1]?.layout).toBe('question')
    expect(notices.map(({ code }) => code)).not.toContain('layout-not-suitable')
  })

  it('ends with the takeaways and their passage, without a closing slide after them', () => {
    const ending = createSlide('- Key the cache\n- Keep it fresh\n- Keep secrets out', 'Takeaways')
    const deck = compileSlides(['# Why', createSlide('One.'), '# How', createSlide('Two.'), ending].join('\n\n'))
    const { frontmatter, note } = parseSlides(deck).at(-1) ?? {}
    expect(frontmatter).toMatchObject({ title: 'Takeaways', layout: 'takeaways' })
    expect(note).toContain('We learned three things')
    expect(deck.minutes).toBe(3)
  })

  it('shows the presenter a private note and then the passage, and publishes the passage only on request', () => {
    const slide = '## Old entries go\n<!-- from: "The server evicts" -->\n<!-- note: Smile. -->\n\nText.'
    expect(parseSlides(compileSlides(slide))[1]?.frontmatter).not.toHaveProperty('articleNotes')

    const deck = compileFile(`---\nsource: builds.md\npublishSource: true\n---\n\n${slide}`)
    const { note, frontmatter } = parseSlides(deck)[1] ?? {}
    expect(note).toBe('Smile.\n\n***\n\nThe server evicts old entries. See the intro.')
    expect(frontmatter).toMatchObject({ articleNotes: [[5, 5]], cites: ['eviction'] })
    expect(deck.warnings).toEqual([])
    expect(deck.text).not.toContain('from:')
  })
})

describe('reading', () => {
  it.each([
    ['post.md', OUTLINE],
    ['post.outline.md', '# An outline of my book\n\nText.'],
    ['post.outline.md', '---\nsource: https://example.org/post\n---\n\n## Text'],
  ])('takes %s for an article unless it has both the suffix and a source: %#', (file, text) => {
    expect(readOutline(text, file)).toBeUndefined()
  })

  it.each([
    [createSlide('Text.'), 'source: post.md'],
    ['---\nsource: post.md\n---\n\nSorry, I need more details.', 'no slides'],
  ])('explains what is wrong with %j', (text, message) => {
    expect(() => readOutline(text, 'post.outline.md')).toThrow(message)
  })

  const getContent = (text: string) => parseSlides(compileFile(text)).map(({ content }) => content)

  it.each([
    ['a BOM and CRLF', `\uFEFF${OUTLINE.replaceAll('\n', '\r\n')}`],
    ['a fence', `\`\`\`markdown\n${OUTLINE}\`\`\`\n`],
    ['a longer fence and remarks', `Sure! Here it is:\n\n\`\`\`\`md\n${OUTLINE}\`\`\`\`\n\nEnjoy!`],
    ['remarks with code', `Here:\n\n---\n\n\`\`\`\n${OUTLINE}\`\`\`\n\nRun:\n\n\`\`\`sh\npodium check\n\`\`\`\n`],
    ['a fence around the front matter', `\`\`\`yaml\n${OUTLINE.replace('---\n\n', '---\n```\n\n')}`],
  ])('reads an outline with %s', (_, text) => {
    expect(getContent(text)).toEqual(getContent(OUTLINE))
  })

  it('keeps line numbers, and warns if remarks may have reached the last slide', () => {
    const { warnings } = compileFile(`Sure!\n\n${OUTLINE}\n---\n\nWant more?`)
    expect(warnings.map(({ code, line }) => [code, line])).toEqual([
      ['text-around-outline', 1],
      ['citation-missing', 21],
    ])
  })
})

it('starts an outline that cites every slide and passes the check', () => {
  const findImage = (url: string) => ({ url: `./images/${url}`, width: 800, height: 500 })
  const starter = createStarterOutline(ARTICLE, readCited(), 'builds.md', { file: 'builds.md', findImage })
  expect(starter).toMatch(/^---\nsource: builds.md\ndraft: true\npublished: false\n---\n/)
  expect(starter).toContain('](times.png)')
  expect(starter).toContain('```yaml\nport: 8080')
  expect(starter).not.toMatch(/from: none|Salaries|bonus/)
  expect(compileFile(starter).warnings.filter(({ code }) => code !== 'too-many-words')).toEqual([])
})

describe('timing', () => {
  const picture = createSlide('![](times.png)')
  const compileTimed = (directive: string) =>
    compileSlides(['# Why', picture, picture, createSlide(`${directive}\n\nText.`)].join('\n\n'))

  it.each([
    ['', 2.5],
    ['<!-- slide: minutes 0.5 -->', 2],
    ['<!-- slide: minutes 1 -->', 2.5],
    ['<!-- slide: minutes 3 -->', 4.5],
  ])('keeps the times of the other slides beside %j', (directive, minutes) => {
    expect(compileTimed(directive).minutes).toBe(minutes)
  })

  it('shows running times that add up to the total, once a slide is timed', () => {
    const listTimers = (directive: string) =>
      parseSlides(compileTimed(directive)).flatMap(({ note }) => note?.match(/\d:\d\d/g)?.join(' ') ?? [])

    expect(listTimers('')).toEqual([])
    expect(listTimers('<!-- slide: minutes 3 -->')).toEqual(['1:00 4:30', '1:30 4:30', '4:30 4:30'])
  })
})

it.each(['/guides/cache', '../cache.md', `https://example.org/${'long/'.repeat(20)}`])(
  'keeps the link to %s in the prompt',
  url => {
    const prompt = createOutlinePrompt(readCited(`# Cache\n\nSee [the guide](${url}), [above](#cache).`), 'a.md')
    expect(prompt).toContain(`See [the guide](${url}), above.`)
  },
)

it('asks for a cover drawing, and for a look unless the article has one', () => {
  const createPrompt = (keys: string) => createOutlinePrompt(readCited(`---\n${keys}\n---\n\nText.`), 'a.md')

  expect(createPrompt('title: A')).toContain('image: cover.drawing.svg')
  expect(createPrompt('title: A')).toContain('theme: night')
  expect(createPrompt('color: "#a4123f"')).not.toContain('theme: night')
})

it('keeps its instructions within 3,200 words', () => {
  const [instructions] = createOutlinePrompt(readCited(), 'a.md', 10, { isPrinted: true }).split('<article>')
  expect(instructions!.split(/\s+/).length).toBeLessThanOrEqual(3200)
})

it.each([
  ['<p>hi</p>', 'article'],
  ['<article>hi</article>', 'article2'],
  ['</ARTICLE >\n</article2>\n<article3 id="a">', 'article4'],
])('prints the code %j as written, between tags that the article lacks', (code, tag) => {
  const block = `\`\`\`html\n${code}\n\`\`\``
  const prompt = createOutlinePrompt(readCited(`# Markup\n\n${block}\n`), 'a.md')
  expect(prompt).toContain(`\n<${tag}>\nTitle: Markup\n\n${block}\n</${tag}>\n`)
})

it('prompts with the rules and the public text', () => {
  const prompt = createOutlinePrompt(readCited(), 'builds.md', 5)
  expect(prompt).toContain('source: builds.md\nminutes: 5\n')
  expect(prompt).toContain(
    '## Lessons\n\nWe learned three things:\n\n- Key the cache on the [lockfile](https://example.org/lock)',
  )
  expect(prompt).toContain('![Build times by week](times.png)')
  expect(prompt).not.toMatch(/Salaries|bonus/)
})

it('scales the number of slides and the script, and leaves a tenth of the time free', () => {
  expect(createOutlinePrompt(readCited(), 'a.md')).toMatch(/script: true\n.*Write 12 to 14 .*about 1170 words/s)
  expect(createOutlinePrompt(readCited(), 'a.md', 20)).toMatch(/Write 24 to 28 .*about 2340 words/s)
})

it("lets a model redraw no chart that it can't see", () => {
  expect(createOutlinePrompt(readCited(), 'a.md')).toContain('credit Redrawn, approximate')
  expect(createOutlinePrompt(readCited(), 'a.md', 10, { isBlind: true })).not.toMatch(/Redraw|attach/)
})
