// @module-tag slow
import type { DeckInputs } from '../../src/site/deck-inputs.ts'
import type { Site } from '../../src/site/site.ts'
import { readFileSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { expect, it } from 'vitest'
import { compileArticle } from '../../src/deck/compile.ts'
import { hasKnownInputs, readDeckInputs } from '../../src/site/deck-inputs.ts'
import { createProject } from '../run-podium.ts'

const FILES = {
  'talk.md': `---
lang: en
downloads: [data.csv]
---

# Ponds

## Frogs

![A frog](frog.svg)

## Code

<<< @/count.ts

## Newts

{{#include _newts.md}}

Get [the data](data.csv).

<!-- slide: file pod.slide.md -->

## Toads

Toads are dry.

<!-- note: Ask about warts. -->

<!-- slide: text -->

They walk more than they hop.
`,
  'frog.svg':
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 20"><rect width="9" height="9" fill="green"/></svg>',
  'count.ts': 'const frogs = 3\n',
  '_newts.md': 'Newts are smooth.\n',
  'data.csv': 'frogs,3\n',
  'pod.slide.md':
    '# Pod\n\n<SchedulerDecision pod="./pod.yaml" />\n\n<!-- Point at the node. -->\n\n---\n\n<<< ./own.ts\n',
  'own.ts': 'const newts = 2\n',
  'pod.yaml': 'apiVersion: v1\nkind: Pod\nmetadata: { name: pond }\nspec:\n  containers: [{ name: a, image: nginx }]\n',
  'unused.md': 'Not included.\n',
}

const BOTH = ['slides', 'pages'] as const

function createTalk(files = {}, input = 'talk.md') {
  const folder = createProject({ ...FILES, ...files })
  const edit = (name: string, from: string, to: string) =>
    writeFileSync(join(folder, name), readFileSync(join(folder, name), 'utf8').replace(from, to))
  // Each command compiles into a new temporary folder.
  const compile = () => compileArticle(join(folder, input), { outDir: join(createProject(), 'deck') })

  let previous: DeckInputs | undefined

  /** Lists the steps whose inputs have changed since the last call. */
  async function listRebuilt(options: Partial<Site> = {}) {
    const deck = await compile()
    const site = { decks: [deck], address: undefined, notes: false, hasPlayground: false, ...options }
    const before = previous
    const now = (await readDeckInputs(deck, site))!
    previous = now
    return BOTH.filter(step => !isDeepStrictEqual(before?.[step], now[step]))
  }
  return { folder, edit, compile, listRebuilt }
}

it.each([
  ['an image', 'frog.svg', 'green', 'brown'],
  ['a snippet', 'count.ts', '3', '4'],
  ["a custom slide's snippet", 'own.ts', '2', '5'],
  ['a manifest', 'pod.yaml', 'pond', 'lake'],
  ['an include', '_newts.md', 'smooth', 'rough'],
  ['a download', 'data.csv', '3', '4'],
  ['a hide marker', 'talk.md', '## Toads\n', '## Toads\n<!-- slide: hide -->\n'],
  ['a hide marker in an include', '_newts.md', 'smooth', '<!-- slide: hide start -->smooth<!-- slide: hide end -->'],
])('builds a deck again after an edit of %s', async (_, name, from, to) => {
  const { edit, listRebuilt } = createTalk()
  await listRebuilt()
  edit('unused.md', 'Not', 'Never')
  expect(await listRebuilt()).toEqual([])

  edit(name, from, to)
  expect(await listRebuilt()).toEqual(BOTH)
})

it.each([
  ['text that is on no slide', 'talk.md', 'They walk', 'Toads are slow.\n\n<!-- slide: text -->\n\nThey walk'],
  ['a note', 'talk.md', 'warts', `warts.\n${'Then wait for an answer. '.repeat(60)}`],
  ["a custom slide's note", 'pod.slide.md', 'node', 'pod'],
  ['the lines above a slide', 'talk.md', '# Ponds', '\n\n# Ponds'],
])('keeps the slides after an edit of %s, unless they have notes', async (_, name, from, to) => {
  for (const notes of [false, true]) {
    const { edit, listRebuilt } = createTalk()
    await listRebuilt({ notes })
    edit(name, from, to)
    expect(await listRebuilt({ notes })).toEqual(notes ? BOTH : ['pages'])
  }
})

it("builds the slides again after an edit of a scene block's manifest", async () => {
  const { edit, listRebuilt } = createTalk({ 'talk.md': '# A\n\n## B\n\n```scene\nkubectl apply -f pod.yaml\n```\n' })
  await listRebuilt()
  edit('pod.yaml', 'pond', 'lake')
  expect(await listRebuilt()).toEqual(BOTH)
})

it.each([
  ["a scene block's manifest", '```scene\nkubectl apply -f pod.yaml\n```', 'pod.yaml'],
  ['a recording', '<!-- slide: recording pond.story -->', 'pond.story'],
])('builds an outline’s pages again after an edit of %s that only its article shows', async (_, scene, name) => {
  const { edit, listRebuilt } = createTalk(
    {
      'talk.outline.md': '---\nsource: article.md\npublishSource: true\n---\n\n## Frogs\n\nFrogs are green.\n',
      'article.md': `# Ponds\n\n## Frogs\n\nFrogs are green.\n\n## Pods\n\n${scene}\n`,
      'pond.story': 'pond',
    },
    'talk.outline.md',
  )
  await listRebuilt()
  expect(await listRebuilt()).toEqual([])

  edit(name, 'pond', 'lake')
  expect(await listRebuilt()).toContain('pages')
})

it("builds a deck that refers to files which can't be read", async () => {
  const names = ['demo.mp4', 'frog.svg/small.svg', 'loop.png', `${'long'.repeat(70)}.png`, 'a%00.png']
  const { folder, listRebuilt } = createTalk({
    'talk.md': `# Ponds\n\n## Frogs\n\n${names.map(name => `![A frog](${name})`).join('\n\n')}\n`,
    'demo.mp4': '',
  })
  truncateSync(join(folder, 'demo.mp4'), 2.2e9)
  symlinkSync('loop.png', join(folder, 'loop.png'), 'junction')

  expect(await listRebuilt()).toEqual(BOTH)
  expect(await listRebuilt()).toEqual([])
})

it('has a separate build for each option', async () => {
  const { compile, listRebuilt } = createTalk()
  const deck = await compile()
  const translated = { decks: [deck, { ...deck, language: 'fr' }] }
  for (const options of [
    { notes: true },
    {},
    { address: 'https://example.org/' },
    { hasPlayground: true },
    { course: [{ language: 'en', title: 'Ponds' }] },
    translated,
  ]) {
    expect(await listRebuilt(options), JSON.stringify(Object.keys(options))).toEqual(BOTH)
    expect(await listRebuilt(options)).toEqual([])
  }
})

it.each([
  ["import { ref } from 'vue'", true],
  ["import { count } from './own.ts'", false],
  ["import { Chart } from 'chart.js'", false],
])('knows all inputs of a custom slide with "%s": %s', async (line, expected) => {
  const { compile } = createTalk({ 'pod.slide.md': `<script setup>\n${line}\n</script>\n\n# Pod\n` })
  expect(await hasKnownInputs(await compile())).toBe(expected)
})

it.each([
  ['# Mine', true],
  ['<<< ../count.ts', false],
  ['![A frog](../frog.svg)', false],
  ['<SchedulerDecision pod="../pod.yaml" />', false],
])('knows all inputs of a deck to which %s was added by hand: %s', async (line, expected) => {
  const deck = await createTalk({ 'talk.md': '# Ponds\n\n## Frogs\n\nFrogs are green.\n' }).compile()
  writeFileSync(deck.entry, `${readFileSync(deck.entry, 'utf8')}\n---\n\n${line}\n`)
  expect(await hasKnownInputs(deck)).toBe(expected)
})

it.each<Record<string, string | string[]>>([{ theme: './my-theme' }, { addons: ['my-addon'] }])(
  "doesn't know the inputs of a deck with %j",
  async headmatter => {
    const deck = await createTalk().compile()
    expect(
      await hasKnownInputs({ ...deck, config: { article: 'talk.md', language: 'en', output: 'a.md', headmatter } }),
    ).toBe(false)
  },
)

it('caches a watch until its manifest changes, although its frames and its text have the word "from"', async () => {
  const watch = `<EtcdWatch :watchers="[{ name: 'audit' }]" :files="['./pod.yaml']" :writes="['kubectl apply -f pod.yaml']" />`
  const { edit, listRebuilt } = createTalk({ 'pod.slide.md': `# Events from "etcd"\n\n${watch}\n` })
  await listRebuilt()
  expect(await listRebuilt()).toEqual([])

  edit('pod.yaml', 'pond', 'lake')
  expect(await listRebuilt()).toEqual(BOTH)
})
