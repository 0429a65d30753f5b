import { expect, it } from 'vitest'
import { h } from 'vue'
import { renderToString } from 'vue/server-renderer'
import { CaptionText } from '../src/slide/CaptionText.ts'

const RE_LINE = /(?<=<span class="caption-line">)[^<]*/g
const render = (text: string) => renderToString(h(CaptionText, { text }))

it('breaks a caption between its sentences if both fit a line', async () => {
  const lines = [
    'Job pi is now Complete, with 1/1 completions.',
    'The Job controller created pod A, which has completed.',
  ]

  expect((await render(lines.join(' '))).match(RE_LINE)).toEqual(lines)
})

it.each([
  'Done. THE SCHEDULER BINDS THE POD TO A NODE THAT HAS ENOUGH ROOM FOR IT.',
  'Готово. Планировщик назначает поду узел, на котором достаточно свободного ЦП.',
])('lets a sentence in wide letters wrap: %s', async text => {
  expect(await render(text)).not.toContain('caption-line')
})

it('otherwise keeps a sentence’s article with its next word', async () => {
  const html = await render(`Done. The controller ${'and so on '.repeat(8)}stops.`)

  expect(html).not.toMatch(RE_LINE)
  expect(html).toMatch(/nowrap;?">The controller</)
})
