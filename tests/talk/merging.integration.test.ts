// @module-tag full
/** Saves of slides.md and of the article, as `npm start` sees them. */
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { readText } from './create-clone.ts'
import { createSmallClone } from './small-talk.ts'

const SETUP = `
  import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
  import { loadProject, selectDecks } from './packages/cli/src/deck/project-config.ts'
  import { createProjectCompiler } from './packages/cli/src/project-compiler.ts'

  const loaded = await loadProject()
  const project = { ...loaded, decks: loaded.decks.slice(0, 1) }
  const { compile, entry: deck, articles: [article] } = createProjectCompiler(project, selectDecks(project)[0], { outDir: '.' })
  async function save(path, from, to) {
    writeFileSync(path, readFileSync(path, 'utf8').replace(from, to))
    console.error((await compile([path], () => {}).catch(error => [error.message])).join('\\n'))
  }
  await compile([], () => {})
  await compile([], () => {})`

it('merges each save of the article into an edited deck', { timeout: 600_000 }, () => {
  const clone = createSmallClone()
  const run = (...args: string[]) => spawnSync(process.execPath, args, { cwd: clone, encoding: 'utf8' })

  const saves = `
    await save(deck, '# Four words you’ll need', '# Vocabulary')
    await save(deck, 'routeAlias: exams', '$&\\nclass: mine')
    copyFileSync(deck, 'stale.txt')
    await save(article, 'A container runs an application', 'A container holds an application')
    copyFileSync(deck, 'merged.txt')

    await save(deck, /[^]*/, () => readFileSync('stale.txt', 'utf8'))
    copyFileSync(deck, 'after-own-save.txt')

    await save(deck, /routeAlias: hub[^]*/, '')
    await save(article, '{#exams}', '$&\\n\\n<!-- slide: hide -->')
    copyFileSync(deck, 'truncated.txt')
    await save(deck, /[^]*/, () => readFileSync('merged.txt', 'utf8'))

    copyFileSync(deck, 'current.txt')
    await save(deck, /# hidden:.*/, '')
    await save(deck, /[^]*/, () => readFileSync('current.txt', 'utf8'))
    await compile([], () => {})

    await save(deck, /checksums: true\\n([^]*)---\\nhide: true[^]*/, '$1')
    await save(article, 'draft = false', '$&\\nauthor = "Ada"')
    await save(article, '"Ada"', '"Ada Lovelace"')
    copyFileSync(deck, 'unmerged.txt')
    await save(deck, /[^]*/, () => readFileSync('current.txt', 'utf8'))
    await save(article, '', '')`
  writeFileSync(join(clone, 'saves.mjs'), SETUP + saves)
  const { status, stderr } = run('saves.mjs')
  expect(status, stderr).toBe(0)

  expect(readText(clone, 'merged.txt')).toMatch(/- A container holds an application[\s\S]*# Vocabulary/)
  expect(readText(clone, 'after-own-save.txt')).toBe(readText(clone, 'stale.txt'))
  expect(stderr).toContain('the checksums at the end of this file are missing')
  expect(readText(clone, 'truncated.txt')).not.toContain('routeAlias: hub')
  expect(stderr.match(/these checksums are damaged/g)).toHaveLength(1)

  expect(stderr).toContain('slide "exams" is removed')
  expect(readText(clone, 'slides.backup.md')).toContain('class: mine')
  expect(readText(clone, 'slides.md')).not.toContain('class: mine')

  expect(stderr.match(/this save doesn't change slides\.md/g)).toHaveLength(2)
  expect(readText(clone, 'unmerged.txt')).not.toContain('Ada')
  expect(readText(clone, 'slides.md')).toMatch(/Ada Lovelace[\s\S]*# Vocabulary/)

  const check = run('packages/cli/src/podium.ts', 'check', '--lang', 'en', '--strict')
  expect(check.status, check.stderr).toBe(0)
  expect(check.stderr).not.toContain('.fr.md')

  // The French deck was never compiled, so this checks a version that isn't committed.
  const french = run('packages/cli/src/podium.ts', 'check', '--lang', 'fr', '--minutes', '60')
  expect(french.stderr).toMatch(/\.fr\.md: note: it still shows what \S+\.en\.md hides: exams/)
  expect(french.stderr).toMatch(/\.fr\.md: note: only \S+\.en\.md names an author/)

  const deck = readText(clone, 'slides.md')
  writeFileSync(join(clone, 'slides.md'), deck.replace('routeAlias: hub', '$&\nhide: true').concat('\n# Mine\n'))
  const edited = run('packages/cli/src/podium.ts', 'check', '--lang', 'en', '--strict')
  expect(edited.status, edited.stderr).toBe(0)

  const truncated = deck.slice(0, deck.lastIndexOf('---\nlayout: '))
  writeFileSync(join(clone, 'slides.md'), truncated)
  for (const command of ['build', 'export']) {
    const stopped = run('packages/cli/src/podium.ts', command, '--lang', 'en')
    expect(stopped.status).toBe(1)
    expect(stopped.stderr).toMatch(/^slides\.md:\d+: .*checksums at the end of this file are missing.*npm run deck/m)
  }
  expect(readText(clone, 'slides.md')).toBe(truncated)
})
