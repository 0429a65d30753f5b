import { appendFile, copyFile, mkdtemp, mkdtempDisposable, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import exportCommand from '../../packages/cli/src/commands/export.ts'
import { backUpEditedHtml } from '../../packages/cli/src/export/export-html.ts'
import { launchBrowser } from './browser.ts'
import { swipe } from './touch.ts'

const ARTICLE = `---
title: Ponds </title> & lakes
lang: en
---

## Steps

<!-- slide: incremental -->

- Dig
- See [the growth](#growth)

## Growth

$$\\frac{dN}{dt} = rN$$

## Before

![A pond](photo.jpg)

## After

![The same pond](photo.jpg)

## Clip

![A clip](clip.webm)

## Sound

![A sound](clip.wav)
`

it(
  'exports a deck that Slidev renders without its addon prompts, unused fonts or guessed links',
  { tags: 'full' },
  async () => {
    await using folder = await mkdtempDisposable(join(tmpdir(), 'podium-html-'))
    const article = '# Ponds\n\n## One\n\n```typst\n= Hi\n```\n\n<!-- slide: file own.slide.md -->\n'
    await writeFile(join(folder.path, 'ponds.md'), article)
    await writeFile(join(folder.path, 'own.slide.md'), '# Mine\n\nOpen README.md {{ 1 + 1 }} times.\n')
    await exportCommand.execute([join(folder.path, 'ponds.md'), '--format', 'html'])

    const html = await readFile(join(folder.path, 'ponds.html'), 'utf8')
    expect(html.includes('Open README.md 2 times.')).toBe(true)
    expect(html.match(/data:font\//g)!.length).toBeLessThan(4)
  },
)

it('exports one HTML file that plays its clicks from disk, without a request', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-html-'))
  const browser = await launchBrowser()
  onTestFinished(async () => {
    await browser.close()
    await rm(folder, { recursive: true, force: true })
  })
  const out = join(folder, 'ponds.html')
  await writeFile(join(folder, 'ponds.md'), ARTICLE)
  await copyFile(resolveProjectPath('tests/fixtures/image-metadata/photo.jpg'), join(folder, 'photo.jpg'))
  await copyFile(resolveProjectPath('tests/fixtures/red-rectangle.webm'), join(folder, 'clip.webm'))
  await copyFile(resolveProjectPath('tests/fixtures/media-metadata/clip.wav'), join(folder, 'clip.wav'))
  await exportCommand.execute([join(folder, 'ponds.md'), '--format', 'html'])
  expect((await readFile(out, 'utf8')).match(/data:image\/jpeg;base64,/g)).toHaveLength(1)

  const page = await browser.newPage({ hasTouch: true })
  const requests: string[] = []
  page.on('request', request => requests.push(request.url()))
  await page.goto(`${pathToFileURL(out).href}#2`)
  expect(await page.title()).toBe('Ponds </title> & lakes')
  const current = page.locator('.podium-page:not([inert])')
  const countShownItems = () =>
    current
      .locator('li')
      .evaluateAll(
        items => items.filter(item => item.checkVisibility({ opacityProperty: true, visibilityProperty: true })).length,
      )
  expect(await countShownItems()).toBe(0)
  await expect
    .poll(() => page.evaluate(() => Array.from(document.images, image => image.naturalWidth > 0)))
    .toEqual([true, true])
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  expect(await countShownItems()).toBe(2)
  await current.getByRole('link', { name: 'the growth' }).click()
  await expect.poll(() => current.locator('h1').textContent()).toBe('Growth')
  const listFonts = () => [...document.fonts].filter(({ status }) => status === 'loaded').map(({ family }) => family)
  await expect.poll(() => page.evaluate(listFonts)).toEqual(expect.arrayContaining(['KaTeX_Math', 'Inter Variable']))
  expect(requests.filter(url => !url.startsWith('data:'))).toHaveLength(1)

  const getTitle = () => current.locator('h1').textContent()
  await page.goto(`${pathToFileURL(out).href}#6`)
  await expect.poll(getTitle).toBe('Clip')
  const player = current.locator('video')
  const hasPlayed = () => player.evaluate((media: HTMLVideoElement) => media.played.length > 0)
  await player.click()
  await expect.poll(hasPlayed).toBe(true)
  await page.keyboard.press('Space')
  expect(await getTitle()).toBe('Sound')
  // Someone who tabs to a player starts it with Space, and the clicker's keys still work.
  await page.keyboard.press('Tab')
  await player.focus()
  await page.keyboard.press('Space')
  await expect.poll(hasPlayed).toBe(true)
  await page.keyboard.press('PageUp')
  expect(await getTitle()).toBe('Clip')
  await page.keyboard.press('Shift+Space')
  expect(await getTitle()).toBe('After')
  await swipe(page, { x: 600, y: 300 }, -200)
  await expect.poll(getTitle).toBe('Clip')
  await swipe(page, { x: 600, y: 300 }, 200)
  await expect.poll(getTitle).toBe('After')

  // The bars around a slide follow its background.
  const getBackground = (element: Element) => getComputedStyle(element).backgroundColor
  const plainBars = await page.locator('body').evaluate(getBackground)
  await page.keyboard.press('Home')
  const coverBars = await page.locator('body').evaluate(getBackground)
  expect(coverBars).toBe(await current.locator('.slidev-layout').evaluate(getBackground))
  expect(coverBars).not.toBe(plainBars)

  await backUpEditedHtml(out)
  expect(await readdir(folder)).not.toContain('ponds.backup.html')
  await appendFile(out, '<p>Mine</p>')
  await backUpEditedHtml(out)
  expect(await readdir(folder)).toContain('ponds.backup.html')
})
