/** The versions and the reading view of a slides.md in which slides were removed, corrected, added and moved. */
import { spawnSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { createClone, readText } from './create-clone.ts'

const ARTICLE_PATH = 'talk/article/tiny.md'
const CONFIG = `
  const slides = Object.fromEntries(['pods', 'customer', 'prices'].map(id => [id, { short: true, minutes: 1 }]))
  slides.nodes = { minutes: 5, priority: 1 }
  export default { decks: [{ article: '${ARTICLE_PATH}', language: 'en', output: 'slides.md', slides }] }`

const ARTICLE = `---
title: Tiny talk
script: true
downloads: [prices.csv]
---

## Pods {#pods}

<!-- script: Pods are small. [next customer] Here is ZQLEADIN. -->

**A pod has ZQWRONG addresses.** See [our story](#customer).

## Customer ZQTITLE {#customer}

**Our customer ZQHIDDEN lost its cluster.** It was ZQDETAIL.

### Background {#background}

<!-- slide: text -->

They ran ZQBACKGROUND.

## Prices {#prices}

**We charge ZQDELETED per node.** See [the list](prices.csv).

## Nodes {#nodes}

**A node runs pods.**
`

const SCRIPT = `
  import { readFileSync, writeFileSync } from 'node:fs'
  import { withDecks } from './packages/cli/src/deck/with-decks.ts'
  import { renderHandout } from './packages/cli/src/reading-view/handout.ts'
  import { createLessonContents } from './packages/cli/src/reading-view/lesson-contents.ts'
  import { renderReadingPage } from './packages/cli/src/reading-view/page.ts'
  import { prepareDeckReading } from './packages/cli/src/reading-view/prepare-from-deck.ts'
  import { loadSlides } from './packages/cli/src/slidev/restore-deck.ts'

  await withDecks({}, async () => {})
  const slides = readFileSync('slides.md', 'utf8').split(/^(?=---\\n(?:layout|hide):)/m)
  const find = id => slides.find(slide => slide.includes('routeAlias: ' + id + '\\n'))
  const edited = [
    slides[0].replaceAll('Tiny talk', 'Small talk'),
    find('nodes'),
    '---\\nminutes: 2\\n---\\n\\n# Mine\\n\\nMy own words. <span hidden>ZQSPAN</span>\\n\\n',
    find('pods').replace('ZQWRONG addresses', 'one address').replace('# Pods', '# About pods'),
    find('customer').replace('routeAlias', 'hide: true\\n$&'),
    ...slides.slice(-2),
  ].join('')
  writeFileSync('slides.md', edited)
  writeFileSync('edited.txt', edited)

  const outputs = {}
  const versions = { whole: {}, dark: { dark: true }, short: { short: true }, minutes: { minutes: '5' }, again: { short: true } }
  for (const [name, options] of Object.entries(versions)) {
    await withDecks({ ...options, strict: true }, async ([deck]) => {
      const prepared = await prepareDeckReading(deck, { links: {} })
      const { reading, context } = prepared
      const shown = await loadSlides(deck.entry)
      outputs[name] = {
        name: deck.name,
        titles: shown.map(({ title }) => title),
        colorSchema: shown[0].frontmatter.colorSchema,
        duration: shown[0].frontmatter.duration,
        slides: JSON.stringify(shown.map(({ frontmatter, content, note }) => [frontmatter, content, note])) + Object.keys(deck.downloads),
        pages: [renderReadingPage(reading, context), renderHandout(reading, context, 'a4'), JSON.stringify(createLessonContents(prepared, {}))],
      }
    })
  }
  writeFileSync('outputs.json', JSON.stringify(outputs))`

interface Output {
  name: string
  titles: string[]
  colorSchema: string
  duration: string
  slides: string
  /** The reading view, the handout, and the contents with the search index. */
  pages: string[]
}

it('publishes nothing that was removed or corrected in slides.md', { timeout: 300_000 }, () => {
  const clone = createClone()
  const files = {
    'deck.config.ts': CONFIG,
    [ARTICLE_PATH]: ARTICLE,
    'talk/article/prices.csv': '1,2',
    'outputs.mjs': SCRIPT,
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(clone, name), text)

  const { status, stderr } = spawnSync(process.execPath, ['outputs.mjs'], { cwd: clone, encoding: 'utf8' })
  expect(status, stderr).toBe(0)
  const outputs = JSON.parse(readText(clone, 'outputs.json')) as Record<string, Output>

  for (const [name, { slides, pages }] of Object.entries(outputs)) {
    expect.soft(pages.join().match(/ZQ\w+|Tiny talk/g), name).toBeNull()
    expect.soft(slides.match(/ZQ(?!SPAN)\w+|\(\/customer\)|prices\.csv/g), name).toBeNull()
    for (const text of [slides, ...pages]) expect.soft(text, name).toMatch(/About pods[\s\S]*A pod has one address\./)
    for (const text of pages) expect.soft(text, name).toContain('My own words.')
  }

  const all = ['Small talk', 'Nodes', 'Mine', 'About pods', 'Questions?']
  expect(outputs.whole).toMatchObject({ titles: all, duration: '9min' })
  expect(outputs.dark).toMatchObject({ name: 'slides.md', titles: all, colorSchema: 'dark' })
  expect(outputs.short!.titles).toEqual(all.toSpliced(1, 1))
  expect(outputs.minutes!.titles).toEqual(all.toSpliced(1, 1))

  expect(readText(clone, 'slides.md')).toBe(readText(clone, 'edited.txt'))
  expect(existsSync(join(clone, 'slides.short.backup.md'))).toBe(false)
})
