// @module-tag slow
/** An outline's reading view, handout and search index: what they show, and their part of the privacy matrix. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import {
  BLOCK_MARKERS,
  BLOCKS,
  createArticle,
  fill,
  OUTLINE_MARKERS,
} from '../../../compiler/test/helpers/private-content.ts'
import { sampleCases } from '../../../compiler/test/sweep.ts'
import { compileArticle } from '../../src/deck/compile.ts'
import { renderHandout } from '../../src/reading-view/handout.ts'
import { createLessonContents } from '../../src/reading-view/lesson-contents.ts'
import { renderReadingPage } from '../../src/reading-view/page.ts'
import { prepareDeckReading } from '../../src/reading-view/prepare-from-deck.ts'

const createDrawing = (label: string) =>
  `<svg viewBox="0 0 868 330"><text class="blue" x="400" y="99">${label}</text></svg>`
const createImage = (label: string) =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="600" height="300"><text>${label}</text></svg>`

const FILES = {
  'pond.drawing.svg': createDrawing('Publiclabel'),
  'steps.drawing.svg': createDrawing('Publicsteps'),
  'photo.svg': createImage('Publicphoto'),
  'ZQ.drawing.svg': createDrawing('ZQ'),
  'ZQ.svg': createImage('ZQ'),
  'lab.yaml': 'kind: Lab',
  'ZQ.yaml': 'kind: ZQ',
}
const PICTURE = '## Publicpicture\n<!-- from: "Publicbefore" -->\n\n![A pond](pond.drawing.svg)'
const QUIZ = '## Publicquiz?\n<!-- from: "Publicafter" -->\n\n- [ ] Newts\n- [x] Toads\n\nPublicreason.'
const PRIVATE_BLOCKS = [BLOCKS.drawing, '![X](X.svg)', BLOCKS.quiz, '- [x] X\n- [ ] no'].map(block => fill(block, 'ZQ'))

/** Builds an outline with `slides` between a public picture and a public quiz. */
async function publish(slides: string, article = createArticle('Text.'), settings = 'publishSource: true\n') {
  const folder = await mkdtemp(join(tmpdir(), 'podium-outline-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const outline = [`---\nsource: ponds.md\nscript: true\n${settings}---`, PICTURE, slides, QUIZ].join('\n\n')
  for (const [name, text] of Object.entries({ ...FILES, 'ponds.md': article, 'ponds.outline.md': outline }))
    await writeFile(join(folder, name), text)

  const deck = await compileArticle(join(folder, 'ponds.outline.md'), {
    outDir: join(folder, 'deck'),
    allowLeaks: true,
  })
  // `podium present` gets the deck from a worker thread.
  const prepared = await prepareDeckReading(structuredClone(deck), { links: { slides: '../' } })
  const { reading, context, files } = prepared
  return {
    problems: deck.problems,
    downloads: JSON.stringify(Object.keys(deck.downloads ?? {})),
    deck: await readFile(deck.entry, 'utf8'),
    page: renderReadingPage(reading, context),
    handout: renderHandout(reading, context, 'a4'),
    search: JSON.stringify(createLessonContents(prepared, { lesson: '', folder: '' })),
    pictures: JSON.stringify([...context.pictures]),
    files: [...files].map(([name, bytes]) => `${name} ${new TextDecoder().decode(bytes)}`).join('\n'),
  }
}

async function expectPrivate(slides: string, article?: string): Promise<void> {
  for (const settings of ['publishSource: true\n', '']) {
    // A message may quote the outline, and only its author sees it. The deck has the notes.
    const { problems, deck, ...outputs } = await publish(slides, article, settings)
    const leaks = Object.entries(outputs).flatMap(([name, text]) =>
      text.includes('ZQ') || text.includes('zq-') ? name : [],
    )

    expect.soft(leaks, settings + slides).toEqual([])
    for (const text of [outputs.page, outputs.handout, outputs.search])
      expect.soft(text, settings + slides).toMatch(/Publicpicture.*Publicquiz/s)
  }
}

it('publishes only the slides of an outline that doesn’t ask for its article', async () => {
  const article = `---
title: Ponds
subtitle: A guide
description: ZQ
tags: [ZQ]
downloads: [lab.yaml, ZQ.yaml]
---

## ZQ

Publicbefore ZQ.

![ZQ](ZQ.svg)

## More ZQ

Publicafter [ZQ](ZQ.yaml).
`
  const slides = `# Publicpart\n\n## Publictitle\n<!-- from: none -->\n\n- Publicitem in [a lab](lab.yaml), as [before](#publicpicture)\n\n\`\`\`js\nlet publiccode\n\`\`\``
  const { problems, deck, ...outputs } = await publish(slides, article, '')

  expect(Object.values(outputs).join()).not.toMatch(/ZQ|zq-|Publicbefore/)
  for (const html of [outputs.page, outputs.handout])
    expect(html).toMatch(/Ponds.*Publicpicture.*Publiclabel.*Publictitle.*Publicitem.*publiccode.*Publicquiz/s)
  expect(outputs.search).toContain('Publicitem')
  expect(outputs.page).toMatch(/href="\.\.\/downloads\/lab-\w+\.yaml".*href="\.\.\/#\/publicpicture">before/)
  expect(outputs.page).toContain('href="../#/publictitle"')
  // The presenter keeps the cited passage, which the site's slides don't offer as the article's text.
  expect(deck).toContain('Publicbefore ZQ')
  expect(deck).not.toMatch(/articleNotes|(?:info|keywords): |- (?:more-)?zq/)
})

it.each([
  ['es', ['en', 'es', 'es']],
  ['en', ['en']],
])('marks the text of an outline in %s only if the article has another language', async (language, expected) => {
  const article = createArticle('This is the pond that we dug for you.')
  const { page, handout } = await publish('', article, `publishSource: true\nlang: ${language}\n`)

  for (const html of [page, handout]) {
    const marked = html.matchAll(/<(?:html|article|section)[^>]* lang="(\w+)"/g)
    expect(Array.from(marked, match => match[1])).toEqual(expected)
  }
})

it('shows a drawing and a quiz after their passages, with links to their slides', async () => {
  const { page, handout, search } = await publish('')

  for (const html of [page, handout])
    expect(html).toMatch(/Publicbefore.*Publiclabel.*<p>Text\..*Publicafter.*Publicquiz.*Newts.*Publicreason/s)
  expect(page).toContain('href="../#/publicquiz"')
  expect(handout).toMatch(/id="answer-1".*Publicreason/s)
  expect(search).not.toContain('Publicreason')
})

it('indexes the labels of a drawing, and the title of a slide that has only text', async () => {
  const { search } = await publish('## Publictitle\n<!-- from: "Publicbefore" -->\n\nText.')

  expect(search).toContain('"labels":["Publiclabel"]')
  expect(search).toContain('"heading":"Publictitle"')
})

it('publishes the file of an image, and plays a drawing’s captions without their cues', async () => {
  const captions = '<!-- slide: captions -->\n- Publiccaption\n  - ZQ'
  const photo = '## Photo\n\n![A photo](photo.svg)'
  const { page, files, pictures } = await publish(`${photo}\n\n## Steps\n\n![Steps](steps.drawing.svg)\n\n${captions}`)

  expect(files).toMatch(/^images[/\\]photo-\w+\.svg .*Publicphoto/)
  expect(page).toMatch(/<img src="\.\/images\/photo-\w+\.svg"/)
  expect(pictures).toContain('"caption":"Publiccaption"')
  expect(page + pictures).not.toContain('ZQ')
})

it('keeps the cues of a drawing beside a quiz private', async () => {
  const drawing = '![Steps](steps.drawing.svg)\n\n<!-- slide: captions -->\n- Publiccaption\n  - ZQ'
  await expectPrivate(`## Which?\n\n- [ ] One\n- [x] Two\n\n${drawing}`)
  await expectPrivate(`## Which?\n\n${drawing}\n\nPick:\n\n- [ ] One\n- [x] Two`)
})

it('warns about the article’s missing image, with its file and line', async () => {
  const { problems } = await publish('', createArticle('![Lost](lost.png)'))

  expect(problems).toContainEqual({
    severity: 'warning',
    code: 'image-not-loaded',
    file: expect.stringMatching(/ponds\.md$/),
    line: 7,
    message: 'image lost.png not found. Add the file, or fix the path',
  })
})

it.each([...sampleCases(Object.entries(BLOCK_MARKERS)), ...Object.entries(OUTLINE_MARKERS)])(
  '%s keeps an outline’s pictures and quizzes private',
  async (_, { template }) => {
    for (const block of PRIVATE_BLOCKS) await expectPrivate(`## Slide\n\nText.\n\n${fill(template, block)}`)
  },
)

it.each(sampleCases(Object.entries(BLOCK_MARKERS)))(
  '%s keeps a passage private that a slide cites',
  async (_, { template }) => {
    const article = createArticle(fill(template, 'ZQ is in the hidden pond.\n\n![ZQ](ZQ.drawing.svg)'))
    await expectPrivate('## Photo\n<!-- from: "ZQ is in the hidden pond" -->\n\n![A photo](photo.svg)', article)
  },
)

it('leaves out a slide that shows the article’s private drawing', async () => {
  const article = createArticle('## Exam\n\n<!-- slide: hide -->\n\n![ZQ](ZQ.drawing.svg)')
  await expectPrivate('## Copy\n<!-- from: "Publicbefore" -->\n\n![A copy](ZQ.drawing.svg)', article)
})
