import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../index.ts'
import { compileOutline, readCitedArticle, readOutline } from '../../outline.ts'
import { ARTICLE, compileFile, findImage } from '../helpers/outline-fixtures.ts'

const QUIZ = '- [ ] Luck\n- [x] A cache'

function createSlide(title: string, citation: string, body: string): string {
  return `## ${title}\n<!-- from: ${citation} -->\n\n${body}\n\n`
}

function readPassages(slides: string, article = ARTICLE) {
  const outlinePassages = compileFile(`---\nsource: builds.md\npublishSource: true\n---\n${slides}\n`, article).passages
  return buildReadingView(article, { file: 'builds.md', findImage, outlinePassages }).passages
}

function readHtml(slides: string, article?: string): string {
  return readPassages(slides, article)
    .map(({ leadHtml, bodyHtml }) => leadHtml + bodyHtml)
    .join('')
}

function listAdded(slides: string, article?: string) {
  return readPassages(slides, article).filter(({ isFromOutline }) => isFromOutline)
}

describe('placement', () => {
  it.each([
    ['"A clean build took"', /A clean build[^<]*<\/p><p><img[^>]*own\.png.*times\.png/s],
    ['"A clean build took" .. "After the change"', /developers\.<\/p><p><img[^>]*own\.png/],
    ['"The tests take 40", "We learned three things"', /<\/ul><p><img[^>]*own\.png.*The server needs/s],
    ['"Lessons"', /evicts old entries[^<]*<\/p><p><img[^>]*own\.png/],
    ['none', /wanted to know why\.<\/p><p><img[^>]*own\.png/],
  ])('puts a picture that cites %s after its first passage', (citation, order) => {
    expect(readHtml(createSlide('Own', citation, '![Own](own.png)'))).toMatch(order)
  })

  it('puts a slide that cites nothing after the previous slide’s passage', () => {
    const slides =
      createSlide('Text', '"The tests take 40"', 'Slow.') +
      createSlide('One', 'none', '![One](one.png)') +
      createSlide('Two', '"words that are nowhere"', '![Two](two.png)')
    expect(readHtml(slides)).toMatch(/40 minutes\.<\/p><p><img[^>]*one\.png.*two\.png.*cache the linter/s)
  })

  it('keeps the article’s text and IDs, and continues a section without a heading', () => {
    const passages = readPassages(createSlide('Part 1', '"A clean build took"', '![Own](own.png)'))
    const own = passages.filter(({ isFromOutline }) => !isFromOutline)
    const original = readPassages(createSlide('Text', 'none', 'Slow.'))

    expect(own.map(({ bodyHtml }) => bodyHtml).join('\n')).toBe(original.map(({ bodyHtml }) => bodyHtml).join('\n'))
    expect(passages.slice(1, 4)).toMatchObject([
      { id: 'measurements', level: 2 },
      { id: 'slide:part-1', level: 3, title: 'Part 1' },
      { id: 'measurements~part-1', isUntitled: true },
    ])
  })

  it('separates neither a footnote from its text, nor the article’s question from its answer', () => {
    const article =
      '# T\n\n## A\n\nOne is here.[^1]\n\nTwo.\n\n## B\n\nThree is here.\n\nWhy?\n\n<!-- answer: So. -->\n\n[^1]: Foot.'
    const slides = createSlide('X', '"One is here"', '![](x.png)') + createSlide('Y', '"Three is here"', '![](y.png)')
    expect(readHtml(slides, article)).toMatch(/Foot\..*x\.png.*Two\..*Why\?.*y\.png/s)
  })

  it('places a slide on either side of slide: end', () => {
    const article = '# T\n\n## A\n\nOne is here.\n\n<!-- slide: end -->\n\nTwo is here.\n\nThree.'
    const slides = createSlide('Y', '"Two is here"', '![](y.png)') + createSlide('X', '"One is here"', '![](x.png)')
    expect(readHtml(slides, article)).toMatch(/One is.*x\.png.*Two is.*y\.png.*Three/s)
  })
})

