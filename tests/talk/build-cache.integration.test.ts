import { execFileSync } from 'node:child_process'
import { appendFileSync, cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createClone } from './create-clone.ts'

const SCRIPT = 'tests/talk/print-build-inputs.ts'

it('in a clone, builds only the languages that an edit can change', () => {
  const clone = createClone()
  cpSync(resolveProjectPath(SCRIPT), join(clone, SCRIPT))
  const readKeys = () => JSON.parse(execFileSync(process.execPath, [SCRIPT], { cwd: clone, encoding: 'utf8' }))
  let keys = readKeys()
  const listRebuilt = () => {
    const before = keys
    keys = readKeys()
    return Object.keys(keys).filter(language => keys[language] !== before[language])
  }

  writeFileSync(join(clone, 'build.log'), 'Done')
  for (const folder of ['dist', 'site']) mkdirSync(join(clone, folder))
  for (const file of ['dist/index.html', 'site/.podium-manifest.json', 'site/index.html'])
    writeFileSync(join(clone, file), '{}')
  appendFileSync(join(clone, 'talk/article/introducing-kubernetes-architecture.fr.md'), '\nUne phrase de plus.\n')
  expect(listRebuilt()).toEqual(['fr'])

  appendFileSync(join(clone, 'snippets/web.yaml'), '# A comment\n')
  expect(listRebuilt()).toEqual(['en', 'fr'])

  for (const file of ['public/.htaccess', 'data.csv']) {
    writeFileSync(join(clone, file), 'New')
    expect(listRebuilt(), file).toEqual(['en', 'fr'])
  }

  // Slidev loads this file by its name.
  mkdirSync(join(clone, 'styles'))
  writeFileSync(join(clone, 'styles/index.css'), 'h1 { color: teal }')
  symlinkSync(clone, join(clone, 'styles/loop'), 'junction')
  appendFileSync(join(clone, 'slides.fr.md'), '\n---\n\n# Merci\n')
  expect(listRebuilt()).toEqual(['en', 'fr'])
  expect(keys).toEqual({ en: expect.any(String), fr: null })
})
