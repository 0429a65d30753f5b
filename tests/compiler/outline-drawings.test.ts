import type { OutlineDeck } from '#compiler/outline'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { compileOutline, createOutlinePrompt, readCitedArticle, readOutline } from '#compiler/outline'
import { createImageLookup } from '../../packages/cli/src/deck/image-lookup.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'

const ARTICLE = `# Keys

Run \`ssh-keygen -t rsa\` on 4 hosts for 10³ users, and remember to copy your public key to each.

<!-- note: The master password is under the doormat. -->
`
const FRONTMATTER = '---\nsource: post.md\n---\n\n'
const FENCE = '```'

function createSlide(name = 'a'): string {
  return `## Copy it\n<!-- from: "to copy your public key" -->\n\n![Hosts](${name}.drawing.svg)\n\n`
}

/** The labels start on line 3. */
function draw(labels: string[], panel = 'box'): string {
  const texts = labels.map((label, index) => `<text class="mono" x="434" y="${40 + index * 40}">${label}</text>`)
  return ['<svg viewBox="0 0 868 330">', `<rect class="${panel}" width="868" height="330"/>`, ...texts, '</svg>'].join(
    '\n',
  )
}

function fence(info: string, content: string): string {
  return `${FENCE}${info}\n${content}\n${FENCE}\n`
}

function compileTalk(text: string, files: Record<string, string> = {}, article = ARTICLE): OutlineDeck {
  const folder = createProject(files)
  const createOptions = (file: string) => ({
    file,
    findImage: createImageLookup(join(folder, file), join(folder, 'slides.md')).find,
  })
  const findPrivateImage = createOptions('post.md').findImage
  const cited = readCitedArticle(article, { ...createOptions('post.md'), findPrivateImage })
  return compileOutline(readOutline(text, 'post.outline.md')!, cited, createOptions('post.outline.md'))
}

it('says what size fits beside a quiz', () => {
  const quiz = `${createSlide().replace('Copy it', 'Copy what?')}- [ ] A host\n- [x] A key\n`
  const { warnings } = compileTalk(FRONTMATTER + quiz, { 'a.drawing.svg': draw(['key']) })

  expect(warnings.map(({ message }) => message)).toEqual([expect.stringContaining('viewBox="0 0 400 330"')])
})

