import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { ALLOWED_ELEMENTS } from '../../../src/text/html-elements.ts'
import { getSectionMarkdown, getSectionText, getSectionWarnings } from '../../helpers/compile-section.ts'
import { renderSlideContent } from '../../helpers/render-slide.ts'

const OPTIONS = { file: 'a.md', language: 'en', findImage: (url: string) => ({ url, width: 640, height: 400 }) }
const DECK = { article: 'a.md', language: 'en', output: 'slides.md' }
const HEADER = '| A | B |\n|---|---|\n'

function renderReadingView(source: string): string {
  return buildReadingView(source, OPTIONS)
    .passages.map(({ leadHtml, bodyHtml }) => leadHtml + bodyHtml)
    .join('')
}

describe('table cells', () => {
  it.each([
    ['$P(H|E)$', 'P(H∣E)'],
    ['$P(H\\|E)$', 'P(H∣E)'],
    ['**$|x|+\\|y\\|$**', '∣x∣+∥y∥'],
  ])('keeps %s in one cell', async (formula, expected) => {
    const { slides } = parseSync(getSectionMarkdown(`${HEADER}| ${formula} | last |`), 'a.md')
    const { text } = await renderSlideContent(slides[1]!.content)
    expect(text.replace(/\s/g, '')).toContain(`${expected}last`)
  })

  it.each(['a', 'a<br>b'])('keeps and reports the excess cell after %s', first => {
    const table = `${HEADER}| ${first} | c | last |`
    expect(getSectionText(table)).toContain('last')
    expect(renderReadingView(table)).toContain('<td>last</td>')
    expect(compile(table, OPTIONS)).toMatchObject({ warnings: [], notices: [{ line: 3, code: 'excess-cells' }] })
  })

  it.each(['<!-- ZQ | ZQ -->', '<!-- note: ZQ | ZQ -->', '<br>', '&nbsp;'])('adds no column for %s', extra => {
    const table = `${HEADER}| a | b | ${extra}`
    const { slides, notices } = compile(table, OPTIONS)
    expect(toPlainText(slides.flatMap(({ body }) => body)) + renderReadingView(table)).not.toContain('ZQ')
    expect(notices).toEqual([])
  })

  it.each([
    '| a <!-- ZQ | ZQ --> |',
    '| a <!-- note: ZQ | ZQ --> |',
    '| a | b | <!-- ZQ\nZQ -->',
    '| a | b | <!-- note: ZQ\nZQ -->',
    '| a | b | <!--\n| ZQ | ZQ |\n-->',
    '| a | b | <!-- ZQ | ZQ',
    '| a | b | <!-- ZQ --> <!-- ZQ',
    '| a | b | <!-- ZQ <!-- ZQ --> ZQ -->',
    '| a | b | [//]: # (ZQ | ZQ)',
    '| a | b | [Comment]: ZQ',
    '| a | b | [todo]: # (ZQ)',
    '| a | b | [_]: <> (ZQ)',
    '| a | b | [comment]: <> (ZQ) |\n| a | b | c |',
  ])('keeps the comment in %j private', row => {
    const table = `${HEADER}${row}\n| c | last |`
    const { slides, text } = compile(table, OPTIONS)
    expect(toPlainText(slides.flatMap(({ body }) => body)) + renderReadingView(table)).not.toContain('ZQ')
    expect(renderReadingView(table)).toContain('<td>last</td>')
    expect(text.includes('ZQ')).toBe(row.includes('note:'))
  })

  it('keeps the cell after a closed comment', () => {
    const html = renderReadingView(`${HEADER}| a | b | [//]: # (ZQ) | last |`)
    expect(html).toContain('<td>last</td>')
    expect(html).not.toContain('ZQ')
  })

  it.each([
    ['| a | starts with <!-- |\n| b | ends with --> |', [{ line: 3, code: 'ambiguous-comment' }]],
    ['| a | b <!-- one\ntwo --> |', []],
  ])('warns only if the comment in %j hides rows', (rows, warnings) => {
    expect(compile(HEADER + rows, OPTIONS).warnings).toMatchObject(warnings)
  })

  it('keeps a table that lists comment delimiters', () => {
    expect(getSectionText(`${HEADER}| <!-- | opens |\n| --> | closes |`)).toContain('opens')
  })

  it('reads a directive that spans paragraphs of a grid cell', () => {
    const rule = '+-------------+'
    const cell = ['<!-- slide:', '', 'hide --> ZQ'].map(line => `| ${line.padEnd(12)}|`)
    expect(getSectionMarkdown([rule, ...cell, rule].join('\n'))).not.toContain('ZQ')
  })

  it('accepts empty cells and comments after a row', () => {
    expect(getSectionWarnings(`${HEADER}| a | b | |\n| c | d | <!-- checked -->`)).toEqual([])
  })

  it.each([
    [['- a big', '  stove', '- a sink'], '• a big stove<br>• a sink'],
    [['Steps:', '1. wash', '2. dry'], 'Steps:<br>1. wash<br>2. dry'],
    [['One', '', 'Two'], 'One<br>Two'],
    [['```', 'a:', '- b', '```'], '<code>a: - b</code>'],
    [['five', '- three'], 'five - three'],
    [['yes|no', 'or both'], 'yes|no or both'],
  ])('reads the grid cell %j', (lines, expected) => {
    const rule = '+----------+---+'
    const table = [rule, '| A        | B |', rule, ...lines.map(line => `| ${line.padEnd(9)}|   |`), rule].join('\n')
    expect(renderReadingView(table).replaceAll('\n', '')).toContain(`<td>${expected}</td>`)
  })
})

