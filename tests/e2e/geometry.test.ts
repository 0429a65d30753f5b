// @module-tag full
import type { Browser, Page } from 'playwright-chromium'
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { expect, it } from 'vitest'
import { findLowContrast } from './contrast.ts'
import { test } from './fixtures.ts'
import { checkSlideGeometry } from './geometry.ts'

/** Uses the deck's font, because glyph heights otherwise differ between machines. */
const inter = await readFile(
  createRequire(import.meta.url).resolve('@fontsource-variable/inter/files/inter-latin-wght-normal.woff2'),
  'base64',
)

let browser: Browser
let page: Page

test.beforeAll(async ({ chromium }) => {
  browser = chromium
  page = await browser.newPage({ viewport: { width: 1470, height: 828 } })
})

/** Returns the kinds of findings on a 980×552 slide, scaled by 1.5. */
async function getFindingKinds(body: string): Promise<string[]> {
  await page.setContent(`<style>@font-face { font-family: Inter; src: url(data:font/woff2;base64,${inter}) }
    body { margin: 0; font: 20px/1.2 Inter }
    #slide-content { position: absolute; width: 980px; height: 552px; overflow: hidden; transform-origin: 0 0; transform: scale(1.5) }
    .at { position: absolute }</style><div id="slide-content">${body}</div>`)
  await page.evaluate(() => document.fonts.ready)
  return (await checkSlideGeometry(page)).map(({ kind }) => kind)
}

it.each([
  ['plain text', '<p>All is well with <b>this</b> line.</p>'],
  ['a line as tall as its letters', '<p style="line-height: 1; overflow: hidden">Tall glyphs: Égypte</p>'],
  ['text that waits for its click', '<p class="slidev-vclick-hidden at" style="top: 900px">later</p>'],
  [
    'text for screen readers',
    '<p class="at" style="width: 1px; height: 1px; overflow: hidden; white-space: nowrap">Only read aloud</p>',
  ],
  [
    'SVG text that is drawn larger',
    '<svg width="800" height="400" viewBox="0 0 400 200">' +
      '<text x="10" y="50" font-size="8">eight, drawn as sixteen</text></svg>',
  ],
  ['text on a box', '<div style="background: #eee"><p>on a box</p></div>'],
  ['a word that is longer than any line', `<p style="width: 100px; overflow-wrap: anywhere">${'long'.repeat(20)}</p>`],
  [
    'a caption of fourteen',
    '<figure style="font-size: 14px">a label</figure><div class="slide-text">' +
      '<code style="font-size: 14px">kubectl</code></div>',
  ],
  [
    'text under a frame that is not filled',
    '<p>framed</p><svg class="at" style="inset: 0" width="900" height="500">' +
      '<rect width="900" height="500" fill="none" stroke="red"/></svg>',
  ],
])('accepts %s', async (_, body) => {
  expect(await getFindingKinds(body)).toEqual([])
})

it.each([
  ['outside', '<p class="at" style="left: 900px; white-space: nowrap">runs over the right edge</p>'],
  ['outside', '<p class="at" style="top: 540px">sinks under the foot</p>'],
  ['clipped', '<p style="width: 60px; height: 24px; overflow: hidden">two lines of which one is hidden</p>'],
  ['clipped', '<div style="height: 30px; overflow: auto"><p>first</p><p>scrolled away</p></div>'],
  ['small', '<p style="font-size: 13px">thirteen</p>'],
  ['small', '<div class="slide-text"><p style="font-size: 17px">running text of seventeen</p></div>'],
  ['small', '<div style="transform: scale(.6); transform-origin: 0 0">twelve in effect</div>'],
  [
    'small',
    '<svg width="200" height="100" viewBox="0 0 400 200">' +
      '<text x="10" y="50" font-size="20">ten in effect</text></svg>',
  ],
  [
    'small',
    '<svg width="200" height="100" viewBox="0 0 400 200"><foreignObject width="400" height="200"><p xmlns="http://www.w3.org/1999/xhtml">ten in effect</p></foreignObject></svg>',
  ],
  ['covered', '<p>behind</p><div class="at" style="inset: 0; background: white"></div>'],
  [
    'covered',
    '<svg width="400" height="100"><text x="10" y="50">behind</text>' +
      '<rect width="400" height="100" fill="white"/></svg>',
  ],
  [
    'covered',
    '<button class="at" style="inset: 0 auto auto 0; width: 300px; height: 60px; ' +
      'background: none"></button><p class="at">on a button that has grown</p>',
  ],
  ['overlap', '<p class="at" style="top: 50px">one line</p><p class="at" style="top: 55px">another</p>'],
  ['transparent', '<p style="opacity: 0">nothing to see</p>'],
])('reports %s text', async (kind, body) => {
  expect(await getFindingKinds(body)).toContain(kind)
})

it('reports low contrast in the colour scheme where it occurs', async () => {
  const createBox = (style: string, text: string) => `<p style="${style}">${text}</p>`
  await page.setContent(
    `<style>:root { --ground: #fff; --ink: #111 } .dark { --ground: #111; --ink: #eee } body { background: var(--ground); color: var(--ink); font: 20px Inter }</style>${[
      createBox('', 'fine'),
      createBox('color: #767676', 'fine on white, and grey on black'),
      createBox('color: #ccc', 'pale on white'),
      createBox('opacity: 0.4', 'faded'),
      createBox('background: #0005; color: #444', 'through a veil'),
      createBox('font-size: 30px; color: #888', 'large'),
    ].join(
      '',
    )}<svg width="400" height="60"><rect width="400" height="60" fill="#036"/><text x="10" y="40" fill="#147">drawn</text></svg>`,
  )
  const weak = await findLowContrast(page, 'body', ['', 'dark'])
  expect(weak.map(text => text.replace(/ \d.*?(?= |$)/, ''))).toEqual([
    '“pale on white”',
    '“faded”',
    '“through a veil”',
    '“drawn”',
    '“fine on white, and grey on black” dark',
    '“faded” dark',
    '“through a veil” dark',
    '“drawn” dark',
  ])
})

it("reports a list marker outside its item's border", async () => {
  const createList = (padding: number) => `<style>li { border: 1px solid; padding: 0 ${padding}px; list-style: none }
    li::before { content: 'A'; margin-left: -30px }</style><ol><li>None</li></ol>`
  expect(await getFindingKinds(createList(16))).toEqual(['outside'])
  expect(await getFindingKinds(createList(40))).toEqual([])
})
