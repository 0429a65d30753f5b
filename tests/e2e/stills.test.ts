// @module-tag full
import type { Canvas } from '@napi-rs/canvas'
import type { Browser, Page } from 'playwright-core'
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createCanvas, loadImage } from '@napi-rs/canvas'
import { describe, expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { replaceImagesWithStills } from '../../packages/cli/src/export/pdf/image-stills.ts'
import { replaceVideosWithStills } from '../../packages/cli/src/export/pdf/video-stills.ts'
import { serveFolder } from '../../packages/cli/src/site/serve-folder.ts'
import { test } from './fixtures.ts'

let browser: Browser
test.beforeAll(({ chromium }) => {
  browser = chromium
})

function readFixture(name: string): Buffer {
  return readFileSync(resolveProjectPath(`tests/fixtures/${name}`))
}

async function openPage(html: string, files: Record<string, string | Uint8Array>): Promise<Page> {
  const folder = await mkdtemp(join(tmpdir(), 'podium-stills-'))
  for (const [name, content] of Object.entries({ ...files, 'index.html': html }))
    await writeFile(join(folder, name), content)

  const server = await serveFolder(folder)
  const page = await browser.newPage()
  onTestFinished(async () => {
    await page.close()
    await server.close()
    await rm(folder, { recursive: true, force: true })
  })
  await page.goto(server.url)
  return page
}

function openImage(name: string, content: string | Uint8Array): Promise<Page> {
  return openPage(`<body style="background: lime"><img src="${name}">`, { [name]: content })
}

/** Returns the RGB values on the screen at a point of the image. */
async function readPixel(page: Page, x: number, y: number): Promise<number[]> {
  const context = createCanvas(1, 1).getContext('2d')
  context.drawImage(await loadImage(await page.locator('img').screenshot()), -x, -y)
  return [...context.getImageData(0, 0, 1, 1).data.slice(0, 3)]
}

it('prints a video as a still frame without controls, or its label if it can’t be played', async () => {
  const page = await openPage(
    '<video src="film.webm" aria-label="A square" controls></video>' +
      '<video src="broken.webm" aria-label="Another" controls></video>',
    { 'film.webm': readFixture('red-rectangle.webm'), 'broken.webm': 'no film' },
  )
  await replaceVideosWithStills(page)
  expect(await page.locator('video').count()).toBe(0)
  expect(
    await page.getByRole('img', { name: 'A square' }).evaluate((image: HTMLImageElement) => image.naturalWidth),
  ).toBe(300)
  expect(await page.locator('p').textContent()).toBe('Another')
})

it('prints a video’s poster, or a frame if that is missing', async () => {
  const page = await openPage(
    '<video src="film.webm" poster="poster.jpg"></video><video src="film.webm" poster="missing.jpg"></video>',
    { 'film.webm': readFixture('red-rectangle.webm'), 'poster.jpg': readFixture('image-metadata/photo.jpg') },
  )
  await replaceVideosWithStills(page)
  expect(
    await page.$$eval('img[data-video$="film.webm"]', images => images.map(image => image.getAttribute('src'))),
  ).toEqual([expect.stringMatching(/poster\.jpg$/), expect.stringMatching(/^data:image\/jpeg/)])
})

describe('an animation that starts and ends blank', () => {
  const gif = readFixture('animations/blocks.gif')

  it.each([
    ['a.gif', gif],
    ['a.png', readFixture('animations/blocks.png')],
    ['a.webp', readFixture('animations/blocks.webp')],
    ['misnamed.jpg', gif],
    [
      'nested.svg',
      `<svg xmlns="http://www.w3.org/2000/svg" width="300" height="100"><image width="300" height="100" href="data:image/gif;base64,${Buffer.from(gif).toString('base64')}"/></svg>`,
    ],
  ])('shows its fullest frame: %s', async (name, content) => {
    const page = await openImage(name, content)
    await replaceImagesWithStills(page)
    expect(await readPixel(page, 200, 50)).toEqual([0, 0, 255])
  })
})

it('downloads only the images in the viewport for a screenshot', async () => {
  const gif = readFixture('animations/blocks.gif')
  const page = await openPage(
    '<img src="shown.gif"><img src="hidden.gif" hidden><img src="below.gif" style="display: block; margin-top: 200vh">',
    { 'shown.gif': gif, 'hidden.gif': gif, 'below.gif': gif },
  )
  const requested: string[] = []
  page.on('request', request => requested.push(new URL(request.url()).pathname))

  await replaceImagesWithStills(page, { isViewportOnly: true })

  expect(requested.filter(path => path.endsWith('.gif'))).toEqual(['/shown.gif'])
  expect(await page.locator('img').first().getAttribute('src')).toMatch(/^data:image\/png/)
})

describe('a still image', () => {
  function drawPhoto(): Canvas {
    const canvas = createCanvas(480, 360)
    const context = canvas.getContext('2d')
    const pixels = context.createImageData(canvas.width, canvas.height)
    pixels.data.forEach((_, index) => {
      const x = (index / 4) % canvas.width
      const y = index / 4 / canvas.width
      const channel = index % 4
      pixels.data[index] = channel === 3 ? 255 : 128 + 100 * Math.sin(x / (9 + channel) + 3 * Math.sin(y / 17))
    })
    context.putImageData(pixels, 0, 0)
    return canvas
  }

  function drawScreenshot(): Canvas {
    const canvas = createCanvas(480, 360)
    const context = canvas.getContext('2d')
    context.fillRect(0, 0, canvas.width, canvas.height)
    context.fillStyle = 'red'
    for (let y = 0; y < canvas.height; y += 5) context.fillRect(y % 7, y, y, 1)
    return canvas
  }

  async function expectSmallerPdf(page: Page): Promise<void> {
    const before = { size: (await page.pdf()).length, pixel: await readPixel(page, 300, 200) }
    await replaceImagesWithStills(page)
    expect((await page.pdf()).length).toBeLessThan(before.size / 3)

    const pixel = await readPixel(page, 300, 200)
    expect(Math.max(...pixel.map((value, index) => Math.abs(value - before.pixel[index]!)))).toBeLessThan(8)
  }

  it.each([
    ['a.webp', () => drawPhoto().encode('webp', 80)],
    ['a.avif', () => drawPhoto().encode('avif', { speed: 10 })],
  ])('is compressed in a PDF if it is a photo: %s', async (name, encode) => {
    await expectSmallerPdf(await openImage(name, await encode()))
  })

  it('keeps its transparency', async () => {
    const photo = drawPhoto()
    photo.getContext('2d').clearRect(0, 0, 50, 50)
    const page = await openImage('a.webp', await photo.encode('webp', 80))
    await expectSmallerPdf(page)
    expect(await readPixel(page, 20, 20)).toEqual([0, 255, 0])
  })

  it.each([
    ['screenshot.webp', () => drawScreenshot().encode('webp', 100)],
    ['lossless.webp', () => drawPhoto().encode('webp', 100)],
    ['photo.png', () => drawPhoto().encode('png')],
    ['damaged.gif', async () => Buffer.from('GIF89a')],
  ])('is left as it is: %s', async (name, encode) => {
    const page = await openImage(name, await encode())
    await replaceImagesWithStills(page)
    expect(await page.locator('img').getAttribute('src')).toBe(name)
  })
})
