import { expect, it } from 'vitest'
import { extractMarkup } from '../../src/slidev/scan-edited-deck.ts'

it('gives UnoCSS the markup of a slide, but not its prose or code', () => {
  const markup = [`<div :class="a > 1 && 'p-4'" m-2>`, '<script setup>\nconst color = "text-red"\n</script>', '{.flex}']
  const text = ['Write bg-[url(a.png)] or `<b class="p-1">`.', '```html\n<b class="p-2">\n```']
  expect(extractMarkup([...text, ...markup].join('\n\n'))).toBe(markup.join('\n'))
})
