import type { Chapter, LessonContents, SiteData } from '#client/site'
import type { Site, SiteDeck } from '../../src/site/site.ts'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { getDeckFolder } from '../../src/site/site.ts'
import { writeSharedFiles } from '../../src/site/write-shared-files.ts'

function createChapter(id: string, overrides: Partial<Chapter> = {}): Chapter {
  const sections = [{ id, title: id, slide: `${id}-slide` }]
  return { title: `On ${id}`, summary: '', minutes: 2, pdfPage: 3, sections, exercises: [], ...overrides }
}

const createDeck = (language: string, name?: string, folder = `${name}/`): SiteDeck => ({
  entry: '',
  language,
  title: `<${name ?? 'Caching'}> & ${language}`,
  ...(name && { lesson: { name, folder } }),
})

/** Writes the shared files next to stand-ins for the decks. Returns functions that read them. */
async function writeSite(
  options: Pick<Site, 'decks'> & Partial<Site>,
  lesson: Partial<LessonContents> = {},
  slides = '# Title\n',
) {
  const out = await mkdtemp(join(tmpdir(), 'podium-test-'))
  onTestFinished(() => rm(out, { recursive: true }))
  const entry = join(out, 'slides.md')
  const decks = options.decks.map(deck => ({ ...deck, entry }))
  const site = { address: undefined, notes: false, hasPlayground: false, playgrounds: [], ...options, decks }
  const files = decks.flatMap(deck =>
    ['index.html', 'cover.png', 'handout.pdf', 'read/index.html'].map(name => getDeckFolder(deck, site) + name),
  )
  const editorFiles = site.hasEditor ? ['desk/index.html', 'desk.html'] : []
  for (const name of ['play/index.html', ...editorFiles, ...files]) {
    await mkdir(dirname(join(out, name)), { recursive: true })
    await writeFile(join(out, name), '# Title\n')
  }
  await writeFile(entry, slides)
  const chapters = [createChapter('why'), createChapter('expiry')]
  const contents = decks.map(({ language, title }) => {
    return { lesson: '', folder: '', language, title, description: '', minutes: 4, chapters, passages: [], ...lesson }
  })
  await writeSharedFiles(out, site, contents)
  const read = (name: string) => readFile(join(out, name), 'utf8')
  const readJson = async <T>(name: string, pattern: RegExp) => JSON.parse(pattern.exec(await read(name))![1]!) as T
  return {
    read,
    readData: () => readJson<SiteData>('site.js', /PODIUM_SITE=(.*);\n/),
    readPrecached: (folder: string) => readJson<string[]>(`${folder}sw.js`, /^const files = (.*)/m),
  }
}

const listLinks = (html: string) => [...new Set(Array.from(html.matchAll(/<a [^>]*href="([^"]*)"/g), ([, url]) => url))]

it('gives an essay a home page next to its slides, without progress or exercises', async () => {
  const { read, readData, readPrecached } = await writeSite({ decks: [createDeck('en')] })
  expect(await read('index.html')).toBe('# Title\n')
  const home = await read('home.html')
  expect(home).toContain('<h1>&lt;Caching&gt; &amp; en</h1>')
  expect(listLinks(home)).toEqual([
    'home.html',
    'read/',
    './',
    'slides.pdf',
    'read/#expiry',
    './#/expiry-slide',
    'slides.pdf#page=3',
    'handout.pdf',
  ])
  expect(home).not.toMatch(/https?:|class="(?:score|credit)"/)
  expect((await readData()).translations).toMatchObject([{ hasProgress: false }])
  const precached = await readPrecached('')
  expect(precached).toEqual(expect.arrayContaining(['./', 'home.html', 'site.js', 'search.json']))
  expect(precached.filter(name => /^(?:read|play)\/|\.pdf$/.test(name))).toEqual([])
})

it('shows the cover’s credit as text, below the author of an adapted talk', async () => {
  const slides = '---\nauthor: Jo Pond\ncredit: Based on <Frogs>\n---\n\n# Title\n'
  const { read } = await writeSite({ decks: [createDeck('en')] }, {}, slides)

  expect(await read('home.html')).toContain('Jo Pond</p>\n<p class="credit">Based on &lt;Frogs&gt;</p>')
})

it('shows each language at the root, with its exercises and further study', async () => {
  const exercises = [{ id: 'typo', title: 'A typo', section: 'why' }]
  const chapters = [createChapter('why', { exercises }), createChapter('appendix', { isExtra: true })]
  const cover = '<svg data-night-crop="0 0 630 456" viewBox="0 0 980 552"><path/></svg>'
  const decks = [createDeck('en'), createDeck('fr')]
  const { read } = await writeSite({ decks, hasPlayground: true }, { chapters, cover })
  const [, english, french] = (await read('index.html')).split('<main')
  expect(english).toContain('2 minutes, 1 exercise<')
  expect(english).toMatch(/Further study[\s\S]*On appendix/)
  expect(english).toContain('aria-hidden="true"><path/></svg>')
  expect(listLinks(french!)).toEqual(
    expect.arrayContaining(['fr/', 'fr/read/#appendix', 'play/fr.html#task/typo', 'play/fr.html#sheet']),
  )
})

it.each([
  ['one deck', { decks: [createDeck('fr')] }, 'home.html'],
  ['two languages', { decks: [createDeck('en'), createDeck('fr')] }, 'index.html'],
  ['a course', { decks: [createDeck('fr', 'images')], course: [{ language: 'fr', title: 'Web' }] }, 'index.html'],
])('links to the web editor only if a site of %s has it', async (_, options, home) => {
  const withEditor = await writeSite({ ...options, hasEditor: true })
  expect(listLinks(await withEditor.read(home))).toContain('desk/?lang=fr')
  expect((await withEditor.readPrecached('')).filter(name => name.startsWith('desk'))).toEqual([])

  const { read } = await writeSite(options)
  for (const name of [home, '404.html', 'sw.js', 'site.js']) expect(await read(name), name).not.toMatch(/\bdesk[./]/)
})

it('lists a course’s lessons in each language, and precaches only one lesson per worker', async () => {
  const { read, readData, readPrecached } = await writeSite({
    decks: [createDeck('en', 'images'), createDeck('en', 'caching'), createDeck('fr', 'caching', 'caching.fr/')],
    course: [
      { language: 'en', title: 'Web services' },
      { language: 'fr', title: 'Services web' },
    ],
  })
  expect((await readData()).translations.map(({ units }) => units.map(({ folder }) => folder))).toEqual([
    ['images/', 'caching/'],
    ['images/', 'caching.fr/'],
  ])
  expect(await read('index.html')).toContain('2 lessons, 8 minutes<')
  expect(listLinks(await read('read/index.html'))).toEqual(['../images/read/'])
  expect(await readPrecached('caching/')).toEqual(['./', '../site.js', '../search.json'])
  expect(await readPrecached('caching/read/')).toEqual(['./', '../../site.js', '../../search.json'])
  expect((await readPrecached('')).filter(name => /^(?!assets|\.).*\//.test(name))).toEqual([])
})

it('counts an exercise once if two lessons offer it', async () => {
  const chapters = [createChapter('why', { exercises: [{ id: 'typo', title: 'A typo', section: 'why' }] })]
  const decks = [createDeck('en', 'morning'), createDeck('en', 'evening')]
  const course = [{ language: 'en', title: 'Kubernetes' }]
  const { readData } = await writeSite({ decks, course, hasPlayground: true }, { chapters })
  expect((await readData()).translations[0]!.units.map(({ exercises }) => exercises.length)).toEqual([1, 0])
})
