import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { ARTICLE } from '../../compiler/test/helpers/outline-fixtures.ts'
import { createNotebook } from '../../formats/test/converters/helpers.ts'
import { compileArticle } from '../src/deck/compile.ts'
import { prepareDeckReading } from '../src/reading-view/prepare-from-deck.ts'
import { createProject, readProject, runPodium } from './run-podium.ts'

const createSvg = (width: number) => `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="300"/>`
const createOutline = (source: string, slides: string) => `---\nsource: ${source}\n---\n\n${slides}\n`
const SLIDE = '## Builds got faster\n<!-- from: "A clean build took" .. "After the change" -->\n\nFrom 18 to 6 minutes'
const FILES = {
  'builds.md': ARTICLE.replace('times.png', 'times.svg').replace('title:', 'lang: en\ntitle:'),
  'times.svg': createSvg(600),
}

it('writes a starting outline, and never overwrites it', () => {
  const folder = createProject(FILES)
  expect(runPodium('outline builds.md --minutes 20', folder)).toMatchObject({ status: 0, stderr: '' })
  expect(readProject(folder)['builds.outline.md']).toMatch(
    /^---\nsource: builds\.md\nminutes: 20\n[\s\S]*\(times\.svg\)/,
  )
  writeFileSync(join(folder, 'builds.outline.md'), 'Mine')
  expect(runPodium('outline builds.md', folder)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('already exists'),
  })
  expect(readProject(folder)).toEqual({ ...FILES, 'builds.outline.md': 'Mine' })
})

it('prints only the prompt to stdout, and writes nothing', () => {
  const folder = createProject(FILES)
  const { stdout, stderr } = runPodium('outline builds.md --prompt', folder)
  expect(stdout).toMatch(/^Write the slides for a 10-minute talk[\s\S]*A clean build took[\s\S]*front matter\.\n$/)
  expect(stderr).toContain('Save the answer as builds.outline.md')
  expect(readProject(folder)).toEqual(FILES)
})

it('gives codes, notices and slides as JSON', () => {
  const folder = createProject({
    ...FILES,
    'a.outline.md': createOutline('builds.md', SLIDE.replace('6 min', '5 min')),
    'b.outline.md': createOutline('gone.md', SLIDE),
  })
  const { problems, notices, decks } = JSON.parse(runPodium('check a.outline.md b.outline.md --json', folder).stdout)
  expect(problems).toMatchObject([
    { severity: 'warning', code: 'number-not-in-source', file: 'a.outline.md', line: 8 },
    { severity: 'error', code: 'source-not-found', file: 'b.outline.md', line: 2 },
  ])
  expect(notices).toEqual([{ code: 'figure-unused', file: 'builds.md', line: 15, message: 'no slide shows times.svg' }])
  expect(decks).toMatchObject([{ article: 'a.outline.md', source: 'builds.md' }])
  expect(decks[0].slideList[1]).toEqual({
    id: 'builds-got-faster',
    chapter: 'builds-got-faster',
    minutes: expect.any(Number),
    title: 'Builds got faster',
    line: 5,
    layout: 'statement',
    words: 8,
    cites: [{ first: 13, last: 17 }],
  })
})

it('reviews an outline, passes --strict with notices, and says that meaning is not checked', () => {
  const folder = createProject({ ...FILES, 'a.outline.md': createOutline('builds.md', SLIDE) })
  const { status, stdout } = runPodium('check a.outline.md --strict --review', folder)
  expect(status).toBe(0)
  expect(stdout).toContain('  From 18 to 6 minutes\n    | A clean build took 18 minutes')
  expect(stdout).toContain('Meaning is not checked')
})

it('watches the article, publishes only the images that slides show, and links the reading view both ways', async () => {
  const folder = createProject({
    '.git/HEAD': '',
    'posts/builds.md': `${FILES['builds.md']}\n![Other](other.svg)\n`,
    'posts/times.svg': createSvg(600),
    'posts/other.svg': createSvg(700),
    'talks/a.outline.md': createOutline('../posts/builds.md\npublishSource: true', `${SLIDE}\n\n![](times.svg)`),
  })
  const outDir = join(folder, 'out')
  const deck = await compileArticle(join(folder, 'talks/a.outline.md'), { outDir })
  expect(deck).toMatchObject({ warnings: [], notices: [] })
  expect(deck.dependencies).toContain(join(folder, 'posts/builds.md'))
  expect(Object.keys(readProject(outDir)).join()).toMatch(/^(?!.*other).*times-/)
  expect(readProject(outDir)['a.outline.md']).toContain('cites: [measurements]')
  const { reading, context } = await prepareDeckReading(deck)
  expect(reading.passages.map(({ id }) => [id, context.getSlideRoute(id)]).slice(1, 3)).toEqual([
    ['measurements', 'builds-got-faster'],
    ['lessons', undefined],
  ])
})

it('cites a notebook, and names places by heading', async () => {
  const folder = createProject({
    'a.outline.md': createOutline('ponds.ipynb', '## Frogs\n<!-- from: "Frogs live here" -->\n\nOf 12 toads'),
  })
  const source = '# Ponds\n\n## Frogs\n\nFrogs live here.\n\n## Toads\n\nWe saw 12 toads.'
  writeFileSync(join(folder, 'ponds.ipynb'), createNotebook([{ cell_type: 'markdown', metadata: {}, source }]))
  const { warnings } = await compileArticle(join(folder, 'a.outline.md'), { outDir: join(folder, 'out'), check: true })
  expect(warnings).toEqual([expect.stringContaining('unless you mean "We saw 12 toads." under "Toads"')])
})

it.each(['../outside.md', '.private/notes.md', 'secrets.md', 'data.json', 'a.outline.md', 'b.outline.md'])(
  'refuses %s as a source',
  async source => {
    const folder = createProject({
      'outside.md': ARTICLE,
      'talk/.git/HEAD': '',
      'talk/.private/notes.md': ARTICLE,
      'talk/secrets.md': ARTICLE,
      'talk/data.json': '{}',
      'talk/a.outline.md': createOutline(source, SLIDE),
      'talk/b.outline.md': createOutline('a.outline.md', SLIDE),
    })
    const compiling = compileArticle(join(folder, 'talk/a.outline.md'), { outDir: join(folder, 'out'), check: true })
    await expect(compiling).rejects.toMatchObject({ code: 'source-not-found' })
  },
)

it('shows an image from inside a notebook, by the name in the starting outline', async () => {
  const folder = createProject()
  const png = readFileSync(resolveProjectPath('tests/fixtures/articles/red.png'), 'base64')
  const source = '# Ponds\n\n## Frogs\n\nFrogs live here.\n\n![A frog](attachment:frog.png)'
  const cell = { cell_type: 'markdown', metadata: {}, source, attachments: { 'frog.png': { 'image/png': png } } }
  writeFileSync(join(folder, 'ponds.ipynb'), createNotebook([cell]))
  runPodium('outline ponds.ipynb', folder)
  expect(readProject(folder)['ponds.outline.md']).toContain('![A frog](ponds-1.png)')
  const { warnings } = await compileArticle(join(folder, 'ponds.outline.md'), { outDir: join(folder, 'out') })
  expect(warnings).toEqual([])
  expect(Object.keys(readProject(join(folder, 'out'))).join()).toContain('images/ponds-1-')
})
