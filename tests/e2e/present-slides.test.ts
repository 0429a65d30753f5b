// @module-tag full
/** What slides do in a presentation. No test edits the article, so all share one server. */
import type { Browser, Page } from 'playwright-chromium'
import type { PresentedArticle } from './present-article.ts'
import { basename } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { presentArticle } from './present-article.ts'
import { getPosition } from './window-scenario.ts'

const createSlideWithNote = (title: string) => `## ${title}\n\nOne sentence.\n\n<!-- note: Say ${title}. -->\n`

const ARTICLE = `---
title: Ponds
lang: en
---

## Requests

One sentence.

<!-- slide: file slider.slide.md -->

<!-- slide: file controls.slide.md -->

<!-- slide: file watch.slide.md -->

## Day

- Frogs
- Toads

## Night

<!-- slide: night -->

- Bats
- Owls

<!-- slide: file styled.slide.md -->

${['Ten', 'Eleven', 'Twelve'].map(createSlideWithNote).join('\n')}`

const DAY_SLIDE = 6
const NIGHT_SLIDE = 7

const SLIDER_SLIDE = `# Which node wins?

<script setup>
import { ref } from 'vue'

const cpu = ref(1)
const nodes = [
  { name: 'small', cpu: 4, memory: '16Gi' },
  { name: 'large', cpu: 16, memory: '32Gi', requested: { cpu: 8, memory: '4Gi' } },
]
</script>

<label>CPU request <input v-model.number="cpu" type="range" min="1" max="10"></label>

<scheduler-decision :nodes :pod="{ cpu }" />
`

const WATCH_SLIDE = `# Watch

<script setup>
const writes = ['kubectl create configmap a']
const captions = [null, 'Own {words} <b>here</b>', 'One too many']
</script>

<Scene name="etcd-watch" :input="{ resource: 'configmaps', watchers: [{ name: 'audit' }], writes }" :captions />

<p v-click class="absolute top-0">Afterwards</p>
`

const CONTROLS_SLIDE = `---
clicks: 99
---

# Controls

<script setup>
import { ref } from 'vue'

const presses = ref(0)
const isDismissed = ref(false)
</script>

<div>
  <input id="text">
  <button id="button" @click="presses++">{{ presses }}</button>
  <select id="select"><option>a</option><option>b</option><option>c</option></select>
  <input id="range" type="range">
  <input id="checkbox" type="checkbox">
  <a id="link" href="#" @click.prevent="presses++">Link</a>
  <button v-if="!isDismissed" id="dismiss" @click="isDismissed = true">Dismiss</button>
</div>
`

const STYLED_SLIDES = [
  '# Styled\n\n<style>\n.slidev-layout { background: rgb(1, 2, 3) !important }\n</style>',
  '<div style="position: fixed; inset: 0; background: linear-gradient(rgb(4, 5, 6), navy)" />',
]

let talk: PresentedArticle
let browser: Browser

test.beforeAll(async ({ chromium }) => {
  talk = await presentArticle(ARTICLE, {
    'slider.slide.md': SLIDER_SLIDE,
    'controls.slide.md': CONTROLS_SLIDE,
    'watch.slide.md': WATCH_SLIDE,
    'styled.slide.md': STYLED_SLIDES.join('\n\n---\n\n'),
  })
  browser = chromium
})
afterAll(() => talk?.end())

it('loads the neighbours’ notes ahead, and never reports loading notes as missing', async () => {
  const context = await browser.newContext()
  onTestFinished(() => context.close())

  const requested = new Set<string>()
  const server = Promise.withResolvers<void>()
  await context.route('**/__slidev/slides/*', async route => {
    requested.add(basename(route.request().url()))
    await server.promise
    await route.continue()
  })
  const page = await context.newPage()
  await page.goto(talk.address('presenter/11'))
  const readNotes = async () => (await page.locator('.slidev-note').textContent({ timeout: 300_000 }))?.trim()

  expect(await readNotes()).toBe('')
  await expect.poll(() => requested).toEqual(new Set(['10.json', '11.json', '12.json']))
  server.resolve()
  await expect.poll(readNotes).toContain('Say Eleven.')

  // Clicks on a slide that is slow to load are dropped.
  await waitForSlide(page)
  await page.keyboard.press('ArrowRight')
  await expect.poll(readNotes).toContain('Say Twelve.')
  await expect.poll(() => requested).toContain('13.json')
})

it('reruns the scheduler when a slider moves, and keeps the step', async () => {
  const page = await talk.open(await browser.newContext(), '3')
  onTestFinished(() => page.close())
  const slider = page.getByLabel('CPU request')
  const readCaption = () => page.locator('.view-caption:visible').textContent()
  const readPosition = () => getPosition(page)
  for (const position of ['3.1', '3.2', '3.3']) {
    await page.keyboard.press('ArrowRight')
    await expect.poll(readPosition).toBe(position)
  }
  await expect.poll(readCaption).toContain('small wins')

  for (let cpu = 1; cpu < 4; cpu++) await slider.press('ArrowRight')
  await expect.poll(readCaption).toContain('large wins')
  expect(await readPosition()).toBe('3.3')

  // The scene is shorter while no node fits.
  await slider.fill('10')
  await expect.poll(readCaption).toContain('stays Pending: every node lacks CPU')
  await expect.poll(readPosition).toBe('3.2')
  await slider.fill('1')
  await expect.poll(readPosition).toBe('3.3')

  await slider.press('PageUp')
  await expect.poll(readPosition).toBe('3.2')
  expect(await slider.inputValue()).toBe('1')
})

