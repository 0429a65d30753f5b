import type { Project } from '../../packages/cli/src/deck/project-config.ts'
import { appendFileSync, existsSync, readdirSync, utimesSync } from 'node:fs'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { listFilesRecursively } from '#base/cache'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { loadProject, selectDecks } from '../../packages/cli/src/deck/project-config.ts'
import { createProjectCompiler } from '../../packages/cli/src/project-compiler.ts'
import { createClone, runNode } from '../talk/create-clone.ts'
import { getArticlePath, SMALL_TALK_FILES } from '../talk/small-talk.ts'

/** A cold compile takes a few seconds, or a minute on a busy machine. */
const TIMEOUT_MS = 300_000

let folder: string
let project: Project
let threads = 0
const createCompiler = (downloadImages = false) =>
  createProjectCompiler(project, selectDecks(project, 'en')[0]!, { short: true, outDir: folder, downloadImages })
    .compile
const count = () => threads++
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'talk-'))
  const root = join(folder, 'project')
  for (const [path, text] of Object.entries(SMALL_TALK_FILES)) {
    await mkdir(dirname(join(root, path)), { recursive: true })
    await writeFile(join(root, path), text)
  }

  // The worker loads the project of the working directory.
  process.chdir(root)
  project = await loadProject()
  process.on('worker', count)
})
beforeEach(() => {
  threads = 0
})
afterAll(async () => {
  process.off('worker', count)
  process.chdir(projectRoot)
  await rm(folder, { recursive: true })
})

it(
  'reuses the worker and recompiles only the deck whose article was saved',
  async () => {
    const [english, french] = ['slides.short.md', 'slides.fr.short.md'].map(name => join(folder, name)) as [
      string,
      string,
    ]
    const [englishArticle, frenchArticle] = ['en', 'fr'].map(language => selectDecks(project, language)[0]!.path) as [
      string,
      string,
    ]
    const again = vi.fn()
    const compile = createCompiler()

    await compile([], again)
    expect([english, french].map(existsSync)).toEqual([true, false])
    const deck = await readFile(english, 'utf8')
    await compile([], again)
    expect(existsSync(french)).toBe(true)

    // The worker's console writes to this thread's stderr.
    const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    onTestFinished(() => stderr.mockRestore())
    again.mockClear()
    const outdated = `${deck}\nAn outdated slide\n`
    await Promise.all([english, french].map(file => writeFile(file, outdated)))
    await compile([englishArticle], again)
    expect(await readFile(english, 'utf8')).toBe(deck)
    expect(await readFile(french, 'utf8')).toBe(outdated)
    await compile([frenchArticle], again)
    expect(await readFile(french, 'utf8')).not.toBe(outdated)
    expect(again).not.toHaveBeenCalled()
    expect(threads).toBe(1)
    await expect
      .poll(() => stderr.mock.calls.map(([chunk]) => String(chunk)).join(''))
      .toMatch(/^warning: .* kept as slides\.short\.backup\.md\nwarning: .* kept as slides\.fr\.short\.backup\.md\n$/)

    await compile([resolveProjectPath('talk/scenes/the-board.ts')], again)
    expect(threads).toBe(2)
    expect(again).toHaveBeenCalledOnce()
  },
  TIMEOUT_MS,
)

it('starts no worker if the deck is up to date', async () => {
  await createCompiler()([], () => {})
  expect(threads).toBe(0)
})

it(
  'compiles an up-to-date deck again to download its images',
  async () => {
    await createCompiler()([], () => {})
    threads = 0

    await createCompiler(true)([], () => {})
    expect(threads).toBe(1)
  },
  TIMEOUT_MS,
)

it("shows a new clone's committed deck without compiling it, unless a source was edited", () => {
  const clone = createClone()
  const checkout = new Date(Date.now() - 60_000)
  const paths = readdirSync(clone).filter(name => name !== 'node_modules')
  for (const file of listFilesRecursively(paths.map(name => join(clone, name)))) utimesSync(file, checkout, checkout)
  const program = `
    import { loadProject, selectDecks } from './packages/cli/src/deck/project-config.ts'
    import { createProjectCompiler } from './packages/cli/src/project-compiler.ts'
    const project = await loadProject()
    const { compile } = createProjectCompiler(project, selectDecks(project)[0], { outDir: '.' })
    process.on('worker', () => {
      console.log('compiling')
      process.exit()
    })
    await compile([], () => {})
    console.log('shown')
    await compile([], () => {})`
  const start = () => runNode(clone, '--input-type=module', '-e', program).stdout
  expect(start()).toBe('shown\ncompiling\n')
  appendFileSync(join(clone, getArticlePath('en')), '\nOne more sentence.\n')
  expect(start()).toBe('compiling\n')
})