describe("a drawing's labels", () => {
  const check = (svg: string, more = '') => compileTalk(FRONTMATTER + createSlide() + more, { 'a.drawing.svg': svg })

  it.each([
    ['4', '5', 'box', 'number-not-in-source'],
    ['10<tspan dy="-8">3</tspan>', '103', 'box', 'number-not-in-source'],
    ['RSA', 'ECDSA', 'box', 'name-not-in-source'],
    ['$ ssh-keygen -t rsa', '$ ssh-keygen -t dsa', 'code', 'code-not-in-source'],
  ])('accepts %s, and reports %s unless it is declared', (right, wrong, panel, code) => {
    const svg = draw([right, wrong], panel)
    expect(check(svg).warnings).toMatchObject([{ code, file: expect.stringContaining('a.drawing.svg'), line: 4 }])
    expect(check(svg, `<!-- adds: ${wrong} -->`).warnings).toEqual([])
  })

  it.each([
    ['0%, 25%, 50%', 0],
    ['0.1, 0, −0.1', 0],
    ['100 ms, 1,000 ms, 10,000 ms', 0],
    ['stack[0], grid[7][8], [9]', 0],
    ['2000, 2010, 2020, 52', 1],
    ['17, 28, 39', 3],
    ['25%, before, 50%, after, 75%', 3],
  ])('skips only the ticks and indices among %s', (labels, count) => {
    expect(check(draw(labels.split(', '))).warnings).toHaveLength(count)
  })

  it.each(['solid focus', 'tint', 'box'])('compares code on a %s highlight bar as code', kind => {
    const bar = `<rect class="${kind}" x="200" y="20" width="468" height="40"/>`
    const highlight = (code: string) => draw([code], 'code').replace('<text', `${bar}<text`)

    expect(check(highlight('ssh-keygen -t rsa')).warnings).toEqual([])
    expect(check(highlight('ssh-keygen -t dsa')).warnings).toMatchObject([{ code: 'code-not-in-source' }])
  })

  it('reports private text across lines, without repeating it', () => {
    const { warnings } = check(draw(['Some hosts', 'master password', 'is under', `the doormat ${'far '.repeat(30)}`]))
    expect(warnings).toMatchObject([{ code: 'private-text', file: expect.stringContaining('a.drawing.svg'), line: 4 }])
    expect(JSON.stringify(warnings)).not.toContain('doormat')
  })

  it.each([
    '## Secret\n<!-- slide: hide -->\n\n![Plan](a.drawing.svg)',
    '<!-- slide: hide start -->\n\n<img src="a.drawing.svg">\n\n<!-- slide: hide end -->',
    '<!-- note: ![Plan](a.drawing.svg) -->',
  ])('are private in %j, also in an edited copy', hidden => {
    const labels = ['we close the office', 'in spring']
    const files = { 'a.drawing.svg': draw(labels), 'b.drawing.svg': draw([...labels, 'soon']) }
    const text = FRONTMATTER + createSlide('a') + createSlide('b')
    const article = `${ARTICLE}\n${hidden}\n`

    expect(compileTalk(text, files, article).warnings.map(({ code }) => code)).toEqual(['private-text', 'private-text'])
    expect(compileTalk(text, files, `${article}\n## Public\n\n![Plan](a.drawing.svg)`).warnings).toEqual([])
  })

  it("match the article's subscripts", () => {
    const svg = draw(['k<tspan dy="6">1</tspan>', 'CO<tspan dy="6">2</tspan>', 'k<tspan dy="6">7</tspan>'])
    const article = ARTICLE.replace('Run', () => 'With $k_1$ and CO₂, run')
    expect(compileTalk(FRONTMATTER + createSlide(), { 'a.drawing.svg': svg }, article).warnings).toMatchObject([
      { message: expect.stringContaining('"k7"') },
    ])
  })

  it("match the article's matrices and transposes", () => {
    const svg = draw(['X<tspan baseline-shift="super">T</tspan>y', '83', '84'])
    const formula = String.raw`$X^\top y = \begin{pmatrix} 7 \\ 83 \end{pmatrix}$`
    const article = ARTICLE.replace('Run', () => `With ${formula}, run`)
    expect(compileTalk(FRONTMATTER + createSlide(), { 'a.drawing.svg': svg }, article).warnings).toMatchObject([
      { message: expect.stringContaining('"84"') },
    ])
  })

  it('shrink above a code block, as long as they are readable', () => {
    const checkAboveCode = (lines: number) => check(draw(['key']), fence('sh', 'ssh-keygen\n'.repeat(lines).trim()))
    expect(checkAboveCode(2).warnings).toEqual([])
    expect(checkAboveCode(8).warnings.map(({ code }) => code)).toContain('drawing')
  })

  it("can't be read in a file with its own colours, and the warning says so", () => {
    const svg = '<svg viewBox="0 0 868 330"><text fill="red">99</text></svg>'
    expect(check(svg).warnings).toMatchObject([{ message: expect.stringContaining('instead of colours') }])
  })

  it('are in the review', () => {
    expect(check(draw(['4 hosts', 'key'])).citations[1]?.lines).toEqual(['Copy it', '4 hosts | key'])
  })

  it('make an edited copy count as half a minute', () => {
    const files = {
      'a.drawing.svg': draw(['laptop', 'server', 'empty']),
      'b.drawing.svg': draw(['laptop', 'server', 'key']),
      'c.drawing.svg': draw(['door', 'lock', 'key']),
    }
    expect(compileTalk(FRONTMATTER + ['a', 'b', 'c'].map(createSlide).join(''), files).minutes).toBe(2.5)
  })

  it('may all change while the shapes make it the same picture', () => {
    const shapes = '<circle cx="50" cy="50" r="9"/><path d="M9 99H99"/></svg>'
    const files = {
      'a.drawing.svg': draw(['laptop']).replace('</svg>', shapes),
      'b.drawing.svg': draw(['door', 'lock']).replace('</svg>', shapes),
    }
    expect(compileTalk(FRONTMATTER + ['a', 'b'].map(createSlide).join(''), files).minutes).toBe(1.5)
  })

  it("are facts if the drawing is the article's", () => {
    const article = `${ARTICLE}\n![Hosts](a.drawing.svg)\n`
    const text = `${FRONTMATTER}${createSlide()}It has 99 ports.`
    expect(compileTalk(text, { 'a.drawing.svg': draw(['99 ports']) }, article)).toMatchObject({
      warnings: [],
      notices: [],
    })
  })
})

