import { expect, it } from 'vitest'
import { h } from 'vue'
import { renderToString } from 'vue/server-renderer'
import { breakUrls } from '../../src/slide/break-urls.ts'

it.each([
  ['example.org/reference/bakery?loaf=rye', 'example.org|/reference|/bakery|?loaf=rye'],
  ['https://docs.example.org/a_b', 'https://docs|.example.org|/a|_b'],
  ['Read the article. It is short', 'Read the article. It is short'],
])('lets %s wrap between its parts', async (text, expected) => {
  const html = await renderToString(breakUrls(h('p', [h('a', { href: text }, text)])))
  expect(html.replaceAll('<wbr>', '|')).toBe(`<p><a href="${text}">${expected}</a></p>`)
})
