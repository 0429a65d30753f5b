// @module-tag slow
/** The privacy matrix of courses: every way to hold a file back × every way to name it. Private text starts with `ZQ`. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { BLOCK_MARKERS, fill } from '../../../compiler/test/helpers/private-content.ts'
import { compileCourse } from '../../src/course/compile-course.ts'
import { listLessons } from '../../src/course/list-lessons.ts'
import { createProject } from '../run-podium.ts'

type Files = Record<string, string>

const createLesson = (body = 'Text.', frontmatter = 'lang: en') => `---\n${frontmatter}\n---\n\n## Start\n\n${body}\n`
const createOutline = (source: string) => `---\nsource: ${source}\n---\n\n## Start\n\n<!-- from: "Text." -->\n`
const createNotebook = (source: string, metadata = {}) =>
  JSON.stringify({ nbformat: 4, metadata: {}, cells: [{ cell_type: 'markdown', metadata, source }] })
const hide = (text: string) => `Text.\n\n## Answers\n\n<!-- slide: hide -->\n\n${text}`
const SOLUTIONS = '# ZQ solutions\n\nZQ is the answer.\n'
const DRAFT = createLesson('ZQ exam.', 'draft: true')

/** `pattern` stands for a shell pattern. */
async function select(files: Files, pattern = /\.\w+$/) {
  const folder = createProject({ '0-a.md': createLesson(), ...files })
  if ('4-exam.docx' in files)
    writeFileSync(join(folder, '4-exam.docx'), readFileSync('tests/fixtures/word/private.docx'))
  const paths = readdirSync(folder).flatMap(name => (pattern.test(name) ? join(folder, name) : []))
  const { lessons, reportIncludes, ...course } = await listLessons(paths)
  const problems = [...(await reportIncludes()).problems, ...course.problems]
  const format = (severity: string) =>
    problems.flatMap(one => (one.severity === severity ? `${basename(one.file!)}:${one.line} ${one.code}` : []))
  return {
    published: lessons.map(({ article }) => basename(article)).filter(name => name !== '0-a.md'),
    warnings: format('warning'),
    notices: format('notice'),
  }
}

const INCLUDES = [
  '{{#include solutions.md}}',
  '{{#include ./Solutions.MD:2:9}}',
  '{{ #include solutions.md }}',
  '<<< @/solutions.md#part',
  '<!--@include: ./solutions.md-->',
  '@[code](solutions.md)',
  '--8<-- "solutions.md"',
  '{! solutions.md !}',
  '{* solutions.md *}',
  '[!INCLUDE [answers](solutions.md)]',
  '[!code-md[](solutions.md)]',
  ':::code language="md" source="solutions.md":::',
  '[import](solutions.md)',
  '!!!include(solutions.md)!!!',
  '@import "solutions.md"',
  "@@include('solutions.md')",
  '!include solutions.md',
  '{% include_relative solutions.md %}',
  '{%- include "solutions.md" -%}',
  '{{< include solutions.md >}}',
  '{{% answers\n  file="solutions.md" %}}',
  '{{ include(path="solutions.md") }}',
  '::md{file="solutions.md"}',
  '![[solutions]]',
  '![[solutions#Part|Answers]]',
  "import Answers from './solutions.md'\n\n<Answers />",
  '```md\n{{#include solutions.md}}\n```',
  '```{include} solutions.md\n```',
  '```{r, child="solutions.md"}\n```',
  "[answers](solutions.md ':include')",
  '{{#include parts/all.md}}',
]

