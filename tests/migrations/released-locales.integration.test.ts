/** A user keeps the talk's catalogues of an earlier release through an upgrade. */
import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import { flattenMessages, readMessages, readRetiredMessages } from '../../packages/client/src/locales/read.ts'
import { hashWording } from '../../packages/client/src/locales/retired-messages.ts'
import { findMessage } from '../../packages/client/src/locales/translate.ts'
import { createClone, FIXTURES, listReleasesSince, readText, removeScenes, runNode } from '../talk/create-clone.ts'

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

function checkArticle(clone: string, language: string) {
  writeFileSync(join(clone, 'a.md'), `---\nlang: ${language}\n---\n\n# Title\n\n## Section\n\nText.\n`)

  const { status, stdout, stderr } = runNode(clone, 'packages/cli/src/podium.ts', 'check', 'a.md', '--strict')
  expect(status, stderr).toBe(0)
  return `${stdout}${stderr}`.split('\n').filter(line => line.includes('no longer shows'))
}

it('loads retired messages, and reports those that the user reworded', { timeout: 600_000 }, () => {
  const clone = createClone()
  const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g']
  const retired = Object.fromEntries(names.map(name => [`old.${name}`, ['Ours', 'Ours, later'].map(hashWording)]))
  const writeYaml = (file: string, value: object) => writeFileSync(join(clone, file), stringify(value))

  writeYaml('packages/kubernetes/src/compat/talk/locales/retired-messages.yaml', retired)
  writeYaml('talk/locales/en.yaml', { old: { a: 'Ours', b: 'Ours, later', c: 'Mine', d: null, own: 'My scene' } })
  writeYaml('packages/client/src/locales/de.yaml', { old: Object.fromEntries(names.map(name => [name, 'Meins'])) })

  expect(checkArticle(clone, 'en')).toEqual([
    'talk/locales/en.yaml:4: note: Podium no longer shows old.c. Move your wording to a current message, or delete it',
  ])
  expect(checkArticle(clone, 'de')).toEqual([expect.stringMatching(/locales\/de.yaml:2: note: .* old.a and 6 more/)])
})

it('ignores a translated message whose key has become a group', () => {
  const clone = createClone()
  writeFileSync(join(clone, 'packages/client/src/locales/de.yaml'), stringify({ slide: { footer: 'Fußzeile' } }))
  writeFileSync(
    join(clone, 'page.ts'),
    `import { getMessages } from './packages/client/src/locales/messages.ts'
console.log(getMessages('slide.footer', 'de').has('step'))`,
  )

  expect(runNode(clone, '--import', './scripts/typescript.js', 'page.ts').stdout.trim()).toBe('true')
})

it('has the released wordings of each retired message', () => {
  const retired = readRetiredMessages()
  const files = listReleasesSince('0.9.0').flatMap(release => [`${release}/src`, `${release}/talk`])
  const released = files.flatMap(folder =>
    Object.entries(flattenMessages(parse(readText(FIXTURES, folder, 'locales/en.yaml')))),
  )

  expect(released.filter(([key, text]) => retired.get(key)?.includes(hashWording(text)) === false)).toEqual([])
})

it('retires the messages that only copies of a former illustration show', () => {
  const retired = [...readRetiredMessages().keys()]

  expect(retired).toContain('illustrations.bare-metal.vendors.ovh')
  expect(retired).not.toContain('illustrations.bare-metal.description')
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
