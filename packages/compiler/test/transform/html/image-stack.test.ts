import { expect, it } from 'vitest'
import { getSectionMarkdown } from '../../helpers/compile-section.ts'

it.each([
  '<div class="r-stack">\n<img src="a.png">\n<img src="b.png" class="fragment">\n</div>',
  '<div class="r-stack"><img src="a.png" class="fragment fade-out"><img src="b.png" class="wide fragment"></div>',
  '<div class="r-stack">\n<img src="a.png">\n<div class="fragment"><img src="b.png"></div>\n</div>',
  '::: {.r-stack}\n![](a.png)\n![](b.png){.fragment}\n:::',
])('shows one image at a time in %j', markdown => {
  expect(getSectionMarkdown(markdown)).toMatch(/a\.png.*\nlayout: .*b\.png/s)
})
