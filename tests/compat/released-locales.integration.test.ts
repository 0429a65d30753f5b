/** A user keeps the talk's catalogues of an earlier release through an upgrade. */
import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import { readMessages } from '../../packages/client/src/locales/read.ts'
import { findMessage } from '../../packages/client/src/locales/translate.ts'
import { createClone, FIXTURES, readText, removeScenes, runNode } from './upgraded-clone.ts'

const getWording = (language: string, key: string) => findMessage(readMessages(language), key)

it("compiles both decks with the kept messages, and Podium's wording for the others", { timeout: 600_000 }, () => {
  const clone = createClone()
  removeScenes(clone)
  cpSync(join(FIXTURES, '0.8.0/talk/locales'), join(clone, 'talk/locales'), { recursive: true })
  const captions = { added: 'Both subscribers get {type}.' }
  writeFileSync(join(clone, 'talk/locales/en.yaml'), stringify({ scenes: { 'etcd-watch': { captions } } }))

  const { status, stderr } = runNode(clone, 'packages/cli/src/podium.ts', 'deck', '--output', '.')
  expect(status, stderr).toBe(0)

  expect(readText(clone, 'slides.md')).toContain('Both subscribers get ADDED.')
  for (const [language, deck] of Object.entries({ en: 'slides.md', fr: 'slides.fr.md' })) {
    expect(readText(clone, deck)).toContain('<EtcdWatch')
    expect(readText(clone, deck)).toContain(getWording(language, 'scenes.etcd-watch.captions.opened'))
  }
})

const PAGE = `import { getMessages } from './packages/client/src/locales/messages.ts'
const t = getMessages('illustrations.landscape-layers', 'fr')
console.log(JSON.stringify([t('fund'), t('parent'), t('heading'), t('heading', { shown: 4, all: 9 })]))`

const BUILD = `import { build } from 'vite'
import { createMessageCatalogsPlugin } from './packages/cli/src/slidev/message-catalogs-plugin.ts'
const rolldownOptions = { input: 'page.ts', output: { entryFileNames: 'page.js' } }
await build({ configFile: false, plugins: [createMessageCatalogsPlugin()], build: { rolldownOptions } })`

it('replaces missing and outdated labels, in Node and in a bundle that grows only if it has to', () => {
  const clone = createClone()
  const getLabel = (name: string) => getWording('fr', `illustrations.landscape-layers.${name}`)!
  const bundle = () => {
    expect(runNode(clone, '--import', './scripts/typescript.js', 'build.js').status).toBe(0)
    return readText(clone, 'dist/page.js')
  }
  writeFileSync(join(clone, 'page.ts'), PAGE)
  writeFileSync(join(clone, 'build.js'), BUILD)
  expect(bundle()).not.toMatch(/@default|outdated/)

  const labels = { fund: 'paient', heading: '{shown} sur {all}' }
  writeFileSync(join(clone, 'talk/locales/fr.yaml'), stringify({ illustrations: { 'landscape-layers': labels } }))
  bundle()

  for (const page of ['page.ts', 'dist/page.js']) {
    const { stdout, stderr } = runNode(clone, '--import', './scripts/typescript.js', page)
    expect(JSON.parse(stdout)).toEqual(['paient', getLabel('parent'), getLabel('heading'), '4 sur 9'])
    expect(stderr).toContain('heading has an outdated placeholder')
  }
})

it('records the placeholders that a new wording drops', () => {
  const clone = createClone()
  const copyLocales = (...args: string[]) =>
    runNode(clone, '--import', './scripts/typescript.js', 'scripts/copy-locales.ts', ...args).status
  const readCopy = (name: string) => readText(clone, 'packages/kubernetes/src/compat/talk/locales', name)

  for (const message of ['{first} and {count, plural, other {{second}}}', '{first} and {second}', 'Only {first}']) {
    writeFileSync(join(clone, 'talk/locales/en.yaml'), stringify({ group: { message } }))
    expect([copyLocales('--check'), copyLocales(), copyLocales('--check')]).toEqual([1, 0, 0])
  }

  expect(readCopy('en.yaml')).toContain('Only {first}')
  expect(readCopy('retired-placeholders.yaml')).toContain('group.message: [count, second]')
})
