import type { Site, SiteDeck } from '../../src/site/site.ts'
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { afterEach, expect, it, vi } from 'vitest'
import { hashContent } from '#base/cache'
import { cacheFolder } from '#base/paths'
import { compile } from '#compiler'
import { logWarning } from '../../src/log/log.ts'
import { runCachedStep } from '../../src/site/cached-step.ts'
import { readDeckInputs } from '../../src/site/deck-inputs.ts'
import { createProject } from '../run-podium.ts'

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

/** Its build publishes the article as it is at that moment, as the reading view does. */
function createDeck() {
  const folder = createProject({ 'a.md': 'Public', 'deck/a.md': compile('# A', { file: 'a.md' }).text })
  const path = join(folder, 'a.md')
  const deck: SiteDeck = { entry: join(folder, 'deck/a.md'), path, language: 'en', title: 'A', dependencies: [] }
  const out = join(folder, 'pages')

  async function publish(whileBuilding = () => {}) {
    const { pages, areUnchanged } = (await readDeckInputs(deck, { decks: [deck] } as Site))!
    let isBuilt = false
    async function build(draft: string) {
      isBuilt = true
      whileBuilding()
      writeFileSync(join(draft, 'index.html'), readFileSync(path))
    }

    await runCachedStep(deck, { name: 'pages', inputs: pages, areInputsUnchanged: areUnchanged, build }, out)
    return { isBuilt, text: readFileSync(join(out, 'index.html'), 'utf8') }
  }
  return { folder, path, publish }
}

it('builds an unchanged deck once', async () => {
  const { publish } = createDeck()
  expect(await publish()).toEqual({ isBuilt: true, text: 'Public' })
  expect(await publish()).toEqual({ isBuilt: false, text: 'Public' })
})

it('reuses a build during which Slidev wrote its own files next to the deck', async () => {
  const { folder, publish } = createDeck()
  const generated = join(folder, 'deck/generated.ts')
  await publish(() => writeFileSync(generated, ''))
  rmSync(generated)
  expect((await publish()).isBuilt).toBe(false)
})

it("doesn't publish text again that was saved during a build and then removed", async () => {
  const { path, publish } = createDeck()
  await publish(() => writeFileSync(path, 'Secret'))
  writeFileSync(path, 'Public')
  expect((await publish()).text).toBe('Public')
})

it('repeats a build during which a file was saved and then restored', async () => {
  const { path, publish } = createDeck()
  const { ctimeMs } = statSync(path)
  await publish(() => {
    // The file system's clock is coarse.
    while (statSync(path).ctimeMs === ctimeMs) writeFileSync(path, 'Public')
  })
  expect((await publish()).isBuilt).toBe(true)
})

it.skipIf(process.platform === 'win32')('lets no other user read a cached build (needs POSIX modes)', async () => {
  const { path, publish } = createDeck()
  await publish()
  const entry = join(cacheFolder, 'builds/decks', `${hashContent(path)}-pages`)
  expect(readdirSync(entry).map(name => statSync(join(entry, name)).mode & 0o077)).toEqual([0])
})

it.each(['files/index.html', 'step.json'])('repeats a build whose %s was deleted from the cache', async file => {
  const { path, publish } = createDeck()
  await publish()
  const entry = join(cacheFolder, 'builds/decks', `${hashContent(path)}-pages`)
  rmSync(join(entry, readdirSync(entry)[0]!, file))

  expect((await publish()).isBuilt).toBe(true)
  expect((await publish()).isBuilt).toBe(false)
})

it('repeats a build that printed a warning', async () => {
  vi.spyOn(console, 'warn').mockImplementation(() => {})
  const { publish } = createDeck()
  await publish(() => logWarning('the font is not installed'))
  expect((await publish()).isBuilt).toBe(true)
})

it.runIf(process.platform === 'linux')('builds a deck again after a font is installed (needs Linux)', async () => {
  const { folder, publish } = createDeck()
  vi.stubEnv('XDG_DATA_HOME', folder)
  await publish()
  mkdirSync(join(folder, 'fonts'))
  expect((await publish()).isBuilt).toBe(true)
})