describe('placeholders', () => {
  it('keeps the name of any element with content', () => {
    const names = [...ALLOWED_ELEMENTS, 'textarea', 'script'].filter(name => !['br', 'hr', 'wbr'].includes(name))
    const sentences = names.map(name => `Type run <${name}> now.`)
    expect(sentences.map(sentence => getSectionText(sentence))).toEqual(sentences)
  })

  it.each([
    ['Run cp <source file> <INPUT>.', 'Run cp <source file> <INPUT>.'],
    ['<address> is the **host**.', '<address> is the host.'],
    ['- <source>\n- <table>: its name', '<source> <table>: its name'],
    ['Type <code> after <code>add <a> <b></code>.', 'Type <code> after add <a> <b>.'],
    ['Run join <a><b> on Map<S> and ls <dir>/<label>.txt', 'Run join <a><b> on Map<S> and ls <dir>/<label>.txt'],
    ['<p>Run git <option> on <source></p>', 'Run git <option> on <source>'],
    [`${HEADER}| drop <table> | deletes it |`, 'A B drop <table> deletes it'],
    ['Text.\n\n<!-- note: Say <source>. -->', 'Text. / Say <source>.'],
  ])('keeps %j', (markdown, expected) => {
    expect(getSectionText(markdown)).toBe(expected)
  })

  it.each([
    ['cp <source>', 'cp-source'],
    ['mv **<source>** <target>', 'mv-source-target'],
    ['The <table> of $x$', 'the-table-of-x'],
    ['rm \\<source> <input>', 'rm-source-input'],
    ['cp <source> {#copy}', 'copy'],
    ['<input>', 'input'],
  ])('keeps the placeholders in the ID of the heading %s', (heading, id) => {
    const deckConfig = { ...DECK, slides: { [id]: { minutes: 2 } } }
    const { slides, warnings } = compile(`# T\n\n## ${heading}\n\nSee [this](#${id}).`, { ...OPTIONS, deckConfig })
    expect(slides[1]!.alias).toBe(id)
    expect(toPlainText(slides[1]!.title)).toMatch(/<(?:source|table|input)>/)
    expect(warnings).toEqual([])
  })

  it.each(['<h1> to <h6> are headings.', '<h1>, <h2> and so on.', '<h2>: a heading', '<center> is obsolete.'])(
    'keeps the tag that starts the sentence %j',
    sentence => expect(getSectionText(sentence)).toBe(sentence),
  )

  it("keeps the placeholder in a list item's config key", () => {
    const source = '# T\n\n## A\n\n- **cp <source>**: copies\n- **mv**: moves\n- **rm**: removes'
    const deckConfig = { ...DECK, slides: { 'a/cp-source': { minutes: 2 } } }
    expect(compile(source, { ...OPTIONS, deckConfig }).slides.map(({ id }) => id)).toContain('a/cp-source')
  })

  it.each([
    'A <b>bold<b> word.',
    'One. <p> Two.',
    'A <mark>marked<mark> word.',
    '<details><summary>More<summary>\n\nText.\n</details>',
    '<figure>\n<figcaption>A map\n</figure>',
    '<center>图 1 架构<center>',
    '<b>注意：这是重点',
    'Это <b>важно',
    '<h3> Title\n\nText.',
    'Text.\n\n<video controls>\n<source src="a.mp4">',
    '<center>\n\nText.',
    '<div> Text\n</div>\n\nMore.',
    '<ul>\n<li> one\n<li> two\n</ul>',
    '<select><option> one <option> two</select> Text.',
    `${HEADER}| <li> one <li> two | a <br> b |`,
  ])('still reads %j as HTML', markdown => {
    expect(getSectionText(markdown)).not.toMatch(/<(?!select)/)
  })
})

it.each([
  ['- one\n    - two', '• one • two'],
  ['3. one\n    4. two', '(3) one (4) two'],
  ['> A quote.', 'A quote.'],
  ['```\n    npm test\n    ```', 'npm test'],
  ['$$x^2$$', 'x²'],
])('shows the text of the footnote %j', (body, expected) => {
  const { slides } = compile(`# T\n\n## A\n\nText.[^a]\n\n[^a]:\n    ${body}`, OPTIONS)
  expect(toPlainText(slides[1]!.footnotes!).replace(/\s+/g, ' ')).toBe(`1 ${expected}`)
})

