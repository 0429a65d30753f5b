import { expect, it, onTestFinished } from 'vitest'
import { launchBrowser } from './browser.ts'
import { presentArticle } from './present-article.ts'
import { getPosition } from './window-scenario.ts'

const ARTICLE = '# Scheduling\n\n## Requests\n\nOne sentence.\n\n<!-- slide: file slider.slide.md -->\n'
const SLIDE = `# Which node wins?

<script setup>
import { ref } from 'vue'

const cpu = ref(1)
const nodes = [
  { name: 'small', cpu: 4, memory: '16Gi' },
  { name: 'large', cpu: 16, memory: '32Gi', used: { cpu: 8, memory: '4Gi' } },
]
</script>

<label>CPU request <input v-model.number="cpu" type="range" min="1" max="10"></label>

<scheduler-decision :nodes :pod="{ cpu }" />
`

it('reruns the scheduler when a slider moves, and keeps the step', async () => {
  const talk = await presentArticle(ARTICLE, { 'slider.slide.md': SLIDE })
  onTestFinished(talk.end)
  const browser = await launchBrowser()
  onTestFinished(() => browser.close())

  const page = await talk.open(await browser.newContext(), '3')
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
  await expect.poll(readCaption).toContain('No node fits')
  await expect.poll(readPosition).toBe('3.2')
  await slider.fill('1')
  await expect.poll(readPosition).toBe('3.3')

  await slider.press('PageUp')
  await expect.poll(readPosition).toBe('3.2')
  expect(await slider.inputValue()).toBe('1')
})
