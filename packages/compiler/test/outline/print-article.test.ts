import { expect, it } from 'vitest'
import { printArticle } from '../../src/outline/print-article.ts'
import { compileSlides, readCited } from '../helpers/outline-fixtures.ts'

const INTRO = '# Pond\n\nWe check the pond.\n\n'
const QUIZ = '- [ ] Straw\n- [x] Reeds\n\n<!-- answer: The roots take up 80% of the nitrate. -->'

const print = (body: string) => printArticle(readCited(INTRO + body))

it('prints the size of an image', () => {
  expect(print('![A chart](img/a.png)')).toContain('![A chart](img/a.png) <!-- 800×500 px -->')
})

it.each([
  '![In mg/l](chart.png)',
  '![In mg/l](<chart 2.png>)',
  'In mg/l, ![it](chart.png) falls.',
  '[![In mg/l](small.png)](chart.PNG)',
  '| A | B |\n| - | - |\n| ![](img/a.png) | ![](chart.png) |',
  '- In `C:\\data`, open chart.png',
])('prints no slash before the path in %j', body => {
  expect(print(body)).toMatch(/^[^/\\\n]*chart/m)
})

it('prints checkboxes and answers', () => {
  expect(print(`## What works?\n\n${QUIZ}`)).toContain(QUIZ)
  expect(print('What works?\n\n- a) Straw\n- b) Reeds\n\n**Answer:** b) Their roots help.')).toMatch(
    /\[ \] a\) Straw\n- \[x\] b\) Reeds\n\n.*Their roots help/,
  )
})

it('lets a slide repeat a public answer', () => {
  const slide = '## Reeds work\n<!-- from: "Straw" -->\n\nThe roots take up 80% of the nitrate.'
  expect(compileSlides(slide, `${INTRO}## What works?\n\n${QUIZ}`).warnings).toEqual([])
})

it.each([
  `## What works?\n\n<!-- slide: skip -->\n\n${QUIZ}`,
  `## What works?\n\n<!-- slide: hide -->\n\n${QUIZ}`,
  `## What works?\n\n<!-- slide: hide -->\n\n${QUIZ}\n\n### More\n\nText.`,
  `<!-- slide: hide start -->\n\nWhat works?\n\n${QUIZ}\n\n<!-- slide: hide end -->`,
  `%%\n${QUIZ}\n%%`,
  '<!-- note: The roots help. -->',
])('prints no private answer in %j', body => {
  expect(print(body)).not.toContain('roots')
})