describe('a Slidev page', () => {
  const createDeck = (pages: string) =>
    `---\ntransition: fade\n---\n\n# Talk\n\n---\n\n# First\n\nText.\n\n---\n${pages}`
  const compilePages = (pages: string) => compile(createDeck(pages), OPTIONS).slides.slice(2, -1)
  const IMAGE = 'layout: image-right\nimage: "a--b.png"\n---\n\n# Sun\n\n'

  it.each(['', '\n# Gone\n\n<!-- slide: hide -->\n\n---\n'])('shows its image after %j', before => {
    const pages = `${before}${IMAGE}- Rises\n- Sets`
    expect(compilePages(pages)).toMatchObject([{ title: [{ value: 'Sun' }], layout: 'picture-text' }])
    expect(renderReadingView(createDeck(pages))).toContain('src="a--b.png"')
    expect(compile(createDeck(pages), OPTIONS).warnings).toEqual([])
  })

  it.each([
    ['layout: two-cols\nlayoutClass: gap-4\n---\n# A\n- one\n::right::\n# B\n- two', ['A one', 'B two']],
    ['layout: two-cols-header\n---\n# A\n\n::left::\none\n\n::right::\ntwo', ['one', 'two']],
  ])('keeps the columns of %j', (page, expected) => {
    const slots = compilePages(page).flatMap(slide => slide.slots)
    expect(slots.map(({ nodes }) => nodes.map(node => toPlainText(node)).join(' '))).toEqual(expected)
    expect(renderReadingView(createDeck(page))).not.toMatch(/::|layout/)
  })

  it("shows its image in a deck with remark's class key", () => {
    const [slide] = compilePages(`${IMAGE}- Rises\n- Sets\n\n---\nclass: wide\n---\n\n# B\n\nText.`)
    expect(slide).toMatchObject({ title: [{ value: 'Sun' }], layout: 'picture-text' })
  })

  it('keeps a lone title before a page with an image', () => {
    const slides = compilePages(`\n# Part\n\n---\n${IMAGE}Text.`)
    expect(slides.map(({ title }) => toPlainText(title))).toEqual(['Part', 'Sun'])
  })

  const REPEATED =
    '\n# A\n\nOne.\n\n## Été\n\nTwo.\n\n---\n\n# B\n\n## Use\n\nThree.\n\n## Use\n\nFour.\n\n---\n\n# Use\n\n'

  it('keeps the URLs and anchors of its headings', () => {
    const { slides, text, warnings } = compile(createDeck(`${REPEATED}See [a](#use-1) and [b](#ete).`), OPTIONS)
    const { moved } = parseSync(text, 'a.md').slides[0]!.frontmatter
    expect(moved).toEqual({ 'talk': 'cover', 'ete': 'a', 'use': 'b', 'use-1': 'b' })
    expect(slides.at(-2)!.alias).toBe('use-2')
    expect(warnings).toEqual([])
  })

  it.each(['talk', 'use-1', 'use-2/sun'])('keeps the slide of the config key %s', key => {
    const source = createDeck(`${REPEATED}- **Sun**: hot\n- **Rain**: wet\n- **Snow**: cold\n\n---\n\n# C\n\nText.`)
    const deckConfig = { ...DECK, slides: { [key]: { minutes: 2 } } }
    const { slides, warnings } = compile(source.replace('# Talk', '# Talk\n\nHello.'), { ...OPTIONS, deckConfig })
    expect(slides.map(({ id }) => id)).toContain(key)
    expect(warnings).toEqual([])
  })

  it('shows its last paragraph', () => {
    const prose = 'Clouds are made of very small drops of water that float in rising air. '.repeat(3)
    const slides = compilePages(`\n# A\n\n${prose}\n\n- one\n- two\n\n${prose}Last.`)
    expect(toPlainText(slides.flatMap(({ body }) => body))).toContain('Last.')
  })

  it.each([
    `${IMAGE}<!-- slide: hide -->\n\nZQ`,
    `${IMAGE}<!-- slide: hide start -->\n\nZQ\n\n<!-- slide: hide end -->`,
    `hide: true\n${IMAGE}ZQ`,
    '\n# A\n\n<!--\n::right::\nZQ\n-->\n\nText.',
  ])('keeps %j hidden', page => {
    const source = createDeck(page)
    expect(compile(source, OPTIONS).text + renderReadingView(source)).not.toMatch(/ZQ|b\.png/)
  })

  it("isn't made of an article's sections", () => {
    const source = '---\ntransition: fade\n---\n\n# T\n\n## A\n\nOne.\n\n---\n\n## B\n\nTwo.\n\n## C\n\nThree.'
    const { slides } = compile(source, OPTIONS)
    expect(slides.slice(1, -1).map(({ title }) => toPlainText(title))).toEqual(['A', 'B', 'C'])
  })
})