describe('step badges', () => {
  const CIRCLE = '<circle class="solid" r="20"/>'

  /** Each slide has one row of numbers, each on its own shape. */
  function listUnknown(rows: number[][], shape = CIRCLE): string[] {
    const slides = rows.map((numbers, row) => {
      const badges = numbers.map(
        (number, index) => `<g transform="translate(${60 + index * 90} 99)">${shape}<text>${number}</text></g>`,
      )
      const svg = `<svg viewBox="0 0 868 330">\n${badges.join('\n')}\n</svg>`
      return createSlide(`row${row}`) + fence(`svg row${row}.drawing.svg`, svg)
    })
    return compileTalk(FRONTMATTER + slides.join('\n')).warnings.map(({ message }) => message.split('"')[1] ?? message)
  }

  it.each([CIRCLE, '<circle class="muted" r="20"/>', '<rect class="box" x="-22" y="-20" width="44" height="40"/>'])(
    'may repeat and be in any order, on %s',
    shape => {
      expect(listUnknown([[1, 3, 2, 1, 2, 3]], shape)).toEqual([])
    },
  )

  it("may continue the previous slide's", () => {
    expect(
      listUnknown([
        [2, 1, 3, 4],
        [5, 6],
      ]),
    ).toEqual([])
    expect(
      listUnknown([
        [2, 1],
        [5, 6],
      ]),
    ).toEqual(['5', '6'])
  })

  it('are claims alone, beyond a gap, or on a bar', () => {
    expect(listUnknown([[1]])).toEqual(['1'])
    expect(listUnknown([[2, 1, 7]])).toEqual(['7'])
    expect(listUnknown([[2, 1]], '<rect class="solid" x="-25" y="-60" width="50" height="120"/>')).toEqual(['2', '1'])
  })
})

describe("the cover's drawing", () => {
  const outline = `---\nsource: post.md\nimage: cover.drawing.svg\n---\n\n## Copy it\n<!-- from: "to copy your" -->\n\nCopy it.\n\n`
  const drawCover = (label: string) => `<svg viewBox="0 0 330 330"><text x="165" y="165">${label}</text></svg>`

  it("may be a block of a chat's answer", () => {
    const deck = compileTalk(outline + fence('svg [cover.drawing.svg]', drawCover('4 hosts')))
    expect(deck).toMatchObject({ warnings: [], notices: [] })
    expect(deck.citations[0]?.lines).toContain('4 hosts')
  })

  it.each([
    ['77 hosts', 'number-not-in-source'],
    ['ECDSA', 'name-not-in-source'],
    ['password is under the doormat', 'private-text'],
  ])('is checked for %s', (label, code) => {
    expect(compileTalk(outline, { 'cover.drawing.svg': drawCover(label) }).warnings).toMatchObject([{ code }])
  })

  it('takes its additions from above the first heading', () => {
    const declared = outline.replace('## Copy', '<!-- adds: 77 -->\n\n## Copy')
    const deck = compileTalk(declared, { 'cover.drawing.svg': drawCover('77 hosts') })
    expect(deck.warnings).toEqual([])
    expect(deck.slides).toHaveLength(3)
  })

  it('gets a notice if it is missing, unless the article names it', () => {
    expect(compileTalk(outline).notices).toMatchObject([{ message: expect.stringContaining('cover.drawing.svg') }])
    expect(compileTalk(outline, {}, `---\nimage: cover.drawing.svg\n---\n\n${ARTICLE}`).notices).toEqual([])
  })
})

