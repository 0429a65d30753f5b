import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { compileCourse } from '../../src/course/compile-course.ts'
import { parseLessonName } from '../../src/course/lesson-name.ts'
import { formatError } from '../../src/log/format-error.ts'
import { hasKnownInputs } from '../../src/site/deck-inputs.ts'
import { createProject } from '../run-podium.ts'
import { pasteLessonList } from './paste-lesson-list.ts'

const createLesson = (title: string, body = 'Text.', frontmatter = 'lang: en') =>
  `---\n${frontmatter}\n---\n\n# ${title}\n\n## Start\n\n${body}\n`
const LOGO = '<svg xmlns="http://www.w3.org/2000/svg" width="20" height="10"><path d="M0 0h20v10H0z"/></svg>'

/** Without `names`, the folder is passed, with the list that Podium suggests. */
async function compileFolder(files: Record<string, string>, names?: string[]) {
  const folder = join(
    createProject(Object.fromEntries(Object.entries(files).map(([name, text]) => [`lessons/${name}`, text]))),
    'lessons',
  )
  if (!names) await pasteLessonList(folder)
  const compiled = await compileCourse(
    (names ?? ['']).map(name => join(folder, name)),
    { outDir: `${folder}-decks` },
  )
  return {
    ...compiled,
    folders: compiled.decks.map(({ lesson }) => lesson.folder),
    texts: compiled.decks.map(({ entry }) => readFileSync(entry, 'utf8')),
    messages: [...compiled.problems, ...compiled.decks.flatMap(deck => deck.problems)].map(
      ({ file, code }) => `${basename(file ?? '')} ${code}`,
    ),
  }
}

it.each([
  ['03-caching.md', 'caching', undefined],
  ['3. Load Balancing.docx', 'load-balancing', undefined],
  ['01.02-numpy_arrays.ipynb', 'numpy-arrays', undefined],
  ['03-caching.pt_BR.outline.md', 'caching', 'pt-BR'],
  ['04-Se\u0301curité.fr.md', 'securite', 'fr'],
  ['05-ネットワーク.md', 'ネットワーク', undefined],
  ['node.js.md', 'node-js', undefined],
  ['types.ts.md', 'types-ts', undefined],
  ['07.md', '07', undefined],
  ['1-a#b?c%.md', 'a-b-c', undefined],
])('publishes %s as %s', (file, name, language) => {
  expect(parseLessonName(file)).toMatchObject({ name, language })
})

