import { basename } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { presentArticle } from './present-article.ts'

const createSlide = (title: string) => `## ${title}\n\nOne sentence.\n\n<!-- note: Say ${title}. -->\n`
const ARTICLE = `+++\ntitle = "Notes"\nlanguage = "en"\n+++\n\n${['Two', 'Three', 'Four'].map(createSlide).join('\n')}`

test('loads the neighbours’ notes ahead, and never reports loading notes as missing', async ({ chromium }) => {
  const talk = await presentArticle(ARTICLE)
  const context = await chromium.newContext()
  onTestFinished(() => context.close().then(talk.end))

  const requested = new Set<string>()
  const server = Promise.withResolvers<void>()
  await context.route('**/__slidev/slides/*', async route => {
    requested.add(basename(route.request().url()))
    await server.promise
    await route.continue()
  })
  const page = await context.newPage()
  await page.goto(talk.address('presenter/3'))
  const readNotes = async () => (await page.locator('.slidev-note').textContent({ timeout: 300_000 }))?.trim()

  expect(await readNotes()).toBe('')
  await expect.poll(() => requested).toEqual(new Set(['2.json', '3.json', '4.json']))
  server.resolve()
  await expect.poll(readNotes).toContain('Say Three.')

  // Clicks on a slide that is slow to load are dropped.
  await waitForSlide(page)
  await page.keyboard.press('ArrowRight')
  await expect.poll(readNotes).toContain('Say Four.')
  await expect.poll(() => requested).toContain('5.json')
})
