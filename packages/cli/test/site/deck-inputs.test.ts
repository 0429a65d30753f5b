// @module-tag slow
import type { Site } from '../../src/site/site.ts'
import { mkdirSync, readFileSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { compileArticle } from '../../src/deck/compile.ts'
import { copyCachedDeck } from '../../src/site/cached-deck.ts'
import { hasKnownInputs } from '../../src/site/deck-inputs.ts'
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
`,
  'frog.svg':
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 20"><rect width="9" height="9" fill="green"/></svg>',
  'count.ts': 'const frogs = 3\n',
  '_newts.md': 'Newts are smooth.\n',
  'data.csv': 'frogs,3\n',
  'pod.slide.md': '# Pod\n\n<SchedulerDecision pod="./pod.yaml" />\n\n---\n\n<<< ./own.ts\n',
  'own.ts': 'const newts = 2\n',
  'pod.yaml': 'apiVersion: v1\nkind: Pod\nmetadata: { name: pond }\nspec:\n  containers: [{ name: a, image: nginx }]\n',
  'unused.md': 'Not included.\n',
}

function createTalk(files = {}, input = 'talk.md') {
  const folder = createProject({ ...FILES, ...files })
  const edit = (name: string, from: string, to: string) =>
    writeFileSync(join(folder, name), readFileSync(join(folder, name), 'utf8').replace(from, to))
  // Each command compiles into a new temporary folder.
  const compile = () => compileArticle(join(folder, input), { outDir: join(createProject(), 'deck') })

  async function isBuilt(options: Partial<Site> = {}) {
    const deck = await compile()
    expect(hasKnownInputs(deck)).toBe(true)
    const site = { decks: [deck], address: undefined, notes: false, hasPlayground: false, ...options }
    const out = createProject()
    let hasRun = false
    await copyCachedDeck(deck, site, { slides: out, pages: out }, async (_deck, _site, { slides }) => {
      hasRun = true
      mkdirSync(slides)
      return {}
    })
    return hasRun
  }
  return { folder, edit, compile, isBuilt }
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
  const { edit, isBuilt } = createTalk()
  await isBuilt()
  edit('unused.md', 'Not', 'Never')
  expect(await isBuilt()).toBe(false)

  edit(name, from, to)
  expect(await isBuilt()).toBe(true)
})

it.each([
  ["a scene block's manifest", '```scene\nkubectl apply -f pod.yaml\n```', 'pod.yaml'],
  ['a recording', '<!-- slide: recording pond.story -->', 'pond.story'],
])('builds an outline again after an edit of %s that only its article shows', async (_, scene, name) => {
  const { edit, isBuilt } = createTalk(
    {
      'talk.outline.md': '---\nsource: article.md\npublishSource: true\n---\n\n## Frogs\n\nFrogs are green.\n',
      'article.md': `# Ponds\n\n## Frogs\n\nFrogs are green.\n\n## Pods\n\n${scene}\n`,
      'pond.story': 'pond',
    },
    'talk.outline.md',
  )
  await isBuilt()
  expect(await isBuilt()).toBe(false)

  edit(name, 'pond', 'lake')
  expect(await isBuilt()).toBe(true)
})

it("builds a deck that refers to files which can't be read", async () => {
  const names = ['demo.mp4', 'frog.svg/small.svg', 'loop.png', `${'long'.repeat(70)}.png`, 'a%00.png']
  const { folder, isBuilt } = createTalk({
    'talk.md': `# Ponds\n\n## Frogs\n\n${names.map(name => `![A frog](${name})`).join('\n\n')}\n`,
    'demo.mp4': '',
  })
  truncateSync(join(folder, 'demo.mp4'), 2.2e9)
  symlinkSync('loop.png', join(folder, 'loop.png'), 'junction')

  expect(await isBuilt()).toBe(true)
  expect(await isBuilt()).toBe(false)
})

it('has a separate build for each option', async () => {
  const { compile, isBuilt } = createTalk()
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
    expect(await isBuilt(options), JSON.stringify(Object.keys(options))).toBe(true)
    expect(await isBuilt(options)).toBe(false)
  }
})

it.each([
  ["import { ref } from 'vue'", true],
  ["import { count } from './own.ts'", false],
  ["import { Chart } from 'chart.js'", false],
])('knows all inputs of a custom slide with "%s": %s', async (line, expected) => {
  const { compile } = createTalk({ 'pod.slide.md': `<script setup>\n${line}\n</script>\n\n# Pod\n` })
  expect(hasKnownInputs(await compile())).toBe(expected)
})

it("doesn't know the inputs of a deck that was edited by hand", async () => {
  const deck = await createTalk().compile()
  writeFileSync(deck.entry, `${readFileSync(deck.entry, 'utf8')}\n---\n\n<<< ../count.ts\n`)
  expect(hasKnownInputs(deck)).toBe(false)
})

it.each<Record<string, string | string[]>>([{ theme: './my-theme' }, { addons: ['my-addon'] }])(
  "doesn't know the inputs of a deck with %j",
  async headmatter => {
    const deck = await createTalk().compile()
    expect(
      hasKnownInputs({ ...deck, config: { article: 'talk.md', language: 'en', output: 'a.md', headmatter } }),
    ).toBe(false)
  },
)

it('caches a watch until its manifest changes, although its frames and its text have the word "from"', async () => {
  const watch = `<EtcdWatch :watchers="[{ name: 'audit' }]" :files="['./pod.yaml']" :writes="['kubectl apply -f pod.yaml']" />`
  const { edit, isBuilt } = createTalk({ 'pod.slide.md': `# Events from "etcd"\n\n${watch}\n` })
  await isBuilt()
  expect(await isBuilt()).toBe(false)

  edit('pod.yaml', 'pond', 'lake')
  expect(await isBuilt()).toBe(true)
})
