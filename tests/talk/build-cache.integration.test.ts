// @module-tag full
import { execFileSync } from 'node:child_process'
import { appendFileSync, cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createClone, readText } from './create-clone.ts'

const SCRIPT = 'tests/talk/print-build-inputs.ts'
const EVERYTHING = ['en slides', 'en pages', 'fr slides', 'fr pages']

it('in a clone, builds only what an edit can change', () => {
  const clone = createClone()
  cpSync(resolveProjectPath(SCRIPT), join(clone, SCRIPT))
  const readKeys = () => JSON.parse(execFileSync(process.execPath, [SCRIPT], { cwd: clone, encoding: 'utf8' }))
  let keys = readKeys()
  const listRebuilt = () => {
    const before = keys
    keys = readKeys()
    return Object.keys(keys).filter(step => keys[step] !== before[step])
  }

  writeFileSync(join(clone, 'build.log'), 'Done')
  for (const folder of ['dist', 'site']) mkdirSync(join(clone, folder))
  for (const file of ['dist/index.html', 'site/.podium-manifest.json', 'site/index.html'])
    writeFileSync(join(clone, file), '{}')
  appendFileSync(join(clone, 'talk/article/introducing-kubernetes-architecture.fr.md'), '\nUne phrase de plus.\n')
  expect(listRebuilt()).toEqual(['fr pages'])

  const deck = join(clone, 'slides.fr.md')
  const editDeck = (from: string, to: string) => writeFileSync(deck, readText(deck).replace(from, to))
  appendFileSync(deck, '\n---\n\n# Merci\n')
  expect(listRebuilt()).toEqual(['fr slides', 'fr pages'])

  editDeck('<!--\n', '<!--\nUne note.\n')
  editDeck('<article>\n', '<article>\nUn texte.\n')
  expect(listRebuilt()).toEqual(['fr pages'])

  appendFileSync(join(clone, 'snippets/web.yaml'), '# A comment\n')
  expect(listRebuilt()).toEqual(EVERYTHING)

  for (const file of ['public/.htaccess', 'data.csv']) {
    writeFileSync(join(clone, file), 'New')
    expect(listRebuilt(), file).toEqual(EVERYTHING)
  }

  // Slidev loads this file by its name.
  mkdirSync(join(clone, 'styles'))
  writeFileSync(join(clone, 'styles/index.css'), 'h1 { color: teal }')
  symlinkSync(clone, join(clone, 'styles/loop'), 'junction')
  // With the user's own styles, an edited deck isn't known to be self-contained.
  expect(listRebuilt()).toEqual(['en slides', 'en pages'])
  expect(Object.keys(keys)).toEqual(['en slides', 'en pages'])
})