describe('quizzes', () => {
  it('has the text below the choices only in the answer', () => {
    expect(
      listAdded(createSlide('What helped?', '"After the change"', `Guess.\n\n${QUIZ}\n\nIt is shared.`)),
    ).toMatchObject([
      {
        title: 'What helped?',
        bodyHtml: '<p>Guess.</p>',
        choices: ['Luck', 'A cache'],
        answerKey: [false, true],
        answerHtml: '<p>A cache</p>\n<p>It is shared.</p>',
      },
    ])
  })

  it.each([
    [`![Own](own.png)\n\n${QUIZ}`, /own\.png/, /^<p>A cache<\/p>$/],
    [`\`\`\`sh\nmake\n\`\`\`\n\n${QUIZ}`, /make/, /^<p>A cache<\/p>$/],
    [`${QUIZ}\n\n![Own](own.png)`, /^$/, /A cache.*own\.png/s],
  ])('keeps the answer apart beside a picture or code: %j', (body, question, answer) => {
    expect(listAdded(createSlide('What helped?', 'none', body))).toMatchObject([
      {
        bodyHtml: expect.stringMatching(question),
        choices: ['Luck', 'A cache'],
        answerKey: [false, true],
        answerHtml: expect.stringMatching(answer),
      },
    ])
  })

  it('reads a question below another title', () => {
    expect(listAdded(createSlide('Check', 'none', `What helped?\n\n${QUIZ}`))).toMatchObject([
      { title: 'What helped?', bodyHtml: '', choices: ['Luck', 'A cache'], answerHtml: '<p>A cache</p>' },
    ])
  })
})

describe('repeated content', () => {
  const SCENE = '```scene\nkubectl get pods\n```'
  const DIAGRAM = '```mermaid\ngraph LR\n  A --> B\n```'

  it.each(['![](times.png)', QUIZ])('leaves out what the article has: %j', body => {
    const article = `${ARTICLE}\nWhat helped?\n\n${QUIZ}\n`
    expect(listAdded(createSlide('What helped?', '"A clean build took"', body), article)).toEqual([])
  })

  it('shows a picture once, although several slides have it', () => {
    const slides = ['One', 'Two'].map(title => createSlide(title, 'none', '![Own](own.png)')).join('')
    expect(listAdded(slides).map(({ title }) => title)).toEqual(['One'])
  })

  it('recognizes the article’s diagram by its source', () => {
    const sources = ['graph LR\n  A --> B', 'graph LR\n  A --> C']
    const diagrams = new Map(
      sources.map((source, index) => [source, [{ name: `d${index}`, width: 400, height: 200, title: '' }]]),
    )
    const slides = createSlide('Same', 'none', DIAGRAM) + createSlide('Other', 'none', DIAGRAM.replace('B', 'C'))
    const outline = readOutline(`---\nsource: a.md\n---\n\n${slides}`, 'a.outline.md')!
    const cited = readCitedArticle(`# T\n\n${DIAGRAM}`, { file: 'a.md' })

    const { passages } = compileOutline(outline, cited, { publishSource: true, file: 'a.outline.md', diagrams })
    expect(passages.map(({ alias }) => alias)).toEqual(['other'])
  })

  it('recognizes the article’s scene', () => {
    const source = `# T\n\n## A\n\n${SCENE}`
    const { config } = buildReadingView(source, { file: 'a.md' }).passages.at(-1)!
    const slide = { title: [], blocks: [], answer: [], after: { sectionId: 'a', line: 3 } }
    const outlinePassages = [
      { ...slide, alias: 'same', config },
      { ...slide, alias: 'other', config: { scene: 'node-lost' } },
    ]

    const { passages } = buildReadingView(source, { file: 'a.md', outlinePassages })
    expect(passages.filter(({ isFromOutline }) => isFromOutline).map(({ id }) => id)).toEqual(['slide:other'])
  })
})

it('lists each missing image of the article’s public text, and names no hidden one', () => {
  const article = '# T\n\nText.\n\n![](a.png)\n\n![](b.png)\n\n## B\n\n<!-- slide: hide -->\n![](ZQ.png)'
  const cited = readCitedArticle(article, { file: 'a.md', findImage: () => ({ problem: 'not found' }) })
  const outline = readOutline(`---\nsource: a.md\n---\n\n${createSlide('A', '"Text"', 'Text.')}`, 'a.outline.md')!
  const { notices } = compileOutline(outline, cited, { file: 'a.outline.md' })

  expect(cited.missingImages).toEqual([
    { code: 'image-not-loaded', file: 'a.md', line: 5, message: 'image a.png not found' },
    { code: 'image-not-loaded', file: 'a.md', line: 7, message: 'image b.png not found' },
  ])
  expect(JSON.stringify(notices)).not.toContain('ZQ')
})