describe('a file that an include names', () => {
  const others = { 'solutions.md': SOLUTIONS, 'parts/all.md': '%% {{#include ../solutions.md}} %%' }

  it.each(INCLUDES)('is a leak if the include is hidden and a shell pattern names the file: %j', async include => {
    for (const text of [`<!-- ${include} -->`, `%%\n${include}\n%%`, `{{/* ${include} */}}`]) {
      const lesson = `\uFEFF${createLesson(text).replaceAll('\n', '\r\n')}`
      const { warnings } = await select({ '1-lab.md': lesson, ...others })
      expect.soft(warnings, text).toEqual([expect.stringMatching(/^1-lab\.md:\d+ not-hidden$/)])
    }
  })

  it.each(Object.entries(BLOCK_MARKERS))(
    'is in no deck, and is a leak as a lesson, under %s',
    async (_, { template, isNote }) => {
      const lesson = (name: string) => createLesson(`Text.\n\n${fill(template, `{{#include ${name}}}`)}`)
      const folder = createProject({
        'index.md': '---\nlessons: [1-lab.md]\n---\n',
        '1-lab.md': lesson('solutions.md'),
        'solutions.md': SOLUTIONS,
      })
      const { decks } = await compileCourse([folder], { outDir: join(folder, 'out'), check: true })
      expect(decks.map(({ lesson }) => lesson.folder)).toEqual(['lab/'])
      if (!isNote) expect(decks[0]!.text).not.toContain('ZQ')
      expect(await select({ '1-lab.md': lesson('2-solutions.md'), '2-solutions.md': SOLUTIONS })).toMatchObject({
        published: ['1-lab.md', '2-solutions.md'],
        warnings: [expect.stringMatching(/^1-lab\.md:\d+ not-hidden$/)],
      })
    },
  )

  it.each<[string, Files]>([
    ['a draft', { '1-lab.md': createLesson('{{#include solutions.md}}', 'draft: true') }],
    ['an invalid draft', { '1-lab.md': createLesson('{{#include solutions.md}}', 'draft: true\ntags: [') }],
    ['a renamed lesson', { '_1-lab.md': createLesson(hide('{{#include solutions.md}}')) }],
    ['a skipped cell', { '_1-lab.ipynb': createNotebook('{% include "solutions.md" %}', { tags: ['solution'] }) }],
  ])('is a leak as a lesson, if the include is in %s', async (_, files) => {
    const { warnings } = await select({ ...files, 'solutions.md': SOLUTIONS })
    expect(warnings).toEqual([expect.stringMatching(/1-lab\.\w+:\w+ not-hidden$/)])
  })

  it.each([
    'See [the glossary](glossary.md), and [Input](glossary.md).',
    'Your files include glossary.md. Import glossary.md too.',
    '[Terms]({{< ref "glossary.md" >}}) and [more]({% link glossary.md %})',
    '<!-- TODO: include a link to glossary.md -->',
    'See [[glossary]].',
  ])('is not one that is only mentioned: %j', async text => {
    expect(await select({ '1-lab.md': createLesson(text), 'glossary.md': createLesson() })).toEqual({
      published: ['1-lab.md', 'glossary.md'],
      warnings: [],
      notices: [],
    })
  })
})

describe('a lesson that is held back', () => {
  const VERSIONS = {
    '4-exam.docx': '',
    '4-Exam.ipynb': createNotebook('ZQ'),
    '4-exam.fr.md': 'ZQ',
    '4-examen.de.md': 'ZQ',
    '4-exam (1).qmd': 'ZQ',
    '4-exam.nbconvert.ipynb': createNotebook('ZQ'),
    '4-exam.outline.md': createOutline('4-exam.md'),
    'exam.mdx': 'ZQ',
  }

  it.each<Files>([{ '4-exam.md': DRAFT }, { '_4-exam.md': 'ZQ' }, { '.4-exam.md': 'ZQ' }, { '_4-exam.rmd': 'ZQ' }])(
    'takes its translations, copies and outlines along, whatever is listed: %j',
    async file => {
      const files = { ...file, ...VERSIONS }
      for (const pattern of [undefined, /^[^.].*\.md$/, /^0|\.(?:docx|ipynb|fr\.md)$/])
        expect.soft((await select(files, pattern)).published, String(pattern)).toEqual([])
    },
  )

  it.each<[string, Files]>([
    ['an old version', { '_1-lab.md': 'Old.' }],
    ['an archived version', { 'old/1-lab.md': DRAFT }],
    ['lock files', { '~$1-lab.docx': '', '._1-lab.qmd': '' }],
    ['a renamed translation', { '_1-lab.de.md': 'Text.' }],
    ['a renamed outline', { '_1-lab.outline.md': createOutline('1-lab.md') }],
    ['a part', { '_lab.qmd': 'Text.', '1-lab.md': createLesson('{{#include _lab.qmd}}') }],
  ])('is not %s', async (_, files) => {
    const { published, warnings } = await select({ '1-lab.md': createLesson(), '1-lab.fr.md': 'Texte.', ...files })
    expect({ published, warnings }).toEqual({ published: ['1-lab.md', '1-lab.fr.md'], warnings: [] })
  })

  it.each<[string, Files, string[]]>([
    ['{{#include 4-exam.md}}', {}, ['1-lab.md:7 draft-included']],
    ['```md\n{{#include 4-exam.md}}\n```', {}, ['1-lab.md:7 draft-included']],
    ['{{#include 4-exam.fr.md}}', { '4-exam.fr.md': 'ZQ' }, ['1-lab.md:7 draft-included']],
    ['{{#include _a.md}}', { '_a.md': '![[exams/b]]', 'exams/b.md': DRAFT }, ['1-lab.md:7 draft-included']],
    ['{{#include 4-exam.md}}', { '1-lab.outline.md': createOutline('1-lab.md') }, ['1-lab.md:7 draft-included']],
    [hide('{{#include 4-exam.md}}'), {}, []],
    ['{{#include 0-a.md}}', {}, []],
    ['Write `{{#include 0-a.md}}`.', {}, []],
  ])('gets a warning where public text includes it: %j', async (text, files, warnings) => {
    expect((await select({ '1-lab.md': createLesson(text), '4-exam.md': DRAFT, ...files })).warnings).toEqual(warnings)
  })
})

it('publishes a lesson whose name also occurs in a subfolder', async () => {
  const files = { '1-lab.en.md': 'Text.', '1-lab.fr.md': 'Texte.', 'solutions/1-lab.md': 'ZQ' }
  expect((await select(files)).published).toEqual(['1-lab.en.md', '1-lab.fr.md'])
})

describe('a draft marker', () => {
  it.each([
    ...['Draft: true', 'draft:true', 'title: A\ndraft:true', 'DRAFT : Yes', 'draft = true', 'draft: 1'].map(line =>
      createLesson('ZQ', line),
    ),
    ...['published: 0', 'Published: False # soon', '"published": "no"', 'published:false'].map(line =>
      createLesson('ZQ', line),
    ),
    '\uFEFF---\r\ndraft:true\r\n---\r\n\r\nZQ',
    '+++\nDraft = true\n+++\n\nZQ',
    'draft: true\n\n# ZQ',
    '—\ntitle: A\ndraft: true\n—\n\nZQ',
  ])('holds a file back: %j', async text => {
    expect(await select({ '1-exam.md': text, '1-exam.fr.md': 'ZQ' })).toMatchObject({ published: [], warnings: [] })
  })

  it.each([
    'darft: true',
    'drafts: yes',
    'is_draft: true',
    'status: draft',
    'private: true',
    'publish: false',
    'publised: false',
    'published: flase',
    'params:\n  draft: true',
  ])('gets a warning for %j', async line => {
    expect(await select({ '1-exam.md': createLesson('Text.', `title: A\n${line}`) })).toMatchObject({
      published: ['1-exam.md'],
      warnings: [`1-exam.md:${2 + line.split('\n').length} draft-marker`],
    })
  })

  it.each([
    ...['published: 2026-01-05', 'published: 2026', 'published: May 2026', 'published: true', 'Draft: false'].map(
      line => createLesson('Text.', line),
    ),
    ...['# draft: true', 'raft: true', 'publisher: Nature', 'status: final'].map(line =>
      createLesson('Text.', `title: A\n${line}`),
    ),
    createLesson('```yaml\ndraft: true\n```'),
    createLesson('Write draft: true\n\n    draft: true'),
  ])('is not %j', async text => {
    expect(await select({ '1-a2.md': text })).toEqual({ published: ['1-a2.md'], warnings: [], notices: [] })
  })
})
