/** Captions that a user edited or translated where 8beba6ae had them. */
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { Document, parse } from 'yaml'
import { findTalkCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import { flattenMessages } from '../../packages/client/src/locales/read.ts'
import { isFullRun, sampleCases } from '../../packages/compiler/test/sweep.ts'
import { createClone, FIXTURES, getReleasedTalk, readText, runNode } from '../talk/create-clone.ts'

type Outputs = Record<'slides' | 'notes' | 'reading' | 'handout', string>

/** Scenes are slow to simulate, and their captions didn't move. */
const REMOVE_SCENES = 'for (const id in slides) if (!slides[id].steps && !slides[id].diagram) delete slides[id]'
const RE_SCENE_DIRECTIVE = /<!-- slide: (?:scene|recording) [\s\S]*?-->/g

const getArticle = (language: string) => `talk/article/introducing-kubernetes-architecture.${language}.md`

function edit(clone: string, file: string, from: string, to: string): void {
  expect(readText(clone, file)).toContain(from)
  writeFileSync(join(clone, file), readText(clone, file).replace(from, to))
}

/** Restores Podium's wording, because a caption that the user reworded takes precedence over the catalogue. */
function createCloneWithReleasedCaptions(version: '9d3ebe8a' | 'latest' = 'latest'): string {
  const clone = createClone()
  const reworded: Record<string, string[]> =
    version === 'latest'
      ? JSON.parse(readText(clone, 'packages/kubernetes/src/compat/talk/reworded-captions.json'))
      : {}
  const released: Record<string, Record<string, string>[]> = JSON.parse(
    readText(clone, 'packages/kubernetes/src/compat/talk/moved-captions.json'),
  )

  for (const language of ['en', 'fr']) {
    let article = readText(clone, getArticle(language))
    for (const [id, captions] of Object.entries(released)) {
      const current = findTalkCaptions(id, {}, language)!
      for (const [step, caption] of captions.entries()) {
        const wording = reworded[caption[language]!]?.at(-1) ?? caption[language]
        article = article.replace(`. ${current[step]}\n`, `. ${wording}\n`)
      }
    }
    writeFileSync(join(clone, getArticle(language)), article)
  }
  return clone
}

/** Writes each message that only the release had, after its key, and returns those keys. */
function writeMovedMessages(clone: string, file: string): string[] {
  const released = flattenMessages(parse(readText(FIXTURES, '8beba6ae/moved-captions.yaml')))
  const keys = Object.keys(released)
  expect(keys).toHaveLength(70)

  const catalog = new Document({})
  for (const key of keys) catalog.setIn(key.split('.'), `${key} ${released[key]}`)
  mkdirSync(join(clone, 'locales'), { recursive: true })
  writeFileSync(join(clone, file), String(catalog))
  return keys
}

function inspect(clone: string, language: string): Outputs {
  edit(clone, 'deck.config.ts', 'export default', `${REMOVE_SCENES}\nexport default`)
  const article = readText(clone, getArticle(language))
  writeFileSync(
    join(clone, getArticle(language)),
    article.replaceAll('```scene', '```text').replace(RE_SCENE_DIRECTIVE, ''),
  )

  const { status, stdout, stderr } = runNode(clone, 'tests/migrations/inspect-captions.ts', language)
  expect(status, stderr).toBe(0)
  return JSON.parse(stdout)
}

it.each(
  sampleCases([
    ['en', 'latest'],
    ['fr', 'latest'],
    ['en', '9d3ebe8a'],
  ] as const),
)('shows every edited caption in every output (%s, %s wording)', (language, version) => {
  const clone = createCloneWithReleasedCaptions(version)
  const keys = writeMovedMessages(clone, `locales/${language}.yaml`)
  const { slides, notes, reading, handout } = inspect(clone, language)

  expect(keys.filter(key => !slides.includes(key))).toEqual([])
  expect(keys.filter(key => !reading.includes(key))).toEqual([])
  // Only a slide without a script repeats its captions as cues, and a former picture has none.
  expect(notes).toContain('step-2 The CNI plugin gives B')
  expect(notes).toContain('step-2 If D replaces C')
  expect(handout).toContain('five-checks.captions.step-4 B passes all five checks, and etcd stores it as revision 74.')
})

it('keeps a translated talk in its language', () => {
  const clone = createCloneWithReleasedCaptions()
  const released = getReleasedTalk('8beba6ae')
  const keys = writeMovedMessages(clone, 'talk/locales/de.yaml')
  copyFileSync(join(released, getArticle('en')), join(clone, getArticle('de')))
  copyFileSync(join(released, 'deck.config.ts'), join(clone, 'deck.config.ts'))
  edit(clone, 'deck.config.ts', 'decks: [', "decks: [createDeck('de', 'slides.de.md', 'Quelle'),")

  const diagram = readText(clone, 'talk/diagrams/own-nodes.en.mmd').split('%% captions')[0]
  const steps = '%% words Drei Kopien.\n  %% step api-1: antwortet.\n'
  writeFileSync(join(clone, 'talk/diagrams/own-nodes.de.mmd'), diagram + steps)

  const { slides, handout } = inspect(clone, 'de')
  expect(keys.filter(key => !slides.includes(key))).toEqual([])
  expect(slides).toContain('Drei Kopien.')
  expect(slides).not.toContain('High availability')
  expect(handout).toContain('etcd-keys.captions.step-2')
})

it.runIf(isFullRun)(
  'prefers a reworded article, and keeps English edits out of the French talk (needs npm run test:full)',
  () => {
    const clone = createCloneWithReleasedCaptions()
    writeMovedMessages(clone, 'locales/en.yaml')
    const [list] = /captions for EtcdKeys\/members -->\n(?:.+\n)+/.exec(readText(clone, getArticle('en')))!
    const reworded = 'captions -->\n\n1. One object, one key.\n2. etcd is the only stateful component. Back it up.\n'
    edit(clone, getArticle('en'), list, reworded)

    const { slides, reading } = inspect(clone, 'en')
    expect(slides).toContain('"One object, one key.","illustrations.etcd-keys.captions.step-2')
    expect(reading).toContain('One object, one key.')
    expect(JSON.stringify(inspect(clone, 'fr'))).not.toContain('.captions.')
  },
)

it('keeps the order and the number of a slide’s captions', () => {
  const clone = createClone()
  mkdirSync(join(clone, 'locales'))
  writeFileSync(join(clone, 'locales/en.yaml'), 'illustrations: { etcd-keys: { captions: { step-1: A, step-2: B } } }')

  const first = 'Like every object, B has its own key.'
  const second = 'etcd is the only stateful component. Back it up.'
  const lists = JSON.stringify([[second, first], ['Mine', first], [second], []])
  const script = `import { load } from './bin/load.js'
const { upgradeCaptions } = await load('packages/kubernetes/src/compat/talk/captions.ts')
console.log(JSON.stringify(${lists}.map(list => upgradeCaptions('EtcdKeys', 'en', list))))`
  writeFileSync(join(clone, 'upgrade.js'), script)

  const { status, stdout, stderr } = runNode(clone, 'upgrade.js')
  expect(status, stderr).toBe(0)
  expect(JSON.parse(stdout)).toEqual([['B', 'A'], ['Mine', 'A'], ['B'], []])
})
