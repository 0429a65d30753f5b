import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative, sep, win32 } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { compileArticle } from '../../src/deck/compile.ts'
import { hasKnownInputs } from '../../src/site/deck-inputs.ts'
import { formatSpecifier, listStubs, readStubTargets } from '../../src/slidev/stubs.ts'

const ARTICLE = '# Talk\n\n## One\n\nText.\n\n'
const INCLUDE = '<!-- slide: file a.slide.md -->\n'
const ROOT_SLIDE = '---\nslidevRoot: true\n---\n\n# Mine\n'
const STUBS = ['components/MyBadge.ts', 'layouts/boxed.ts', 'style.ts', 'global-top.ts']
const RE_COPY_PATH = /own\/[^#]+/

let folder: string

function write(files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
}

const read = (name: string) => readFileSync(join(folder, name), 'utf8')
const getOutDir = () => join(folder, 'decks')
const compile = (name = 'talk.md') => compileArticle(join(folder, name), { outDir: getOutDir() })
const listStubNames = () => listStubs(getOutDir()).map(path => relative(getOutDir(), path).replaceAll(sep, '/'))

beforeEach(() => {
  folder = realpathSync.native(mkdtempSync(join(tmpdir(), 'podium-slidev-root-')))
  write({
    'talk.md': ARTICLE + INCLUDE,
    'a.slide.md': ROOT_SLIDE,
    'components/ui/my-badge.vue': 'badge',
    'components/draft.md': 'draft',
    'layouts/boxed.vue': 'layout',
    'style.css': 'style',
    'global-top.vue': 'top',
  })
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

it('loads the files of a root, and keeps its lesson out of the cache', async () => {
  write({ 'a.slide.md': `\uFEFF${ROOT_SLIDE.replaceAll('\n', '\r\n')}` })
  const deck = await compile()
  expect(listStubNames()).toEqual(STUBS)
  expect(readStubTargets(getOutDir())).toEqual(['badge', 'layout', 'style', 'top'])
  expect(await hasKnownInputs(deck)).toBe(false)
})

it.each<[string, Record<string, string>]>([
  ['the key is in the article', { 'talk.md': `---\nslidevRoot: true\n---\n${ARTICLE}${INCLUDE}`, 'a.slide.md': '# A' }],
  ['the slide is not included', { 'talk.md': ARTICLE }],
  ['the slide is hidden', { 'a.slide.md': '---\nslidevRoot: true\nhide: true\n---\n\n# A\n\n---\n\n# B\n' }],
  ['its section is hidden', { 'talk.md': `${ARTICLE}## Two\n\n<!-- slide: hide -->\n\nText.\n\n${INCLUDE}` }],
  [
    'it is in a hidden range',
    { 'talk.md': `${ARTICLE}<!-- slide: hide start -->\n\n${INCLUDE}\n<!-- slide: hide end -->\n` },
  ],
])('loads nothing if %s', async (_, files) => {
  write(files)
  await compile()
  expect(listStubNames()).toEqual([])
})

it('keeps a key that a root names, in all custom slides, only while the deck has that root', async () => {
  write({
    'talk.md': `${ARTICLE}<!-- slide: file b.slide.md -->\n\n${INCLUDE}`,
    'b.slide.md': '---\nteam: blue\n---\n\n# B\n',
    'global-top.vue': '<template>{{ $nav.currentSlideRoute.meta.slide.frontmatter.team }}</template>',
  })
  await compile()
  expect(read('decks/own/b.slide.md')).toContain('blue')

  write({ 'a.slide.md': '# A\n' })
  await compile()
  expect(read('decks/own/b.slide.md')).not.toContain('blue')
})

it('removes stale stubs, but neither replaces nor removes a file of the user', async () => {
  await compile()
  const edited = read('decks/style.ts').replace('style.css', 'other.css')
  write({ 'decks/style.ts': edited, 'decks/components/Mine.ts': 'mine' })
  await expect(compile()).rejects.toThrow('style.ts: refusing to overwrite')

  write({ 'talk.md': ARTICLE })
  await compile()
  expect(listStubNames()).toEqual([])
  expect(existsSync(join(getOutDir(), 'layouts'))).toBe(false)
  expect([read('decks/style.ts'), read('decks/components/Mine.ts')]).toEqual([edited, 'mine'])
})

it.each([
  ['talk.md', 'plain.md'],
  ['plain.md', 'talk.md'],
])('refuses to share the output folder of %s with %s', async (first, second) => {
  write({ 'plain.md': ARTICLE })
  await compile(first)
  const stubs = listStubNames()
  await expect(compile(second)).rejects.toThrow(`${first} doesn't have the same slidevRoot`)
  expect(listStubNames()).toEqual(stubs)
})

it('lets decks with the same root share a folder', async () => {
  write({ 'talk.fr.md': ARTICLE + INCLUDE })
  await compile()
  write({ 'components/card/index.vue': 'card' })
  await compile('talk.fr.md')
  expect(listStubNames()).toEqual(['components/Card.ts', ...STUBS])
})

it('keeps apart the custom slides of two translations that have the same name', async () => {
  const languages = ['en', 'fr']
  for (const language of languages) {
    write({
      [`${language}.md`]: `${ARTICLE}<!-- slide: file ${language}/lab.slide.md -->\n`,
      [`${language}/lab.slide.md`]: language,
    })
    await compile(`${language}.md`)
  }

  const copies = languages.map(language => RE_COPY_PATH.exec(read(`decks/${language}.md`))![0])
  expect(copies.map(copy => read(`decks/${copy}`))).toEqual(languages)
})

it('applies the styles of every root, and warns about a name that is taken', async () => {
  write({
    'talk.md': `${ARTICLE}${INCLUDE}\n<!-- slide: file more/b.slide.md -->\n`,
    'more/b.slide.md': ROOT_SLIDE,
    'more/components/Link.vue': 'link',
    'more/components/MyBadge.vue': 'second badge',
    'more/style.css': 'second style',
  })
  const { warnings } = await compile()
  expect(warnings).toEqual([
    expect.stringContaining('ignored, because a built-in component has the same name'),
    expect.stringContaining('my-badge.vue has the same name'),
  ])
  expect(readStubTargets(getOutDir())).toEqual(['badge', 'layout', 'style', 'second style', 'top'])
})

it.each([
  ['C:\\my blog\\A.vue', '"../my blog/A.vue"'],
  ['C:\\deck\\parts\\A.vue', '"./parts/A.vue"'],
  ['D:\\blog\\A.vue', '"D:/blog/A.vue"'],
])('imports %s on Windows', (file, specifier) => {
  expect(formatSpecifier('C:\\deck', file, win32)).toBe(specifier)
})
