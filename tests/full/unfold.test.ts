import type { Browser, Page } from 'playwright-core'
import type { PrintServer } from '../../packages/cli/src/slidev/print-server.ts'
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { projectRoot } from '#base/paths'
import { launchChromium } from '../../packages/cli/src/browser/chromium.ts'
import { startPrintServer } from '../../packages/cli/src/slidev/print-server.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { runCommand } from '../e2e/command.ts'
import { PAGE_LOAD_TIMEOUT } from '../e2e/talk-server.ts'
import { installAddon } from './install-addon.ts'

const deck = `---
theme: default
favicon: 'data:,'
fonts: { provider: none }
addons:
  - unfold
---

# Sign in

\`\`\`mermaid
sequenceDiagram
  Browser->>App: GET /account
  App-->>Browser: 302 away
  Note over Browser: types
\`\`\`

---

# Parts

\`\`\`mermaid {2|3-4|all} {scale: 0.5}
flowchart LR
  browser --> cdn
  cdn --> app
  app --> database
\`\`\`

---

# School

\`\`\`mermaid
classDiagram
  Person <|-- Pupil
  Person "1" --> "*" Lesson : gives
\`\`\`

---

# Animals

\`\`\`mermaid {all} {scale: 0.8}
pie
  "Dogs" : 3
  "Cats" : 4
\`\`\`

---

<div v-click class="flex justify-center">

\`\`\`mermaid {scale: 0.8}
flowchart LR
  order --> pack
  pack --> ship
  ship --> door
\`\`\`

</div>

---
clicks: 1
---

<div>

\`\`\`mermaid
flowchart TD
  order --> pack
  pack --> ship
  ship --> door
\`\`\`

</div>

Text below
`

/** Slidev draws the diagram with a single arrow. */
const themedDeck = `---
colorSchema: dark
favicon: 'data:,'
fonts: { provider: none }
addons:
  - unfold
---

\`\`\`mermaid
flowchart LR
  order --> pack
\`\`\`

\`\`\`mermaid {all}
flowchart LR
  order --> pack
  pack --> ship
\`\`\`
`
const FOREST_FILL = 'rgb(205, 228, 152)'

let folder: string
let tarball: string
let server: PrintServer
let browser: Browser
let page: Page
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-unfold-'))
  await runCommand('npm', ['run', 'addon', 'unfold'])
  const packed = (await readdir(join(projectRoot, 'dist'))).find(file => /^slidev-addon-unfold-.*\.tgz$/.test(file))!
  tarball = join(projectRoot, 'dist', packed)
  await installAddon(folder, tarball)
  await writeFile(join(folder, 'slides.md'), deck)
  server = await startPrintServer(join(folder, 'slides.md'))
  browser = await launchChromium()
  page = await browser.newPage({ viewport: { width: 980, height: 552 } })
  page.setDefaultTimeout(PAGE_LOAD_TIMEOUT)
})
afterAll(async () => {
  await browser?.close()
  await server?.close()
  await rm(folder, { recursive: true, force: true })
})

const getFirstSlideUrl = (query = '') => new URL(`/1${query}`, server.url('')).href

/** Waits until the visible diagram shows and highlights the given numbers of its three arrows and notes. */
async function waitForDiagramState(shown: number, highlighted: number): Promise<void> {
  await page.waitForFunction(
    ([shown, highlighted]) => {
      const host = [...document.querySelectorAll<HTMLElement>('.unfolding-diagram')].find(
        ({ offsetParent }) => offsetParent,
      )
      const moves = [...(host?.shadowRoot?.querySelectorAll('svg.ready :is(.line, .way[data-et=note])') ?? [])]
      const countWithClass = (state: string) => moves.filter(({ classList }) => classList.contains(state)).length
      return moves.length === 3 && countWithClass('next') === 3 - shown! && countWithClass('now') === highlighted
    },
    [shown, highlighted],
  )
}

