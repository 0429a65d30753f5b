import type { Browser, Page } from 'playwright-chromium'
import type { PresentedArticle } from './present-article.ts'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { test } from './fixtures.ts'
import { presentArticle } from './present-article.ts'
import { getPosition } from './window-scenario.ts'

const ARTICLE =
  '# Scheduling\n\n## Requests\n\nOne sentence.\n\n<!-- slide: file slider.slide.md -->\n\n' +
  '<!-- slide: file controls.slide.md -->\n\n<!-- slide: file watch.slide.md -->\n'
const SLIDE = `# Which node wins?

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

let talk: PresentedArticle
let browser: Browser
test.beforeAll(async ({ chromium }) => {
  talk = await presentArticle(ARTICLE, {
    'slider.slide.md': SLIDE,
    'controls.slide.md': CONTROLS_SLIDE,
    'watch.slide.md': WATCH_SLIDE,
  })
  browser = chromium
})
afterAll(() => talk?.end())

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
