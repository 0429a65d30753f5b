import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { compile } from '#compiler'
import { BLOCK_MARKERS, createArticle, fill } from '../../packages/compiler/test/private-content.ts'
import { compileCourse } from '../../src/build/course/compile-course.ts'
import { compileArticle } from '../../src/build/deck/compile.ts'
import { prepareDeckReading } from '../../src/build/reading-view/prepare-from-deck.ts'

function createLesson(file: string, list = `[${file}]`, body = `## Start\n\nDownload [it](<./${file}>) now.`): string {
  return `---\ntitle: Lab\nlang: en\ndownloads: ${list}\n---\n\n${body}\n`
}

function writeFiles(files: Record<string, string>): string {
  const root = mkdtempSync(join(tmpdir(), 'downloads-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, 'course', name)), { recursive: true })
    writeFileSync(join(root, 'course', name), text)
  }
  return join(root, 'course')
}

async function compileFiles(files: Record<string, string>, article = 'lab.md') {
  const folder = writeFiles(files)
  const deck = await compileArticle(join(folder, article), { outDir: join(folder, '../out') })
  const copies = join(folder, '../out/downloads')
  const published = existsSync(copies) ? readdirSync(copies).map(name => readFileSync(join(copies, name), 'utf8')) : []
  return { deck, published, text: readFileSync(deck.entry, 'utf8') }
}

it.each([
  ['my lab.yaml', 'a: 1\r\n', 'yaml'],
  ['page.html', '<p>Hi<svg></svg>', 'bin'],
  ['Dockerfile', 'FROM a', 'bin'],
  ['steps.md', '# Steps\n\n- One\n', 'bin'],
  ['a.ipynb', '{"cells":[{"source":["Hi"]}]}', 'ipynb'],
])('publishes %s unchanged', async (name, content, extension) => {
  const { deck, text, published } = await compileFiles({ 'lab.md': createLesson(name), [name]: content })
  expect(deck.problems).toEqual([])
  expect(published).toEqual([content])
  expect(text).toContain(`.${extension}" download="${name.replace('.', '&#46;')}">it</a>`)
})

it.each(['[]', 'a.yaml', '[{ file: a.yaml }]'])('says what to add with downloads: %s', async list => {
  const { deck, published } = await compileFiles({ 'lab.md': createLesson('a.yaml', list), 'a.yaml': 'a' })
  expect(deck.warnings).toEqual([expect.stringContaining('downloads: [a.yaml]')])
  expect(published).toEqual([])
})

it.each([
  ['.env', 'dotfile', 'a'],
  ['tls.key', 'key file', 'a'],
  ['../a.yaml', 'project', 'a'],
  ['_exam.yaml', 'holds it back', 'a'],
  ['draft.md', 'draft', '---\r\ndraft: true\r\n---\r\nText'],
  ['a.docx', 'PDF', 'a'],
  ['a.csv', '20 MB', 'a'.repeat(20_000_001)],
  ['a.ipynb', 'hidden', '{"cells":[{"metadata":{"tags":["remove-cell"]}}]}'],
])('refuses %s: %s', async (name, reason, content) => {
  const { deck, published } = await compileFiles({ 'lab.md': createLesson(name), [name]: content })
  expect(deck.warnings).toEqual([expect.stringContaining(reason)])
  expect(published).toEqual([])
})

it.each(Object.entries(BLOCK_MARKERS))('publishes nothing that is private by %s', async (_, { template }) => {
  const body = createArticle(fill(template, 'Get [it](a.yaml).'))
  const linked = await compileFiles({ 'lab.md': createLesson('a.yaml', undefined, body), 'a.yaml': 'a' })
  expect(linked.published).toEqual([])

  const document = await compileFiles({ 'lab.md': createLesson('a.md'), 'a.md': body })
  expect(document.published).toEqual([])
})

it('strips the metadata of an SVG, and warns about a secret', async () => {
  const svg = `<svg><metadata>Ada</metadata>\n<text>ghp_${'a1B'.repeat(12)}</text></svg>`
  const { deck, text, published } = await compileFiles({ 'lab.md': createLesson('a.svg'), 'a.svg': svg })
  expect(published).toEqual([expect.not.stringContaining('Ada')])
  expect(text).toContain('.bin" download="a&#46;svg"')
  expect(deck.problems).toMatchObject([{ code: 'possible-secret' }])
})

it("links from an outline's reading view", async () => {
  const outline = '---\nsource: lab.md\n---\n\n## Start\n<!-- from: "Download it now" -->\n\nDownload it\n'
  const { deck } = await compileFiles(
    { 'lab.md': createLesson('a.yaml'), 'a.yaml': 'a', 'lab.outline.md': outline },
    'lab.outline.md',
  )
  const { reading } = await prepareDeckReading(deck)
  expect(reading.passages.at(-1)?.bodyHtml).toMatch(/href="\.\.\/downloads\/a-\w{8}\.yaml" download="a\.yaml"/)
})

it("names a course's downloads, and refuses an unlisted lesson", async () => {
  const folder = writeFiles({
    'index.md': '---\nlessons: [1-a.md, 2-b.md]\n---\n',
    '1-a.md': createLesson('files/steps.md'),
    '2-b.md': createLesson('3-exam.md'),
    '3-exam.md': 'Exam',
    'files/steps.md': 'Steps',
  })
  const { summary } = await compileCourse([folder], { outDir: join(folder, '../out') })
  expect(summary).toEqual([
    `Download: ${join(folder, 'files/steps.md')}, in ${join(folder, '1-a.md')}`,
    `Not published: ${join(folder, '3-exam.md')}`,
  ])
})

it('says so where no file can be published', () => {
  expect(compile(createLesson('a.yaml'), { file: 'lab.md' }).warnings).toMatchObject([{ code: 'download', line: 4 }])
})