it('shows own captions, and a later v-click right after the last step', async () => {
  const page = await talk.open(await browser.newContext(), '5')
  onTestFinished(() => page.close())
  const isRevealed = () => page.getByText('Afterwards').evaluate(({ className }) => !className.includes('hidden'))

  await page.keyboard.press('ArrowRight')
  await expect.poll(() => page.locator('.view-caption:visible').textContent()).toBe('Own {words} <b>here</b>')
  expect(await isRevealed()).toBe(false)
  expect((await page.consoleMessages()).map(message => message.text())).toContainEqual(
    expect.stringContaining('etcd-watch: captions[2]'),
  )

  await page.keyboard.press('ArrowRight')
  await expect.poll(isRevealed).toBe(true)
  await page.keyboard.press('ArrowRight')
  await expect.poll(() => getPosition(page)).toBe('6.0')
})

describe('keys while a control has focus', () => {
  let page: Page
  beforeAll(async () => {
    page = await talk.open(await browser.newContext(), '4')
  })
  afterAll(() => page?.context().close())

  const readClicks = async () => Number((await getPosition(page)).split('.')[1])

  function readControls(): Promise<unknown[]> {
    return Promise.all([
      page.textContent('#button'),
      page.inputValue('#select'),
      page.inputValue('#range'),
      page.isChecked('#checkbox'),
    ])
  }

  /** Expects a key to take steps, and to leave every control as it is. */
  async function expectSteps(key: string, steps: number): Promise<void> {
    const clicks = await readClicks()
    const controls = await readControls()

    await page.keyboard.press(key)

    await expect.poll(readClicks).toBe(clicks + steps)
    expect(await readControls()).toEqual(controls)
  }

  it.each(['#button', '#select', '#range', '#checkbox', '#link'])('navigate after a click on %s', async control => {
    for (const key of ['PageDown', 'Space', 'ArrowRight', 'PageUp', 'Shift+Space']) {
      await page.click(control)
      if (control === '#select') await page.keyboard.press('Enter')
      await expectSteps(key, ['PageUp', 'Shift+Space'].includes(key) ? -1 : 1)
    }
  })

  it('blank the screen after a click on an input', async () => {
    const isBlack = () => page.locator('html.black-screen').count()
    await page.click('#checkbox')
    await page.keyboard.press('b')
    await expect.poll(isBlack).toBe(1)

    await page.keyboard.press('b')
    await expect.poll(isBlack).toBe(0)
  })

  it('navigate after a click on a button that disappears', async () => {
    await page.click('#dismiss')
    await expectSteps('PageDown', 1)
  })

  it('navigate after a slider is dragged', async () => {
    const position = await getPosition(page)
    await page.dragAndDrop('#range', '#text')
    expect(await page.inputValue('#range')).toBe('0')
    expect(await getPosition(page)).toBe(position)

    await expectSteps('ArrowRight', 1)
  })

  it.each([
    ['a button', 1, 'Space'],
    ['a select', 2, 'ArrowDown'],
    ['a slider', 3, 'ArrowRight'],
  ])('operate %s that was reached with Tab, except for the page keys', async (_, tabs, key) => {
    await page.click('#text')
    for (let tab = 0; tab < tabs; tab++) await page.keyboard.press('Tab')
    const position = await getPosition(page)
    const controls = await readControls()

    await page.keyboard.press(key)
    await expect.poll(readControls).not.toEqual(controls)
    expect(await getPosition(page)).toBe(position)

    await expectSteps('PageDown', 1)
  })

  it('stay in a text field', async () => {
    await page.click('#text')
    for (const key of ['a', 'Space', 'b', 'ArrowLeft', 'c', 'PageDown']) await expectSteps(key, 0)
    expect(await page.inputValue('#text')).toBe('a cb')
  })
})

describe('the bars above and below a slide in a 4:3 window', () => {
  let page: Page
  beforeAll(async () => {
    page = await talk.open(await browser.newContext({ viewport: { width: 1024, height: 768 } }), '1')
  })

  const getBackground = (selector: string) =>
    page.locator(selector).evaluate(element => getComputedStyle(element).backgroundColor)
  const getBarColor = () => getBackground('#slide-container')

  /** Opens a slide, and returns the colour of its layout. */
  async function openSlide(number: number): Promise<string> {
    await page.evaluate(`__slidev__.nav.go(${number})`)
    return getBackground(`#slide-content [data-slidev-no="${number}"] .slidev-layout:visible`)
  }

  it('have the colour of the cover, a night slide and a plain slide', async () => {
    const colors = new Set<string>()

    for (const number of [1, NIGHT_SLIDE, DAY_SLIDE]) {
      const color = await openSlide(number)
      await expect.poll(getBarColor).toBe(color)
      colors.add(color)
    }

    expect(colors.size).toBe(3)
  })

  it.each([
    [8, 'rgb(1, 2, 3)'],
    [9, 'rgb(4, 5, 6)'],
  ])('have the background of custom slide %i', async (number, color) => {
    await openSlide(number)
    await expect.poll(getBarColor).toBe(color)
  })

  it('keep a night slide dark when it is opened again', async () => {
    for (const number of [NIGHT_SLIDE, DAY_SLIDE, NIGHT_SLIDE, 8, NIGHT_SLIDE]) await openSlide(number)
    await page.locator(`#slide-content [data-slidev-no="${NIGHT_SLIDE}"].slidev-page-active`).waitFor()

    expect(await openSlide(NIGHT_SLIDE)).toBe('rgb(14, 23, 41)')
  })

  it('follow the colour scheme', async () => {
    const dark = await openSlide(NIGHT_SLIDE)
    const light = await openSlide(DAY_SLIDE)
    await expect.poll(getBarColor).toBe(light)

    await page.keyboard.press('d')
    await expect.poll(getBarColor).toBe(dark)
  })
})