describe("a chat's answer", () => {
  const svg = draw(['77 hosts'])
  const outline = FRONTMATTER + createSlide()
  const block = fence('svg [a.drawing.svg]', svg)
  const findLine = (text: string, part: string) => text.split('\n').findIndex(line => line.includes(part)) + 1

  it.each(
    Object.entries({
      'brackets': outline + block,
      'CRLF': (outline + block).replaceAll('\n', '\r\n'),
      'a title': outline + fence('xml title="a.drawing.svg"', svg),
      'a colon': outline + fence('svg:./a.drawing.svg', svg),
      'a comment': outline + fence('svg', `<!-- a.drawing.svg -->\n${svg}`),
      'a caption': `${outline}Here are the files:\n\n**\`a.drawing.svg\`**\n${fence('', svg)}`,
      'headings': `${outline}---\n\n# The files\n\n## a.drawing.svg\n\n${fence('svg', svg)}`,
      'only the image above': outline + fence('svg', svg),
      'a fence around the outline': `Sure!\n\n${fence('markdown', outline)}\n${block}\nEnjoy the files!`,
      'a fence around everything': fence('markdown', outline + block),
      'a longer fence around everything': `\`${FENCE}md\n${outline}${block}\`${FENCE}`,
      'no closing fence': `${outline}${FENCE}svg a.drawing.svg\n${svg}`,
      'a later version in a comment': `${outline}${block}\n<!--\n${fence('svg a.drawing.svg', draw(['66 hosts']))}-->`,
      'a folder': outline + fence('svg talk/a.drawing.svg', svg),
      'a hidden version': `${outline}${block}\n## Old\n<!-- slide: hide -->\n\n${fence('svg a.drawing.svg', draw(['66']))}`,
      'a correction': outline + fence('svg a.drawing.svg', draw(['66 hosts'])) + block,
    }),
  )('supplies the file with %s', (_, text) => {
    const deck = compileTalk(text)
    expect(deck.warnings).toMatchObject([
      { code: 'number-not-in-source', file: 'post.outline.md', line: findLine(text, '77') },
    ])
    expect(deck.citations[1]?.lines).toEqual(['Copy it', '77 hosts'])
    expect(deck.text).not.toContain('viewBox')
    expect(deck.text).not.toContain('files')
  })

  it.each(['<rect class="shiny" width="9" height="9"/>', '<rect width=9/>'])(
    "reports %s at the outline's line",
    markup => {
      const text = outline + fence('svg a.drawing.svg', draw(['key']).replace('</svg>', `${markup}\n</svg>`))
      expect(compileTalk(text).warnings).toMatchObject([{ file: 'post.outline.md', line: findLine(text, markup) }])
    },
  )

  it('tells drawings with one name in two folders apart', () => {
    const blocks = ['old', 'new'].map(folder => fence(`svg ${folder}/a.drawing.svg`, draw([folder])))
    const { citations } = compileTalk(FRONTMATTER + createSlide('old/a') + createSlide('new/a') + blocks.join(''))
    expect(citations.slice(1, 3).map(({ lines }) => lines[1])).toEqual(['old', 'new'])
  })

  it('keeps a last slide that has only a title, without the closing remark', () => {
    const { text, notices } = compileTalk(`${outline}## Over to you\n\n${block}\nLet me know!`)
    expect(text).toContain('Over to you')
    expect(text).not.toContain('Let me know')
    expect(notices).toMatchObject([{ code: 'text-around-outline' }])
    expect(compileTalk(`${outline}## Over to you\n\n${block}`).text).toContain('Over to you')
  })

  it("keeps the closing line below the last slide's own block", () => {
    expect(compileTalk(`${outline}${block}\nEach gets one.`).text).toContain('Each gets one')
  })

  it('notes a block that no slide shows', () => {
    const { text, notices } = compileTalk(outline + block + fence('svg b.drawing.svg', draw(['spare'])))
    expect(text).not.toContain('spare')
    expect(notices).toMatchObject([{ code: 'figure-unused', message: expect.stringContaining('b.drawing.svg') }])
  })

  it.each([fence('svg [logo.svg]', svg), `\`${FENCE}md\n${block}\`${FENCE}`])('keeps other SVG as code', code => {
    expect(compileTalk(`${FRONTMATTER}## Code\n<!-- from: none -->\n\n${code}`).text).toContain('viewBox')
  })
})

