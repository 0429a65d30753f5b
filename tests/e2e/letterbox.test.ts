import type { Browser, Page } from 'playwright-chromium'
import type { PresentedArticle } from './present-article.ts'
import { afterAll, expect, it } from 'vitest'
import { test } from './fixtures.ts'
import { presentArticle } from './present-article.ts'

const ARTICLE = `---
title: Ponds
lang: en
---

## Day

- Frogs
- Toads

## Night

<!-- slide: night -->

- Bats
- Owls

<!-- slide: file own.slide.md -->
`

const CUSTOM_SLIDES = [
  '# Styled\n\n<style>\n.slidev-layout { background: rgb(1, 2, 3) !important }\n</style>',
  '<div style="position: fixed; inset: 0; background: linear-gradient(rgb(4, 5, 6), navy)" />',
]

let talk: PresentedArticle
let browser: Browser
let page: Page

const getBackground = (selector: string) =>
  page.locator(selector).evaluate(element => getComputedStyle(element).backgroundColor)
const getBarColor = () => getBackground('#slide-container')

/** Opens a slide, and returns the colour of its layout. */
async function openSlide(number: number): Promise<string> {
  await page.evaluate(`__slidev__.nav.go(${number})`)
  return getBackground(`#slide-content [data-slidev-no="${number}"] .slidev-layout:visible`)
}

test.beforeAll(async ({ chromium }) => {
  talk = await presentArticle(ARTICLE, { 'own.slide.md': CUSTOM_SLIDES.join('\n\n---\n\n') })
  browser = chromium
  page = await talk.open(await browser.newContext({ viewport: { width: 1024, height: 768 } }), '1')
})

afterAll(() => talk.end())

it('gives the bars the colour of the cover, a night slide and a plain slide', async () => {
  const colors = new Set<string>()

  for (const number of [1, 3, 2]) {
    const color = await openSlide(number)
    await expect.poll(getBarColor).toBe(color)
    colors.add(color)
  }

  expect(colors.size).toBe(3)
})

it.each([
  [4, 'rgb(1, 2, 3)'],
  [5, 'rgb(4, 5, 6)'],
])('gives the bars the background of custom slide %i', async (number, color) => {
  await openSlide(number)
  await expect.poll(getBarColor).toBe(color)
})

it('keeps a night slide dark when it is opened again', async () => {
  for (const number of [3, 2, 3, 4, 3]) await openSlide(number)
  await page.locator('#slide-content [data-slidev-no="3"].slidev-page-active').waitFor()

  expect(await openSlide(3)).toBe('rgb(14, 23, 41)')
})

it('follows the colour scheme', async () => {
  const dark = await openSlide(3)
  const light = await openSlide(2)
  await expect.poll(getBarColor).toBe(light)

  await page.keyboard.press('d')
  await expect.poll(getBarColor).toBe(dark)
})
