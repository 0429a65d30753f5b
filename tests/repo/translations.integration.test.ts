import type { Messages } from '../../packages/client/src/locales/translate.ts'
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import process from 'node:process'
import { IntlMessageFormat } from 'intl-messageformat'
import { describe, expect, it, onTestFinished } from 'vitest'
import { parse } from 'yaml'
import { resolveProjectPath } from '#base/paths'
import { linkDependencies } from '../../packages/cli/test/link-dependencies.ts'
import { resolveLanguage } from '../../packages/client/src/locales/messages.ts'
import { flattenMessages, listCatalogFiles, readNamespace } from '../../packages/client/src/locales/read.ts'

const PACKAGES = ['cli', 'client', 'components', 'diagrams', 'editor', 'formats', 'kubernetes', 'live', 'scenes'].map(
  name => `packages/${name}/src`,
)

const sources = [...PACKAGES, 'components', 'setup', 'talk'].flatMap(folder =>
  readdirSync(resolveProjectPath(folder), { recursive: true, encoding: 'utf8' })
    .filter(name => /\.(?:ts|vue)$/.test(name))
    .map(name => `${folder}/${name.replaceAll('\\', '/')}`)
    .map(path => ({ path, code: readFileSync(resolveProjectPath(path), 'utf8') })),
)

describe('source files', () => {
  const INLINE_TRANSLATION =
    /\bfr['"]?(?::\s*[[{('"`]|\()|(?:[!=]==? |startsWith\()['"]fr['"]|'en' \| 'fr'|const french\b/
  /** Typography rules and word lists for text analysis are not UI text. */
  const LANGUAGE_RULES = /\/(?:word-lists\/.*|guess-language\.ts|non-breaking-spaces\.ts)$/

  it.each(["{ en: 'Back', fr: 'Retour' }", '  fr: {\n', "language() === 'fr' ? a : b", "tag.startsWith('fr')"])(
    'the check recognizes %j',
    code => expect(code).toMatch(INLINE_TRANSLATION),
  )

  it('contain no inline translations', () => {
    const found = sources.filter(({ path, code }) => !LANGUAGE_RULES.test(path) && INLINE_TRANSLATION.test(code))
    expect(found.map(({ path }) => path)).toEqual([])
  })

  it('use only namespaces and keys that exist', () => {
    const calls = sources.flatMap(({ path, code }) =>
      [...code.matchAll(/\b(?:use|get)Messages\(\s*'([\w.-]+)'/g)].map(([, namespace]) => ({ path, code, namespace })),
    )
    expect(calls.length).toBeGreaterThan(20)
    for (const { path, code, namespace } of calls) {
      const known = Object.keys(readNamespace(namespace!, 'en'))
      const used = [...code.matchAll(/\bt\('([\w.-]+)'/g)].map(([, key]) => key!)
      expect(known, path).not.toEqual([])
      expect(
        used.filter(key => !known.includes(key)),
        path,
      ).toEqual([])
    }
  })

  it.each([
    ['packages/editor/src/', ['editor']],
    ['packages/live/src/ui/', ['interactive']],
    ['packages/live/src/exercises/ui/', ['exercises', 'interactive']],
  ])('in %s pass only existing keys to their shared formatter', (folder, namespaces) => {
    const known = namespaces.flatMap(namespace => Object.keys(readNamespace(namespace, 'en')))
    const used = sources
      .filter(({ path }) => path.startsWith(folder))
      .flatMap(({ code }) => [...code.matchAll(/\b(?:t|translate)\('([\w.-]+)'/g)].map(([, key]) => key!))
    expect(used.length).toBeGreaterThan(10)
    expect(used.filter(key => !known.includes(key))).toEqual([])
  })
})

type Ast = ReturnType<IntlMessageFormat['getAst']>

function listParameters(ast: Ast): string[] {
  return ast.flatMap(element => [
    ...(element.type !== 0 && 'value' in element ? [element.value] : []),
    ...('options' in element ? Object.values(element.options).flatMap(({ value }) => listParameters(value)) : []),
  ])
}

/** Maps each translated key of a catalogue to its parameter names. */
function readSignatures(file: string): Record<string, string[]> {
  const messages: Messages = parse(readFileSync(file, 'utf8'), (_, value) => value ?? undefined) ?? {}
  return Object.fromEntries(
    Object.entries(flattenMessages(messages)).map(([key, message]) => {
      const ast = new IntlMessageFormat(message, 'en', undefined, { ignoreTag: true }).getAst()
      return [key, [...new Set(listParameters(ast))].sort()]
    }),
  )
}

it.each(listCatalogFiles().filter(file => basename(file) !== 'en.yaml'))('%s matches the English catalogue', file => {
  const [english, translated] = [readSignatures(join(dirname(file), 'en.yaml')), readSignatures(file)]

  expect(english).toMatchObject(translated)
  // Other languages may be incomplete.
  if (basename(file) === 'fr.yaml') expect(translated).toEqual(english)
})

it.each([
  ['fr-CA', 'fr'],
  ['FR', 'fr'],
  ['pt-br', 'pt-BR'],
  ['fry', 'en'],
  ['', 'en'],
])('resolves %j to %s', (tag, language) => {
  expect(resolveLanguage(tag, ['en', 'fr', 'pt-BR'])).toBe(language)
})

const GERMAN = `slide:
  footer:
    step: Schritt {step} von {count}
    time:
reader:
  navigation:
    next: Weiter
`
const PAGE = `import { getMessages, languages } from './packages/client/src/locales/messages.ts'
const t = getMessages('slide.footer', 'de-AT')
console.log(JSON.stringify([languages, t('step', { step: 2, count: 5 }), t('time', { hours: 3, minutes: '07' })]))`
const BUILD = `import { build } from 'vite'
import { createMessageCatalogsPlugin } from './packages/cli/src/slidev/message-catalogs-plugin.ts'
const rolldownOptions = { input: 'page.ts', output: { entryFileNames: 'page.js' } }
await build({ configFile: false, plugins: [createMessageCatalogsPlugin()], build: { rolldownOptions } })`

it('supports German with only a de.yaml, in Node and in a bundle without unused messages', () => {
  const copy = realpathSync(mkdtempSync(join(tmpdir(), 'podium-german-')))
  onTestFinished(() => rmSync(copy, { recursive: true, force: true }))
  for (const path of ['bin', 'packages', 'scripts', 'package.json'])
    cpSync(resolveProjectPath(path), join(copy, path), { recursive: true })
  linkDependencies(copy)
  for (const [path, text] of Object.entries({
    'packages/client/src/locales/de.yaml': GERMAN,
    'page.ts': PAGE,
    'build.js': BUILD,
  }))
    writeFileSync(join(copy, path), text)
  const run = (file: string) => execFileSync(process.execPath, [file], { cwd: copy, encoding: 'utf8' })

  const expected = [expect.arrayContaining(['en', 'de', 'fr']), 'Schritt 2 von 5', '3:07']
  expect(JSON.parse(run('page.ts'))).toEqual(expected)
  run('build.js')
  expect(JSON.parse(run('dist/page.js'))).toEqual(expected)
  const bundle = readFileSync(join(copy, 'dist/page.js'), 'utf8')
  expect(bundle).not.toContain('Weiter')
  // An error code of the ICU parser.
  expect(bundle).not.toContain('EXPECT_ARGUMENT_CLOSING_BRACE')
})
