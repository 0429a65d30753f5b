import { describe, expect, it } from 'vitest'
import { createOutlinePrompt } from '../../outline.ts'
import { compileSlides, readCited } from '../helpers/outline-fixtures.ts'

function listCodes(article: string, from: string, body: string) {
  return compileSlides(`## A title\n<!-- from: "${from}" -->\n\n${body}`, article).warnings.map(({ code }) => code)
}

describe("an image's title", () => {
  const CAPTION = 'The dam holds 40 million litres. Photo by Ida Brook'
  const createArticle = (image: string) => `# Dams\n\nThe valley is flooded.\n\n${image}`
  const IMAGE = `![A dam](dam.png "${CAPTION}")`

  it.each([
    IMAGE,
    `![A dam][dam]\n\n[dam]: dam.png "${CAPTION}"`,
    `<img src="dam.png" alt="A dam" title="${CAPTION}">`,
  ])('is in the prompt, and can be quoted: %s', image => {
    const article = createArticle(image)

    expect(createOutlinePrompt(readCited(article), 'a.md')).toContain(IMAGE)
    expect(listCodes(article, 'The valley is', `![](dam.png)\n*${CAPTION}*`)).toEqual([])
    expect(listCodes(article, 'The valley is', '![](dam.png)\n*50 million litres*')).toEqual(['number-not-in-source'])
  })

  it.each([IMAGE, `![A dam](https://example.org/dam.png "${CAPTION}")`])('can be cited: %s', image => {
    expect(listCodes(createArticle(image), 'The dam holds 40 million', CAPTION)).toEqual([])
  })

  it("doesn't make a citation ambiguous", () => {
    expect(listCodes(createArticle('![](dam.png "The valley is flooded")'), 'The valley is', 'Water.')).toEqual([])
  })

  it.each([
    `<!-- slide: hide start -->\n${IMAGE}\n<!-- slide: hide end -->`,
    `## Plans\n\n<!-- slide: skip -->\n\n${IMAGE}`,
    `## Plans\n\nWe wait.\n\n## More\n\n<!-- slide: hide -->\n\n${IMAGE}`,
    `## Plans\n\n<!-- slide: skip -->\n\n![A dam](https://example.org/dam.png "${CAPTION}")`,
    `<!-- note: ${IMAGE} -->`,
  ])('stays private in %j', hidden => {
    const article = createArticle(hidden)

    expect(createOutlinePrompt(readCited(article), 'a.md')).not.toContain('Brook')
    expect(listCodes(article, 'The valley is', CAPTION)).toEqual(['private-text'])
  })
})

describe("a code block's title", () => {
  const ARTICLE = `# Pumps\n\nIt starts in 30 ms:\n\n\`\`\`js [Drains 8 tanks]\nstart(pump)\n\`\`\`\n\n<!-- note: The spare pump is behind the shed. -->`
  const check = (title: string) => listCodes(ARTICLE, 'It starts in', `\`\`\`js [${title}]\nstart(pump)\n\`\`\``)

  it.each([
    'After: 30 ms',
    'Drains 8 tanks',
    '01-start.js',
    'src/v2/pump.ts:12',
    'node-4',
    'Option 2',
    'v2: cached',
    'In TypeScript',
  ])('may be %j', title => expect(check(title)).toEqual([]))

  it.each([
    ['After: 75 ms', 'number-not-in-source'],
    ['pump.js, 4× faster', 'number-not-in-source'],
    ['Takes 3 s', 'number-not-in-source'],
    ['900 req/s', 'number-not-in-source'],
    ['The spare pump is behind the shed', 'private-text'],
  ])('is reported for %j', (title, code) => expect(check(title)).toEqual([code]))

  it('is in the prompt', () => {
    expect(createOutlinePrompt(readCited(ARTICLE), 'a.md')).toContain('```js [Drains 8 tanks]\n')
  })
})

it("doesn't take a public image's path for private text", () => {
  const article = '# Dams\n\nThe valley is deep here\n\n![](north-wall.png)\n\nIt holds 50 Billion litres.'
  expect(listCodes(article, 'The valley is', 'It is deep here: north wall')).toEqual([])
})

it('reads a scale with a capital letter', () => {
  expect(listCodes('# Dams\n\nIt holds 50 Billion litres.', 'It holds', 'All 50 billion litres')).toEqual([])
})
