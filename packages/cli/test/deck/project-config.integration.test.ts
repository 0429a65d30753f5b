import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it, onTestFinished, vi } from 'vitest'
import { loadProject } from '../../src/deck/project-config.ts'
import { withDecks } from '../../src/deck/with-decks.ts'
import { createProject, readProject, runPodium } from '../run-podium.ts'

const ARTICLE = '# Ponds\n\n## Frogs\n\nThey jump.\n\n## Newts\n\nThey swim.\n'
const createConfig = (...decks: string[]) =>
  `import { defineDecks } from 'podium-slides'\n\nexport default defineDecks({ decks: [${decks.join(', ')}] })\n`
const createEntry = (article: string, language: string, rest = '') =>
  `{ article: '${article}', language: '${language}', output: 'out/${article}', ${rest} }`

function enterProject(files: Record<string, string>): string {
  const folder = createProject(files)
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(folder)
  onTestFinished(() => cwd.mockRestore())
  return folder
}

it('is used without an article, and for an article that it lists', () => {
  const config = createConfig(createEntry('a.md', 'de', 'slides: { frogs: { minutes: 7 }, toads: {} }'))
  const folder = createProject({ 'a.md': ARTICLE, 'deck.config.ts': config })
  for (const [command, output] of [
    ['deck', 'out/a.md'],
    ['deck ./a.md', 'decks/a.md'],
  ] as const) {
    const { status, stderr } = runPodium(command, folder)
    expect({ status, stderr }).toEqual({
      status: 0,
      stderr: expect.stringMatching(/^deck\.config\.ts: warning: toads/),
    })
    expect(readProject(folder)[output]).toMatch(/^lang: de$[\s\S]+^minutes: 7$/m)
  }
})

it('gives translations with the same file name separate decks', async () => {
  const config = createConfig(createEntry('en/a.md', 'en'), createEntry('fr/a.md', 'fr'))
  enterProject({ 'en/a.md': ARTICLE, 'fr/a.md': ARTICLE.replace('Ponds', 'Mares'), 'deck.config.ts': config })
  const work = vi.fn<Parameters<typeof withDecks>[1]>()
  await withDecks({}, work)
  const [decks] = work.mock.calls[0]!
  expect(decks.map(({ language, title }) => `${language} ${title}`)).toEqual(['en Ponds', 'fr Mares'])
  expect(decks[0]!.entry).not.toBe(decks[1]!.entry)
})

it('refuses to publish two decks under one language', async () => {
  enterProject({ 'deck.config.ts': createConfig(createEntry('a.md', 'en'), createEntry('b.md', 'en')) })
  await expect(withDecks({}, async () => {})).rejects.toThrow('several decks have the language "en"')
})

it('is read again after an edit', async () => {
  const folder = enterProject({ 'deck.config.ts': createConfig(createEntry('a.md', 'en')) })
  expect((await loadProject()).decks).toMatchObject([{ article: 'a.md' }])
  writeFileSync(join(folder, 'deck.config.ts'), createConfig(createEntry('b.md', 'en')))
  expect((await loadProject()).decks).toMatchObject([{ article: 'b.md' }])
})

it('is read again after an edit of a file that it imports', async () => {
  const createModule = (article: string) => `export const entry: object = ${createEntry(article, 'en')}\n`
  const folder = enterProject({
    'deck.config.ts': `import { entry } from './entry.ts'\n${createConfig('entry')}`,
    'entry.ts': createModule('a.md'),
  })
  expect((await loadProject()).decks).toMatchObject([{ article: 'a.md' }])
  writeFileSync(join(folder, 'entry.ts'), createModule('b.md'))
  expect((await loadProject()).decks).toMatchObject([{ article: 'b.md' }])
})

it.each([
  ['\nexport default {{', /^deck\.config\.ts:2: [^\n]+$/],
  ['export default {}', /^deck\.config\.ts: no decks found/],
  [createConfig(createEntry('a.md', 'en', 'slids: {}')), /^deck\.config\.ts: decks\.0: .*slids/],
  [createConfig(createEntry('a.md', 'en'), createEntry('./a.md', 'fr')), /two decks have the article/],
])('reports an invalid config in one line: %j', async (config, message) => {
  enterProject({ 'deck.config.ts': config })
  await expect(loadProject()).rejects.toThrow(message)
})

it('names the imported file that has a syntax error', async () => {
  enterProject({ 'deck.config.ts': "import './parts/entry.ts'\n", 'parts/entry.ts': "\nexport const name = 'Ponds\n" })
  await expect(loadProject()).rejects.toThrow(/^parts[/\\]entry\.ts:2: [^\n]+$/)
})