// Runs first because it renders all slides. Vite then knows their imports and won't reload the page during the next
// test.
it('prints a page per click', async () => {
  await page.goto(server.url('print=clicks'))
  await page.waitForFunction(() => {
    const drawn = [...document.querySelectorAll('.unfolding-diagram, .mermaid')].filter(({ shadowRoot }) =>
      shadowRoot?.querySelector('svg'),
    )
    return drawn.length === 4 + 3 + 3 + 1 + 5 + 2
  })
  const { pages } = await readPdf(await page.pdf({ width: 980, height: 552, printBackground: true }))
  const words = ['GET /account', '302 away', 'types']
  // The browser adds an empty last page.
  expect(pages.slice(0, 8).map(text => words.filter(word => text.includes(word)))).toEqual(
    [0, 1, 2, 3, 0, 0, 0, 0].map(count => words.slice(0, count)),
  )
  expect(pages[4 + 3 + 3]).toMatch(/Animals.*Dogs/s)
})

it('unfolds in a plain deck: forwards, backwards, from a link and by line ranges', async () => {
  await page.goto(getFirstSlideUrl())
  await waitForDiagramState(0, 0)
  await page.keyboard.press('ArrowRight')
  await waitForDiagramState(1, 1)
  await page.keyboard.press('ArrowRight')
  await waitForDiagramState(2, 1)
  await page.keyboard.press('ArrowLeft')
  await waitForDiagramState(1, 1)
  await page.goto(getFirstSlideUrl('?clicks=3'))
  await waitForDiagramState(3, 1)
  // The next slide is rendered before it becomes visible.
  await page.keyboard.press('ArrowRight')
  await waitForDiagramState(1, 1)
  await page.keyboard.press('ArrowRight')
  await waitForDiagramState(3, 2)
  await page.keyboard.press('ArrowRight')
  await waitForDiagramState(3, 0)
  const { width, right } = await page
    .locator('.unfolding-diagram:visible svg')
    .evaluate(svg => svg.getBoundingClientRect().toJSON())
  expect(width).toBeGreaterThan(300)
  expect(right).toBeLessThan(980 - 56)

  // Cardinalities appear with their relation, not before.
  const readCardinalityOpacity = () =>
    page
      .locator('.unfolding-diagram:visible .edgeTerminals')
      .evaluateAll(all => all.map(end => getComputedStyle(end).opacity))
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  await expect.poll(readCardinalityOpacity).toEqual(['0', '0'])
  await page.keyboard.press('ArrowRight')
  await expect.poll(readCardinalityOpacity).toEqual(['1', '1'])
  await page.keyboard.press('ArrowRight')
  await page.locator('.mermaid:visible svg', { hasText: 'Dogs' }).waitFor()
})

it('unfolds after the click that reveals its wrapper, and keeps its size there', async () => {
  await page.goto(new URL('/5?clicks=1', server.url('')).href)
  await waitForDiagramState(0, 0)
  expect(await page.locator('.slidev-page-5 .slidev-vclick-hidden').count()).toBe(0)
  await page.keyboard.press('ArrowRight')
  await waitForDiagramState(1, 1)
  expect((await page.locator('.slidev-page-5 .unfolding-diagram svg').boundingBox())!.width).toBeGreaterThan(300)
})

it('is complete when the front matter ends the clicks, and leaves room for text below its wrapper', async () => {
  await page.goto(new URL('/6?clicks=1', server.url('')).href)
  await waitForDiagramState(3, 0)
  const { y, height } = (await page.getByText('Text below').boundingBox())!
  expect(y + height).toBeLessThan(552 - 30)
})

it('keeps the theme of the deck’s setup/mermaid.ts in dark mode, as Slidev does', async () => {
  const themed = join(folder, 'themed')
  await mkdir(join(themed, 'setup'), { recursive: true })
  await installAddon(themed, tarball)
  await writeFile(join(themed, 'setup/mermaid.ts'), "export default () => ({ theme: 'forest' })\n")
  await writeFile(join(themed, 'slides.md'), themedDeck)
  const themedServer = await startPrintServer(join(themed, 'slides.md'))
  onTestFinished(() => themedServer.close())

  await page.goto(new URL('/1', themedServer.url('')).href)
  const readFill = (host: string) =>
    page
      .locator(`${host} .node rect`)
      .first()
      .evaluate(rect => getComputedStyle(rect).fill)

  expect(await readFill('.mermaid')).toBe(FOREST_FILL)
  expect(await readFill('.unfolding-diagram')).toBe(FOREST_FILL)
})
