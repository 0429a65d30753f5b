import { Buffer } from 'node:buffer'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { listLessons } from '../../src/course/list-lessons.ts'
import { compileArticle } from '../../src/deck/compile.ts'
import { formatError } from '../../src/log/format-error.ts'
import { createProject } from '../run-podium.ts'

const toLatin1 = (text: string) => Buffer.from(text, 'latin1')
const createArticle = (body: string, frontmatter = '') =>
  `---\nlang: en\n${frontmatter}\n---\n\n# Ponds\n\n## Frogs\n\n${body}\n`

function writeFiles(files: Record<string, string | Uint8Array>): string {
  const folder = createProject()
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return folder
}

function compileFiles(files: Record<string, string | Uint8Array>) {
  const folder = writeFiles(files)
  return compileArticle(join(folder, 'talk.md'), { outDir: join(folder, 'out') })
}

const CUSTOM_SLIDE = createArticle('Text.\n\n<!-- slide: file a.slide.md -->')

it.each<[name: string, file: string, others: Record<string, string>]>([
  ['an article', 'talk.md', {}],
  ['an included article', 'part.md', { 'talk.md': createArticle('<!--@include: ./part.md-->') }],
  ['a code snippet', 'a.py', { 'talk.md': createArticle('<<< ./a.py') }],
  ['a bibliography', 'a.bib', { 'talk.md': createArticle('See [@frog].', 'bibliography: a.bib') }],
  ['a drawing', 'a.drawing.svg', { 'talk.md': createArticle('![A frog](a.drawing.svg)') }],
  ['a manifest', 'a.yaml', { 'talk.md': createArticle('```scene\nkubectl apply -f a.yaml\n```') }],
  ['a custom slide', 'a.slide.md', { 'talk.md': CUSTOM_SLIDE }],
  ["a custom slide's snippet", 'a.py', { 'talk.md': CUSTOM_SLIDE, 'a.slide.md': '# A\n\n<<< ./a.py\n' }],
])('stops at an invalid byte in %s, and names its file and line', async (_, file, others) => {
  const outcome = await compileFiles({ ...others, [file]: toLatin1('#\n# été\n') }).catch(formatError)

  expect(outcome).toContain(`${file}:2: error: unsupported text encoding. Save the file as UTF-8`)
})

it('reads an included file in UTF-16', async () => {
  const code = Buffer.from('\uFEFFprint("été")\n', 'utf16le')
  const { entry } = await compileFiles({ 'talk.md': createArticle('<<< ./a.py'), 'a.py': code })

  expect(readFileSync(entry, 'utf8')).toContain('print("été")')
})

it('publishes a download in any encoding, unless it has to be checked as a document', async () => {
  const { warnings } = await compileFiles({
    'talk.md': createArticle('Get [data](a.csv) and [notes](a.md).', 'downloads: [a.csv, a.md]'),
    'a.csv': toLatin1('été'),
    'a.md': toLatin1('été'),
  })

  expect(warnings).toEqual([expect.stringMatching(/a\.md.*UTF-8/)])
})

it('holds back the translation of a draft that has invalid bytes', async () => {
  const folder = writeFiles({
    '1-a.md': createArticle('Text.'),
    '2-exam.md': toLatin1(createArticle('Été.', 'draft: true')),
    '2-exam.fr.md': createArticle('Private.'),
  })
  const { lessons } = await listLessons(['1-a.md', '2-exam.fr.md'].map(name => join(folder, name)))

  expect(lessons.map(({ article }) => basename(article))).toEqual(['1-a.md'])
})

it("doesn't ignore a parent folder's list of lessons that has invalid bytes", async () => {
  const folder = writeFiles({
    'index.md': toLatin1('---\ntitle: Été\nlessons: [week/1-a.md]\n---\n'),
    'week/1-a.md': createArticle('Text.'),
    'week/2-exam.md': createArticle('Private.'),
  })

  await expect(listLessons(['1-a.md', '2-exam.md'].map(name => join(folder, 'week', name)))).rejects.toThrow('UTF-8')
})