describe('the lessons of a folder', () => {
  it('are sorted by number, each before its translation', async () => {
    const { folders, course } = await compileFolder({
      '10-logs.md': createLesson('Logs'),
      '2-cache.md': createLesson('Cache'),
      '2-cache.fr.md': '# Cache\n\nTexte.',
      '3-dns.en.md': createLesson('DNS'),
      '4-netz.md': createLesson('Netz', 'Text.', 'lang: de'),
    })
    expect(folders).toEqual(['cache/', 'cache.fr/', 'dns/', 'netz/', 'logs/'])
    expect(course).toMatchObject([{ language: 'en', title: 'lessons' }, { language: 'fr' }])
  })

  it('stay reachable if one is in another language and translated into the main one', async () => {
    const { course } = await compileFolder({
      '1-a.md': createLesson('A'),
      '2-netz.md': createLesson('Netz', 'Text.', 'lang: de'),
      '2-netz.en.md': createLesson('Network'),
    })
    expect(course.map(({ language }) => language)).toEqual(['en', 'de'])
  })

  it('leave out a file that only a draft includes', async () => {
    const { folders, messages } = await compileFolder({
      '1-a.md': createLesson('A'),
      '2-exam.md': createLesson('Exam', '{{#include questions.md}}', 'draft: true'),
      'questions.md': createLesson('Secret'),
    })
    expect(folders).toEqual(['a/'])
    expect(messages).toEqual(['2-exam.md lesson-skipped', 'questions.md lesson-skipped'])
  })

  it('are cached unless a custom slide imports a module, whose changes the cache would miss', async () => {
    const { decks } = await compileFolder({
      '1-a.md': createLesson('A', '<!-- slide: file plain.slide.md -->\n\nText.'),
      '2-b.md': createLesson('B', '<!-- slide: file counter.slide.md -->\n\nText.'),
      'plain.slide.md': '# Plain\n',
      'counter.slide.md': "<script setup>\nimport Counter from './Counter.vue'\n</script>\n\n<Counter />\n",
      'Counter.vue': '<template>1</template>\n',
    })
    expect(await Promise.all(decks.map(hasKnownInputs))).toEqual([true, false])
  })

  it('keep the order of the command line, which may come from a shell pattern', async () => {
    const files = {
      'b.md': createLesson('B'),
      'a.md': createLesson('A'),
      'exam.md': createLesson('Secret', 'Text.', 'draft: true'),
      '_index.md': createLesson('Secret'),
      'README.md': createLesson('Secret'),
    }
    const { folders, messages, course } = await compileFolder(files, Object.keys(files))
    expect(folders).toEqual(['b/', 'a/'])
    expect(course).toMatchObject([{ title: 'lessons' }])
    expect(messages).toEqual(['exam.md', '_index.md', 'README.md'].map(name => `${name} lesson-skipped`))
  })

  const DRAFT = createLesson('Secret', 'Text.', 'draft: true')
  const createOutline = (source: string) => `---\nsource: ${source}\n---\n\n## Start\n\n<!-- from: "Text." -->\n`
  const createNotebook = (...texts: string[]) =>
    JSON.stringify({
      nbformat: 4,
      metadata: {},
      cells: texts.map(source => ({ cell_type: 'markdown', metadata: {}, source })),
    })

  it.each<[string, Record<string, string>, string[]]>([
    ["Jekyll's draft", { '2-b.md': createLesson('Secret', 'Text.', 'published: false') }, ['2-b.md']],
    ['a draft notebook', { '2-b.ipynb': createNotebook('---\ndraft: true\n---', '# Secret') }, ['2-b.ipynb']],
    ["a draft's translation", { '2-b.md': DRAFT, '2-b.fr.md': '# Secret' }, ['2-b.fr.md', '2-b.md']],
    ["an English draft's translation", { '2-b.en.md': DRAFT, '2-b.fr.md': '# Secret' }, ['2-b.en.md', '2-b.fr.md']],
    ['a draft translation, but not its original', { '1-a.fr.md': DRAFT }, ['1-a.fr.md']],
    [
      'the outline of a draft in a subfolder',
      { 'exams/b.md': DRAFT, '2-b.outline.md': createOutline('exams/b.md') },
      ['2-b.outline.md'],
    ],
    [
      "the outline of a draft's translation",
      { '2-b.md': DRAFT, '2-b.fr.md': createLesson('Secret'), '2-b.fr.outline.md': createOutline('2-b.fr.md') },
      ['2-b.fr.outline.md', '2-b.md'],
    ],
  ])('leave out %s', async (_, files, skipped) => {
    const all = { '1-a.md': createLesson('A'), ...files }
    const { folders, messages, errors } = await compileFolder(all, Object.keys(all).sort())
    expect({ folders, errors }).toEqual({ folders: ['a/'], errors: [] })
    expect(messages).toEqual(skipped.map(name => `${name} lesson-skipped`))
  })

  it('leave out drafts, included files and files that are no lessons', async () => {
    const others = [
      'README.md',
      'readme.fr.md',
      'AGENTS.md',
      '_notes.md',
      '.hidden.md',
      '~$lesson.docx',
      'try.slide.md',
      'requirements.txt',
      '1-a.backup.md',
      'exams/final.md',
    ]
    const { folders, messages, errors } = await compileFolder({
      ...Object.fromEntries(others.map(name => [name, createLesson('Secret')])),
      '1-a.md': createLesson('A', '[Next](2-b.md)\n\n## Answers\n\n<!-- slide: hide -->\n\n{{#include answers.md}}'),
      '2-b.md': createLesson('B', 'Text.', 'draft: true'),
      '2-b.outline.md': '---\nsource: 2-b.md\n---\n\n## Start\n\n<!-- from: "Text." -->\n',
      'answers.md': 'It is 42.',
    })
    expect({ folders, errors }).toEqual({ folders: ['a/'], errors: [] })
    expect(messages).toEqual([
      ...['2-b.md', '2-b.outline.md', 'answers.md'].map(name => `${name} lesson-skipped`),
      '1-a.md broken-link',
    ])
  })

  it.each([
    [{ '1-intro.md': '# A', '2-Intro.md': '# B' }, /2-Intro\.md:1: error: .*1-intro\.md is also published as intro\//],
    [{ '1-play.md': '# A' }, /1-play\.md:1: error: the site uses play\/ itself/],
    [{ 'README.md': '# A' }, /no lessons to publish/],
    [
      { 'a.md': createLesson('A'), 'a.en.md': createLesson('A') },
      /a\.en\.md:1: error: .*a\.md has the same name and language/,
    ],
  ])('are refused if their names conflict, or there is none', async (files, message) => {
    const error = await compileFolder(files).then(
      ({ errors }) => errors[0],
      thrown => thrown,
    )
    expect(formatError(error)).toMatch(message)
  })
})

describe('a link to another lesson', () => {
  const CACHE = createLesson(
    'Cache',
    'Entries expire.\n\n## Durée de vie\n\nAn entry lives for an hour.\n\n## Exam\n\n<!-- slide: hide -->\n\nSecret.',
  )

  it('opens the slide from slides, and the passage from the reading view', async () => {
    const { decks, texts, messages } = await compileFolder({
      '1-a.md': createLesson(
        'A',
        '[One *hour*](./2%20cache.md#dur%C3%A9e-de-vie), [cache](<2 cache.html>) and [home](index.md).',
      ),
      '2 cache.md': CACHE,
      'index.md': '# Course',
    })
    expect(messages).toEqual([])
    expect(texts[0]).toContain('<a href="../cache/#/duree-de-vie">One')
    expect(Object.values(decks[0]!.lesson.links ?? {})).toEqual([
      '../cache/read/#dur%C3%A9e-de-vie',
      '../cache/read/',
      '../',
    ])
  })

  it("opens the outline's slide that cites the passage", async () => {
    const { decks, texts, folders } = await compileFolder({
      '1-a.md': createLesson('A', '[Lifetime](2-cache.md#durée-de-vie)'),
      '2-cache.md': CACHE,
      '2-cache.outline.md':
        '---\nsource: 2-cache.md\ndraft: true\npublished: false\n---\n\n## Entries expire\n\n<!-- from: "Entries expire." -->\n\n## It lives for an hour\n\n<!-- from: "An entry lives" -->\n',
    })
    expect(folders).toEqual(['a/', 'cache/'])
    expect(texts[0]).toContain('href="../cache/#/it-lives-for-an-hour"')
    expect(Object.values(decks[0]!.lesson.links ?? {})).toEqual(['../cache/read/#dur%C3%A9e-de-vie'])
  })

  it.each(['typo', 'exam'])('is only text, with a warning, if the lesson has no public heading %s', async anchor => {
    const { decks, texts } = await compileFolder({
      '1-a.md': createLesson('A', `[See](2-cache.md#${anchor})`),
      '2-cache.md': CACHE,
    })
    expect(decks[0]!.warnings).toEqual([
      expect.stringMatching(/1-a\.md:9: link to 2-cache\.md#\w+ leads to a missing heading/),
    ])
    expect(texts[0]).not.toContain('../cache')
    expect(decks[0]!.lesson.links).toEqual({})
  })
})

describe('index.md', () => {
  it('names the course, and gives lessons the author and branding that they lack', async () => {
    const { course, texts, messages } = await compileFolder({
      'index.md':
        '\uFEFF---\r\ntitle: Web services\r\nauthor: Department\r\nlogo: logo.svg\r\ncolor: "#a4123f"\r\n---\r\n',
      'index.fr.md': '---\ntitle: Services web\n---\n',
      'logo.svg': LOGO,
      'a.md': createLesson('A'),
      'a.fr.md': '# A\n\nTexte.',
      'b.md': createLesson('B', 'Text.', 'lang: en\nauthor: Guest\ncolor: "#005a9c"'),
    })
    expect(messages).toEqual([])
    expect(course).toMatchObject([
      { language: 'en', title: 'Web services', author: 'Department' },
      { language: 'fr', title: 'Services web', author: 'Department', entry: course[0]!.entry },
    ])
    const found = texts.map(text =>
      ['Department', 'Guest', '#a4123f', '#005a9c', 'logoShape'].filter(word => text.includes(word)),
    )
    expect(found).toEqual([
      ['Department', '#a4123f', 'logoShape'],
      ['Department', '#a4123f', 'logoShape'],
      ['Guest', '#005a9c', 'logoShape'],
    ])
  })

  it('gets one warning for a missing logo, and one for text that is not published', async () => {
    const { messages, course } = await compileFolder({
      'index.md': '---\nlogo: missing.png\n---\n\n# Ponds\n\nWelcome.\n',
      'a.md': createLesson('A'),
      'b.md': createLesson('B'),
    })
    expect(messages).toEqual(['index.md image-not-loaded', 'index.md course-index'])
    expect(course[0]!.title).toBe('Ponds')
  })
})
