import type { Site, SiteDeck } from '../../src/build/site/site.ts'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { afterEach, expect, it, vi } from 'vitest'
import { logWarning } from '../../src/build/log.ts'
import { copyCachedLesson } from '../../src/build/site/cached-lesson.ts'
import { createProject } from '../run-podium.ts'

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

/** Its build publishes the article as it is at that moment, as the reading view does. */
function createLesson() {
  const folder = createProject({ 'a.md': 'Public', 'deck/a.md': '# A' })
  const path = join(folder, 'a.md')
  const deck = { entry: join(folder, 'deck/a.md'), path, language: 'en' } as SiteDeck
  const out = { slides: join(folder, 'slides'), pages: join(folder, 'pages') }
  async function publish(whileBuilding = () => {}) {
    let isBuilt = false
    await copyCachedLesson(deck, {} as Site, out, async (_, { slides, pages }) => {
      isBuilt = true
      whileBuilding()
      for (const each of [slides, pages]) mkdirSync(each)
      writeFileSync(join(pages, 'index.html'), readFileSync(path))
      return {}
    })
    return { isBuilt, text: readFileSync(join(out.pages, 'index.html'), 'utf8') }
  }
  return { folder, path, publish }
}

it('builds an unchanged lesson once', async () => {
  const { publish } = createLesson()
  expect(await publish()).toEqual({ isBuilt: true, text: 'Public' })
  expect(await publish()).toEqual({ isBuilt: false, text: 'Public' })
})

it('reuses a build during which Slidev wrote its own files next to the deck', async () => {
  const { folder, publish } = createLesson()
  const generated = join(folder, 'deck/generated.ts')
  await publish(() => writeFileSync(generated, ''))
  rmSync(generated)
  expect((await publish()).isBuilt).toBe(false)
})

it("doesn't publish text again that was saved during a build and then removed", async () => {
  const { path, publish } = createLesson()
  await publish(() => writeFileSync(path, 'Secret'))
  writeFileSync(path, 'Public')
  expect((await publish()).text).toBe('Public')
})

it('repeats a build that printed a warning', async () => {
  vi.spyOn(console, 'warn').mockImplementation(() => {})
  const { publish } = createLesson()
  await publish(() => logWarning('the font is not installed'))
  expect((await publish()).isBuilt).toBe(true)
})

it.runIf(process.platform === 'linux')('builds a lesson again after a font is installed (needs Linux)', async () => {
  const { folder, publish } = createLesson()
  vi.stubEnv('XDG_DATA_HOME', folder)
  await publish()
  mkdirSync(join(folder, 'fonts'))
  expect((await publish()).isBuilt).toBe(true)
})
