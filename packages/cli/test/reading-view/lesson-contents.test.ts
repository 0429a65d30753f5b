import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PDFDocument } from 'pdf-lib'
import { expect, it, onTestFinished } from 'vitest'
import { BLOCK_MARKERS, createArticle, fill } from '../../../compiler/test/helpers/private-content.ts'
import { compileArticle } from '../../src/deck/compile.ts'
import { finishPdf } from '../../src/export/pdf/finish-pdf.ts'
import { createLessonContents } from '../../src/reading-view/lesson-contents.ts'
import { prepareDeckReading } from '../../src/reading-view/prepare-from-deck.ts'
import { readPageSlides, resolvePdfPages } from '../../src/reading-view/resolve-pdf-pages.ts'

const LONG = 'The bees fly out in the morning and come back at night. '.repeat(5)

/** The first file is the lesson. */
async function readContents(files: Record<string, string>, allowLeaks = false) {
  const folder = await mkdtemp(join(tmpdir(), 'podium-contents-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text)
  const deck = await compileArticle(join(folder, Object.keys(files)[0]!), { outDir: join(folder, 'deck'), allowLeaks })
  const reading = await prepareDeckReading(deck, { links: { cluster: '../play/' } })
  const contents = createLessonContents(reading, { lesson: 'bees', folder: 'bees/' })
  expect(JSON.parse(JSON.stringify(contents))).toStrictEqual(contents)
  const routes = [...(await readFile(deck.entry, 'utf8')).matchAll(/^routeAlias: "?([^"\n]*)/gm)].map(match => match[1])
  const sections = contents.chapters.flatMap(chapter => chapter.sections)
  expect(sections.map(({ id }) => id)).toEqual(contents.passages.filter(({ slide }) => !slide).map(({ id }) => id))
  for (const { slide } of sections) if (slide) expect(routes).toContain(slide)
  return { ...contents, routes, sections, path: folder }
}

it('lists chapters with their summary, sections and slides', async () => {
  const { chapters, routes, sections } = await readContents({
    'bees.md': `# Bees\n\nA short welcome.\n\n## Overview\n\n${LONG}\n\n## Flight\n\n### Été\n\n${LONG}\n\n### 1984\n\nWings.

### A subheading that is too long to fit in the chapter’s summary\n\nLegs.\n\n## Aside\n\nShort.\n\n## Honey\n\n${LONG}

<!-- slide: end Thanks -->\n\n## Reading list\n\n${LONG}`,
  })
  expect(chapters.map(({ title, summary, isExtra }) => [title, summary, isExtra])).toEqual([
    ['Overview', 'The bees fly out in the morning and come back at night.', undefined],
    ['Flight', 'Été · 1984', undefined],
    ['Honey', expect.any(String), undefined],
    ['Reading list', expect.any(String), true],
  ])
  expect(Object.fromEntries(sections.map(({ id, slide }) => [id, slide]))).toMatchObject({
    overview: 'overview-1',
    été: 'ete',
    1984: 's-1984',
  })
  expect(chapters[1]!.sections.at(-1)!.id).toBe('aside')
  for (const { pdfPage, sections } of chapters) expect(routes[pdfPage - 1]).toBe(sections[0]!.slide)
})

it('keeps every chapter if most are short, and makes one of an article without headings', async () => {
  const short = await readContents({ 'bees.md': `# Bees\n\n## One\n\nWax.\n\n## Two\n\n${LONG}\n\n## Three\n\nHoney.` })
  expect(short.chapters.map(({ title }) => title)).toEqual(['One', 'Two', 'Three'])
  const plain = await readContents({ 'bees.md': '---\ntitle: Bees\n---\n\nBees fly.' })
  expect(plain.chapters).toMatchObject([{ title: 'Bees', sections: [{ slide: expect.any(String) }] }])
})

it('leads from the sections of a cited article to the slides of its outline', async () => {
  const { sections } = await readContents({
    'bees.outline.md':
      '---\nsource: bees.md\npublishSource: true\n---\n\n## Wax is soft\n<!-- from: "They build with wax" -->\n\nSoft.',
    'bees.md': `# Bees\n\n## Flight\n\n${LONG}\n\n## Combs\n\n### Wax\n\nThey build with wax. ${LONG}`,
  })
  expect(sections.map(({ id, slide }) => [id, slide])).toEqual([
    ['flight', undefined],
    ['combs', 'wax-is-soft'],
    ['wax', 'wax-is-soft'],
  ])
})

it('lists an exercise once, under the first section that offers it', async () => {
  const offer = '<!-- slide: exercise who-deletes -->\n\nText.'
  const { chapters } = await readContents({ 'bees.md': `# Bees\n\n## One\n\n${offer}\n\n## Two\n\n${offer}` })
  expect(chapters.flatMap(({ exercises }) => exercises)).toEqual([
    { id: 'who-deletes', title: expect.stringMatching(/\w/), section: 'one' },
  ])
})

it('has plain text to search, without answers', async () => {
  const { passages } = await readContents({
    'bees.md': `# Bees\n\n## Wax\n\nR&D is <fun> and\n*wraps*: $x^2$ ![a > b](none.png "c")\n\n| A | B |\n| - | - |\n| 1 | 2 |

\`\`\`js\nif (a < b)\n  run("&amp;")\n\`\`\`\n\nWhy?\n\n<!-- answer: Because. -->`,
  })
  expect(passages[0]!.text).toMatch(/^R&D is <fun> and wraps: x2.*\nA B\n1 2\nif \(a < b\)\nrun\("&amp;"\)\nWhy\?$/s)
})

it('has no private text', async () => {
  const fragments = Object.values(BLOCK_MARKERS).map(({ template }) => fill(template, 'ZQ is private.'))
  for (const fragment of fragments) {
    const { chapters, passages } = await readContents({ 'bees.md': createArticle(fragment) }, true)
    expect(JSON.stringify([chapters, passages])).toMatch(/^(?!.*zq).*Publicbefore.*Publicafter/i)
  }
})

it('finds a chapter’s page in a PDF where a slide has several', async () => {
  const contents = await readContents({ 'bees.md': `# Bees\n\n## One\n\nWax.\n\n## Two\n\nHoney.` })
  const slides = [1, 2, 2, 2, 3]
  const pdf = await PDFDocument.create()
  slides.forEach(() => pdf.addPage())
  const pages = slides.map(slide => ({ slide, title: 'Slide', isChapter: false }))
  const file = join(contents.path, 'slides.pdf')
  await writeFile(file, await finishPdf(await pdf.save(), pages, {}))
  const { chapters } = resolvePdfPages(contents, await readPageSlides(file))
  expect(chapters.map(({ pdfPage }) => pdfPage)).toEqual([2, 5])
})
