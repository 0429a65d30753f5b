import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { createImageLookup } from '../../packages/cli/src/deck/image-lookup.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'

const IMAGE = '![An entry](a.drawing.svg)'
const TOO_SMALL = expect.stringContaining("makes this drawing's text too small")

function createSvg(name: string, size: string): string {
  return `<svg class="${name}" viewBox="0 0 ${size}"><text class="small" x="99" y="99">Entry</text></svg>`
}

const TALL = createSvg('tall', '868 390')
const FULL = createSvg('full', '980 552')

async function compileFiles(file: string, files: Record<string, string>) {
  const folder = createProject(files)
  const deck = await compileArticle(join(folder, file), { outDir: join(folder, 'out') })
  const messages = deck.problems.filter(({ code }) => code === 'drawing').map(({ message }) => message)
  return { messages, output: Object.values(readProject(join(folder, 'out'))).join() }
}

function compileSection(body: string, svg: string, frontmatter = '') {
  const article = `---\nlang: en\n${frontmatter}\n---\n\n# Caches\n\n## Entries\n\n${body}\n`
  return compileFiles('talk.md', { 'talk.md': article, 'a.drawing.svg': svg })
}

function compileSlide(body: string, svg: string, title = 'Entries') {
  return compileFiles('talk.outline.md', {
    'talk.md': '# Caches\n\nAn entry gets stale after a while.\n',
    'talk.outline.md': `---\nsource: talk.md\n---\n\n## ${title}\n<!-- from: "An entry gets stale" -->\n\n${body}\n`,
    'a.drawing.svg': svg,
  })
}

it.each([
  ['tall', '868 390', '868 390'],
  ['tall', '868 330', '868 330'],
  ['full', '1960 1104', '980 552'],
])('fits class=%j with %s to %s', (name, viewBox, size) => {
  const svg = createSvg(name, viewBox)
  const folder = createProject({ 'a.drawing.svg': svg })
  const { find } = createImageLookup(join(folder, 'talk.md'), join(folder, 'slides.md'))
  const [width, height] = size.split(' ').map(Number)

  // An outline's code block replaces the file.
  for (const source of [undefined, svg]) {
    expect(find('a.drawing.svg', source)).toMatchObject({ width, height })
  }
})

it.each([
  ['tall', '868 390'],
  ['full', '980 552'],
])('names the viewBox of a %s drawing whose text is too small', async (name, size) => {
  const { messages } = await compileSlide(IMAGE, createSvg(name, '2000 2000'))
  expect(messages).toEqual([expect.stringContaining(`Use viewBox="0 0 ${size}"`)])
})

describe('a tall drawing', () => {
  it('may shrink for a closing line, and is reported below more text', async () => {
    expect((await compileSlide(`${IMAGE}\n\nIt gets stale.`, TALL)).messages).toEqual([])

    const body = `An entry.\n\nA while.\n\n${IMAGE}\n\nIt gets stale.`
    expect((await compileSlide(body, TALL)).messages).toEqual([TOO_SMALL])
  })

  it("isn't reported below a title that shrinks to one line", async () => {
    const title = 'An entry gets stale after a while, and after a while stale'
    const { messages, output } = await compileSlide(`An entry.\n\n${IMAGE}\n\nIt gets stale.`, TALL, title)
    expect(output).toMatch(/titleSize: 3[24]/)
    expect(messages).toEqual([])
  })

  it('gets a notice on the cover', async () => {
    const { messages } = await compileSection('Text.', TALL, 'image: a.drawing.svg')
    expect(messages).toEqual([expect.stringContaining('the cover has no room for a tall drawing')])
  })
})

describe('a full drawing', () => {
  it('keeps its title and its closing line', async () => {
    const { messages, output } = await compileSlide(`${IMAGE}\n\nIt gets stale.`, FULL)
    expect(messages).toEqual([])
    for (const text of ['fullDrawing: true', '# Entries', 'closing: 1']) expect(output).toContain(text)
  })

  it("leaves an article's text to the notes, unless the author asks for it", async () => {
    const body = `${IMAGE}\n\nIt gets stale.`
    const { output } = await compileSection(body, FULL)
    expect(output).toContain('fullDrawing: true')
    expect(output).toContain('It gets stale.')
    expect(output).not.toContain('closing: 1')

    expect((await compileSection(body, FULL, 'density: reading')).output).toContain('closing: 1')
  })

  it('is reported beside a list, where the slide keeps its heading', async () => {
    const { messages, output } = await compileSlide(`- An entry\n- A while\n\n${IMAGE}`, FULL)
    expect(messages).toEqual([TOO_SMALL, expect.stringContaining("can't fill a slide")])
    expect(output).not.toContain('fullDrawing')
  })

  it('may shrink beside a list if all of its text is large', async () => {
    const body = `- An entry\n- A while\n\n${IMAGE}`
    const huge = FULL.replace('small', 'huge')
    expect((await compileSlide(body, huge)).messages).toEqual([expect.stringContaining("can't fill a slide")])

    const mixed = huge.replace('</svg>', '<text x="500" y="400" data-class="1: small">Entry</text></svg>')
    expect((await compileSlide(body, mixed)).messages).toContainEqual(TOO_SMALL)
  })
})