describe('examples', () => {
  const findBlock = (text: string, start: string) => text.slice(text.indexOf(start)).split(`\n${FENCE}\n`)[0]!

  it("passes the prompt's", () => {
    const prompt = createOutlinePrompt(readCitedArticle(ARTICLE, { file: 'post.md' }), 'post.md')
    const frontmatter = FRONTMATTER.replace('---\n', '---\nscript: true\n')
    const deck = compileTalk(`${frontmatter}${findBlock(prompt, '## Only the')}\n\n${findBlock(prompt, `${FENCE}svg`)}`)
    expect(deck).toMatchObject({ warnings: [], notices: [{ code: 'author-addition' }] })
    expect(deck.citations[1]?.lines[1]).toContain('Private key')
    expect(prompt).not.toContain('block-beta')
  })

  it("passes the guide's", () => {
    const guide = readFileSync(resolveProjectPath('docs/guide/drawings.md'), 'utf8')
    const first = compileTalk(FRONTMATTER + createSlide('upload') + findBlock(guide, `${FENCE}svg`))
    expect(first).toMatchObject({ warnings: [], notices: [] })

    const names = Array.from(guide.matchAll(/^```svg \[(\w+)/gm), ([, name]) => name!)
    const blocks = names.map(name => `${findBlock(guide, `${FENCE}svg [${name}.`)}\n${FENCE}\n\n`)
    const shown = names.filter(name => name !== 'parts')
    const slides = shown.map(name => `## The ${name}\n<!-- from: none -->\n\n![It](${name}.drawing.svg)\n\n`)
    const deck = compileTalk(FRONTMATTER + slides.join('') + blocks.join(''))

    expect(shown).toEqual(['upload', 'queue', 'moon', 'failover', 'stack'])
    expect(deck.warnings).toEqual([])
    expect(deck.notices.map(({ code }) => code)).toEqual(shown.map(() => 'author-addition'))
  })
})

it.each([
  ['400 330', fence('js', `${'x'.repeat(38)}\n`.repeat(12).trim()), { codeSize: 18 }],
  ['868 190', fence('console', `${'x'.repeat(77)}\n`.repeat(4).trim()), { codeSize: 18, columns: 1 }],
  ['320 330', fence('js', `${'x'.repeat(40)}\n`.repeat(9).trim()), { codeSize: 20, drawingWidth: 320 }],
  ['300 200', fence('js', 'copy()'), { drawingWidth: 400 }],
  ['400 330', fence('js', 'copy()'), { codeSize: 22 }],
  ['868 190', fence('js', 'copy()'), { codeSize: 22, columns: 1 }],
  ['868 190', '$$\n\\frac{a}{b}\n$$\n', { columns: 1 }],
])('fits a drawing of %s, its evidence and a closing line without a directive', (size, block, props) => {
  const { slides, warnings } = compileTalk(
    `${FRONTMATTER}## Copy it\n<!-- from: none -->\n\n${block}\n![Hosts](a.drawing.svg)\n\nIt works.`,
    { 'a.drawing.svg': `<svg viewBox="0 0 ${size}"><text x="99" y="99">Host</text></svg>` },
  )

  expect(slides[1]).toMatchObject({ layout: 'code-drawing', props: { ...props, closing: 1 } })
  expect(warnings).toEqual([])
})
