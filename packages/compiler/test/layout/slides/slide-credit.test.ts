import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../index.ts'
import { readOutline } from '../../../outline.ts'
import { compile } from '../../../src/compile.ts'
import { listOutlineRequests } from '../../../src/outline/answer/list-outline-requests.ts'
import { printArticle } from '../../../src/outline/print-article.ts'
import { ARTICLE, compileFile, compileSlides, findImage, readCited } from '../../helpers/outline-fixtures.ts'

const OPTIONS = { file: 'a.md', language: 'en', findImage }
const HEADING = '## Builds were slow\n<!-- from: "A clean build took" -->'
const A = '![A](a.png)'
const B = '![B](b.png)'

const credit = (text: string) => `<!-- slide: credit ${text} -->`

function publish(...blocks: string[]) {
  const source = ['---\ntitle: Talk\n---', ...blocks].join('\n\n')
  const deck = compile(source, OPTIONS)
  const reading = buildReadingView(source, OPTIONS)
  return {
    credits: deck.slides.map(({ config }) => config.credit),
    codes: deck.warnings.map(({ code }) => code),
    html: reading.passages.map(({ bodyHtml }) => bodyHtml).join(''),
    everything: deck.text + JSON.stringify(reading) + printArticle(readCited(source)),
  }
}

describe('in an article', () => {
  it('credits the cover, each part and the ending', () => {
    const { credits, html, codes } = publish(
      credit('Cy'),
      '## Photos',
      credit('Ann'),
      credit('Al'),
      A,
      '<!-- slide: break, credit Bob -->',
      B,
      '<!-- slide: end -->',
      credit('Ed'),
    )
    expect(codes).toEqual([])
    expect(credits).toEqual(['Cy', 'Ann · Al', 'Bob', 'Ed'])
    expect(html).toMatch(/Cy.*a\.png.*Ann.*Al.*b\.png.*Bob.*Ed/s)
  })

  it('credits the cover above an introduction', () => {
    expect(publish(credit('Cy'), 'Hello there.', '## Photos', A).credits[0]).toBe('Cy')
  })

  it('credits one slide with "this"', () => {
    const { credits, html } = publish('## Photos', '<!-- slide: this, credit Ann -->', A, '```js\nrun()\n```')
    expect(credits.filter(Boolean)).toEqual(['Ann'])
    expect(html).toMatch(/a\.png.*Ann.*run/s)
  })

  it('keeps both credits of merged slides', () => {
    const { credits } = publish('## A', '<!-- slide: together, credit Ann -->', 'One.', '## B', credit('Bob'), 'Two.')
    expect(credits).toContain('Ann · Bob')
  })

  it.each(['<img src=x> & {{ 1 + 1 }}', 'In $x$ or US$, by @ann [1], *2020*', 'a --- b: "c" #d'])(
    'keeps %s as text',
    text => {
      const { credits, html } = publish('## A', credit(text), 'One.')
      expect(credits).toContain(text)
      expect(html).not.toContain('<img')
    },
  )

  it.each([
    ['slide-overflow', 'A very long credit. '.repeat(20)],
    ['possible-secret', `ghp_${'aB3dE6gH9jK2'}mN5pQ8sT1vW4yZ7cF0iL3oR6`],
  ])('warns about %s', (code, text) => {
    expect(publish('## A', credit(text), 'One.').codes).toEqual([code])
  })

  const canary = credit('canary')
  const skip = '<!-- slide: skip -->'

  it.each([
    [credit('Ann %% canary %% {>> canary <<}'), A],
    [credit('Ann <!-- canary -->'), A],
    [credit('Ann <span hidden>canary</span>'), A],
    ['<!-- slide: hide -->', canary, A],
    [A, '<!-- slide: hide start -->', canary, B, '<!-- slide: hide end -->'],
    [A, skip, canary, B],
    [A, `::: notes\n${canary}\nSay this.\n:::`],
    [A, '<!-- slide: this, credit canary -->', skip, B],
    [A, '<!-- slide: break -->', canary, skip, B],
    [canary, skip, A, '### Below', B],
  ])('publishes nothing private of %s %s', (...blocks) => {
    expect(publish('## Public', 'Text.', '## Photos', ...blocks).everything).not.toContain('canary')
  })
})

describe('in an outline', () => {
  function listWarnings(slides: string, article?: string): string[] {
    return compileSlides(slides, article).warnings.map(({ code }) => code)
  }

  it.each([
    'Redrawn, approximate',
    'Simulated Example',
    'Example values, Not to scale',
    'Photo: Maria Lopez, Source: https://example.org/lock',
  ])('accepts %s', text => {
    expect(listWarnings(`${HEADING}\n${credit(text)}\n\nThey took long.`)).toEqual([])
  })

  it.each([
    ['Measured in 1987', 'number-not-in-source'],
    ['Photo by Zelda', 'name-not-in-source'],
    ['See https://other.example/page', 'name-not-in-source'],
    ['The cache team gets a large bonus', 'private-text'],
  ])('warns about %s', (text, code) => {
    expect(listWarnings(`${HEADING}\n${credit(text)}\n\nThey took long.`)).toEqual([code])
    expect(listWarnings(`${HEADING}\n<!-- slide: this, credit ${text} -->\n\nThey took long.`)).toEqual([code])
    expect(listWarnings(`${credit(text)}\n\n${HEADING}\n\nThey took long.`)).toEqual([code])
  })

  it('may repeat the article’s credit', () => {
    const directive = credit('Drawn for us by Zelda Quill')
    const article = ARTICLE.replace('![Build', `${directive}\n\n![Build`)
    expect(listWarnings(`${HEADING}\n${directive}\n\nThey took long.`, article)).toEqual([])
  })

  it('lists a credit’s links, which an answer may not invent', () => {
    const text = `---\nsource: a.md\n---\n\n${credit('www.a.example')}\n\n${HEADING}\n${credit('[B](https://b.example)')}`
    const { links } = listOutlineRequests(readOutline(text, 'a.outline.md')!, OPTIONS)
    expect(links).toEqual(['http://www.a.example', 'https://b.example'])
  })

  it('keeps the original of a redrawn chart in the reading view', () => {
    const outlinePassages = compileFile(
      `---\nsource: builds.md\npublishSource: true\n---\n\n${HEADING}\n${credit('Redrawn')}\n\n![Times](times.drawing.svg)`,
    ).passages
    const html = buildReadingView(ARTICLE, { ...OPTIONS, outlinePassages }).passages.map(({ bodyHtml }) => bodyHtml)
    expect(html.join('')).toMatch(/times\.drawing\.svg.*Redrawn.*times\.png/s)
  })
})
