import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { compile } from '#compiler'
import { BLOCK_MARKERS, createArticle, fill } from '../../../compiler/test/helpers/private-content.ts'
import { compileCourse } from '../../src/course/compile-course.ts'
import { compileArticle } from '../../src/deck/compile.ts'
import { prepareDeckReading } from '../../src/reading-view/prepare-from-deck.ts'

function createLesson(file: string, list = `[${file}]`, body = `## Start\n\nDownload [it](<./${file}>) now.`): string {
  return `---\ntitle: Lab\nlang: en\ndownloads: ${list}\n---\n\n${body}\n`
}

function createNotebook(source: string, metadata = {}, notebookMetadata = {}): string {
  return JSON.stringify({ cells: [{ cell_type: 'code', source, metadata }], metadata: notebookMetadata })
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

async function compileFiles(files: Record<string, string>, article = 'lab.md', allowLeaks = false) {
  const folder = writeFiles(files)
  const deck = await compileArticle(join(folder, article), { outDir: join(folder, '../out'), allowLeaks })
  const copies = join(folder, '../out/downloads')
  const published = existsSync(copies) ? readdirSync(copies).map(name => readFileSync(join(copies, name), 'utf8')) : []
  return { deck, published, text: readFileSync(deck.entry, 'utf8') }
}

it.each([
  ['my lab.yaml', 'a: 1\r\n', 'yaml'],
  ['page.html', '<p>Hi<svg></svg>', 'bin'],
  ['Dockerfile', 'FROM a', 'bin'],
  ['steps.md', '# Steps\n\n- One\n', 'bin'],
  ['a.ipynb', createNotebook('#| label: a\nx = 1', { jupyter: { outputs_hidden: false } }), 'ipynb'],
  ['student.ipynb', createNotebook('# YOUR CODE HERE', { nbgrader: { solution: true } }), 'ipynb'],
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
  ['a.ipynb', 'hidden', createNotebook('x', { tags: ['remove-cell'] })],
  ['teacher.ipynb', 'hidden', createNotebook('x', { tags: ['instructor-only'] })],
  ['otter.ipynb', 'hidden', createNotebook('x = 1 # SOLUTION')],
  ['watson.ipynb', 'hidden', createNotebook('# @hidden_cell\nx')],
  ['report.ipynb', 'hidden', createNotebook('x', {}, { hide_input: true })],
  ['notes.ipynb', 'notes', createNotebook('x', { slideshow: { slide_type: 'notes' } })],
  ['exercise.md', 'hidden', '```exercise\ngoal: Go\nsolved: [pod/a ready]\nsolution: [kubectl run a]\n```\n'],
  ['comment.md', 'comments', '---\ntitle: A\n# The answer is 42\n---\nText'],
  ['a.md.bak', 'notes', '<!-- note: 42 -->'],
  ['a.mdown', 'notes', '<!-- note: 42 -->'],
  ['deck.html', 'notes', '<aside class="notes">42</aside>'],
  ['a.org', 'PDF', '* Answers :noexport:'],
  ['a.ppsx', 'PDF', 'a'],
  ['a.tiff', 'metadata', 'a'],
  ['a.ppk', 'private key', 'PuTTY-User-Key-File-3: ssh-rsa'],
])('refuses %s: %s', async (name, reason, content) => {
  const { deck, published } = await compileFiles({ 'lab.md': createLesson(name), [name]: content })
  expect(deck.warnings).toEqual([expect.stringContaining(reason)])
  expect(published).toEqual([])
})

it.each(['.env', 'tls.key', '_exam.yaml', 'notes.md'])('refuses %s at either end of a symlink', async name => {
  for (const [link, target] of [
    [name, 'data'],
    ['data', name],
  ] as const) {
    const folder = writeFiles({ 'lab.md': createLesson(link), [target]: 'Text %% 42 %%' })
    symlinkSync(target, join(folder, link))
    const { downloads } = await compileArticle(join(folder, 'lab.md'), { outDir: join(folder, '../out') })
    expect(downloads).toEqual({})
  }
})

it.each([
  ['a.yaml', 'examples/a.yaml', 'fix the path'],
  ['files', 'files/a.yaml', 'it is a folder'],
])('does not take %s for %s', async (listed, existing, reason) => {
  const { deck, published } = await compileFiles({ 'lab.md': createLesson(listed), [existing]: 'a' })
  expect(deck.warnings).toEqual([expect.stringContaining(reason)])
  expect(published).toEqual([])
})

it.each(['Dockerfile', 'page.html', 'a, b.yaml', 'app/__init__.py', 'é.yaml'.normalize('NFD')])(
  'suggests a list that publishes %s',
  async name => {
    const { deck } = await compileFiles({ 'lab.md': createLesson(name, '[]'), [name]: 'a' })
    const [, list = '[]'] = deck.problems[0]!.message.split('downloads: ')
    const { published } = await compileFiles({ 'lab.md': createLesson(name, list), [name]: 'a' })
    expect(published).toEqual(['a'])
  },
)

it.each(Object.entries(BLOCK_MARKERS))(
  'publishes nothing that is private by %s',
  { tags: 'slow' },
  async (_, { template }) => {
    const body = createArticle(fill(template, 'Get [it](a.yaml).'))
    const linked = await compileFiles(
      { 'lab.md': createLesson('a.yaml', undefined, body), 'a.yaml': 'a' },
      'lab.md',
      true,
    )
    expect(linked.published).toEqual([])

    const document = await compileFiles({ 'lab.md': createLesson('a.md'), 'a.md': body })
    expect(document.published).toEqual([])
  },
)

it('strips the metadata of an SVG, and stops at a secret', async () => {
  const svg = `<svg><metadata>Ada</metadata>\n<text>ghp_${'a1B'.repeat(12)}</text></svg>`
  const files = { 'lab.md': createLesson('a.svg'), 'a.svg': svg }
  await expect(compileFiles(files)).rejects.toMatchObject({ problems: [{ code: 'possible-secret' }] })

  const { deck, text, published } = await compileFiles(files, 'lab.md', true)
  expect(published).toEqual([expect.not.stringContaining('Ada')])
  expect(text).toContain('.bin" download="a&#46;svg"')
  expect(deck.problems).toMatchObject([{ code: 'possible-secret' }])
})

it("links from an outline's reading view", async () => {
  const outline =
    '---\nsource: lab.md\npublishSource: true\n---\n\n## Start\n<!-- from: "Download it now" -->\n\nDownload it\n'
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
